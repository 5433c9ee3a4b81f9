package paxoslab.visualizer.branch;

import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.selection.EventSelection;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.visualizer.playback.state.TimelineOperation;

/**
 * Relates the events of a run to the <em>target</em> of a what-if, the message that the user drops,
 * delays or duplicates. {@link QuestionEventSelector} and {@link OutcomeEventSelector} use these
 * queries to choose what a diagram draws.
 *
 * <p>Events are identified by their index in the run, and {@code kept} is always the set of events
 * selected so far. A step is one stimulus at a node, with the node's immediate reaction, and takes
 * one column. A message is an {@link Arrow} from its send event ({@code start}) to its arrival or
 * loss ({@code end}), and is <em>heard</em> if it is delivered.
 *
 * @param targetSend the index of the event that sends the target, or -1 if there is none
 * @param divergence the index of the first event that differs between the runs with and without the
 *     user's change
 * @param summary the numbered captions that are listed below the diagram
 */
public record WhatIfEvents(Timeline run, int targetSend, int divergence, RunSummary summary) {
  /** The events that have a numbered caption. */
  List<Integer> numberedEvents() {
    return summary.events().stream().filter(index -> index < run.size()).toList();
  }

  /**
   * Removes the events of other Paxos instances than the target's. Those of numbered events stay,
   * because a violation may lie in another instance.
   */
  void removeOtherInstances(BitSet kept, List<Integer> numbered) {
    if (!run.isPaxosAlone() || targetSend < 0 || Acceptors.of(run).instance(targetSend) < 0) {
      return;
    }
    Set<Integer> instances = new HashSet<>(Set.of(TraceEvent.NONE));
    instances.add(run.matter().instance(targetSend));
    numbered.forEach(index -> instances.add(run.matter().instance(index)));
    for (int index : kept.stream().toArray()) {
      kept.set(index, instances.contains(run.matter().instance(index)));
    }
  }

  boolean isTarget(Arrow arrow) {
    return arrow.start() == targetSend;
  }

  /** True for an event of the step that sends the target, such as another send of its broadcast. */
  boolean isInTargetsStep(int index) {
    return targetSend >= 0 && index >= 0 && run.column(index) == run.column(targetSend);
  }

  /**
   * True if the target is a reply to some request, and {@code arrow} either carries a request with
   * the same content or replies to one.
   */
  boolean sharesRequestWithTargetReply(Arrow arrow) {
    return isReplySend(targetSend)
        && Objects.equals(
            run.matter().requestMessage(targetSend), run.matter().requestMessage(arrow.start()));
  }

  /**
   * True if the target is a Paxos vote or an ack, and {@code arrow} belongs to the same broadcast
   * or its replies. It matters because another server may complete the majority.
   */
  boolean isInTargetsRound(Arrow arrow) {
    boolean isPaxosVoting =
        run.isPaxosAlone() && !summary.hasViolation() && arrow.phase() != Phase.DECIDE;
    return sharesRequestWithTargetReply(arrow)
        && (isPaxosVoting || ServerTable.of(run).isAck(targetSend));
  }

  /**
   * True for an ack that advances its receiver's commit index, in a run without a violation. It
   * must be the target, or acknowledge the target's broadcast or a numbered request.
   */
  boolean isCommittingAck(Arrow ack) {
    int requestSend =
        ServerTable.of(run).isAck(ack.start()) ? run.matter().requestIndex(ack.start()) : -1;
    boolean isRelevant =
        isInTargetsStep(requestSend)
            || numberedEvents().contains(requestSend)
            || (requestSend >= 0 && isTarget(ack));
    if (!isRelevant || !ack.isHeard() || ack.end() <= 0 || summary.hasViolation()) {
      return false;
    }
    var logs = ServerTable.of(run).log();
    return logs.commitIndex(run.lastOfStep(ack.end()), ack.to())
        > logs.commitIndex(ack.end() - 1, ack.to());
  }

  boolean isVoteRequest(Arrow arrow) {
    return electionTimeoutOf(arrow.start()) >= 0;
  }

  /** The election timeout that made a server send at an event, or -1 if it has another cause. */
  int electionTimeoutOf(int send) {
    int cause = Origins.trigger(run, send);
    return cause >= 0 && ServerTable.of(run).beginsElection(cause) ? cause : -1;
  }

  /**
   * True if the diagram must show the clients. If the servers' logs already show the clients'
   * writes, that is necessary only when the target or a caption involves a client.
   */
  boolean needsClients() {
    Predicate<Arrow> isTargetOrInProof =
        arrow ->
            isTarget(arrow) || (summary.hasViolation() && numberedEvents().contains(arrow.start()));
    return ServerTable.of(run).log().isEmpty()
        || targetSend < 0
        || numberedEvents().stream().anyMatch(index -> run.isClient(run.lane(index)))
        || run.arrows().stream().filter(arrow -> arrow.isOfClient(run)).anyMatch(isTargetOrInProof);
  }

  /**
   * The first event of the step that sends the target or, for a reply, its request. For a vote, the
   * exchange starts at the election timeout. Returns the run's size if there is no target.
   */
  int startOfTargetsExchange() {
    int requestSend = targetSend < 0 ? -1 : run.matter().requestIndex(targetSend);
    if (requestSend < 0) {
      return run.size();
    }
    int timeout = electionTimeoutOf(requestSend);
    return run.firstOfStep(timeout >= 0 ? timeout : requestSend);
  }

  /**
   * The event at which the last {@code count} selected steps begin; 0 if there are no more steps
   * than that.
   */
  int startOfLastSteps(BitSet kept, int count) {
    int[] stepStarts = kept.stream().map(run::firstOfStep).distinct().toArray();
    return stepStarts.length > count ? stepStarts[stepStarts.length - count] : 0;
  }

  /**
   * The last event of the diagram. It ends the step of the last selected event, or that of the
   * run's violation if that is later.
   */
  public int lastDrawnEvent(BitSet kept) {
    int violationIndex = run.trace().failure().map(run::eventOf).orElse(0);
    int last = run.lastOfStep(Math.max(violationIndex, kept.length() - 1));
    // If the last step is a broadcast, include the proposer's handling of its own request.
    BitSet ownRequests =
        run.arrows()
            .events(arrow ->
                arrow.loopback()
                    && arrow.kind() == Arrow.Kind.REQUEST
                    && run.column(arrow.start()) == run.column(last));
    return run.lastOfStep(Math.max(last, ownRequests.length() - 1));
  }

  /** Selects the target, and what a diagram of the whole run would show up to an event. */
  BitSet relevantUpTo(int lastEvent) {
    BitSet kept = EventSelection.of(run).forWholeRun();
    kept.clear(Math.min(lastEvent + 1, run.size()), run.size());
    for (Arrow arrow : run.arrows()) {
      boolean isInFlight = arrow.isUnderWay(lastEvent);
      boolean isEndedSibling = isInTargetsStep(arrow.start()) && !isInFlight && !arrow.loopback();
      if (isTarget(arrow) || isEndedSibling) {
        arrow.addTo(kept);
      } else if (isInFlight) {
        // Other messages in flight would distract from the target, except a rival candidate's
        // requests to running servers.
        boolean isFromRival = isVoteRequest(arrow) && !isInTargetsStep(arrow.start());
        kept.set(arrow.start(), isFromRival && run.killedAt(arrow.to()) > lastEvent);
      }
    }
    addClientOperations(kept, /* firstCause= */ 0);
    removeOtherInstances(kept, numberedEvents());
    return kept;
  }

  /** Adds the send, and the arrival or loss, of each matching message. */
  void addMessages(BitSet kept, Predicate<Arrow> matches) {
    kept.or(run.arrows().events(matches));
  }

  /**
   * For each selected result of a client, adds its call, and its causes from the index {@code
   * firstCause} on. Otherwise the client would seem to get the result before its entry is
   * replicated.
   */
  void addClientOperations(BitSet kept, int firstCause) {
    List<Integer> results = kept.stream().filter(this::isResultOfSharedCall).boxed().toList();
    for (int result : results) {
      Operations.of(run).at(result).ifPresent(operation -> kept.set(operation.call()));
    }
    EventSelection.of(run).withCausesAndReplies(results).stream()
        .filter(i -> i >= firstCause)
        .forEach(kept::set);
  }

  /** Outside Paxos, true if a client gets the result of a call that precedes the divergence. */
  private boolean isResultOfSharedCall(int index) {
    Stream<TimelineOperation> operations = Operations.of(run).at(index).stream();
    return !run.isPaxos()
        && operations.anyMatch(
            operation -> operation.result() == index && operation.call() < divergence);
  }

  /** Adds the timeout behind each selected vote request. */
  void addElectionTimeouts(BitSet kept) {
    int[] sends = run.arrows().stream().mapToInt(Arrow::start).filter(kept::get).toArray();
    IntStream.of(sends).map(this::electionTimeoutOf).filter(i -> i >= 0).forEach(kept::set);
  }

  /** If the event at {@code index} sends a reply, adds the send and the arrival of its request. */
  void addRequestOfReply(BitSet kept, int index) {
    int arrival = isReplySend(index) ? Origins.trigger(run, index) : -1;
    if (arrival >= 0) {
      kept.set(arrival);
      int requestSend = run.sent(arrival);
      if (requestSend >= 0) {
        kept.set(requestSend);
      }
    }
  }

  private boolean isReplySend(int index) {
    return index >= 0 && run.event(index) instanceof TraceEvent.Reply;
  }
}
