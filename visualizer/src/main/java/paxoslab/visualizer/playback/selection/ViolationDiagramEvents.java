package paxoslab.visualizer.playback.selection;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.api.PrepareArgs;
import paxoslab.topology.ActiveFaults;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Cut;
import paxoslab.visualizer.playback.MissedDeadline;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Replies;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.Votes;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.ForgettingTracker;

/**
 * Makes the final choice of the events in a violation's diagram. {@link EventSelection} offers
 * several candidates, each of which has the violation's evidence and some of its causes. This class
 * removes distractions from a candidate, such as unrelated Paxos instances, and adds the context
 * that a reader needs, such as the votes of a majority and network faults. It returns the first
 * result that fits.
 *
 * <p>The choice doesn't depend on the screen size, because a replay of the failure reveals exactly
 * these events, one key press at a time. Events are given by id, and nodes by lane (their number).
 * A <i>column</i> of the diagram holds one step: a stimulus and the node's immediate reaction to
 * it.
 */
final class ViolationDiagramEvents {
  /** With more columns than this, they become too narrow for their labels on a slide. */
  private static final int MAX_COLUMNS = 28;

  /** A randomized test may cut the network dozens of times. The last ones explain the most. */
  private static final int MAX_PARTITIONS = 3;

  /** The number of events shown of a stalled run, which is enough for one round of requests. */
  private static final int MAX_STALL_EVENTS = 10;

  private final Timeline run;
  private final Finding violation;

  /** The indexes of the events that prove the violation. */
  private final Set<Integer> evidence;

  /** The last event in the column in which the violation is detected. */
  private final int end;

  ViolationDiagramEvents(Finding violation, Timeline run) {
    this.run = run;
    this.violation = violation;
    this.evidence = Evidence.of(violation, run).events();
    this.end = run.lastOfStep(evidence.stream().reduce(run.eventOf(violation), Math::max));
  }

  /** Completes the candidates in order, and returns the first that fits, or else the last. */
  BitSet select(List<BitSet> candidates) {
    BitSet events = new BitSet();
    for (BitSet candidate : candidates) {
      events = complete(candidate);
      if (events.stream().filter(this::needsColumn).map(run::column).distinct().count()
          <= MAX_COLUMNS) {
        break;
      }
    }
    BallotEvents ballots = new BallotEvents(run);
    if (!isAboutForgetting() && ballots.fits(events)) {
      int firstSelected = events.nextSetBit(0);
      ballots.addBallots(events);
      ProofEvents.withRequests(events, run);
      addNetworkFaults(events);
      addEarlierCrashes(events, firstSelected);
    }
    return events;
  }

  /**
   * Completes the shortest candidate, without other ballots and network faults. A stall keeps its
   * context, because it is proved by what has happened instead of progress.
   */
  BitSet selectProof(List<BitSet> candidates) {
    if (violation.kind() == Finding.Kind.PROGRESS) {
      return select(candidates);
    }
    BitSet events;
    if (Protocol.of(run).drawsVoteBoxes() && Evidence.of(violation, run).steps().size() < 2) {
      // One event contradicts no other, so only the votes around it show what is wrong.
      events = select(candidates);
    } else {
      events = essentials(candidates.getLast());
      addReasonsOfRejections(events);
      finish(events, candidates.getLast());
    }
    events.andNot(
        run.where(event -> ActiveFaults.isNetworkEvent(event) && !evidence.contains(event.id())));
    return events;
  }

  /** Without the promise that causes it, a rejection would seem to be a bug. */
  private void addReasonsOfRejections(BitSet events) {
    Votes votes = Votes.of(run);
    events.stream()
        .boxed()
        .flatMap(index -> Stream.ofNullable(votes.shownBy(index)))
        .filter(vote -> !vote.granted())
        .flatMap(
            vote -> votes.grantsInForce(vote.instance(), vote.acceptor(), vote.place()).stream())
        .toList()
        .forEach(grant -> events.set(grant.place()));
  }

  /** A Paxos peer's own vote lines up with those of the others. */
  private boolean needsColumn(int index) {
    return !Protocol.of(run).drawsVoteBoxes()
        || run.arrows().at(index).filter(Arrow::loopback).isEmpty();
  }

  private BitSet complete(BitSet candidate) {
    BitSet events = essentials(candidate);
    addProposals(events);
    finish(events, candidate);
    return events;
  }

  /** The candidate's events in the violation's instances, with the messages that they rely on. */
  private BitSet essentials(BitSet candidate) {
    BitSet events = candidate.get(0, end + 1);
    removeOtherInstances(events);
    addMajorities(events);
    boolean hasStalledTasks = !violation.facts().tasks().isEmpty();
    if (hasStalledTasks) {
      addAwaitedCalls(events);
    }
    if (isAboutForgetting()) {
      addLastDone(events);
    }
    addCitedDone(events);
    addDoneMessages(events);
    ProofEvents.withRequests(events, run);
    new ProofRetries(run).removeMiddles(events, evidence);
    addTimedOutRequests(events);
    return events;
  }

  /** Removes the own votes that go without saying, and adds the violating event and the faults. */
  private void finish(BitSet events, BitSet candidate) {
    if (!Protocol.of(run).drawsVoteBoxes()) {
      removeOwnVotes(events);
    }
    if (!MissedDeadline.endsAt(run.eventOf(violation), run)) {
      events.or(EventSelection.of(run).forSelectedEvent(run.eventOf(violation)));
    }
    addNetworkFaults(events);
    addEarlierCrashes(events, candidate.nextSetBit(0));
  }

  /** A candidate has its own crashes, but the added context may begin before its first event. */
  private void addEarlierCrashes(BitSet events, int candidateStart) {
    for (int index = events.nextSetBit(0) + 1; index < candidateStart; index++) {
      if (Origins.isCrashOrRestart(run.event(index))) {
        events.set(index);
      }
    }
  }

  /** True if the violation concerns done() and min(), with which Paxos discards old instances. */
  private boolean isAboutForgetting() {
    return ForgettingTracker.of(run).isAboutForgetting(end);
  }

  /**
   * Removes the events of Paxos instances that the evidence doesn't mention. A run with clients
   * keeps them, because its servers apply the instances in order, so that one depends on another.
   */
  private void removeOtherInstances(BitSet events) {
    Acceptors acceptors = Acceptors.of(run);
    // A missed deadline is attached to the run's last step, whose instance is arbitrary.
    boolean endsAtDeadline =
        MissedDeadline.endsAt(end, run) && (isAboutForgetting() || violation.isStuckTask());
    Set<Integer> instances =
        evidence.stream()
            .filter(index -> !endsAtDeadline || index < run.firstOfStep(end))
            .map(acceptors::instance)
            .filter(seq -> seq >= 0)
            .collect(Collectors.toSet());
    if (!Protocol.of(run).drawsVoteBoxes() || (instances.isEmpty() && !isAboutForgetting())) {
      return;
    }
    for (int index : events.stream().toArray()) {
      int instance = acceptors.instance(index);
      if (instance >= 0 && !instances.contains(instance) && !mayExplainStall(index)) {
        events.clear(index);
      }
    }
  }

  /**
   * True if an event of another instance may explain why a peer missed its deadline: the event is
   * later than all evidence, and the peer never learns that instance's decision, so it may be
   * waiting for it.
   */
  private boolean mayExplainStall(int index) {
    return MissedDeadline.endsAt(end, run)
        && violation.peer() >= 0
        && !isAboutForgetting()
        && evidence.stream().allMatch(cited -> run.time(cited) < run.time(index))
        && Acceptors.of(run).at(end, Acceptors.of(run).instance(index), violation.peer()).chosen()
            == null;
  }

  /** A timeout in the evidence needs its request, and what became of that. */
  private void addTimedOutRequests(BitSet events) {
    for (int index : evidence) {
      if (events.get(index) && run.event(index) instanceof TraceEvent.Timeout) {
        addMessage(run.sent(index), events);
      }
    }
  }

  /**
   * For each drawn prepare, adds the application's call that shows the proposed value. If the
   * prepare is a retry, this adds the first one too, because the call would otherwise seem to do
   * nothing.
   */
  private void addProposals(BitSet events) {
    for (int index : events.stream().toArray()) {
      if (!(run.carries(index) instanceof PrepareArgs prepare)) {
        continue;
      }
      int cause = Origins.trigger(run, index);
      if (cause >= 0 && run.event(cause) instanceof TraceEvent.Call) {
        events.set(cause);
      } else if (Protocol.of(run).drawsVoteBoxes()) {
        run.last(
                index,
                run.lane(index),
                event -> event instanceof TraceEvent.Start call && call.seq() == prepare.seq())
            .ifPresent(start -> addFirstPrepares(start.id(), events));
      }
    }
  }

  private void addFirstPrepares(int start, BitSet events) {
    events.set(start);
    for (int index = start; index <= end && run.time(index) == run.time(start); index++) {
      if (run.lane(index) == run.lane(start)
          && run.carries(index) instanceof PrepareArgs prepare
          && prepare.seq() == Acceptors.of(run).instance(start)) {
        addMessage(index, events);
      }
    }
  }

  /**
   * Adds the last evidence of a stall: the requests that its tasks wait for, and their outcomes.
   */
  private void addAwaitedCalls(BitSet events) {
    List<Integer> cited =
        violation.evidence().stream()
            .filter(index -> run.has(index) && index <= end)
            .sorted()
            .toList();
    for (int index : cited.subList(Math.max(0, cited.size() - MAX_STALL_EVENTS), cited.size())) {
      events.set(index);
      addMessage(run.sent(index) < 0 ? index : run.sent(index), events);
    }
  }

  /** Adds the message that an event sends, without duplicates, unless it ends after the diagram. */
  private void addMessage(int send, BitSet events) {
    run.arrows()
        .leaving(send)
        .filter(arrow -> !arrow.copy() && arrow.end() <= end)
        .forEach(arrow -> arrow.addTo(events));
  }

  /** For each accept, decision or new leader in the evidence, adds the votes that allowed it. */
  private void addMajorities(BitSet events) {
    for (int index : evidence) {
      for (int action = run.firstOfStep(index); action <= index; action++) {
        for (Arrow vote : CountedVotes.of(run).votesFor(action)) {
          if (!Protocol.of(run).relevance().isHidden(vote)) {
            vote.addTo(events);
          }
        }
      }
    }
  }

  /** For each drawn rise of min() at the violating peer, adds the messages that allowed it. */
  private void addDoneMessages(BitSet events) {
    for (int index : events.stream().toArray()) {
      if (Protocol.of(run).drawsVoteBoxes()
          && run.lane(index) == violation.peer()
          && run.event(index) instanceof TraceEvent.Result result
          && ForgettingTracker.isMinAboveZero(result)) {
        ForgettingTracker.of(run)
            .messagesAllowingMin(index, result.peer())
            .forEach(message -> message.addTo(events));
      }
    }
  }

  /** A store's cards may name a call of done() that has no number. */
  private void addCitedDone(BitSet events) {
    run.where(event -> event instanceof TraceEvent.Done).stream()
        .filter(index -> run.hasClients() && violation.evidence().contains(index))
        .forEach(events::set);
  }

  /** Adds each peer's last call of done(), and the last rise of min() at the violating peer. */
  private void addLastDone(BitSet events) {
    ForgettingTracker.of(run).lastDoneCalls(end).forEach(events::set);
    run.last(end, violation.peer(), ForgettingTracker::isMinAboveZero)
        .ifPresent(rise -> events.set(rise.id()));
  }

  /**
   * Removes a peer's requests to itself and their replies, because a reader assumes that it votes
   * for itself. They stay if they are evidence, if the peer rejects or replies late, or if it is
   * the only peer.
   */
  private void removeOwnVotes(BitSet events) {
    for (Arrow request : events.stream().boxed().flatMap(run.arrows()::leaving).toList()) {
      if (!request.loopback() || !request.isHeard() || run.peerLanes().size() == 1) {
        continue;
      }
      TraceEvent.Reply reply = run.answer(request.end()).orElse(null);
      if (reply == null || !Replies.isOk(reply.msg()) || reply.t() > run.time(request.start())) {
        continue;
      }
      BitSet roundTrip = new BitSet();
      request.addTo(roundTrip);
      run.arrows().leaving(reply.id()).forEach(arrow -> arrow.addTo(roundTrip));
      if (evidence.stream().noneMatch(roundTrip::get)) {
        events.andNot(roundTrip);
      }
    }
  }

  /** Adds the faults that affect the drawn nodes between the first and the last drawn event. */
  private void addNetworkFaults(BitSet events) {
    int first = events.nextSetBit(0);
    int last = events.length() - 1;
    Set<Integer> lanes = events.stream().map(run::lane).boxed().collect(Collectors.toSet());
    addPartitions(events, lanes, first, last);
    lanes.remove(TraceEvent.NONE);
    for (int lane : lanes) {
      run.last(last, lane, ViolationDiagramEvents::isNodeFault)
          .map(TraceEvent::id)
          .filter(index -> index > first)
          .ifPresent(events::set);
    }
  }

  /** True if a node stops or resumes receiving, or has a note, such as that of a pause. */
  private static boolean isNodeFault(TraceEvent event) {
    return event instanceof TraceEvent.Deaf || event instanceof TraceEvent.Note;
  }

  /** Adds the beginnings and ends of the latest partitions that affect the given lanes. */
  private void addPartitions(BitSet events, Set<Integer> lanes, int first, int last) {
    List<Cut> partitions = new ArrayList<>();
    for (Cut cut : run.cuts()) {
      // This list is empty if the network splits into more than two sides, which affects everybody.
      List<Integer> cutOff = cut.named(run, _ -> true);
      if (cut.start() < last
          && cut.end() > first
          && (cutOff.isEmpty() || !Collections.disjoint(cutOff, lanes))) {
        partitions.add(cut);
      }
    }
    for (Cut cut :
        partitions.subList(Math.max(0, partitions.size() - MAX_PARTITIONS), partitions.size())) {
      IntStream.of(cut.start(), cut.end())
          .filter(index -> first < index && index < last)
          .forEach(events::set);
    }
  }
}
