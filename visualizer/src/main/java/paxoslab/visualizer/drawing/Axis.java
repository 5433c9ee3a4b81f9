package paxoslab.visualizer.drawing;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.EventWords;
import paxoslab.visualizer.playback.Silence;
import paxoslab.visualizer.playback.Timeline;

/** The places of events along the lanes, in widths of a column. */
public final class Axis {
  /** Two steps at nearly one time are drawn so far apart. */
  private static final double LEAST = 0.45;

  private static final double MARKED = 2.2;

  /** The width of a step that consists of an answer on which nobody acts. */
  private static final double IDLE = 0.4;

  /** That of a step that is dimmed: no message is drawn shorter. */
  private static final double DIM = 0.6;

  /** Before a run that begins with a call there is room for its word. */
  private static final double LEAD = 1;

  /** By hand, so many columns lie before a proposal, and beside a step with a number. */
  private static final double NEW_BALLOT = 1.8;

  private static final double NUMBERED = 1.6;

  /** The replies to one request arrive close together, and so cross little that leaves there. */
  private static final double SECOND_REPLY = 0.28;

  /** By hand, a message that takes more columns has waited, and arrives in a column of its own. */
  static final double PROMPT = 2;

  final Timeline timeline;

  /** By column: its middle. */
  private final double[] middles;

  private final double end;
  private final List<Pause> pauses;

  Axis(Timeline timeline, double[] middles, double end, List<Pause> pauses) {
    this.timeline = timeline;
    this.middles = middles;
    this.end = end;
    this.pauses = pauses;
  }

  /** The same with free columns after the last one. */
  public Axis until(double newEnd) {
    return new Axis(timeline, middles, newEnd, pauses);
  }

  /**
   * Only the steps of some events, in order; the rest takes no room.
   *
   * @param marked the indexes of those that may get a number, which needs more
   */
  public Axis(Timeline timeline, BitSet kept, Set<Integer> marked) {
    this(timeline, kept, marked, null);
  }

  /** The same, where only the lit events get a whole column; null stands for all. */
  public Axis(Timeline timeline, BitSet kept, Set<Integer> marked, @Nullable BitSet lit) {
    this.timeline = timeline;
    this.middles = new double[timeline.columnCount()];
    for (int i = kept.nextSetBit(0); i >= 0; i = kept.nextSetBit(i + 1)) {
      boolean dim = lit != null && !lit.get(i);
      double wide = marked.contains(i) ? MARKED : timeline.isIdle(i) ? IDLE : dim ? DIM : 1;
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

    // What leaves there needs room.
    double after = last >= 0 && timeline.carries(last) != null ? 1 : 0;
    after = Silence.of(timeline).isEmpty() ? after : MARKED;
    // So do the words of the last step, if they tell more than what a peer does.
    boolean numbered = last >= 0 && marked.contains(last);
    boolean tells = numbered && EventWords.inShort(timeline.event(last), timeline).contains(", ");
    after += tells ? MARKED : 0;
    this.end = last < 0 ? 0 : middles[timeline.column(last)] + after;
    // Where some events are dimmed, the wait that follows them is what it is about.
    List<Pause> all = Pause.among(kept, timeline, lit != null);
    this.pauses =
        all.stream().filter(one -> lit == null || lit.previousSetBit(one.before()) >= 0).toList();
  }

  /**
   * Of a run by hand, in the columns of a textbook's picture: messages that leave together arrive
   * together, unless something has happened in between.
   *
   * @param marked the events that have a number; without any, the oldest columns move out of sight
   * @param columns so many are in sight then
   */
  public static Axis byHand(Timeline timeline, BitSet kept, Set<Integer> marked, int columns) {
    double[] middles = new double[timeline.columnCount()];
    Axis axis = new Axis(timeline, middles, 0, Pause.among(kept, timeline, true));
    double place = 0;
    double free = LEAD;
    for (int first : kept.stream().filter(i -> i == timeline.firstOfStep(i)).toArray()) {
      Arrow ends = timeline.arrows().ending(first).findFirst().orElse(null);
      if (ends == null) {
        boolean begins = timeline.event(first) instanceof TraceEvent.Call && marked.isEmpty();
        place = place == 0 ? LEAD : Math.max(free, place + (begins ? NEW_BALLOT : 1));
      } else if (!ends.loopback()) {
        boolean numbered = marked.stream().anyMatch(i -> timeline.firstOfStep(i) == first);
        place = Math.max(axis.arrival(ends, first - 1), numbered ? place + NUMBERED : free);
        free = numbered ? place + NUMBERED : free;
      }
      Arrays.fill(middles, timeline.column(first), middles.length, place);
    }
    double hidden = marked.isEmpty() ? Math.max(0, Math.ceil(place - columns)) : 0;
    return axis.until(place).leading(-hidden);
  }

  /** The place at which a message of a run by hand ends, if it does so right after an event. */
  double arrival(Arrow message, int after) {
    IntStream back = IntStream.iterate(after, i -> i >= 0, i -> i - 1);
    IntStream there = back.filter(i -> timeline.lane(i) == message.to() && timeline.isStep(i));
    double apart = message.kind() == Arrow.Kind.REPLY ? SECOND_REPLY : DIM;
    double busy = there.mapToDouble(i -> at(i) + apart).findFirst().orElse(at(after));
    double soonest = Math.max(at(message.start()) + 1, Math.max(at(after), busy));
    return soonest - at(message.start()) > PROMPT ? Math.max(soonest, at(after) + 1) : soonest;
  }

  /** Where a long time takes no more room than a short one. */
  List<Pause> pauses() {
    return pauses;
  }

  /** The same with room for the sign of each pause. */
  public Axis pausing() {
    Axis axis = this;
    for (Pause pause : pauses.stream().filter(one -> one.after() < timeline.size()).toList()) {
      axis = axis.from(pause.after(), axis.at(pause.before()) + MARKED);
    }
    return axis;
  }

  /** The same with free columns before the first one. */
  Axis leading(double columns) {
    return moved(0, 1, columns);
  }

  /** The same, where an event lies no farther left than a place; what follows it moves along. */
  public Axis from(int index, double place) {
    return moved(timeline.column(index), 1, Math.max(0, place - at(index)));
  }

  /** The same with more room from a column on, of which so many gaps get equal shares. */
  private Axis moved(int first, double gaps, double columns) {
    double[] moved = middles.clone();
    for (int c = first; c < moved.length; c++) {
      moved[c] += columns * Math.min(1, (c - first + 1) / gaps);
    }
    return new Axis(timeline, moved, end + columns, pauses);
  }

  /** The same with more room between two events, if there are fewer columns than needed. */
  Axis wider(int from, int to, double columns) {
    double missing = columns - (at(to) - at(from));
    if (missing <= 0) {
      return this;
    }
    int first = timeline.column(from);
    int last = to < timeline.size() ? timeline.column(to) : timeline.columnCount();
    return moved(first + 1, Math.max(1, last - first), missing);
  }

  /** Steps stand as far apart as they are in virtual time, except that none covers another. */
  static Axis byTime(Timeline timeline) {
    double[] middles = new double[timeline.columnCount()];
    long[] times = new long[timeline.columnCount()];
    for (int i = timeline.size() - 1; i >= 0; i--) {
      times[timeline.column(i)] = timeline.time(i);
    }
    double unit = unit(times);
    for (int c = 0; c < middles.length; c++) {
      double byTime = 0.5 + (times[c] - times[0]) / unit;
      middles[c] = c == 0 ? 0.5 : Math.max(middles[c - 1] + LEAST, byTime);
    }
    double length = middles.length == 0 ? 0 : middles[middles.length - 1] + 0.5;
    return new Axis(timeline, middles, length, List.of());
  }

  /** The time that is as wide as a column: such that half of all steps find more room. */
  private static double unit(long[] times) {
    long[] gaps = new long[Math.max(0, times.length - 1)];
    Arrays.setAll(gaps, c -> times[c + 1] - times[c]);
    long[] sorted = Arrays.stream(gaps).filter(gap -> gap > 0).sorted().toArray();
    return sorted.length == 0 ? 1 : sorted[sorted.length / 2];
  }

  /** The middle of an event's column; one past the last event is the diagram's end. */
  public double at(int index) {
    return index >= timeline.size() ? end : middles[timeline.column(index)];
  }

  public double length() {
    return end;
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
