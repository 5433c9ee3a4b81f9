package paxoslab.visualizer.drawing;

import java.util.function.Predicate;
import java.util.stream.IntStream;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.DiskOp;

/**
 * Shows on a lane that somebody waits for the disk: a peer of Paxos before it answers, and a lab's
 * server before it asks. What such a server saves before an answer may not be what it answers.
 */
final class DiskMarks extends Marks {
  private static final double WIDTH = 7;

  private static final double RANK = 38;

  DiskMarks(Plan plan) {
    super(plan);
  }

  void draw() {
    for (int i = view.first(); i < view.end(); i++) {
      if (timeline.event(i) instanceof TraceEvent.Disk disk && disk.op() == DiskOp.SYNCED) {
        int lane = timeline.lane(i);
        // From the request or timeout to the message that waited for the disk.
        int write = timeline.indexOf(disk.cause());
        int begun = write < 0 ? -1 : timeline.cause(write);
        if (begun >= 0 && !plan.isHidden(i) && plan.isKept(begun) && isWaitedFor(i)) {
          draw(view.at(begun, lane), view.at(i, lane));
        }
      }
    }
  }

  /** True if the picture shows a message that leaves in that step, and had to wait. */
  private boolean isWaitedFor(int index) {
    Predicate<TraceEvent> answers = e -> e instanceof TraceEvent.Reply r && r.from() != r.to();
    return IntStream.rangeClosed(index, timeline.lastOfStep(index))
        .filter(plan::isKept)
        .mapToObj(timeline::event)
        .anyMatch(timeline.isPaxosAlone() ? answers : TraceEvent.Send.class::isInstance);
  }

  private void draw(Point from, Point to) {
    sketch.line(from, to, WIDTH, theme.faint(theme.muted(), 0.5));
    labels.reserve(new Box(from.x(), from.y(), to.x() - from.x(), 1));
    Point middle = from.toward(to, 0.5);
    double sign = sketch.px(WIDTH);
    Mark.Font font = sketch.font(14, false);
    labels.at(middle, sign, Side.MIDDLE, "to disk", font, theme.second(), RANK);
  }
}
