package paxoslab.visualizer.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import paxoslab.config.ProjectRoot;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.RunPalette;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.image.ImagePainter;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.protocol.NodeState;

class NodeMarksTest {
  private static final TextMeasure MEASURE = ImagePainter.measure();

  private static Timeline election() throws IOException {
    Path file = ProjectRoot.ofProcess().resolve("labs/raft/gallery/01-election.jsonl");
    return new Timeline(TraceFile.open(file).trace());
  }

  private static List<Mark.Words> words(Timeline run, int index, Theme theme) {
    return new RingSlide(run, LectureStops.NONE, index, /* questionIsOpen= */ false)
        .draw(new DrawingOptions(1280, 560, theme, 1), MEASURE)
        .marks(Mark.Words.class);
  }

  @Test
  void aTimeoutIsMarkedOnlyAtTheMomentWhenItsTimerFires() throws IOException {
    Timeline run = election();

    for (int index = 0; index < run.size(); index++) {
      boolean isMarked =
          words(run, index, Theme.DARK).stream().anyMatch(words -> words.text().equals("timeout"));
      assertThat(isMarked).as("event %d", index).isEqualTo(run.time(index) == run.time(1));
    }
  }

  @Test
  void aLongStateStaysInsideItsCircle() throws IOException {
    Timeline run = election();
    NodeState state = new NodeState("promised 113", "", 113, false, false, List.of());
    List<NodeState> nodes = Collections.nCopies(run.laneNames().size(), state);
    Ring ring = new Ring(run, new Box(0, 0, 700, 480));
    Pen pen = new Pen(Theme.DARK, MEASURE, 1);

    new NodeMarks(run, RunAnimation.of(run).atEvent(0), /* instance= */ 1, nodes, ring, pen)
        .drawNodes(NodeMarks.NO_NODE, NodeMarks.NO_NODE, List.of());

    assertThat(pen.marks)
        .filteredOn(mark -> mark instanceof Mark.Words words && words.text().equals("113 in #1"))
        .first()
        .satisfies(mark ->
            assertThat(((Mark.Words) mark).left().distance(ring.centreOf(0)))
                .isLessThan(ring.radius(0) - 2));
  }

  @Test
  void theLightThemeWritesWhiteOnEachOfItsColours() throws IOException {
    RunPalette palette = new RunPalette(election(), Theme.LIGHT);

    assertThat(IntStream.range(0, Theme.TERMS))
        .map(term -> RunPalette.contrastingInk(palette.fillBehindText(Theme.LIGHT.term(term))))
        .containsOnly(0xffffffff);
  }
}
