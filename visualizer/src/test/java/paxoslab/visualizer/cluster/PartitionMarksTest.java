package paxoslab.visualizer.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.image.BufferedImage;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.image.ImagePainter;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.sample.TraceBuilder;

@Tag("slow")
class PartitionMarksTest {
  /** Five servers and two clients. */
  private static final int NODES = 7;

  private static final double SCALE = 0.2;

  private record Picture(Ring ring, Drawing drawing, BufferedImage image) {
    int tint(int lane) {
      // Just inside the node's rim, on the side that no link reaches.
      Point centre = ring.centreOf(lane);
      Point at = Pen.ahead(centre, ring.area.centre().angleTo(centre), ring.radius(lane) - 4);
      return image.getRGB((int) (at.x() * SCALE), (int) (at.y() * SCALE));
    }

    long cutLinks() {
      return drawing.marks(Mark.Line.class).stream()
          .filter(line -> line.ink() == Theme.LIGHT.muted())
          .count();
    }
  }

  private static Picture draw(String... cuts) {
    TraceBuilder trace = TraceBuilder.store("T", "test", 5, 2);
    List.of(cuts).forEach(trace::partition);
    Timeline run = new Timeline(trace.build());
    Ring ring = new Ring(run, new Box(0, 0, 700, 460));
    Pen pen = new Pen(Theme.LIGHT, (_, _) -> 0, SCALE);
    var nodes = IntStream.range(0, NODES).mapToObj(lane -> Protocol.of(run).node(0, lane)).toList();
    new PartitionMarks(run, run.size() - 1, nodes, ring, pen).draw();
    Drawing drawing = new Drawing(700 * SCALE, 460 * SCALE, pen.theme.ground(), pen.marks);
    return new Picture(ring, drawing, ImagePainter.paint(drawing));
  }

  @Test
  void inEveryGroupingNodesShareATintExactlyIfTheyShareASide() {
    for (int code = 0; code < Math.pow(3, NODES - 1); code++) {
      String[] groups = {"", "", ""};
      List<Integer> sides = new ArrayList<>();
      for (int lane = 0, rest = code; lane < NODES; lane++, rest /= 3) {
        groups[rest % 3] += lane + " ";
        sides.add(rest % 3);
      }
      String cut = String.join("| ", groups);
      Picture picture = draw(cut);
      List<Integer> tints = IntStream.range(0, NODES).mapToObj(picture::tint).toList();

      assertThat(tints.stream().map(tints::indexOf))
          .as(cut)
          .isEqualTo(sides.stream().map(sides::indexOf).toList());
      assertThat(picture.cutLinks()).as(cut).isZero();
    }
  }

  @Test
  void ofTwoEqualSidesTheOneThatIsCalledCutOffIsTinted() {
    TraceBuilder trace = new TraceBuilder("T", "test", 2);
    trace.partition("0 | 1");
    Timeline run = new Timeline(trace.build());
    var nodes = run.peerLanes().stream().map(lane -> Protocol.of(run).node(0, lane)).toList();
    Pen pen = new Pen(Theme.LIGHT, (_, _) -> 0, SCALE);
    PartitionMarks marks =
        new PartitionMarks(run, 0, nodes, new Ring(run, new Box(0, 0, 700, 460)), pen);

    int cutOff = run.cuts().getFirst().cutOff(run).getFirst();
    int untinted = Theme.LIGHT.faint(Theme.LIGHT.second(), 0);
    assertThat(marks.tint(cutOff)).isNotEqualTo(untinted);
    assertThat(marks.tint(1 - cutOff)).isEqualTo(untinted);
  }

  @Test
  void neighboursAreCutOffByOneLine() {
    assertThat(draw("0 1 2 | 3 4").drawing().marks(Mark.Area.class)).hasSize(1);
  }

  @Test
  void singleCutLinkGetsABarAcrossIt() {
    assertThat(draw("0 1 2 | 3 4", "0 > 1").cutLinks()).isEqualTo(1);
    assertThat(draw("0 1 2 3 | 1 2 3 4").cutLinks()).isEqualTo(1);
  }
}
