package paxoslab.visualizer.drawing;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import paxoslab.rules.Severity;
import paxoslab.rules.ViolatedRule;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.VoteBox;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.sample.LongSample;

/** How much is drawn of a long run. */
@Tag("slow")
class LongRunDrawingTest {
  private static final DrawingOptions FRAME = new DrawingOptions(1280, 720, Theme.DARK, 1);
  private static final TextMeasure MEASURE = (text, font) -> text.length() * font.size() * 0.55;

  /** Above the lanes stands the sentence, which has numbers, too. */
  private static final double LANES = 150;

  private static final int PLACE = 9_000;

  private static Timeline run;
  private static Timeline longer;

  @BeforeAll
  static void record() {
    run = timeline(30_000);
    longer = timeline(100_000);
  }

  @AfterAll
  static void forget() {
    run = null;
    longer = null;
  }

  /** Without the finding, which is not at the same place in both. */
  private static Timeline timeline(int events) {
    Trace trace = LongSample.of(events);
    return new Timeline(new Trace(trace.header(), List.of(), trace.events(), List.of()));
  }

  @Test
  void sameEventsLookTheSameWhateverComesLater() {
    Diagram diagram = new Diagram(run, MEASURE);
    Diagram more = new Diagram(longer, MEASURE);

    assertThat(more.drawLanes(FRAME, PLACE, Content.Run.PROOF).marks())
        .isEqualTo(diagram.drawLanes(FRAME, PLACE, Content.Run.PROOF).marks());
  }

  @Test
  void wholeRunIsDrawnAsBarsAndTakesNoMoreMarksIfItIsLonger() {
    Diagram diagram = new Diagram(longer, MEASURE);
    DrawingOptions whole = FRAME.zoomed(diagram.zoom(FRAME, 0));
    Drawing drawing = diagram.drawLanes(whole, PLACE, Content.Run.PROOF);

    // A bar of six kinds at most every four pixels for each lane, and what frames them.
    assertThat(drawing.marks(Mark.Box.class)).hasSizeBetween(1_000, 5 * 6 * 1280 / 4);
    assertThat(drawing.marks(Mark.Path.class)).isEmpty();
    int prepare = Theme.DARK.phase(Phase.PREPARE);
    int ahead = Theme.DARK.faint(prepare, 0.45);
    assertThat(drawing.marks(Mark.Box.class)).extracting(Mark::ink).contains(prepare, ahead);
    Mark.Box last = bars(drawing).getLast();
    assertThat(last.x()).isGreaterThan(1_200);
    assertThat(drawing.marks(Mark.Words.class))
        .filteredOn(words -> words.text().matches("[\\d.]+ m?s"))
        .hasSizeGreaterThan(5);

    Diagram shorter = new Diagram(run, MEASURE);
    DrawingOptions all = FRAME.zoomed(shorter.zoom(FRAME, 0));
    int marks = shorter.drawLanes(all, PLACE, Content.Run.PROOF).marks().size();
    assertThat(drawing.marks()).hasSizeLessThan(marks + marks / 2);
  }

  private static List<Mark.Box> bars(Drawing drawing) {
    int ahead = Theme.DARK.faint(Theme.DARK.phase(Phase.ACCEPT), 0.45);
    return drawing.marks(Mark.Box.class).stream().filter(box -> box.ink() == ahead).toList();
  }

  @Test
  void lossesHangBelowTheLane() {
    Diagram diagram = new Diagram(run, MEASURE);
    DrawingOptions whole = FRAME.zoomed(diagram.zoom(FRAME, 0));
    List<Double> lanes =
        diagram.drawLanes(whole, run.size() - 1, Content.Run.PROOF).marks(Mark.Line.class).stream()
            .filter(line -> line.ink() == Theme.DARK.lane())
            .map(line -> line.from().y() + 2)
            .toList();
    assertThat(diagram.drawLanes(whole, run.size() - 1, Content.Run.PROOF).marks(Mark.Box.class))
        .filteredOn(box -> box.ink() == Theme.DARK.text() && box.width() < 4)
        .isNotEmpty()
        .allSatisfy(box -> assertThat(lanes).contains(box.y()));
  }

  @Test
  void everyIntermediateZoomStaysWithinBounds() {
    Diagram diagram = new Diagram(longer, MEASURE);
    for (double zoom = 4; zoom > diagram.zoom(FRAME, 0); zoom /= 2) {
      Drawing drawing = diagram.drawLanes(FRAME.zoomed(zoom), PLACE, Content.Run.PROOF);
      assertThat(drawing.marks()).as("zoom %s", zoom).hasSizeBetween(50, 8_000);
    }
  }

  @Test
  void zoomEndsWhereTheWholeRunIsSeen() {
    Diagram diagram = new Diagram(run, MEASURE);
    double least = diagram.zoom(FRAME, 0);
    assertThat(least).isLessThan(0.01);
    assertThat(diagram.zoom(FRAME.zoomed(least), 0.5)).isEqualTo(least);
    assertThat(diagram.zoom(FRAME.zoomed(least), 2)).isEqualTo(2 * least);
    assertThat(diagram.zoom(FRAME, 40)).isEqualTo(4);
    Diagram small = new Diagram(timeline(12), MEASURE);
    assertThat(small.zoom(FRAME, 0.5)).isEqualTo(1);
  }

  @Test
  void aPointOnTheHistogramSelectsAnEventAtThatPosition() {
    Diagram diagram = new Diagram(longer, MEASURE);
    DrawingOptions whole = FRAME.zoomed(diagram.zoom(FRAME, 0));
    assertThat(diagram.layOut(whole, 0, Content.Run.PROOF).eventAt(770, 300).getAsInt())
        .isBetween(45_000, 55_000);
    assertThat(diagram.layOut(whole, 0, Content.Run.PROOF).eventAt(20, 300)).isEmpty();
  }

  /** The diagram of a run with a violation at one event, and with others as its evidence. */
  private Drawing proof(int at, Integer... evidence) {
    String text =
        "broken by event " + Stream.of(evidence).map(String::valueOf).collect(joining(", event "));
    Finding finding =
        new Finding(ViolatedRule.withId("x"), Severity.HARD, at, 1, text, List.of(evidence), null);
    Trace trace =
        new Trace(run.trace().header(), List.of(), run.trace().events(), List.of(finding));
    return new Diagram(new Timeline(trace), MEASURE).draw(FRAME, at);
  }

  private static List<Double> discs(Drawing drawing) {
    return drawing.marks(Mark.Disc.class).stream()
        .filter(disc -> disc.radius() == VoteBox.HEIGHT / 2)
        .filter(disc -> disc.centre().y() > LANES)
        .map(disc -> disc.centre().x())
        .toList();
  }

  @Test
  void proofThatLiesFurtherBackIsInSight() {
    List<Double> near = discs(proof(6_000, 5_997, 6_000));
    assertThat(near).hasSize(2);
    List<Double> far = discs(proof(6_000, 5_920, 5_990, 6_000));
    assertThat(far).hasSize(3).isSorted().allMatch(x -> x > 200 && x < 1256);
  }

  @Test
  void anOverlongProofShowsItsEndAndPointsToTheRest() {
    Drawing drawing = proof(6_000, 31, 5_990, 6_000);
    assertThat(discs(drawing)).hasSize(3);
    assertThat(drawing.marks(Mark.Area.class))
        .filteredOn(area -> area.ink() == Theme.DARK.violation())
        .as("an arrowhead at the left end of the lane")
        .anyMatch(area -> area.points().getFirst().x() < 272);
  }
}
