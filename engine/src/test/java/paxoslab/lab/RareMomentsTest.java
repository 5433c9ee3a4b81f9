package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.config.ProjectRoot;
import paxoslab.faults.FaultFile;
import paxoslab.host.CarrierPool;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.SeedRun;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionCompiler;
import paxoslab.solution.Sources;
import paxoslab.trace.Choice;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceHash;

/** Each rare moment of the swarm exposes a bug at a default seed, and the failing run replays. */
@Tag("nightly")
class RareMomentsTest {
  private static final Path ROOT = ProjectRoot.ofProcess();
  private static final Path STYLES = ROOT.resolve("engine/src/test/labs");

  @ParameterizedTest
  @CsvSource({
    "cut-link, design, reference/read-index.txt, read-confirmed-by-old-reply, I07",
    "cut-link, design, reference/read-index.txt, lease-outlasts-election, I07",
    "torn-writes, design, viewstamped, view-saved-before-log, I07",
    "late-rival, raft, reference, resigning-clears-vote, T26",
    "failed-takeovers, multipaxos, reference, deposed-leader-rolls-back, H21",
    "held-reply, shards, reference, old-delete-hits-later-move, W19",
  })
  void eachRareScenarioExposesASeededBug(
      String kind, String name, String style, String bug, String id) throws IOException {
    InstalledLab lab = Labs.find(name, ROOT);
    LessonMethod test = FaultyRun.lesson(lab, id);
    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner = new LessonRunner(withBug(lab, style, bug), pool);

      Optional<Trace> failing =
          LongStream.rangeClosed(1, test.seeds())
              .mapToObj(seed -> runner.run(test, seed))
              .filter(run -> !run.passed() && lastCycle(run).startsWith("swarm/" + kind))
              .map(SeedRun::trace)
              .findFirst();

      assertThat(failing).as("a default seed of %s that fails in %s", id, kind).isPresent();
      Trace replayed = runner.replay(test, failing.orElseThrow(), (_, _) -> {});
      assertThat(TraceHash.of(replayed)).isEqualTo(TraceHash.of(failing.orElseThrow()));
    }
  }

  private static String lastCycle(SeedRun run) {
    List<String> cycles = new ArrayList<>(List.of(""));
    run.trace().choices().stream()
        .map(Choice::key)
        .filter(key -> key.matches("swarm/.*-\\d"))
        .forEach(cycles::add);
    return cycles.getLast();
  }

  private static Solution withBug(InstalledLab lab, String style, String bug) throws IOException {
    Sources reference = lab.referenceInStudentPackage(ROOT);
    Path folder = STYLES.resolve(lab.name());
    Map<String, String> files = LabStyles.files(lab.name() + "/" + style);
    FaultFile fault = FaultFile.read(folder.resolve("bugs/" + bug + ".fault"));
    return SolutionCompiler.compile(reference.with(bug, fault.apply(files)));
  }
}
