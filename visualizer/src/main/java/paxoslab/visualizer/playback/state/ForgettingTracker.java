package paxoslab.visualizer.playback.state;

import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.api.SeqArgs;
import paxoslab.diagnose.Names;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.Timeline;

/**
 * Tracks done() and min(): which instances each peer must keep, and which peers it is waiting for.
 */
public final class ForgettingTracker {

  private static final Set<String> RULES =
      Stream.of(
              Rules.MIN_BOUND,
              Rules.MIN_MONOTONE,
              Rules.MIN_PROGRESS,
              Rules.DONE_HONEST,
              Rules.FORGOTTEN_STAYS,
              Rules.SENDS_FORGOTTEN,
              Rules.VALUES_RELEASED)
          .map(RuleEntry::id)
          .collect(Collectors.toSet());

  /** Means that min() hasn't been called. It isn't -1, because a buggy peer may return that. */
  static final int MIN_UNKNOWN = Integer.MIN_VALUE;

  private final Timeline timeline;

  /** The index of the first event at which an application is done with an instance. */
  private int begins = Integer.MAX_VALUE;

  /** By lane, the last result of min(). */
  private final ChangingValues<Integer, Integer> min = new ChangingValues<>(MIN_UNKNOWN);

  /** By a peer and another one, up to which instance the first knows the second to be done. */
  private final ChangingValues<List<Integer>, Integer> done = new ChangingValues<>(TraceEvent.NONE);

  /** By lane, true once a peer has received a negative done number. */
  private final ChangingValues<Integer, Boolean> negative = new ChangingValues<>(false);

  public static ForgettingTracker of(Timeline timeline) {
    return timeline.cached(ForgettingTracker.class, () -> new ForgettingTracker(timeline));
  }

  private ForgettingTracker(Timeline timeline) {
    this.timeline = timeline;
    for (int i = 0; i < timeline.size(); i++) {
      TraceEvent event = timeline.event(i);
      if (event instanceof TraceEvent.Call call && call.op().equals("done")) {
        begins = Math.min(begins, i);
        recordDone(i, call.peer(), call.peer(), call.seq());
      } else if (event instanceof TraceEvent.Deliver heard
          && timeline.carries(timeline.sent(i)) instanceof SeqArgs says) {
        recordDone(i, heard.to(), heard.from(), says.seq());
        negative.set(i, heard.to(), says.seq() < 0 || negative.at(i, heard.to()));
      } else if (event instanceof TraceEvent.Result result && result.op().equals("min")) {
        min.set(i, result.peer(), result.number());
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

  /** The index of each peer's last call of done up to an event. */
  public IntStream lastDoneCalls(int index) {
    return timeline.peerLanes().stream()
        .flatMap(
            lane ->
                timeline
                    .last(
                        index,
                        lane,
                        event -> event instanceof TraceEvent.Call call && call.op().equals("done"))
                    .stream())
        .mapToInt(call -> timeline.indexOf(call.id()));
  }

  /** True if the run is about forgetting at an event: done and min then matter more than votes. */
  public boolean isTopic(int index) {
    return index >= begins
        && Findings.main(timeline.trace())
            .map(Finding::rule)
            .filter(rule -> !RULES.contains(rule))
            .isEmpty();
  }

  /** The events at which a peer learns a new done number, which determines what it may forget. */
  public BitSet changes() {
    return done.changes();
  }

  private void recordDone(int index, int knows, int peer, int seq) {
    List<Integer> pair = List.of(knows, peer);
    done.set(index, pair, Math.max(seq, done.at(index, pair)));
  }

  /**
   * A peer's status after an event, such as {@code min 0, no done from p2}. Empty before the first
   * done(), and in runs with clients, whose operations matter more.
   */
  public String at(int present, int lane) {
    if (present < begins || timeline.hasClients() || timeline.killedAt(lane) <= present) {
      return "";
    }
    int keeps = Math.max(0, min(present, lane));
    List<String> silent =
        timeline.peerLanes().stream()
            .filter(peer -> peer != lane && done.at(present, List.of(lane, peer)) < keeps)
            .filter(peer -> !isArriving(present, peer, lane, keeps))
            .map(timeline::laneName)
            .toList();
    // If min is above 0, every peer has already reported done for the lower instances.
    String missing = keeps > 0 || negative.at(present, lane) ? "done > " + (keeps - 1) : "done";
    boolean knowsAny =
        done(present, lane) >= keeps || silent.size() < timeline.peerLanes().size() - 1;
    boolean some = !silent.isEmpty() && knowsAny;
    String waits = some ? "no %s from %s".formatted(missing, Names.listed(silent)) : "";
    if (isTopic(present) || min(present, lane) == MIN_UNKNOWN) {
      return waits; // The columns show min, or it is unknown.
    }
    return "min " + min(present, lane) + (waits.isEmpty() ? "" : ", " + waits);
  }

  /** A done number that is in flight and will arrive would be mistaken for a missing one. */
  private boolean isArriving(int present, int from, int to, int least) {
    return timeline.arrows().crossing(present, present).stream()
        .filter(arrow -> arrow.from() == from && arrow.to() == to)
        .filter(arrow -> arrow.isHeard() && arrow.isUnderWay(present))
        .anyMatch(
            arrow ->
                timeline.carries(arrow.start()) instanceof SeqArgs says && says.seq() >= least);
  }

  /** True where a peer may forget more than before. */
  public static boolean isRise(TraceEvent.Result result) {
    return result.op().equals("min") && result.number() > 0;
  }
}
