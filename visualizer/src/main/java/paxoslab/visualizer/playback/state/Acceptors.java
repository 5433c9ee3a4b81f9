package paxoslab.visualizer.playback.state;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptReply;
import paxoslab.api.Fate;
import paxoslab.api.PrepareReply;
import paxoslab.rules.Cause;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.LearnedDecision;
import paxoslab.visualizer.playback.ballots.Proposers;
import paxoslab.visualizer.playback.ballots.Vote;
import paxoslab.visualizer.playback.ballots.Votes;
import paxoslab.wire.Value;

/** The acceptors' state at every event, as their {@link Votes} and results show it. */
public final class Acceptors {
  private final Timeline timeline;
  private final ChangingValues<Acceptor, AcceptorState> states =
      new ChangingValues<>(AcceptorState.UNKNOWN);

  /** The same, without the changes since the peer has forgotten the instance. */
  private final ChangingValues<Acceptor, AcceptorState> keptStates =
      new ChangingValues<>(AcceptorState.UNKNOWN);

  private final BitSet ofInstances = new BitSet();

  /** Those events, without the results that say "pending". */
  private final BitSet active = new BitSet();

  private final BitSet learnings = new BitSet();
  private final boolean manyInstances;

  /** A peer with a bug may ignore a decision. Only a store's peers aren't all asked for it. */
  private final boolean messagesShowLearning;

  private record Acceptor(int instance, int peer) {}

  public static Acceptors of(Timeline timeline) {
    return timeline.cached(Acceptors.class, () -> new Acceptors(timeline));
  }

  private Acceptors(Timeline timeline) {
    this.timeline = timeline;
    this.messagesShowLearning = timeline.hasClients() || timeline.trace().failure().isEmpty();
    ReconstructedDisks disks = ReconstructedDisks.of(timeline);
    Votes votes = Votes.of(timeline);
    for (int i = 0; i < timeline.size(); i++) {
      TraceEvent event = timeline.event(i);
      int instance = instance(i);
      ofInstances.set(i, instance >= 0);
      active.set(i, ofInstances.get(i) && !isPending(event));
      for (Vote vote : votes.allAt(i)) {
        Acceptor acceptor = new Acceptor(vote.instance(), vote.acceptor());
        set(i, acceptor, after(states.at(i, acceptor), vote, i));
      }
      LearnedDecision decision = LearnedDecision.at(timeline, i).orElse(null);
      if (decision != null) {
        learn(decision, i);
      } else if (event instanceof TraceEvent.StatusIs result) {
        Acceptor acceptor = new Acceptor(result.seq(), result.peer());
        AcceptorState before = states.at(i, acceptor);
        // A proposer's status may be pending until its own announcement reaches it.
        if (!(isPending(result) && before.chosen() != null && messagesShowLearning)) {
          set(i, acceptor, before.answered(result.fate(), result.value()));
        }
      } else if (disks.erasesMemory(i)) {
        forget(i);
      }
    }
    manyInstances = areMany(ofInstances.stream());
  }

  private void set(int index, Acceptor acceptor, AcceptorState state) {
    states.set(index, acceptor, state);
    if (!isForgotten(index, acceptor.instance(), acceptor.peer())) {
      keptStates.set(index, acceptor, state);
    }
  }

  /** True if a peer's status or min() shows after an event that it has forgotten an instance. */
  public boolean isForgotten(int index, int instance, int peer) {
    return at(index, instance, peer).fate() == Fate.FORGOTTEN
        || ForgettingTracker.of(timeline).isBelowMin(index, peer, instance);
  }

  /** A peer's last state, up to an event, while it hadn't forgotten the instance. */
  public AcceptorState beforeForgetting(int index, int instance, int peer) {
    return keptStates.at(index, new Acceptor(instance, peer));
  }

  private void learn(LearnedDecision decision, int index) {
    Acceptor acceptor = new Acceptor(decision.instance(), decision.lane());
    AcceptorState before = states.at(index, acceptor);
    boolean isNew =
        timeline.event(index) instanceof TraceEvent.Result
            ? !decision.value().equals(before.chosen())
            : before.chosen() == null && learnsByMessage(decision, index);
    if (isNew) {
      learnings.set(index);
      set(index, acceptor, before.answered(Fate.CHOSEN, decision.value()));
    }
  }

  /**
   * A peer may ignore a decision once it is done. If it reports one immediately, it learns there.
   */
  private boolean learnsByMessage(LearnedDecision decision, int index) {
    for (int later = timeline.lastOfStep(index); later > index; later--) {
      if (timeline.event(later) instanceof TraceEvent.Result
          && LearnedDecision.at(timeline, later).equals(Optional.of(decision))) {
        return false;
      }
    }
    return messagesShowLearning
        && !timeline.isScripted(index, decision.lane())
        && ForgettingTracker.of(timeline).done(index, decision.lane()) < decision.instance();
  }

  /** True where a peer learns a value, for the first time since it has last lost its memory. */
  public boolean learns(int index) {
    return learnings.get(index);
  }

  /** The values that a peer has been asked to propose, while it is up and the instance is open. */
  public List<Object> pendingValues(int index, int instance, int lane) {
    boolean isOver =
        at(index, instance, lane).chosen() != null
            || timeline.faultsAfter(index).isDown(lane)
            || ForgettingTracker.of(timeline).isBelowMin(index, lane, instance);
    return isOver ? List.of() : Proposers.of(timeline).ownValues(instance, lane, index);
  }

  /** The peers that know an instance's value after an event. */
  public List<Integer> learners(int index, int instance) {
    return timeline.peerLanes().stream()
        .filter(lane ->
            at(index, instance, lane).chosen() != null
                && !ForgettingTracker.of(timeline).isBelowMin(index, lane, instance))
        .toList();
  }

  /** What a peer has told in a life that has ended says nothing of what it knows in the next. */
  private void forget(int crash) {
    List<ReconstructedDisks.Entry> disk =
        ReconstructedDisks.of(timeline).at(crash, timeline.lane(crash));
    for (Acceptor acceptor : states.keys()) {
      if (acceptor.peer() == timeline.lane(crash)) {
        set(
            crash,
            acceptor,
            disk.isEmpty() ? AcceptorState.UNKNOWN : onDisk(acceptor, crash, disk));
      }
    }
  }

  private AcceptorState onDisk(Acceptor acceptor, int crash, List<ReconstructedDisks.Entry> disk) {
    AcceptorState last = keptStates.at(crash, acceptor);
    boolean hasNoVote = last.na() == AcceptorState.UNKNOWN.na();
    boolean isDeleted =
        isForgotten(crash - 1, acceptor.instance(), acceptor.peer())
            && last.va() instanceof Value accepted
            && disk.stream().noneMatch(file -> file.holds(accepted));
    if (hasNoVote || isDeleted) {
      return AcceptorState.ON_DISK.accepted(AcceptorState.UNKNOWN.na(), null);
    }
    // Without a violation, the disk has each acceptance whose write no crash undoes.
    AcceptorState before = states.at(crash, acceptor);
    return timeline.trace().findings().isEmpty() && !loses(acceptor, crash, disk)
        ? AcceptorState.ON_DISK.accepted(before.na(), before.va())
        : AcceptorState.ON_DISK;
  }

  private boolean loses(Acceptor acceptor, int crash, List<ReconstructedDisks.Entry> disk) {
    return Votes.of(timeline).grantsInForce(acceptor.instance(), acceptor.peer(), crash).stream()
        .filter(Vote::isAcceptance)
        .flatMapToInt(vote ->
            IntStream.range(vote.place(), vote.inferred() ? vote.place() + 1 : vote.index()))
        .filter(index -> timeline.lane(index) == acceptor.peer())
        .mapToObj(timeline::event)
        .filter(ReconstructedDisks.of(timeline)::isUndone)
        // A duplicate request may write again what is already durable.
        .anyMatch(event ->
            !(event instanceof TraceEvent.Disk write
                && disk.stream().anyMatch(file -> file.isResultOf(write))));
  }

  /** The indexes of the events that changed the state of a peer's acceptor. */
  public BitSet changes() {
    BitSet changes = states.changes();
    // That nothing is decided yet is no news.
    changes.andNot(timeline.where(Acceptors::isPending));
    return changes;
  }

  private static boolean isPending(TraceEvent event) {
    return event instanceof TraceEvent.StatusIs status && status.fate() == Fate.PENDING;
  }

  /** The state of a peer's acceptor right after the event at {@code index}. */
  public AcceptorState at(int index, int instance, int peer) {
    return states.at(index, new Acceptor(instance, peer));
  }

  /** The instance that an event is about, or -1. */
  public int instance(int index) {
    return timeline.matter().paxosInstance(index);
  }

  /** The instance of a stall's latest evidence; -1 if the run is no stall, or that has none. */
  public static int stalledInstance(Timeline run) {
    return run.trace().failure().filter(Finding::isStall).stream()
        .flatMap(stall -> stall.evidence().stream().sorted())
        .filter(run::has)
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

  /** The state after an event of a vote. */
  private AcceptorState after(AcceptorState before, Vote vote, int index) {
    if (vote.isUnknown()) {
      AcceptorState doubted = before.promised(AcceptorState.UNSTATED);
      if (vote.place() != index || before.np() > vote.ballot()) {
        return before;
      } else if (!vote.isAcceptance()) {
        return doubted;
      }
      return (before.np() == vote.ballot() ? before : doubted)
          .accepted(AcceptorState.UNSTATED, null);
    }
    AcceptorState state = before;
    if (vote.granted() && !vote.isCopy() && Votes.of(timeline).castAt(vote) == index) {
      state =
          vote.isAcceptance()
              ? state.accepted(vote.ballot(), vote.value()).names(vote.ballot())
              : withReport(state, vote).promised(vote.ballot());
    }
    if (vote.index() != index || vote.inferred() || vote.isPreemptedBy(state.np())) {
      return state;
    }
    if (state.isPromiseUnknown() && timeline.time(vote.arrival()) < timeline.time(index)) {
      return state; // The reply has waited, so it may be older than the unknown vote.
    }
    // A rejection may name any higher ballot, so that counts only if no known promise explains it.
    if (timeline.carries(index) instanceof AcceptReply answer) {
      return state.names(answer.ok() ? vote.ballot() : answer.n());
    }
    return timeline.carries(index) instanceof PrepareReply answer && !answer.ok()
        ? state.names(answer.n())
        : state;
  }

  private AcceptorState withReport(AcceptorState before, Vote promise) {
    if (promise.inferred() || !(timeline.carries(promise.index()) instanceof PrepareReply report)) {
      return before;
    }
    // Unless the peer has lost what it was seen to accept, its report is wrong, and not its state.
    boolean hides =
        report.na() < before.na()
            || (before.na() >= 0 && isDishonest(timeline.event(promise.index()), timeline));
    boolean hasLostState =
        timeline.trace().findings().stream()
            .anyMatch(finding ->
                finding.peer() == promise.acceptor() && finding.hasCause(Cause.STATE_LOST));
    return hides && !hasLostState ? before : before.accepted(report.na(), report.va());
  }

  /** True for a promise that doesn't report what its peer has accepted. */
  public static boolean isDishonest(TraceEvent promise, Timeline timeline) {
    return timeline.trace().findings().stream()
        .anyMatch(f -> f.at() == promise.id() && f.violates(Rules.PROMISE_HONEST));
  }

  /** True for the step at which a peer lost what it had accepted: the cause of a later mistake. */
  public static boolean isLoss(TraceEvent promise, Timeline timeline) {
    return timeline.trace().findings().stream()
        .filter(f -> f.hasCause(Cause.STATE_LOST) && f.at() != promise.id())
        .filter(f -> f.violates(Rules.PROMISE_HONEST))
        .anyMatch(f -> f.marks().size() > 2 && f.marks().get(1) == promise.id());
  }
}
