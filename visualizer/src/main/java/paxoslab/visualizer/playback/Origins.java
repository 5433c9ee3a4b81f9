package paxoslab.visualizer.playback;

import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import paxoslab.api.Request;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Messages;

/**
 * Computes the causes of events by following handlers and messages back to an application call, a
 * timer or a timeout. If a Paxos vote is among the causes, so are the votes that its proposer had
 * already received for the same request. So are all crashes and restarts between the first cause
 * and the last event.
 */
public final class Origins {
  private Origins() {}

  /** The indexes of the given events and all their causes. */
  public static BitSet withCauses(Timeline timeline, Collection<Integer> events) {
    BitSet causes = new BitSet();
    events.forEach(causes::set);
    // The (proposer, request) pairs whose votes are being counted.
    Set<List<Object>> counted = new HashSet<>();
    for (int i = causes.length() - 1; i >= 0; i--) {
      int proposer = timeline.lane(i);
      Optional<List<Object>> vote =
          votedFor(timeline, i).map(request -> List.of(proposer, request));
      causes.set(i, causes.get(i) || vote.filter(counted::contains).isPresent());
      if (!causes.get(i) || isTimerOrTimeout(timeline.event(i))) {
        continue;
      }
      vote.ifPresent(counted::add);
      IntStream.of(timeline.cause(i), timeline.sent(i)).filter(at -> at >= 0).forEach(causes::set);
    }
    return withCrashes(causes, List.of(), timeline);
  }

  /**
   * Adds the crashes and restarts between the first and last kept event, except on the omitted
   * lanes.
   */
  public static BitSet withCrashes(BitSet kept, List<Integer> omittedLanes, Timeline run) {
    BitSet crashes =
        run.where(event -> isCrashOrRestart(event) && !omittedLanes.contains(event.peer()));
    int first = kept.nextSetBit(0);
    crashes.get(0, kept.length()).stream().filter(i -> i > first).forEach(kept::set);
    return kept;
  }

  /** True for a timer or timeout, where a peer acts on its own initiative. */
  public static boolean isTimerOrTimeout(TraceEvent event) {
    return event instanceof TraceEvent.Timer || event instanceof TraceEvent.Timeout;
  }

  /** True for a crash or a restart. */
  public static boolean isCrashOrRestart(TraceEvent event) {
    return event instanceof TraceEvent.Kill || event instanceof TraceEvent.Restart;
  }

  /** The index of an event's cause, past any waits for the disk; -1 if it has none. */
  public static int trigger(Timeline timeline, int index) {
    int cause = timeline.cause(index);
    while (cause >= 0 && timeline.event(cause) instanceof TraceEvent.Disk) {
      cause = timeline.cause(cause);
    }
    return cause;
  }

  /** The {@link #trigger} of an event if that is a timer or timeout, and otherwise -1. */
  public static int timerTrigger(Timeline timeline, int index) {
    int trigger = trigger(timeline, index);
    return trigger >= 0 && isTimerOrTimeout(timeline.event(trigger)) ? trigger : -1;
  }

  /**
   * The index of the event to which a node reacts at an event, or else that event's own. It differs
   * from the {@link #trigger} for a reply, whose cause is its request even if the handler has
   * waited, and where a node passes a message to another task through a timer without delay. A
   * scripted server records no causes at all.
   */
  public static int stimulus(Timeline timeline, int index) {
    int trigger = trigger(timeline, index);
    boolean mayHaveWaited =
        timeline.event(index) instanceof TraceEvent.Reply
            || (trigger < 0
                ? timeline.event(index) instanceof TraceEvent.Send
                : timeline.event(trigger) instanceof TraceEvent.Timer);
    int arrival = timeline.cached(Origins.class, () -> lastArrivals(timeline))[index];
    if (mayHaveWaited && arrival >= 0 && timeline.time(arrival) == timeline.time(index)) {
      return arrival;
    }
    return trigger < 0 ? index : trigger;
  }

  /** For each event, the index at which its node has last received a message, or -1. */
  private static int[] lastArrivals(Timeline timeline) {
    int[] arrivals = new int[timeline.size()];
    Map<Integer, Integer> byLane = new HashMap<>();
    for (int i = 0; i < arrivals.length; i++) {
      TraceEvent event = timeline.event(i);
      if (event instanceof TraceEvent.Deliver || event instanceof TraceEvent.DeliverReply) {
        byLane.put(timeline.lane(i), i);
      }
      arrivals[i] = byLane.getOrDefault(timeline.lane(i), -1);
    }
    return arrivals;
  }

  /** The request that a delivered promise or acceptance replies to; empty for other events. */
  private static Optional<Request<?>> votedFor(Timeline timeline, int index) {
    boolean arrives = timeline.event(index) instanceof TraceEvent.DeliverReply;
    boolean isVote = arrives && Messages.isYes(timeline.matter().replyMessage(index));
    return Optional.ofNullable(isVote ? timeline.matter().requestMessage(index) : null);
  }
}
