package paxoslab.visualizer.drawing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.config.ProjectRoot;
import paxoslab.host.CarrierPool;
import paxoslab.lab.Labs;
import paxoslab.runner.LessonRunner;
import paxoslab.store.Assignment;
import paxoslab.trace.Trace;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.sample.Samples;
import paxoslab.visualizer.steps.Step;
import paxoslab.visualizer.steps.Steps;

/**
 * What must hold for the steps of any run. CI checks a seeded sample from every lab, and the
 * nightly build every graded test and seeded bug. {@code -Dlab.random.seed=N} draws another sample,
 * {@code -Dlab.screens=N} checks up to N screens of a passing run, and {@code -Dlab.traces=FOLDER}
 * checks the traces in a folder instead of the released ones.
 */
@Tag("slow")
class StepPropertiesTest {
  private static final Path ROOT = ProjectRoot.ofProcess();
  private static final long SEED = Long.getLong("lab.random.seed", 1);
  private static final int PER_LAB = Boolean.getBoolean("lab.nightly") ? Integer.MAX_VALUE : 1;
  private static final int SINGLE_EVENTS = 8;
  private static final int SCREENS = Integer.getInteger("lab.screens", 60);

  static Stream<String> labs() {
    return Stream.concat(Stream.of("A", "B", "D"), Labs.names(ROOT).stream());
  }

  static List<Path> released() throws IOException {
    try (Stream<Path> files =
        Files.walk(ROOT.resolve(System.getProperty("lab.traces", "engine/src/test/released")))) {
      return files.filter(file -> file.toString().matches(".*\\.jsonl(\\.gz)?")).sorted().toList();
    }
  }

  private static <T> List<T> sample(List<T> all, int size) {
    List<T> shuffled = new ArrayList<>(all);
    Collections.shuffle(shuffled, new Random(SEED));
    return shuffled.subList(0, Math.min(size, all.size()));
  }

  @ParameterizedTest
  @MethodSource("labs")
  void passingRunsReplayEvenIfTruncated(String lab) {
    Assignment assignment = Assignment.of(lab, ROOT);
    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner = new LessonRunner(assignment.solution("reference", ROOT), pool);
      assertAll(
          sample(assignment.lessons(), PER_LAB).stream()
              .map(test ->
                  () -> {
                    Trace trace = runner.run(test, SEED).trace();
                    check(trace);
                    check(cutOff(trace, new Random(SEED).nextInt(trace.events().size())));
                  }));
    }
  }

  @ParameterizedTest
  @MethodSource("labs")
  void failingRunsReplayEvenIfTruncated(String lab) {
    List<SeededBug> bugs =
        SeededBug.all().stream()
            .filter(bug -> lab.equals(bug.lab().isEmpty() ? bug.fault().part() : bug.lab()))
            .toList();
    assertThat(bugs).isNotEmpty();
    assertAll(
        sample(bugs, PER_LAB).stream()
            .map(bug ->
                () -> {
                  Trace trace = bug.run();
                  check(trace);
                  check(cutOff(trace, trace.events().size() / 2));
                }));
  }

  @ParameterizedTest
  @MethodSource("released")
  void releasedTracesReplay(Path file) throws IOException {
    check(TraceFile.open(file).trace());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "C08-3",
        "T08-start",
        "M09-1",
        "F01-1",
        "B20-1",
        "B05",
        "D06",
        "U07",
        "B02",
        "F22",
        "F19b",
        "N13",
        "H13",
        "B16",
        "O03",
        "F14",
        "T10",
        "T22",
        "V12",
        "W03",
        "W10",
        "V03",
        "Q01",
        "P04",
        "T15",
        "E06"
      })
  void runsWithLateRepliesAndManyInstancesReplay(String name) throws IOException {
    check(
        TraceFile.open(ROOT.resolve("visualizer/src/test/resources/steps/" + name + ".jsonl.gz"))
            .trace());
  }

  @Test
  void anEmptyTraceHasOneStep() {
    Trace empty = cutOff(Samples.brokenPromise(), 0);

    check(empty);
    assertThat(Steps.all(new Timeline(empty), RunSources.NONE).size()).isOne();
  }

  private static Trace cutOff(Trace trace, int events) {
    return new Trace(
        trace.header(), trace.choices(), trace.events().subList(0, events), trace.findings());
  }

  /** All steps after the overview or, of a long replay, a sample and the last. */
  private static List<Integer> screensToCheck(Steps steps) {
    List<Integer> all = IntStream.range(1, steps.size()).boxed().toList();
    List<Integer> drawn = sample(all, SCREENS);
    return all.stream().filter(number -> number == all.size() || drawn.contains(number)).toList();
  }

  private static void check(Trace trace) {
    Labs.tryLoad(trace.header().lab(), ROOT);
    Timeline run = new Timeline(trace);
    Steps steps = Steps.of(run, LectureStops.NONE, RunSources.NONE);
    StepPictureAudit pictures = new StepPictureAudit(run);
    List<Step> list;
    if (trace.findings().isEmpty()) {
      assertThat(
              run.isPaxosAlone()
                  ? new InstanceAudit(run, steps, pictures).problems(screensToCheck(steps))
                  : new ReplayAudit(run, steps, pictures).problems(screensToCheck(steps)))
          .as(run.title())
          .isEmpty();
      // Time begins anew with the second instance.
      list =
          IntStream.range(1, Math.min(steps.size(), SCREENS))
              .filter(number -> steps.instance(number) == steps.instance(1))
              .mapToObj(steps::get)
              .toList();
      assertThat(pictures.problems(List.of())).as(run.title()).isEmpty();
    } else {
      list = IntStream.range(0, steps.size()).mapToObj(steps::get).toList();
      assertThat(pictures.problems(list)).as(run.title()).isEmpty();
    }
    if (run.isPaxosAlone()) {
      // Phases overlap, so only their outcomes have an order.
      assertThat(
              list.stream()
                  .filter(step -> step.text().violation() == null)
                  .map(Step::index)
                  .toList())
          .isSorted();
    } else {
      assertThat(new StepOrderAudit(trace, list).problems()).as(run.title()).isEmpty();
    }
    for (int index : sample(IntStream.range(0, run.size()).boxed().toList(), SINGLE_EVENTS)) {
      assertThat(pictures.problems(List.of(steps.atEvent(index)))).as(run.title()).isEmpty();
    }
    if (run.size() > 0 && !trace.findings().isEmpty()) {
      assertThat(list.subList(0, list.size() - 1))
          .allMatch(step -> step.diagram() instanceof Content.Reveal);
      assertThat(steps.get(steps.size() - 1).text().violation())
          .isEqualTo(Findings.mainViolation(trace).orElseThrow());
    }
  }
}
