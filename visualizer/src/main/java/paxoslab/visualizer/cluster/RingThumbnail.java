package paxoslab.visualizer.cluster;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.playback.Cut;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.NodeState;
import paxoslab.visualizer.playback.protocol.Protocol;

/**
 * Draws a lecture on the ring small enough for its card. A slide at that size would lose all its
 * texts, and all lectures would look alike. So this leaves out the messages, and keeps what differs
 * from lecture to lecture legible: who is down or cut off, the majorities, and the logs' values.
 */
public record RingThumbnail(Timeline run, LectureStops stops) {
  /** The heights, in the pen's pixels, that are scaled to the frame. */
  private static final double RING_HEIGHT = 330;

  private static final double MIN_LOG_ROWS = 4;
  private static final double LOG_ROW_HEIGHT = 34;
  private static final double MIN_FONT_SIZE = 8;

  public Drawing draw(DrawingOptions frame, TextMeasure measure) {
    int index = tellingEvent();
    Protocol protocol = Protocol.of(run);
    int instance = protocol.currentInstance(index);
    List<NodeState> nodes = protocol.nodes(index, instance);
    MajorityMarks majorities = new MajorityMarks(run, index, index, nodes);
    boolean hasLogs = protocol.longestLog() > 0;

    double scale = frame.height() / RING_HEIGHT;
    double ringWidth = (hasLogs ? 0.42 : 1) * frame.width();
    Pen pen = new Pen(frame.theme(), measure, scale);
    Ring ring = new Ring(run, new Box(0, 0, ringWidth / scale, RING_HEIGHT));
    NodeMarks servers =
        new NodeMarks(run, RunAnimation.of(run).atEvent(index), instance, nodes, ring, pen);
    servers.drawLinks();
    majorities.drawBands(ring, pen);
    servers.drawNodes(NodeMarks.NO_NODE, NodeMarks.NO_NODE, /* waits= */ List.of());
    List<Mark> marks = new ArrayList<>(pen.marks);
    marks.removeIf(mark -> mark instanceof Mark.Words words && words.font().size() < MIN_FONT_SIZE);

    if (hasLogs) {
      int rows = run.peerLanes().size();
      double height = RingLogs.height((int) Math.max(MIN_LOG_ROWS, rows), LOG_ROW_HEIGHT);
      double logScale = frame.height() / height;
      Pen logPen = new Pen(frame.theme(), measure, logScale);
      Box area = new Box(ringWidth / logScale, 0, (frame.width() - ringWidth) / logScale, height);
      new RingLogs(run, index, nodes, majorities.positions().toList(), logPen, majorities)
          .draw(area, 2 * LOG_ROW_HEIGHT, protocol.longestLog());
      marks.addAll(logPen.marks);
    }
    return new Drawing(frame.width(), frame.height(), frame.theme().ground(), marks);
  }

  /** The violation, or else the last slide with the most faults, or else the middle one. */
  private int tellingEvent() {
    List<Integer> slides = List.copyOf(stops.notes().keySet());
    if (run.trace().failure().isPresent()) {
      return run.violationOrLastIndex();
    }
    int worst =
        slides.reversed().stream().max(Comparator.comparingLong(this::faults)).orElseThrow();
    return faults(worst) > 0 ? worst : slides.get(slides.size() / 2);
  }

  private long faults(int index) {
    return Cut.after(index, run).size()
        + run.peerLanes().stream().filter(run.faultsAfter(index)::isDown).count();
  }
}
