package paxoslab.visualizer.drawing.layout;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.VirtualTime;
import paxoslab.visualizer.playback.MissedDeadline;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.selection.Selection;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ShardHistory;

/**
 * A long time between two adjacent steps, or after the last one.
 *
 * @param before the index of the last event before it
 * @param after the index of the first event after it; the number of events if none comes
 */
public record Pause(int before, int after) {
  /** A pause lasts at least this many times as long as a typical step. */
  public static final int LONG = 8;

  /** The minimum length of a pause, in microseconds. */
  public static final long LEAST = 10_000;

  /** The usual number of pauses to show; more would take the room from the events. */
  private static final int MAX_PAUSES = 3;

  /** This many equally long pauses are the run's normal rhythm, such as its timeouts. */
  private static final int USUAL = 20;

  /**
   * The longest pauses between the given events. Network-wide events don't end a pause. With a
   * leader or with shards, the servers talk constantly, so only a client's futile wait counts.
   *
   * @param any true to count other pauses in those runs as well
   */
  static List<Pause> among(BitSet events, Timeline timeline, boolean any) {
    int[] steps = events.stream().filter(i -> timeline.lane(i) >= 0).toArray();
    boolean missesDeadline = MissedDeadline.endsAt(timeline.size() - 1, timeline);
    boolean isProof = Selection.of(timeline).areSteps(events);
    boolean busy = Roles.of(timeline).begins(timeline).findAny().isPresent();
    boolean asked = IntStream.of(steps).anyMatch(i -> timeline.isClient(timeline.lane(i)));
    if (ShardHistory.of(timeline).isPresent()
        || (busy && asked && !missesDeadline && !any && !isProof)) {
      return List.of();
    }
    List<Pause> all = new ArrayList<>();
    for (int i = 1; i < steps.length; i++) {
      if (timeline.time(steps[i]) > timeline.time(steps[i - 1])) {
        all.add(new Pause(steps[i - 1], steps[i]));
      }
    }
    long[] times = all.stream().mapToLong(one -> one.micros(timeline)).sorted().toArray();
    if (times.length > 0) {
      long usual = times.length > 1 ? times[times.length / 4] : 0;
      int count = MAX_PAUSES;
      if (any) {
        count = MAX_PAUSES + 1;
      } else if (busy && asked) {
        count = 1;
      }
      long longest = times[Math.max(0, times.length - count)];
      long least = Math.max(LEAST, Math.max(LONG * usual, longest));
      all.removeIf(one -> one.micros(timeline) < least);
      if (all.size() >= USUAL) {
        all.clear();
      }
    }
    if (steps.length > 0 && !MissedDeadline.of(timeline).isEmpty()) {
      all.add(new Pause(steps[steps.length - 1], timeline.size()));
    }
    return all;
  }

  long micros(Timeline timeline) {
    return timeline.time(after) - timeline.time(before);
  }

  /** The duration of the timer or the timed-out call that ends the pause. */
  private long waited(Timeline timeline) {
    boolean isTimer = timeline.event(after) instanceof TraceEvent.Timer;
    int began = isTimer ? timeline.cause(after) : timeline.sent(after);
    return began < 0 ? 0 : timeline.time(after) - timeline.time(began);
  }

  /** True if one timer or timeout of a node spans it, so that this node has waited. */
  public boolean isWait(Timeline timeline) {
    TraceEvent next = after < timeline.size() ? timeline.event(after) : null;
    // A node that sends requests meanwhile doesn't wait, and a leader sends them all the time.
    return (next instanceof TraceEvent.Timer || next instanceof TraceEvent.Timeout)
        && !Roles.of(timeline).at(before, next.peer()).leads()
        && waited(timeline) >= micros(timeline)
        && waited(timeline) < micros(timeline) + Math.max(LEAST, micros(timeline) / 10)
        && IntStream.range(before, after)
            .filter(i -> timeline.time(i) > timeline.time(before) && timeline.time(i) < next.t())
            .mapToObj(timeline::event)
            .noneMatch(event -> event instanceof TraceEvent.Send && event.peer() == next.peer());
  }

  /** Such as {@code p0 waits 660 ms}. */
  public String words(Timeline timeline) {
    if (after == timeline.size()) {
      return "the test still waits after " + MissedDeadline.of(timeline);
    }
    TraceEvent next = timeline.event(after);
    return isWait(timeline)
        ? timeline.laneName(next.peer()) + " waits " + length(waited(timeline))
        : length(micros(timeline)) + " later";
  }

  /** Formats to the millisecond, even for seconds, because a reader compares it with the ruler. */
  private static String length(long micros) {
    return VirtualTime.precise(Math.round(micros / 1_000.0) * 1_000);
  }
}
