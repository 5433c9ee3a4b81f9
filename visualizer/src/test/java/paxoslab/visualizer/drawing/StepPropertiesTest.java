package paxoslab.visualizer.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.config.ProjectRoot;
import paxoslab.host.CarrierPool;
import paxoslab.lab.Labs;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.store.Assignment;
import paxoslab.trace.Trace;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.image.ImagePainter;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Playhead;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.narration.MessageLabel;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.sample.Samples;
import paxoslab.visualizer.steps.Step;
import paxoslab.visualizer.steps.StepCursor;
import paxoslab.visualizer.steps.Steps;

/**
 * What must hold for the steps of any run, on a seeded sample of passing and failing runs of every
 * lab. {@code -Dlab.random.seed=N} draws another sample, and {@code -Dlab.traces=FOLDER} checks the
 * traces in a folder instead of the released ones.
 */
@Tag("slow")
class StepPropertiesTest {
  private static final Path ROOT = ProjectRoot.ofProcess();
  private static final long SEED = Long.getLong("lab.random.seed", 1);
  private static final int PER_LAB = Boolean.getBoolean("lab.nightly") ? 8 : 1;
  private static final int DRAWN_STEPS = 25;

  /** The room that a presentation at 1280 by 720 leaves for the diagram. */
  private static final DrawingOptions SLIDE = new DrawingOptions(1280, 520, Theme.DARK, 1.5);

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
  void passingRunsReplayAlsoIfTheyAreCutOff(String lab) {
    Assignment assignment = Assignment.of(lab, ROOT);
    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner = new LessonRunner(assignment.solution("reference", ROOT), pool);
      for (LessonMethod test : sample(assignment.lessons(), PER_LAB)) {
        Trace trace = runner.run(test, SEED).trace();
        check(trace);
        check(cutOff(trace, new Random(SEED).nextInt(trace.events().size())));
      }
    }
  }

  @ParameterizedTest
  @MethodSource("labs")
  void failingRunsReplayAlsoIfTheyAreCutOff(String lab) {
    List<SeededBug> bugs =
        SeededBug.all().stream()
            .filter(bug -> lab.equals(bug.lab().isEmpty() ? bug.fault().part() : bug.lab()))
            .toList();
    assertThat(bugs).isNotEmpty();
    for (SeededBug bug : sample(bugs, PER_LAB)) {
      Trace trace = bug.run();
      check(trace);
      check(cutOff(trace, trace.events().size() / 2));
    }
  }

  @ParameterizedTest
  @MethodSource("released")
  void releasedTracesReplay(Path file) throws IOException {
    check(TraceFile.open(file).trace());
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

  private static void check(Trace trace) {
    Labs.use(trace.header().lab(), ROOT);
    Timeline run = new Timeline(trace);
    Steps steps = Steps.of(run, LectureStops.NONE, RunSources.NONE);
    Diagram diagram = new Diagram(run, ImagePainter.measure());
    StepCursor cursor = new StepCursor(steps, new Playhead(run));
    assertThat(layOut(steps.get(0), diagram).drawing().marks()).isNotEmpty();
    for (int number : sample(IntStream.range(1, steps.size()).boxed().toList(), DRAWN_STEPS)) {
      cursor.goTo(number - 1);
      Drawing before = layOut(cursor.current(), diagram).drawing();
      assertThat(cursor.move(true)).isTrue();
      Step step = cursor.current();
      String name = "%s, step %d: %s".formatted(run.title(), number, step.text().sentence());
      assertThat(layOut(step, diagram).drawing().equals(before))
          .as("unchanged by %s", name)
          .isFalse();
      assertVisible(step, diagram, run, name);
      assertNodesAreNamed(step, diagram, run, name);
      cursor.move(false);
      assertThat(layOut(cursor.current(), diagram).drawing().equals(before))
          .as("back from %s", name)
          .isTrue();
    }
    for (int index : sample(IntStream.range(0, run.size()).boxed().toList(), DRAWN_STEPS / 3)) {
      assertVisible(steps.atEvent(index), diagram, run, run.title() + ", event " + index);
    }
    if (run.size() > 0 && !trace.findings().isEmpty()) {
      assertThat(steps.size()).as(run.title()).isLessThanOrEqualTo(15);
      assertThat(steps.get(steps.size() - 1).text().violation())
          .isEqualTo(Findings.main(trace).orElseThrow());
    }
  }

  private static DiagramLayout layOut(Step step, Diagram diagram) {
    return diagram.layOutSlide(SLIDE, step.shown(), step.diagram(), true, null);
  }

  /** The step's events are in sight, and its messages have large labels. */
  private static void assertVisible(Step step, Diagram diagram, Timeline run, String name) {
    if (!(step.diagram() instanceof Content.Replay replay)) {
      return; // DiagramsMatchTracesTest checks the diagram of a violation.
    }
    DiagramLayout layout = layOut(step, diagram);
    String large =
        layout.drawing().marks(Mark.Words.class).stream()
            .filter(words -> words.font().size() >= 20)
            .map(Mark.Words::text)
            .collect(Collectors.joining(" "));
    assertThat(step.events()).as(name).isNotEmpty().allMatch(layout.view()::shows);
    for (Arrow arrow : replay.current().arrows()) {
      assertThat(layout.routes()).as(name).anyMatch(route -> route.arrow().equals(arrow));
      assertThat(large).as(name).contains(MessageLabel.of(arrow, run).text());
    }
  }

  private static void assertNodesAreNamed(Step step, Diagram diagram, Timeline run, String name) {
    List<Mark.Words> drawn = layOut(step, diagram).drawing().marks(Mark.Words.class);
    for (String word : step.text().sentence().split("\\W+", -1)) {
      if (step.text().violation() == null && run.laneNames().contains(word)) {
        assertThat(drawn).as("%s in %s", word, name).anyMatch(words -> words.text().contains(word));
      }
    }
  }
}
