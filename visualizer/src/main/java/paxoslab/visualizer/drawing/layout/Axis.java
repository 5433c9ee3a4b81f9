package paxoslab.visualizer.drawing.layout;

import java.util.BitSet;
import java.util.List;
import java.util.Set;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.MissedDeadline;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.EventLabels;

/**
 * The positions of events along the lanes, in column widths.
 *
 * @param middles the centre of each column
 * @param pauses the long waits, which take no more room than short ones
 */
public record Axis(Timeline timeline, double[] middles, double length, List<Pause> pauses) {

  private static final double MARKED = 2.2;

  /** A label with more letters is wider than its step. */
  private static final int LONG_LABEL = 20;

  /** The width of a step that consists only of an ignored reply. */
  private static final double IDLE = 0.4;

  /** The room for the label of a run's initial call. */
  private static final double LEAD = 1;

  /** A copy with free columns after the last one. */
  public Axis until(double newEnd) {
    return new Axis(timeline, middles, newEnd, pauses);
  }

  /**
   * An axis on which only the steps of the kept events take room.
   *
   * @param marked the indexes of the events that may get a number, which need more room
   */
  public static Axis of(Timeline timeline, BitSet kept, Set<Integer> marked) {
    double[] middles = new double[timeline.columnCount()];
    for (int i = kept.nextSetBit(0); i >= 0; i = kept.nextSetBit(i + 1)) {
      double wide = 1;
      if (marked.contains(i)) {
        wide = MARKED;
      } else if (timeline.isIdle(i)) {
        wide = IDLE;
      }
      middles[timeline.column(i)] = Math.max(middles[timeline.column(i)], wide);
    }
    int first = kept.nextSetBit(0);
    double before = first >= 0 && timeline.event(first) instanceof TraceEvent.Call ? LEAD : 0;
    for (int c = 0; c < middles.length; c++) {
      double wide = middles[c];
      middles[c] = before + wide / 2;
      before += wide;
    }
    int last = kept.length() - 1;

    // A message sent at the last event needs room.
    double after = last >= 0 && timeline.carries(last) != null ? 1 : 0;
    if (!MissedDeadline.of(timeline).isEmpty()) {
      after = MARKED;
    }
    // So does the last step's label, if it is long.
    boolean numbered = last >= 0 && marked.contains(last);
    boolean hasLongLabel =
        numbered && EventLabels.inShort(timeline.event(last), timeline).length() > LONG_LABEL;
    if (hasLongLabel) {
      after += MARKED;
    }
    double length = last < 0 ? 0 : middles[timeline.column(last)] + after;
    return new Axis(timeline, middles, length, Pause.among(kept, timeline, false));
  }

  /** A copy with free columns before the first one. */
  public Axis leading(double columns) {
    return moved(0, 1, columns);
  }

  /** A copy with extra room from a column on, spread evenly over the given number of gaps. */
  private Axis moved(int first, double gaps, double columns) {
    double[] moved = middles.clone();
    for (int c = first; c < moved.length; c++) {
      moved[c] += columns * Math.min(1, (c - first + 1) / gaps);
    }
    return new Axis(timeline, moved, length + columns, pauses);
  }

  /** A copy in which two events are at least the given number of columns apart. */
  public Axis wider(int from, int to, double columns) {
    double missing = columns - (at(to) - at(from));
    if (missing <= 0) {
      return this;
    }
    int first = timeline.column(from);
    int last = to < timeline.size() ? timeline.column(to) : timeline.columnCount();
    return moved(first + 1, Math.max(1, last - first), missing);
  }

  /** The middle of an event's column; one past the last event is the diagram's end. */
  public double at(int index) {
    return index >= timeline.size() ? length : middles[timeline.column(index)];
  }

  /** The index of the first event that lies at or after a place. */
  public int firstFrom(double place) {
    int low = 0;
    int high = timeline.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (at(middle) >= place) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }
}
