package paxoslab.visualizer.playback.protocol;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import paxoslab.trace.Finding;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.visualizer.playback.state.ShardHistory;
import paxoslab.visualizer.playback.state.TimelineOperation;
import paxoslab.visualizer.playback.state.WrongValue;

/**
 * Selects the extra events for a diagram of a lab other than Paxos. The servers' state is inferred
 * from their messages and disks, so the diagram also needs the messages and crashes that explain
 * it. All sets contain event indexes.
 */
record LabRelevance(Timeline timeline) implements Relevance {
  /** A correct run with at most this many messages is drawn in full. */
  private static final int MAX_MESSAGES_DRAWN_IN_FULL = 40;

  /** Beyond this many, lost messages are background noise rather than a violation's cause. */
  private static final int MAX_LOST_MESSAGES = 3;

  /** An operation adds its messages to a diagram only if it has at most this many. */
  private static final int MAX_MESSAGES_PER_OPERATION = 8;

  @Override
  public Optional<BitSet> fixedEvents() {
    return ShardHistory.of(timeline).map(this::shardEvents);
  }

  /** Draws every message of a short, correct run, because it demonstrates the protocol. */
  @Override
  public boolean isWorthDrawing(Arrow arrow) {
    return timeline.trace().findings().isEmpty()
        && timeline.arrows().size() <= MAX_MESSAGES_DRAWN_IN_FULL;
  }

  @Override
  public BitSet background() {
    return timeline.where(Origins::isCrashOrRestart);
  }

  /**
   * The start and end events of server messages that prove the violation without changing state,
   * and their lost replies. Omits vote requests, which the candidate's lane shows, and replies to
   * duplicates, which nobody awaits.
   */
  @Override
  public BitSet proofMessages(BitSet proof) {
    BitSet shown = new BitSet();
    BitSet duplicateEnds = new BitSet();
    for (Arrow arrow : timeline.arrows()) {
      int requestSend = timeline.matter().requestIndex(arrow.start());
      duplicateEnds.set(Math.max(0, arrow.end()), arrow.copy());
      boolean repliesToDuplicate =
          arrow.kind() == Arrow.Kind.REPLY && arrow.follows(duplicateEnds, timeline);
      boolean isLostReplyToProof = arrow.isLost() && requestSend >= 0 && proof.get(requestSend);
      if ((proof.get(arrow.start()) || isLostReplyToProof)
          && arrow.end() < proof.length()
          && !arrow.copy()
          && !arrow.loopback()
          && !repliesToDuplicate
          && !ServerTable.of(timeline).asksForVote(arrow.start())) {
        arrow.addTo(shown);
      }
    }
    timeline
        .trace()
        .findings()
        .forEach(finding -> lostDuringProof(finding).forEach(arrow -> arrow.addTo(shown)));
    return shown;
  }

  /** The lost messages to or from the server that violated an invariant, since the proof began. */
  private List<Arrow> lostDuringProof(Finding finding) {
    int first = finding.marks().stream().min(Integer::compare).orElse(-1);
    if (!finding.isDeclared() || first < 0) {
      return List.of();
    }
    List<Arrow> lost =
        timeline.arrows().stream()
            .filter(arrow -> arrow.isLost() && !arrow.copy() && !arrow.isOfClient(timeline))
            .filter(arrow -> arrow.start() > first && arrow.end() < timeline.eventOf(finding))
            .filter(arrow -> arrow.from() == finding.peer() || arrow.to() == finding.peer())
            .toList();
    return lost.size() <= MAX_LOST_MESSAGES ? lost : List.of();
  }

  /** The start and end events of an operation's messages, unless there are too many. */
  @Override
  public IntStream requests(TimelineOperation operation) {
    int lastViolation = timeline.findingIndexes().stream().reduce(-1, Math::max);
    List<Arrow> messages =
        Operations.of(timeline).messages(operation).stream()
            .filter(arrow ->
                arrow.start() > operation.call()
                    && arrow.end() >= 0
                    && arrow.end() <= lastViolation)
            .toList();
    return messages.size() > MAX_MESSAGES_PER_OPERATION
        ? IntStream.empty()
        : messages.stream().flatMapToInt(arrow -> IntStream.of(arrow.start(), arrow.end()));
  }

  /**
   * Looks for the replies that a server received between a client's call and its response. The
   * trace's causes may miss them, because the server may respond only when its disk or a timer
   * wakes it.
   */
  @Override
  public List<Integer> awaitedReplies(Collection<Integer> events, BitSet drawnEvents) {
    List<Integer> arrivals = new ArrayList<>();
    for (int i :
        Origins.withCauses(timeline, events).stream().filter(timeline::answersClient).toArray()) {
      int callIndex = Operations.of(timeline).at(i).map(TimelineOperation::call).orElse(i);
      timeline.arrows().crossing(callIndex, i).stream()
          .filter(reply -> reply.kind() == Arrow.Kind.REPLY && reply.to() == timeline.lane(i))
          .filter(reply -> reply.isHeard() && reply.start() > callIndex && reply.end() < i)
          .filter(arrow ->
              drawnEvents.get(arrow.start()) || timeline.column(arrow.end()) == timeline.column(i))
          .forEach(reply -> arrivals.add(reply.end()));
    }
    return arrivals;
  }

  @Override
  public List<Integer> optionalServers() {
    return timeline.peerLanes();
  }

  /** The events that every diagram shows when shards move between groups. */
  private BitSet shardEvents(ShardHistory history) {
    BitSet shown = new BitSet();
    for (TimelineOperation operation : history.operations()) {
      shown.set(operation.call());
      shown.set(operation.isPending() ? operation.call() : operation.result());
    }
    history.effects().forEach(effect -> shown.set(effect.index()));
    history.waits().forEach(wait -> shown.set(wait.index()));
    WrongValue.of(timeline, history).stream()
        .flatMapToInt(wrong -> IntStream.of(wrong.index(), wrong.since()))
        .forEach(shown::set);
    history.evidenceReplies().forEach(shown::set);
    for (ShardHistory.Move move : history.moves()) {
      shown.set(move.leaves());
      shown.set(Math.min(move.arrives(), timeline.size() - 1));
    }
    for (Finding finding : timeline.trace().findings()) {
      Evidence.of(finding, timeline).numbers().keySet().forEach(shown::set);
      history.rejections(finding).forEach(shown::set);
    }
    return shown;
  }
}
