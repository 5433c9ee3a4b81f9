package paxoslab.visualizer.branch;

import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;
import paxoslab.api.AcceptArgs;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.selection.EventSelection;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerTable;

/**
 * Selects the events for the diagram of a what-if's outcome, because a whole run is too large to
 * draw.
 *
 * <p>In a what-if, the user picks one message of a run, the <em>target</em>, and drops, delays or
 * duplicates it. The runs with and without that change are equal up to the <em>divergence</em>, and
 * each gets a diagram. The diagram must show the target, and the <em>numbered</em> events, which
 * the captions below it describe.
 *
 * <p>The selection, {@code kept}, is a set of event indexes. It starts with the causes of the
 * numbered events, and a series of passes then adds context and removes clutter. A message is an
 * {@link Arrow} from its send event ({@code start}) to the event at which it arrives or is lost
 * ({@code end}, or -1 if the run ends first). It is <em>heard</em> if it is delivered, and its
 * <em>refusal</em> is the reply that rejects it. A step is one stimulus at a node, with the node's
 * immediate reaction, and takes one column.
 */
final class OutcomeEventSelector {
  /** The number of steps drawn before the divergence. */
  private static final int SHARED_STEPS = 2;

  /** The largest product of steps and nodes that stays legible. */
  private static final int MAX_DIAGRAM_CELLS = 120;

  /** Whether a diagram includes the clients' events. */
  enum Clients {
    SHOWN,
    HIDDEN
  }

  private final WhatIfEvents events;
  private final Timeline run;
  private final RunSummary summary;
  private final Clients clients;

  /** The index of the event that sends the target, or -1 if this run doesn't send it. */
  private final int targetSend;

  /** The index of the first event that the two runs don't share. */
  private final int divergence;

  private final List<Integer> numbered;

  OutcomeEventSelector(WhatIfEvents events, Clients clients) {
    this.events = events;
    this.run = events.run();
    this.summary = events.summary();
    this.clients = clients;
    this.targetSend = events.targetSend();
    this.divergence = events.divergence();
    this.numbered = events.numberedEvents();
  }

  /** Returns the indexes of the events to draw. */
  BitSet select() {
    // Some invariants list the events that prove their violation. A run with lecture notes ignores
    // that list.
    BitSet proof =
        run.trace().failure().flatMap(_ -> EventSelection.of(run).proofSteps()).orElse(null);
    BitSet kept =
        proof != null && LectureStops.of(run).notes().isEmpty()
            ? extendProof(proof)
            : selectAroundDivergence();
    return clients == Clients.SHOWN ? kept : EventSelection.of(run).withoutClients(kept, numbered);
  }

  /** Adds the numbered events and the target to the events that prove a violation. */
  private BitSet extendProof(BitSet proof) {
    List<Integer> missing = numbered.stream().filter(i -> !proof.get(i)).toList();
    proof.or(EventSelection.of(run).withMessages(missing));
    proof.andNot(run.arrows().events(Arrow::loopback));
    events.addMessages(proof, events::isTarget);
    numbered.forEach(proof::set);
    events.addRequestOfReply(proof, targetSend);
    // If the target is a vote, the other votes show how the candidate wins without it.
    events.addMessages(
        proof,
        arrow ->
            isReceivedVote(arrow)
                && events.sharesRequestWithTargetReply(arrow)
                && arrow.end() < proof.length());
    return proof;
  }

  private boolean isReceivedVote(Arrow arrow) {
    return ServerTable.of(run).isVote(arrow.start()) && arrow.isHeard() && !arrow.loopback();
  }

  /** Runs the passes. Their order matters, because most of them read what is selected so far. */
  private BitSet selectAroundDivergence() {
    BitSet shared = events.relevantUpTo(divergence - 1).get(0, divergence);
    int start = events.startOfLastSteps(shared, SHARED_STEPS);
    BitSet kept = selectEssentials(start);
    // The passes add context mainly from start (inclusive) to end (exclusive).
    int end = Math.max(divergence, kept.length());

    addStateChanges(kept, start, end);
    numbered.forEach(index -> events.addRequestOfReply(kept, index));
    addCrashesAfterNumberedEvents(kept, end);

    addOriginsOfValues(kept, end);
    addVoteRequests(kept, end);
    events.addMessages(kept, arrow -> arrivesBefore(arrow, end) && events.isInTargetsRound(arrow));
    int firstCauseOfResults = clients == Clients.SHOWN ? start : run.size(); // The size means none.
    events.addClientOperations(kept, firstCauseOfResults);
    addBroadcasts(kept, end);
    addRejections(kept, end);

    removeLateArrivalOfTarget(kept, end);
    removeDistractingMessageEnds(kept);
    addRequestsOfDrawnReplies(kept);
    removeLogRepair(kept, end);

    numbered.forEach(kept::set);
    events.addElectionTimeouts(kept);
    addCrashOfTargetsReceiver(kept);
    return kept;
  }

  /** Selects the numbered events with their recent causes, and the acks that commit an entry. */
  private BitSet selectEssentials(int start) {
    BitSet kept = causesOfNumberedEvents();
    // The table of terms and logs beside the diagram summarizes the earlier events.
    kept.clear(0, Math.min(start, events.startOfTargetsExchange()));
    kept.or(EventSelection.of(run).withOperations(numbered));
    if (summary.hasViolation()) {
      // A violation may be detected long after the last step that proves it.
      int last = numbered.stream().map(run::lastOfStep).reduce(divergence, Math::max);
      kept.clear(last + 1, run.size() + 1);
    }
    // Show the commit in both runs, or the user's change would seem to cause it.
    events.addMessages(kept, events::isCommittingAck);
    return kept;
  }

  /**
   * The events that lead to the numbered ones. In a run without a violation, these include the
   * replies that a server waited for.
   */
  private BitSet causesOfNumberedEvents() {
    BitSet causes = numbered.isEmpty() ? new BitSet() : EventSelection.of(run).focusedOn(numbered);
    if (run.trace().failure().isPresent()) {
      return causes;
    }
    BitSet causesWithReplies = EventSelection.of(run).withCausesAndReplies(numbered);
    if (run.isPaxos()) {
      // This omits a peer's messages to itself, and the consensus messages below a store.
      causesWithReplies.and(causes);
    }
    return causesWithReplies;
  }

  /**
   * Adds events so that no term or log changes without a visible cause. In Paxos, or if there are
   * too many, only crashes, heals and election timeouts are added after the divergence.
   */
  private void addStateChanges(BitSet kept, int start, int end) {
    BitSet relevant = EventSelection.of(run).forWholeRun();
    long steps = relevant.get(divergence, end).stream().map(run::column).distinct().count();
    boolean addsAll = steps * run.laneNames().size() <= MAX_DIAGRAM_CELLS && !run.isPaxos();
    relevant.stream()
        .filter(i -> i >= start && i < end)
        .filter(i -> i < divergence || addsAll || isCrashHealOrElectionTimeout(i))
        .forEach(kept::set);
  }

  private boolean isCrashHealOrElectionTimeout(int index) {
    TraceEvent event = run.event(index);
    return event instanceof TraceEvent.Kill
        || event instanceof TraceEvent.Heal
        || ServerTable.of(run).beginsElection(index);
  }

  /** Adds the crashes and restarts that follow the first numbered event. */
  private void addCrashesAfterNumberedEvents(BitSet kept, int end) {
    run.where(Origins::isCrashOrRestart).stream()
        .filter(crash -> crash < end && numbered.stream().anyMatch(index -> index < crash))
        .forEach(kept::set);
  }

  /** In Paxos, adds the starts and the accepts, which show where the boxes' values come from. */
  private void addOriginsOfValues(BitSet kept, int end) {
    for (int i = divergence; i < end && run.isPaxosAlone(); i++) {
      if (run.carries(i) instanceof AcceptArgs || run.event(i) instanceof TraceEvent.Start) {
        kept.set(i);
      }
    }
  }

  /**
   * Adds the vote requests of the selected election timeouts, and those that race with the target.
   */
  private void addVoteRequests(BitSet kept, int end) {
    Predicate<Arrow> racesWithTarget =
        arrow -> arrow.end() > targetSend && arrow.end() < divergence;
    events.addMessages(
        kept,
        arrow ->
            arrivesBefore(arrow, end)
                && events.isVoteRequest(arrow)
                && (kept.get(events.electionTimeoutOf(arrow.start()))
                    || racesWithTarget.test(arrow)));
  }

  /** Adds the target and the numbered requests, with other messages that left in the same steps. */
  private void addBroadcasts(BitSet kept, int end) {
    events.addMessages(
        kept,
        arrow -> arrivesBefore(arrow, end) && isSentWithTarget(arrow) && kept.get(arrow.end()));
    events.addMessages(kept, arrow -> arrow.isLost() && isSentWithTarget(arrow));
    events.addMessages(kept, arrow -> arrivesBefore(arrow, end) && isNumberedRequest(arrow));
    events.addMessages(kept, this::isEarlierLostRequest);
    events.addMessages(kept, events::isTarget);
  }

  /**
   * True for a request whose send is numbered. Outside Paxos, also true for the other requests of a
   * numbered step that precedes the target.
   */
  private boolean isNumberedRequest(Arrow arrow) {
    if (arrow.kind() != Arrow.Kind.REQUEST) {
      return false;
    } else if (numbered.contains(arrow.start())) {
      return true;
    }
    return !run.isPaxos()
        && numbered.stream()
            .anyMatch(i -> i < targetSend && run.column(i) == run.column(arrow.start()));
  }

  /** True for a numbered request that was sent before the target, and lost. */
  private boolean isEarlierLostRequest(Arrow arrow) {
    return arrow.isLost() && arrow.start() < targetSend && isNumberedRequest(arrow);
  }

  /**
   * Adds the replies that reject the target, a request whose arrival is numbered, or a drawn vote
   * request.
   */
  private void addRejections(BitSet kept, int end) {
    for (Arrow arrow : run.arrows()) {
      boolean needsReply =
          events.isTarget(arrow)
              || numbered.contains(arrow.end())
              || (kept.get(arrow.start()) && events.isVoteRequest(arrow));
      if (needsReply && arrivesBefore(arrow, end)) {
        arrow.refusal(run).ifPresent(rejection -> rejection.addTo(kept));
      }
    }
  }

  /** Leaves a delayed target in flight if it arrives after the end of the diagram. */
  private void removeLateArrivalOfTarget(BitSet kept, int end) {
    run.arrows()
        .leaving(targetSend)
        .filter(target -> target.isDelayed(run) && target.end() >= end)
        .forEach(target -> kept.clear(target.end()));
  }

  /**
   * Removes the arrival or loss of messages to oneself, of unrelated messages that nobody receives,
   * and of needless acks.
   */
  private void removeDistractingMessageEnds(BitSet kept) {
    List<Integer> numberedStepStarts = numbered.stream().map(run::firstOfStep).toList();
    for (Arrow arrow : run.arrows()) {
      boolean triggersNumberedStep = numberedStepStarts.contains(arrow.end());
      boolean distracts =
          arrow.loopback() ? !triggersNumberedStep : !arrow.isHeard() && !mattersEvenIfLost(arrow);
      if (arrow.end() >= 0 && (distracts || isNeedlessAck(arrow))) {
        kept.clear(arrow.end());
      }
    }
  }

  private boolean mattersEvenIfLost(Arrow arrow) {
    if (events.isTarget(arrow) || isEarlierLostRequest(arrow)) {
      return true;
    }
    // The rest of the target's broadcast matters, unless the diagram shows a bug.
    boolean receiverIsAlive = run.killedAt(arrow.to()) > arrow.start();
    return isSentWithTarget(arrow) && receiverIsAlive && summary.buggyEvents().isEmpty();
  }

  /**
   * True for an ack that would crowd a step marked as a bug, or, in a run without a violation, for
   * an ack of the target that commits nothing.
   */
  private boolean isNeedlessAck(Arrow arrow) {
    if (!ServerTable.of(run).isAck(arrow.start()) || numbered.contains(arrow.end())) {
      return false;
    } else if (summary.hasViolation()) {
      return summary.buggyEvents().contains(arrow.start()) && !mattersEvenIfLost(arrow);
    }
    boolean repliesToTarget = run.matter().requestIndex(arrow.start()) == targetSend;
    return repliesToTarget && !events.isCommittingAck(arrow);
  }

  private void addRequestsOfDrawnReplies(BitSet kept) {
    for (Arrow arrow : run.arrows()) {
      boolean isDrawn = arrow.end() >= 0 && kept.get(arrow.start()) && kept.get(arrow.end());
      if (isDrawn && !arrow.loopback()) {
        events.addRequestOfReply(kept, arrow.start());
      }
    }
  }

  /**
   * Removes the rejected requests, and their rejections, with which a new leader searches for the
   * point where a follower's log matches its own.
   */
  private void removeLogRepair(BitSet kept, int end) {
    int newLeaderAt =
        Roles.of(run).leadershipStarts(run).filter(i -> i > targetSend + 1).findFirst().orElse(end);
    Predicate<Arrow> followsElection = arrow -> arrow.start() >= newLeaderAt && arrow.start() < end;
    Predicate<Arrow> rejectsOrIsRejected =
        arrow -> arrow.rejected() || arrow.refusal(run).isPresent();
    kept.andNot(run.arrows().events(followsElection.and(rejectsOrIsRejected)));
  }

  /**
   * Adds the crash that explains why the target comes too late, or why the run makes no progress.
   */
  private void addCrashOfTargetsReceiver(BitSet kept) {
    boolean makesNoProgress =
        summary.steps().isEmpty() && summary.ending() == RunSummary.Ending.CORRECT;
    for (Arrow target : run.arrows().leaving(targetSend).toList()) {
      int crash = run.killedAt(target.to());
      int until = makesNoProgress ? run.size() : target.end();
      if (crash > targetSend && crash < until && !summary.hasViolation()) {
        kept.set(crash);
      }
    }
  }

  private boolean isSentWithTarget(Arrow arrow) {
    return events.isInTargetsStep(arrow.start());
  }

  private static boolean arrivesBefore(Arrow arrow, int index) {
    return arrow.isHeard() && arrow.end() < index;
  }
}
