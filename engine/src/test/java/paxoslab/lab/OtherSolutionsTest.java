package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static paxoslab.lab.LabStyles.compile;
import static paxoslab.lab.LabStyles.labOf;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.config.ProjectRoot;
import paxoslab.host.CarrierPool;
import paxoslab.junit.TestLevel;
import paxoslab.runner.ExplorationTests;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.SeedRun;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceReader;

/**
 * A correct solution passes all tests of its lab, whatever its style.
 *
 * <p>The nightly build runs all tests on all {@link LabStyles}. Other builds run every twelfth
 * test, and only CI has the variants. Styles begin at different tests.
 */
@Tag("slow")
class OtherSolutionsTest {
  private static final Path ROOT = ProjectRoot.ofProcess();
  private static final int STEP = TestLevel.NIGHTLY ? 1 : 12;

  /** By lab, because finding these servers runs most tests, and every solution gives the same. */
  private static final Map<String, Set<String>> CRASHING = new HashMap<>();

  static List<String> solutions() {
    return LabStyles.names().stream()
        .filter(style -> TestLevel.CI || !LabStyles.isVariant(style))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("solutions")
  void correctSolutionPasses(String solution) throws IOException {
    InstalledLab lab = labOf(solution);
    passes(solution, lab);
    if (TestLevel.NIGHTLY && !lab.originFolder().equals(lab.folder())) {
      passes(solution, Labs.find(lab.kit().apiLab(), ROOT));
    }
  }

  private static void passes(String solution, InstalledLab lab) throws IOException {
    int runs = Integer.getInteger("lab.random.runs", 100);
    int seeds = Math.max(1, runs / (LabStyles.isVariant(solution) ? 1_000 : 500));
    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner = new LessonRunner(compile(solution, lab), pool);
      List<LessonMethod> lessons = new ArrayList<>(LessonMethod.of(lab));
      lessons.add(ExplorationTests.withoutCrashes(lab));
      Set<String> crashing =
          CRASHING.computeIfAbsent(
              lab.name(), _ -> ExplorationTests.crashingServerKinds(lab, runner));
      if (!crashing.isEmpty()) {
        lessons.add(ExplorationTests.withCrashes(lab.withCrashableServers(crashing)));
      }
      for (int i = solutions().indexOf(solution) % Math.min(STEP, lessons.size());
          i < lessons.size();
          i += STEP) {
        LessonMethod lesson = lessons.get(i);
        assertThat(LongStream.rangeClosed(1, seeds).mapToObj(seed -> runner.run(lesson, seed)))
            .as(lesson.id())
            .allSatisfy(run -> assertThat(run.failure()).as("seed " + run.seed()).isEmpty());
      }
    }
  }

  private static SeedRun run(String solution, String name, String id, long seed)
      throws IOException {
    InstalledLab lab = Labs.find(name, ROOT);
    try (CarrierPool pool = new CarrierPool()) {
      return new LessonRunner(compile(solution, lab), pool).run(FaultyRun.lesson(lab, id), seed);
    }
  }

  /** In each of these runs a correct solution does something that looks like a bug. */
  @Tag("nightly")
  @ParameterizedTest
  @CsvSource({
    "snapshots/reference/leader-disregards.txt, raft, T06, 2",
    "snapshots/keeps-its-leader/probes-first.txt, snapshots, U10, 1",
    "snapshots/reference/spare-snapshot.txt, snapshots, U01, 1",
    "snapshots/tasks, snapshots, U12, 1",
    "raft/reference/beats-itself.txt, raft, T04, 1",
    "kv/plain-gets/unnumbered-gets.txt, kv, J01, 3",
    "counter/reference/doubles-its-pauses.txt, counter, Z07, 1",
    "shards/on-paxos, shards, W19, 10628",
  })
  void runThatOnlySeemsWrongPasses(String solution, String lab, String id, long seed)
      throws IOException {
    assertThat(run(solution, lab, id, seed).failure()).isEmpty();
  }

  /** The same for swarm tests, whose seeds give other runs whenever the swarm gains a fault. */
  @ParameterizedTest
  @CsvSource({"snapshots/callbacks, snapshots-U11-366", "raft/callbacks, raft-T26-338"})
  void storedRunThatOnlySeemsWrongPasses(String solution, String name) throws IOException {
    Path file = ROOT.resolve("engine/src/test/resources/paxoslab/lab/" + name + ".jsonl.gz");
    Trace stored = TraceReader.read(file).trace();
    InstalledLab lab = labOf(solution);
    try (CarrierPool pool = new CarrierPool()) {
      SeedRun replayed =
          new LessonRunner(compile(solution, lab), pool)
              .replay(FaultyRun.lesson(lab, stored.header().scenario()), stored);

      assertThat(replayed.failure()).isEmpty();
      assertThat(schedule(replayed.trace())).startsWith(schedule(stored).toArray(String[]::new));
    }
  }

  /** What happens when and where, whichever strings the clients write. */
  private static List<String> schedule(Trace run) {
    return run.events().stream()
        .map(event -> event.t() + " " + event.peer() + " " + event.getClass().getSimpleName())
        .toList();
  }
}
