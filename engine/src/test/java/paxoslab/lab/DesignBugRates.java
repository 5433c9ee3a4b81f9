package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.config.ProjectRoot;
import paxoslab.faults.FaultFile;
import paxoslab.host.CarrierPool;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionCompiler;
import paxoslab.solution.Sources;
import paxoslab.trace.Finding;

/**
 * Measures which of 16 bugs in Raft and CASPaxos the tests of {@code labs/design} detect with their
 * default seeds. It takes minutes, so it runs only if {@code -Dtest} names it.
 */
class DesignBugRates {
  private static final Path ROOT = ProjectRoot.ofProcess();
  private static final InstalledLab LAB = Labs.find("design", ROOT);
  private static final Path OTHERS = ROOT.resolve("engine/src/test/labs/design");

  static Stream<String> bugs() {
    return Stream.of(
        "candidate-counts-stale-votes",
        "follower-acks-before-sync",
        "leader-reads-locally",
        "longest-log-wins",
        "older-entry-commits-by-counting",
        "restart-forgets-the-vote",
        "snapshot-lacks-results",
        "stale-extend-truncates",
        "cas-accept-ignores-promise",
        "cas-accept-keeps-old-promise",
        "cas-accept-not-synced",
        "cas-ballots-not-unique",
        "cas-half-is-a-majority",
        "cas-newest-by-promise",
        "cas-promise-not-synced",
        "cas-read-skips-write-back");
  }

  /** The lab's own seeded bugs are those in Raft that its tests detect quickly. */
  private static Sources with(String bug) {
    Sources correct =
        bug.startsWith("cas-")
            ? LAB.sources(OTHERS.resolve("caspaxos").toString(), ROOT)
            : LAB.referenceInStudentPackage(ROOT);
    Path seeded = LAB.seededBugFolder().resolve(bug + ".fault");
    Path file = Files.exists(seeded) ? seeded : OTHERS.resolve("bugs").resolve(bug + ".fault");
    return correct.with(bug, FaultFile.read(file).apply(correct.files()));
  }

  @ParameterizedTest
  @MethodSource("bugs")
  void printFirstFailure(String bug) {
    Solution buggy = SolutionCompiler.compile(with(bug));
    assertThat(buggy.refusals()).isEmpty();
    try (CarrierPool pool = new CarrierPool()) {
      System.out.println(bug + ": " + firstFailure(new LessonRunner(buggy, pool)));
    }
  }

  /** I13 comes last and has no points, so it shows the bugs that only claims detect. */
  private static String firstFailure(LessonRunner runner) {
    for (LessonMethod test : LessonMethod.of(LAB)) {
      for (int seed = 1; seed <= test.seeds(); seed++) {
        Finding failure = runner.run(test, seed).failure().orElse(null);
        if (failure != null) {
          return "%s, seed %d, %s".formatted(test.id(), seed, failure.ruleId());
        }
      }
    }
    return "missed";
  }
}
