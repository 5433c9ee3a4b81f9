package paxoslab.visualizer.drawing.layout;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import paxoslab.trace.TraceEvent;
import paxoslab.util.BinarySearch;
import paxoslab.visualizer.playback.MissedDeadline;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.Vote;
import paxoslab.visualizer.playback.narration.EventLabels;

/**
 * The time axis of a diagram, which gives each event a position. Each <i>step</i>, a stimulus at a
 * node with the node's immediate reaction, has one column. The unit is the width of an ordinary
 * column, and is unrelated to elapsed time.
 *
 * @param middles the centre of each column
 * @param pauses the long waits, which take no more room than short ones
 * @param boxes the votes that have room on a diagram of Paxos peers
 */
public record Axis(
    Timeline timeline,
    double[] middles,
    double length,
    List<Pause> pauses,
    Map<Vote, VoteBox> boxes) {
  public Axis(Timeline timeline, double[] middles, double length, List<Pause> pauses) {
    this(timeline, middles, length, pauses, Map.of());
  }

  private static final double NUMBERED_WIDTH = 2.2;

  /** A label with more characters is wider than its step. */
  private static final int MAX_SHORT_LABEL_CHARS = 20;

  /** The width of a step that consists only of an ignored reply. */
  private static final double IDLE_WIDTH = 0.4;

  /** The room for the label of a run's initial call. */
  private static final double LEADING_WIDTH = 1;

  /** A copy without breaks in the lanes. */
  public Axis withoutPauses() {
    return new Axis(timeline, middles, length, List.of(), boxes);
  }

  /** A copy with free columns after the last one. */
  public Axis withLength(double newEnd) {
    return new Axis(timeline, middles, newEnd, pauses, boxes);
  }

  /**
   * An axis on which only the steps of the kept events take room.
   *
   * @param marked the indexes of the events that may get a number, which need more room
   */
  public static Axis of(Timeline timeline, BitSet kept, Set<Integer> marked) {
    // The array first collects each column's width, which the second loop turns into its centre.
    double[] middles = new double[timeline.columnCount()];
    for (int i = kept.nextSetBit(0); i >= 0; i = kept.nextSetBit(i + 1)) {
      double width = 1;
      if (marked.contains(i)) {
        width = NUMBERED_WIDTH;
      } else if (timeline.isIdle(i)) {
        width = IDLE_WIDTH;
      }
      middles[timeline.column(i)] = Math.max(middles[timeline.column(i)], width);
    }
    int first = kept.nextSetBit(0);
    double left =
        first >= 0 && timeline.event(first) instanceof TraceEvent.Call ? LEADING_WIDTH : 0;
    for (int column = 0; column < middles.length; column++) {
      double width = middles[column];
      middles[column] = left + width / 2;
      left += width;
    }
    int last = kept.length() - 1;

    // A message sent at the last event needs room.
    double trailingWidth = last >= 0 && timeline.carries(last) != null ? 1 : 0;
    if (MissedDeadline.finalWait(timeline).isPresent()) {
      trailingWidth = NUMBERED_WIDTH;
    }
    // So does the last step's label, if it is long.
    boolean numbered = last >= 0 && marked.contains(last);
    boolean hasLongLabel =
        numbered
            && EventLabels.shortLabel(timeline.event(last), timeline).length()
                > MAX_SHORT_LABEL_CHARS;
    if (hasLongLabel) {
      trailingWidth += NUMBERED_WIDTH;
    }
    double length = last < 0 ? 0 : middles[timeline.column(last)] + trailingWidth;
    return new Axis(timeline, middles, length, Pause.find(kept, timeline, Pause.Detail.FEW));
  }

  /** A copy with free columns before the first one. */
  public Axis withLeadingRoom(double columns) {
    return withExtraRoom(0, 1, columns);
  }

  /** A copy with extra room from a column on, spread evenly over the given number of gaps. */
  private Axis withExtraRoom(int first, double gaps, double columns) {
    double[] moved = middles.clone();
    for (int column = first; column < moved.length; column++) {
      moved[column] += columns * Math.min(1, (column - first + 1) / gaps);
    }
    return new Axis(timeline, moved, length + columns, pauses, boxes);
  }

  /** A copy in which two events are at least the given number of columns apart. */
  public Axis withMinDistance(int from, int to, double columns) {
    double missing = columns - (at(to) - at(from));
    if (missing <= 0) {
      return this;
    }
    int first = timeline.column(from);
    int last = to < timeline.size() ? timeline.column(to) : timeline.columnCount();
    return withExtraRoom(first + 1, Math.max(1, last - first), missing);
  }

  /** The middle of an event's column; one past the last event is the diagram's end. */
  public double at(int index) {
    return index >= timeline.size() ? length : middles[timeline.column(index)];
  }

  /** The index of the first event that lies at or after a place. */
  public int firstEventFrom(double position) {
    return BinarySearch.firstIndex(timeline.size(), event -> at(event) >= position);
  }
}
