package paxoslab.visualizer.playback.state;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.api.SeqArgs;
import paxoslab.rules.HostRules;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.util.Phrases;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.Timeline;

/**
 * Tracks how Paxos peers discard old instances. An application calls {@code done(seq)} when it no
 * longer needs the instances up to {@code seq}, and its peer announces that number to the others.
 * Once all peers are done with an instance, they may forget it, and {@code min()} rises above it.
 *
 * <p>An {@code index} is an event's position in the timeline, and a {@code lane} is a peer's
 * number.
 */
public final class ForgettingTracker {
  private static final Set<RuleEntry> FORGETTING_RULES =
      Stream.of(
              Rules.MIN_BOUND,
              Rules.MIN_MONOTONE,
              Rules.MIN_PROGRESS,
              Rules.DONE_HONEST,
              Rules.FORGOTTEN_STAYS,
              Rules.SENDS_FORGOTTEN,
              Rules.VALUES_RELEASED)
          .collect(Collectors.toSet());

  /** Means that min() hasn't been called. It isn't -1, because a buggy peer may return that. */
  static final int MIN_UNKNOWN = Integer.MIN_VALUE;

  private final Timeline timeline;

  /** The index of the first event at which an application is done with an instance. */
  private int firstDoneIndex = Integer.MAX_VALUE;

  /** By lane, the last result of min(). */
  private final ChangingValues<Integer, Integer> min = new ChangingValues<>(MIN_UNKNOWN);

  /**
   * By lane, true if a peer has lost its memory since it last returned min(). The result still
   * holds only in a run without violations, unless the next one is lower.
   */
  private final ChangingValues<Integer, Boolean> isMinOutdated = new ChangingValues<>(false);

  /** By the pair (observer, peer), the highest done number of that peer that the observer knows. */
  private final ChangingValues<List<Integer>, Integer> done = new ChangingValues<>(TraceEvent.NONE);

  /** By lane, true once a peer has received a negative done number. */
  private final ChangingValues<Integer, Boolean> receivedNegativeDone = new ChangingValues<>(false);

  public static ForgettingTracker of(Timeline timeline) {
    return timeline.cached(ForgettingTracker.class, () -> new ForgettingTracker(timeline));
  }

  private ForgettingTracker(Timeline timeline) {
    this.timeline = timeline;
    for (int i = 0; i < timeline.size(); i++) {
      TraceEvent event = timeline.event(i);
      if (event instanceof TraceEvent.Done call) {
        firstDoneIndex = Math.min(firstDoneIndex, i);
        recordDone(i, call.peer(), call.peer(), call.seq());
      } else if (event instanceof TraceEvent.Deliver delivery
          && timeline.carries(timeline.sent(i)) instanceof SeqArgs announcement) {
        recordDone(i, delivery.to(), delivery.from(), announcement.seq());
        receivedNegativeDone.set(
            i, delivery.to(), announcement.seq() < 0 || receivedNegativeDone.at(i, delivery.to()));
      } else if (event instanceof TraceEvent.MinIs result) {
        if (result.number() < min(i, result.peer())) {
          // Below a service, a crash may undo done(), and the peer then has the instances again.
          timeline
              .last(
                  i,
                  result.peer(),
                  earlier ->
                      earlier instanceof TraceEvent.Kill
                          || (earlier instanceof TraceEvent.MinIs && earlier.id() < result.id()))
              .filter(TraceEvent.Kill.class::isInstance)
              .ifPresent(crash -> isMinOutdated.set(crash.id(), result.peer(), true));
        }
        min.set(i, result.peer(), result.number());
        isMinOutdated.set(i, result.peer(), false);
      } else if (event instanceof TraceEvent.Kill kill
          && !timeline.trace().findings().isEmpty()
          && ReconstructedDisks.of(timeline).erasesMemory(i)) {
        isMinOutdated.set(i, kill.peer(), min(i, kill.peer()) != MIN_UNKNOWN);
      }
    }
  }

  /** The highest instance that a peer's application is done with after an event; -1 for none. */
  public int done(int index, int lane) {
    return done.at(index, List.of(lane, lane));
  }

  /** A peer's last result of {@code min()} up to an event; {@link #MIN_UNKNOWN} for none. */
  public int min(int index, int lane) {
    return min.at(index, lane);
  }

  /** True if a peer's min() shows that it has forgotten an instance. */
  public boolean isBelowMin(int index, int lane, int instance) {
    return instance < min(index, lane)
        && !isMinOutdated.at(index, lane)
        && !contradictsMin(index, lane, instance);
  }

  /** True once a peer has wrongly reported that it still has an instance below its min(). */
  private boolean contradictsMin(int index, int lane, int instance) {
    return timeline.trace().findings().stream()
        .anyMatch(found ->
            found.violates(Rules.FORGOTTEN_STAYS)
                && found.peer() == lane
                && timeline.has(found.at())
                && timeline.firstOfStep(found.at()) <= index
                && timeline.event(found.at()) instanceof TraceEvent.StatusIs status
                && status.seq() == instance);
  }

  /** The index of each peer's last call of done up to an event. */
  public IntStream lastDoneCalls(int index) {
    return timeline.peerLanes().stream()
        .flatMap(lane -> timeline.last(index, lane, ForgettingTracker::isCallOfDone).stream())
        .mapToInt(TraceEvent::id);
  }

  /**
   * True if a diagram should show done and min instead of votes. That is so after the first call of
   * done(), unless the run violates a rule that is unrelated to forgetting.
   */
  public boolean isAboutForgetting(int index) {
    return index >= firstDoneIndex
        && Findings.mainViolation(timeline.trace())
            .filter(violation -> !concernsForgetting(violation))
            .isEmpty();
  }

  private boolean concernsForgetting(Finding violation) {
    return violation.violatesAny(FORGETTING_RULES)
        || (violation.violates(HostRules.TASK_LEAK)
            && violation.evidence().stream()
                .anyMatch(index -> timeline.has(index) && isCallOfDone(timeline.event(index))));
  }

  private static boolean isCallOfDone(TraceEvent event) {
    return event instanceof TraceEvent.Done;
  }

  /** The events at which a peer learns a new done number, which determines what it may forget. */
  public BitSet changes() {
    return done.changes();
  }

  /** True for a delivered message from which its receiver learns a higher done number. */
  public boolean bringsNewDone(Arrow message) {
    List<Integer> pair = List.of(message.to(), message.from());
    return done.at(message.end(), pair) > done.at(message.end() - 1, pair);
  }

  /**
   * The peers of which an observer doesn't know, after an event, that they are done with an
   * instance.
   */
  public List<Integer> awaitedPeers(int index, int observer, int instance) {
    return timeline.peerLanes().stream()
        .filter(peer -> done.at(index, List.of(observer, peer)) < instance)
        .toList();
  }

  /** From each other peer, the first done message that allows a peer's min() at an event. */
  public List<Arrow> messagesAllowingMin(int index, int lane) {
    Map<Integer, Arrow> bySender = new TreeMap<>();
    for (int change : changes().get(0, index).stream().toArray()) {
      if (timeline.event(change) instanceof TraceEvent.Deliver delivery
          && delivery.to() == lane
          && done.at(change, List.of(lane, delivery.from())) >= min(index, lane) - 1) {
        timeline
            .arrows()
            .ending(change)
            .forEach(message -> bySender.putIfAbsent(message.from(), message));
      }
    }
    return List.copyOf(bySender.values());
  }

  private void recordDone(int index, int observer, int peer, int seq) {
    List<Integer> pair = List.of(observer, peer);
    done.set(index, pair, Math.max(seq, done.at(index, pair)));
  }

  /**
   * A peer's status after an event, such as {@code min 0, no done from p2}. Empty before the first
   * done(), and in runs with clients, whose operations matter more.
   */
  public String describeStatus(int index, int lane) {
    if (index < firstDoneIndex
        || timeline.hasClients()
        || timeline.killedAt(lane) <= index
        || isMinOutdated.at(index, lane)) {
      return "";
    }
    int lowestKept = Math.max(0, min(index, lane));
    List<String> awaitedPeers =
        timeline.peerLanes().stream()
            .filter(peer -> peer != lane && done.at(index, List.of(lane, peer)) < lowestKept)
            .map(timeline::laneName)
            .toList();
    // If min is above 0, every peer has already reported done for the lower instances.
    String missing =
        lowestKept > 0 || receivedNegativeDone.at(index, lane)
            ? "done > " + (lowestKept - 1)
            : "done";
    boolean knowsAny =
        done(index, lane) >= lowestKept || awaitedPeers.size() < timeline.peerLanes().size() - 1;
    boolean isWaiting = !awaitedPeers.isEmpty() && knowsAny;
    String waitText =
        isWaiting ? "no %s from %s".formatted(missing, Phrases.joinWithAnd(awaitedPeers)) : "";
    if (isAboutForgetting(index) || min(index, lane) == MIN_UNKNOWN) {
      return waitText; // The columns show min, or it is unknown.
    }
    return "min " + min(index, lane) + (waitText.isEmpty() ? "" : ", " + waitText);
  }

  /** True for a result of min() above 0, which means that the peer has forgotten instances. */
  public static boolean isMinAboveZero(TraceEvent event) {
    return event instanceof TraceEvent.MinIs min && min.number() > 0;
  }
}
