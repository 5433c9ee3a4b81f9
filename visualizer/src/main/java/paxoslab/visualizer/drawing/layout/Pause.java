package paxoslab.visualizer.drawing.layout;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.VirtualTime;
import paxoslab.visualizer.playback.MissedDeadline;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.selection.EventSelection;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ShardHistory;

/**
 * A long stretch of virtual time between two adjacent drawn steps, or after the last one. A diagram
 * marks it with a break in the lanes, because its axis isn't proportional to time.
 *
 * @param before the index of the last event before it
 * @param after the index of the first event after it; the number of events if none comes
 */
public record Pause(int before, int after) {
  /** A pause lasts at least this many times as long as a typical step. */
  public static final int MIN_RATIO_TO_TYPICAL = 8;

  /** The minimum length of a pause, in microseconds. */
  public static final long MIN_MICROS = 10_000;

  /** Events that are so far apart must not seem simultaneous, even without the mark of a pause. */
  static final long LONG_MICROS = 100_000;

  /** The usual number of pauses to show; more would take the room from the events. */
  private static final int MAX_PAUSES = 3;

  /** This many equally long pauses are the run's normal rhythm, such as its timeouts. */
  private static final int MIN_ROUTINE_COUNT = 20;

  /** How many pauses a diagram wants to mark. */
  enum Detail {
    /** Marks only the longest pauses, and usually none if a leader is serving clients. */
    FEW,
    /** Marks one more pause, with or without a leader. */
    MANY
  }

  /**
   * Returns the longest pauses between the given events, and the wait for a missed deadline.
   * Changes of the network don't end a pause. A run with shards has none, because its servers
   * communicate constantly.
   */
  static List<Pause> find(BitSet events, Timeline timeline, Detail detail) {
    if (ShardHistory.of(timeline).isPresent()) {
      return List.of();
    }
    int[] nodeEvents = events.stream().filter(i -> timeline.lane(i) >= 0).toArray();
    boolean hasLeader = Roles.of(timeline).leadershipStarts(timeline).findAny().isPresent();
    boolean showsClient =
        IntStream.of(nodeEvents).anyMatch(i -> timeline.isClient(timeline.lane(i)));
    int maxCount = MAX_PAUSES;
    if (detail == Detail.MANY) {
      maxCount = MAX_PAUSES + 1;
    } else if (hasLeader && showsClient) {
      // A leader is never silent, so a gap matters only if it helps to explain a violation.
      boolean explainsViolation =
          MissedDeadline.endsAt(timeline.size() - 1, timeline)
              || EventSelection.of(timeline).areProofSteps(events);
      if (!explainsViolation) {
        return List.of();
      }
      maxCount = 1;
    }
    List<Pause> pauses = longestGaps(nodeEvents, maxCount, timeline);
    if (nodeEvents.length > 0 && MissedDeadline.finalWait(timeline).isPresent()) {
      pauses.add(new Pause(nodeEvents[nodeEvents.length - 1], timeline.size()));
    }
    return pauses;
  }

  /** Returns the unusual pauses between the given events, and all that are longer or long. */
  static List<Pause> onPage(BitSet events, Timeline timeline) {
    int[] indexes = events.stream().toArray();
    long least =
        longestGaps(indexes, MAX_PAUSES, timeline).stream()
            .mapToLong(gap -> gap.micros(timeline))
            .reduce(LONG_MICROS, Math::min);
    return gaps(indexes, timeline).stream().filter(gap -> gap.micros(timeline) >= least).toList();
  }

  private static List<Pause> gaps(int[] events, Timeline timeline) {
    List<Pause> gaps = new ArrayList<>();
    for (int i = 1; i < events.length; i++) {
      if (timeline.time(events[i]) > timeline.time(events[i - 1])) {
        gaps.add(new Pause(events[i - 1], events[i]));
      }
    }
    return gaps;
  }

  /**
   * Returns up to {@code maxCount} unusually long gaps between the events, or more if there is a
   * tie.
   */
  private static List<Pause> longestGaps(int[] events, int maxCount, Timeline timeline) {
    List<Pause> gaps = gaps(events, timeline);
    long[] durations = gaps.stream().mapToLong(gap -> gap.micros(timeline)).sorted().toArray();
    if (durations.length > 0) {
      long lowerQuartile = durations.length > 1 ? durations[durations.length / 4] : 0;
      long cutoff = durations[Math.max(0, durations.length - maxCount)];
      long minMicros = Math.max(MIN_MICROS, Math.max(MIN_RATIO_TO_TYPICAL * lowerQuartile, cutoff));
      gaps.removeIf(gap -> gap.micros(timeline) < minMicros);
      if (gaps.size() >= MIN_ROUTINE_COUNT) {
        gaps.clear();
      }
    }
    return gaps;
  }

  long micros(Timeline timeline) {
    return timeline.time(after) - timeline.time(before);
  }

  /** The duration of the timer or the timed-out call that ends the pause. */
  private long timerMicros(Timeline timeline) {
    boolean isTimer = timeline.event(after) instanceof TraceEvent.Timer;
    int began = isTimer ? timeline.cause(after) : timeline.sent(after);
    return began < 0 ? 0 : timeline.time(after) - timeline.time(began);
  }

  /** True if the pause is one node's wait for a timer or timeout of about the same length. */
  public boolean isWait(Timeline timeline) {
    TraceEvent next = after < timeline.size() ? timeline.event(after) : null;
    // A node that sends requests meanwhile doesn't wait, and a leader sends them all the time.
    return (next instanceof TraceEvent.Timer || next instanceof TraceEvent.Timeout)
        && !Roles.of(timeline).at(before, next.peer()).leads()
        && timerMicros(timeline) >= micros(timeline)
        && timerMicros(timeline) < micros(timeline) + Math.max(MIN_MICROS, micros(timeline) / 10)
        && IntStream.range(before, after)
            .filter(i -> timeline.time(i) > timeline.time(before) && timeline.time(i) < next.t())
            .mapToObj(timeline::event)
            .noneMatch(event -> event instanceof TraceEvent.Send && event.peer() == next.peer());
  }

  /** Returns the pause's label, such as {@code p0 waits 660 ms}. */
  public String label(Timeline timeline) {
    if (after == timeline.size()) {
      return MissedDeadline.finalWait(timeline).orElse("");
    }
    TraceEvent next = timeline.event(after);
    return isWait(timeline)
        ? timeline.laneName(next.peer()) + " waits " + VirtualTime.format(timerMicros(timeline))
        : VirtualTime.format(micros(timeline)) + " later";
  }
}
