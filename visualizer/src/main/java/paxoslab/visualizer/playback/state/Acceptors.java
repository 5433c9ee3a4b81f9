package paxoslab.visualizer.playback.state;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptArgs;
import paxoslab.api.AcceptReply;
import paxoslab.api.Fate;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.api.Request;
import paxoslab.api.SeqArgs;
import paxoslab.check.ballots.BallotBook;
import paxoslab.check.ballots.Handling;
import paxoslab.check.ballots.MajorityTracker;
import paxoslab.diagnose.Names;
import paxoslab.rules.Cause;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.wire.Messages;

/**
 * The acceptors' state at every event.
 *
 * <p>Which answers tell something new the checks' {@link BallotBook} says. Its acceptors can't go
 * back, and don't believe what a refusal tells of a promise; a viewer wants both.
 */
public final class Acceptors {

  private final Timeline timeline;

  private final ChangingValues<Acceptor, AcceptorState> states =
      new ChangingValues<>(AcceptorState.UNKNOWN);
  private final BitSet ofInstances = new BitSet();

  /** Those events, without the results that say "pending". */
  private final BitSet active = new BitSet();

  private final boolean manyInstances;
  private final int highestInstance;

  private record Acceptor(int instance, int peer) {}

  public static Acceptors of(Timeline timeline) {
    return timeline.cached(Acceptors.class, () -> new Acceptors(timeline));
  }

  private Acceptors(Timeline timeline) {
    this.timeline = timeline;
    ReconstructedDisks disks = ReconstructedDisks.of(timeline);
    BallotBook book = new BallotBook(timeline.trace().header());
    for (int i = 0; i < timeline.size(); i++) {
      TraceEvent event = timeline.event(i);
      book.see(event);
      ofInstances.set(i, instance(i) >= 0);
      active.set(i, ofInstances.get(i) && !isPending(event));
      Acceptor told = new Acceptor(told(i, book.handling()), timeline.lane(i));
      if (told.instance() >= 0) {
        states.set(i, told, after(states.at(i, told), event, timeline.matter().requestMessage(i)));
      } else if (disks.erasesMemory(i)) {
        forget(i);
      }
    }
    manyInstances = areMany(ofInstances.stream());
    highestInstance = ofInstances.stream().map(this::instance).max().orElse(0);
  }

  /** The highest instance that any event is about; 0 if there is none. */
  public int highestInstance() {
    return highestInstance;
  }

  /** What a peer has told in a life that has ended says nothing of what it knows in the next. */
  private void forget(int crash) {
    boolean saved = !ReconstructedDisks.of(timeline).at(crash, timeline.lane(crash)).isEmpty();
    AcceptorState next = saved ? AcceptorState.ON_DISK : AcceptorState.UNKNOWN;
    states.keys().stream()
        .filter(acceptor -> acceptor.peer() == timeline.lane(crash))
        .forEach(acceptor -> states.set(crash, acceptor, next));
  }

  /** The indexes of the events that changed the state of a peer's acceptor. */
  public BitSet changes() {
    BitSet changes = states.changes();
    // That nothing is decided yet is no news.
    changes.andNot(timeline.where(Acceptors::isPending));
    return changes;
  }

  private static boolean isPending(TraceEvent event) {
    return event instanceof TraceEvent.Result result && result.fate() == Fate.PENDING;
  }

  /** The instance of which an event tells something new, or -1. */
  private int told(int index, @Nullable Handling handling) {
    TraceEvent event = timeline.event(index);
    if (event instanceof TraceEvent.Result r && r.op().equals("status")) {
      return r.seq();
    } else if (event instanceof TraceEvent.Reply
        && handling != null
        && (handling.isPrepare() || handling.isAccept())) {
      int instance = Messages.seq(handling.send.msg());
      // Of a peer that has forgotten everything, an old answer is news.
      boolean isNew = !handling.repeatsAnswer || at(index, instance, timeline.lane(index)).np() < 0;
      return isNew ? instance : TraceEvent.NONE;
    }
    return TraceEvent.NONE;
  }

  /** The state of a peer's acceptor right after the event at {@code index}. */
  public AcceptorState at(int index, int instance, int peer) {
    return states.at(index, new Acceptor(instance, peer));
  }

  /** The majorities that choose a value, as the engine counts them. */
  public static List<MajorityTracker.Reached> choices(Timeline run) {
    return run.cached(
        MajorityTracker.Reached.class,
        () -> majorities(run).stream().filter(majority -> majority.value() != null).toList());
  }

  /** The majorities of promises and of acceptances, as the engine counts them. */
  public static List<MajorityTracker.Reached> majorities(Timeline run) {
    return run.cached(
        MajorityTracker.class,
        () -> {
          MajorityTracker count = new MajorityTracker(run.trace().header(), run.peerLanes());
          run.trace().events().forEach(count::observe);
          return count.all();
        });
  }

  /** The names of the majority that chooses a value at an event; empty if none does. */
  public static Optional<String> choosers(int index, Timeline run) {
    return choices(run).stream()
        .filter(majority -> run.indexOf(majority.event()) == index)
        .findFirst()
        .map(
            majority -> Names.joinWithAnd(majority.members().stream().map(run::laneName).toList()));
  }

  /** The instance that an event is about, or -1. */
  public int instance(int index) {
    TraceEvent event = timeline.event(index);
    boolean aside = event instanceof TraceEvent.Timeout || event instanceof TraceEvent.Duplicate;
    boolean query = event instanceof TraceEvent.Call call && !call.op().equals("start");
    boolean ofNone = aside || query || timeline.matter().requestMessage(index) instanceof SeqArgs;
    return ofNone ? TraceEvent.NONE : timeline.matter().instance(index);
  }

  /** The instance of a stall's latest evidence; -1 if the run is no stall, or that has none. */
  public static int stalledInstance(Timeline run) {
    return run.trace().failure().filter(Finding::isStall).stream()
        .flatMap(stall -> stall.evidence().stream().sorted())
        .map(run::indexOf)
        .filter(index -> index >= 0)
        .map(of(run)::instance)
        .filter(instance -> instance >= 0)
        .reduce((earlier, later) -> later)
        .orElse(-1);
  }

  /**
   * The instance that is spoken of last at or before an event; -1 for none. A test also asks for
   * the status of instances that nobody has started, so an earlier "pending" doesn't count.
   */
  public int lastInstance(int index) {
    int last = index >= 0 && ofInstances.get(index) ? index : active.previousSetBit(index);
    return last < 0 ? -1 : instance(last);
  }

  public boolean manyInstances() {
    return manyInstances;
  }

  /** True if some events, or all for null, are about more than one instance. */
  public boolean manyInstances(@Nullable BitSet some) {
    return manyInstances && (some == null || areMany(some.stream()));
  }

  private boolean areMany(IntStream events) {
    return events.map(this::instance).filter(i -> i >= 0).distinct().limit(2).count() > 1;
  }

  /** The state after an event that tells something of this peer, from the one before. */
  private AcceptorState after(AcceptorState before, TraceEvent event, @Nullable Request<?> asked) {
    if (event instanceof TraceEvent.Result result) {
      return before.answered(result.fate(), result.value());
    }
    TraceEvent.Reply reply = (TraceEvent.Reply) event;
    if (asked instanceof PrepareArgs prepare && reply.msg() instanceof PrepareReply answer) {
      if (!answer.ok()) {
        return before.names(answer.n());
      }
      // Unless it lost what it was seen to accept, a promise may be wrong, and not its state.
      boolean hides =
          answer.na() < before.na() || (before.na() >= 0 && isDishonest(reply, timeline));
      var own = timeline.trace().findings().stream().filter(f -> f.peer() == reply.from());
      boolean known = hides && own.noneMatch(f -> Cause.STATE_LOST.id().equals(f.cause()));
      return (known ? before : before.reports(answer.na(), answer.va())).promised(prepare.n());
    } else if (asked instanceof AcceptArgs accept && reply.msg() instanceof AcceptReply answer) {
      return (answer.ok() ? before.accepted(accept.n(), accept.v()) : before).names(answer.n());
    }
    return before;
  }

  /** True for a promise that doesn't report what its peer has accepted. */
  public static boolean isDishonest(TraceEvent promise, Timeline timeline) {
    return timeline.trace().findings().stream()
        .anyMatch(f -> f.at() == promise.id() && f.rule().equals(Rules.PROMISE_HONEST.id()));
  }

  /** True for the step at which a peer lost what it had accepted: the cause of a later mistake. */
  public static boolean isLoss(TraceEvent promise, Timeline timeline) {
    return timeline.trace().findings().stream()
        .filter(f -> Cause.STATE_LOST.id().equals(f.cause()) && f.at() != promise.id())
        .filter(f -> f.rule().equals(Rules.PROMISE_HONEST.id()))
        .anyMatch(f -> f.marks().size() > 2 && f.marks().get(1) == promise.id());
  }
}
