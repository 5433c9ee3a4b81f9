package paxoslab.visualizer.drawing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.sample.Samples;

/** What the mouse finds in a diagram, and how far it can drag one. */
class DiagramLayoutTest {
  private static final DrawingOptions FRAME = new DrawingOptions(1280, 720, Theme.DARK, 1);

  private final Timeline run = new Timeline(Samples.healthy());
  private final Diagram diagram =
      new Diagram(run, (text, font) -> text.length() * font.size() * 0.6);

  @Test
  void aPointOnAMessageLeadsToItsArrival() {
    DiagramLayout layout = diagram.layOut(FRAME, run.size() - 1, Content.Run.PROOF);
    Arrow arrow = run.arrows().stream().filter(a -> a.to() == 2).findFirst().orElseThrow();
    Point from = new Point(layout.x(arrow.start()), layout.y(arrow.from()).orElseThrow());
    Point on = from.toward(new Point(layout.x(arrow.end()), layout.y(2).orElseThrow()), 0.85);

    assertThat(layout.arrowAt(on.x(), on.y()).orElseThrow().index()).isEqualTo(arrow.end());
    assertThat(layout.arrowAt(layout.right(), 0)).isEmpty();
  }

  @Test
  void panningMovesAllEventsAndStopsAtTheEndsOfTheRun() {
    DiagramLayout still = panned(0);
    DiagramLayout moved = panned(200);
    DiagramLayout end = panned(1e6);

    assertThat(moved.x(5)).isCloseTo(still.x(5) - 200, within(0.01));
    assertThat(end.x(run.size() - 1)).isBetween(end.left(), end.right());
    assertThat(end.pan()).isCloseTo(still.x(5) - end.x(5), within(0.01));
    assertThat(panned(-1e6).x(0)).isBetween(still.x(0), still.right());
  }

  private DiagramLayout panned(double pixels) {
    DrawingOptions zoomed =
        new DrawingOptions(FRAME.width(), FRAME.height(), FRAME.theme(), FRAME.scale(), 4, pixels);
    return diagram.layOut(zoomed, 0, Content.Run.PROOF);
  }
}
