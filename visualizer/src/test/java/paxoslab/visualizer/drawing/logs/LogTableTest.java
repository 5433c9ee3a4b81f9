package paxoslab.visualizer.drawing.logs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.Labs;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.cluster.ClusterDrawing;
import paxoslab.visualizer.cluster.RingSlide;
import paxoslab.visualizer.cluster.RunAnimation;
import paxoslab.visualizer.drawing.Diagram;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark.Words;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.image.ImagePainter;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Notes;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.steps.Step;
import paxoslab.visualizer.steps.Steps;

/** Reads the table of logs from finished drawings, as a viewer does. */
class LogTableTest {
  private static final TextMeasure MEASURE = ImagePainter.measure();
  private static final DrawingOptions SLIDE = new DrawingOptions(1280, 720, Theme.LIGHT, 1.5);
  private static final String SAVED = "visualizer/src/test/resources/";
  private static final Pattern NAMED = Pattern.compile("(?i)instances? (\\d+)");

  private Timeline run;
  private Steps steps;

  enum View {
    LANES,
    RING
  }

  private void open(String name) throws IOException {
    Path file = ProjectRoot.ofProcess().resolve(name);
    run = new Timeline(TraceFile.open(file).trace(), Notes.of(file));
    steps = Steps.of(run, LectureStops.of(run), RunSources.NONE);
  }

  private Drawing draw(View view, Step step) {
    if (view == View.LANES) {
      return new Diagram(run, MEASURE).drawLanes(SLIDE, step.shown(), step.diagram());
    }
    var ring =
        new ClusterDrawing(run, RunAnimation.of(run).stillFrameAt(step.shown()), SLIDE, MEASURE);
    ring.showStep(step);
    return ring.drawWithoutCaption(ClusterDrawing.Overlay.of(null));
  }

  private static List<String> texts(Drawing drawing) {
    return drawing.marks(Words.class).stream().map(Words::text).toList();
  }

  private static double middle(Words words) {
    return words.left().x() + MEASURE.width(words.text(), words.font()) / 2;
  }

  /** The lines below an instance's heading, from the top; empty if it has no column. */
  private static List<String> column(Drawing drawing, int instance) {
    List<Words> words = drawing.marks(Words.class);
    return words.stream()
        .filter(heading -> heading.text().matches("(instance |#)" + instance))
        .min(Comparator.comparingDouble(heading -> heading.left().y()))
        .stream()
        .flatMap(heading ->
            words.stream()
                .filter(cell -> cell.left().y() >= heading.left().y())
                .filter(cell -> Math.abs(middle(cell) - middle(heading)) < 12))
        .map(Words::text)
        .toList();
  }

  @ParameterizedTest
  @EnumSource
  void aProofKeepsItsInstancesInSightAndMarksThoseBetween(View view) throws IOException {
    open(SAVED + "logs/M01-1.jsonl.gz");
    Drawing verdict = draw(view, steps.get(steps.size() - 1));

    assertThat(column(verdict, 0)).contains("k += (3.0)");
    assertThat(column(verdict, 41)).contains("k += (3.0)");
    assertThat(column(verdict, 51)).containsSequence("get k", "c0 op 11");
    assertThat(texts(verdict))
        .filteredOn("…"::equals)
        .as("two gaps in each row")
        .hasSize(view == View.LANES ? 4 : 6);
  }

  @ParameterizedTest
  @EnumSource
  void eachInstanceThatACaptionNamesHasAColumn(View view) throws IOException {
    open(SAVED + "logs/M08-20903.jsonl.gz");
    List<Step> naming =
        IntStream.range(1, steps.size())
            .mapToObj(steps::get)
            .filter(step -> NAMED.matcher(step.text().sentence()).find())
            .toList();

    assertThat(naming).hasSizeGreaterThan(20);
    for (Step step : naming) {
      Drawing drawing = draw(view, step);
      NAMED
          .matcher(step.text().sentence())
          .results()
          .forEach(named ->
              assertThat(column(drawing, Integer.parseInt(named.group(1))))
                  .as(step.text().sentence())
                  .isNotEmpty());
    }
  }

  @Test
  void aResentAcceptKeepsItsSlotInSight() throws IOException {
    Labs.tryLoad("multipaxos", ProjectRoot.ofProcess());
    open(SAVED + "steps/H13.jsonl.gz");

    assertThat(IntStream.range(1, steps.size()).mapToObj(steps::get))
        .filteredOn(step -> step.text().sentence().contains("slot 3 "))
        .isNotEmpty()
        .allSatisfy(
            step -> assertThat(texts(draw(View.LANES, step))).containsAnyOf("slot 3", "#3"));
  }

  @ParameterizedTest
  @EnumSource
  void aCellNamesItsOperationUntilMinPassesIt(View view) throws IOException {
    open(SAVED + "logs/M08-20903.jsonl.gz");
    int forgets =
        run.where(event -> event instanceof TraceEvent.MinIs min && min.number() > 1).nextSetBit(0);

    assertThat(column(draw(view, steps.atEvent(forgets - 1)), 1))
        .containsSequence("k0 += (2.1)", "c2 op 1")
        .noneMatch(line -> line.contains("forgotten"));
    assertThat(column(draw(view, steps.atEvent(forgets)), 1))
        .filteredOn(line -> line.contains("forgotten"))
        .hasSize(1);
  }

  @Test
  void theStepsToAViolationCountTheirOmittedMessagesOnceAndNumberTheirDecisions()
      throws IOException {
    open(SAVED + "logs/M01-1.jsonl.gz");
    Step last = steps.get(steps.size() - 2);
    var layout = new Diagram(run, MEASURE).layOut(SLIDE, last.shown(), last.diagram());

    assertThat(texts(layout.drawing()))
        .filteredOn(text -> text.endsWith("omitted"))
        .as("two bands, and the messages")
        .hasSize(3);
    assertThat(layout.drawing().marks(Words.class))
        .filteredOn(words -> words.left().x() > layout.left())
        .extracting(words -> words.text().split(" ", 2)[0])
        .contains("#0", "#41");
  }

  @Test
  void aClickOnAPinnedCellNamesItsInstance() throws IOException {
    open(SAVED + "logs/M01-1.jsonl.gz");
    Step verdict = steps.get(steps.size() - 1);
    var layout = new Diagram(run, MEASURE).layOut(SLIDE, verdict.shown(), verdict.diagram());

    assertThat(
            IntStream.iterate(0, x -> x < layout.left(), x -> x + 10)
                .flatMap(x -> layout.instanceAt(x, layout.y(1).orElseThrow()).stream())
                .distinct())
        .containsExactly(0, 41, 51);
  }

  @Test
  void aPassingRunsReplayListsNoFiles() throws IOException {
    open(SAVED + "steps/P05-14.jsonl.gz");

    assertThat(IntStream.range(1, steps.size()))
        .allSatisfy(number ->
            assertThat(texts(draw(View.LANES, steps.get(number))))
                .doesNotContain("disk", "writing"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"14-another-server", "15-minority"})
  void aLectureOnTheStoreShowsTheNumberOfTheOperationInInstanceZero(String name)
      throws IOException {
    open("docs/gallery/" + name + ".jsonl");
    DrawingOptions page = new DrawingOptions(1200, 470, Theme.DARK, 1);
    List<Drawing> slides =
        IntStream.range(0, steps.size())
            .mapToObj(steps::get)
            .filter(step -> step.text().sentence().contains("instance 0"))
            .map(step -> new RingSlide(run, LectureStops.of(run), step.index(), step.asks()))
            .map(slide -> slide.draw(page, MEASURE))
            .toList();

    assertThat(slides)
        .hasSizeGreaterThan(1)
        .allSatisfy(slide -> assertThat(column(slide, 0)).anyMatch(line -> line.contains(" op 1")));
  }
}
