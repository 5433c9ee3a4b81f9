package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.config.ProjectRoot;
import paxoslab.faults.FaultFile;
import paxoslab.host.CarrierPool;
import paxoslab.rules.LabRules;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.SeedRun;
import paxoslab.solution.SolutionCompiler;
import paxoslab.solution.Sources;

/**
 * Measures how often the tests of {@code labs/design} detect 16 bugs in Raft and CASPaxos. It takes
 * minutes, so it runs only if {@code -Dtest} names it. {@code -Dlab.bugs} and {@code -Dlab.tests}
 * select by regular expressions, and {@code -Dlab.runs} replaces each test's number of seeds.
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
            "cas-read-skips-write-back")
        .filter(bug -> bug.matches(System.getProperty("lab.bugs", ".*")));
  }

  /** A bug that the default seeds miss can't be among the lab's seeded bugs. */
  private static Sources with(String bug) {
    Sources correct =
        bug.startsWith("cas-")
            ? LAB.sources(OTHERS.resolve("caspaxos").toString(), ROOT)
            : LAB.referenceAsStudents(ROOT);
    Path seeded = LAB.faults().resolve(bug + ".fault");
    Path file = Files.exists(seeded) ? seeded : OTHERS.resolve("bugs").resolve(bug + ".fault");
    return correct.with(bug, FaultFile.read(file).apply(correct.files()));
  }

  @ParameterizedTest
  @MethodSource("bugs")
  void printFailingSeeds(String bug) {
    List<LessonMethod> tests =
        LessonMethod.of(LAB).stream()
            .filter(test -> test.points() > 0)
            .filter(test -> test.id().matches(System.getProperty("lab.tests", ".*")))
            .toList();
    assertThat(tests).as("the tests that lab.tests selects").isNotEmpty();
    List<String> found = new ArrayList<>();
    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner = new LessonRunner(SolutionCompiler.compile(with(bug)), pool);
      tests.forEach(test -> found.add(failingSeeds(runner, test)));
    }
    System.out.println(bug + ":" + String.join("", found));
  }

  private static String failingSeeds(LessonRunner runner, LessonMethod test) {
    int seeds = Integer.getInteger("lab.runs", test.seeds());
    List<Integer> failed = new ArrayList<>();
    List<Integer> conflicts = new ArrayList<>();
    for (int seed = 1; seed <= seeds; seed++) {
      SeedRun run = runner.run(test, seed);
      if (!run.passed()) {
        failed.add(seed);
      }
      if (run.advice().stream().anyMatch(it -> it.rule().equals(LabRules.CLAIMS_AGREE.id()))) {
        conflicts.add(seed);
      }
    }
    return failed.isEmpty() && conflicts.isEmpty()
        ? ""
        : "%n  %s, %d seeds: %d fail %s; claims conflict in %d %s"
            .formatted(test.id(), seeds, failed.size(), failed, conflicts.size(), conflicts);
  }
}
