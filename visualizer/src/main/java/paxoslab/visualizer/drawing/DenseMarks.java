package paxoslab.visualizer.drawing;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.playback.Phase;

/**
 * Draws each peer's activity as a histogram when the steps are too narrow to distinguish. Every few
 * pixels get a bar, stacked by kind of event in a fixed order. Drops hang below the lane.
 */
final class DenseMarks extends DiagramPainter {
  private static final double BAR_WIDTH = 4;

  /**
   * The kind of local events, such as calls and timers. A message's kind is its phase's ordinal.
   */
  private static final int LOCAL = Phase.values().length;

  /** The kind for a sender's dropped messages. */
  private static final int LOST = LOCAL + 1;

  DenseMarks(Plan plan) {
    super(plan);
  }

  /** The number of events by lane and kind in one bar, which starts at event {@code first}. */
  private record Bar(double x, int first, int[][] counts) {}

  void draw() {
    List<Bar> bars = bars();
    Stream<int[]> columns = bars.stream().flatMap(bar -> Stream.of(bar.counts));
    int maxCount = columns.map(counts -> IntStream.of(counts).sum()).reduce(1, Math::max);
    for (Bar bar : bars) {
      for (int lane : view.lanes()) {
        draw(bar, lane, view.laneHeight() * 0.6 / maxCount);
      }
    }
  }

  private List<Bar> bars() {
    List<Bar> bars = new ArrayList<>();
    double width = sketch.px(BAR_WIDTH);
    int last = plan.hidesFuture() ? plan.present() + 1 : timeline.size();
    int end = view.first();
    for (double x = view.area().x(); x < view.area().right(); x += width) {
      int first = end;
      end = Math.max(first, Math.min(view.firstAt(x + width), last));
      int[][] counts = new int[timeline.laneNames().size()][LOST + 1];
      for (int i = first; i < end; i++) {
        int lane = timeline.lane(i);
        if (lane >= 0) {
          counts[lane][kind(i)]++;
        }
      }
      bars.add(new Bar(x, first, counts));
    }
    return bars;
  }

  @SuppressWarnings("EnumOrdinal") // in memory only
  private int kind(int index) {
    Phase phase = timeline.phase(index);
    if (timeline.event(index) instanceof TraceEvent.Drop) {
      return LOST;
    }
    return phase == null ? LOCAL : phase.ordinal();
  }

  private void draw(Bar bar, int lane, double heightPerEvent) {
    int[] counts = bar.counts[lane];
    double y = view.y(lane);
    boolean isPast = bar.first <= plan.present();
    double width = sketch.px(BAR_WIDTH) - 1;
    for (int kind = 0; kind <= LOCAL; kind++) {
      double height = counts[kind] * heightPerEvent;
      if (height > 0) {
        y -= height;
        sketch.box(new Box(bar.x, y, width, height), 0, ink(kind, isPast));
        if (kind < LOCAL) {
          ArrowMarks.explain(plan, Phase.values()[kind]);
        }
      }
    }
    int lost = counts[LOST];
    if (lost > 0) {
      double height = Math.max(2, lost * heightPerEvent);
      sketch.box(new Box(bar.x, view.y(lane) + 2, width, height), 0, ink(LOST, isPast));
    }
  }

  private int ink(int kind, boolean isPast) {
    int plain = kind == LOST ? theme.text() : theme.lane();
    int ink = kind < LOCAL ? theme.phase(Phase.values()[kind]) : plain;
    return isPast ? ink : theme.faint(ink, 0.45);
  }
}
