package paxoslab.visualizer.playback.protocol;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import paxoslab.trace.Finding;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.state.ClientOperation;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.visualizer.playback.state.ShardHistory;
import paxoslab.visualizer.playback.state.WrongValue;

/**
 * Selects the events for a diagram of an installed lab. Its state is inferred from messages and
 * disks, so the diagram needs more of those.
 */
record LabRelevance(Timeline timeline) implements Relevance {
  /** A correct run with at most this many messages is drawn in full. */
  private static final int READABLE = 40;

  /** Beyond this many, lost messages are background noise rather than a violation's cause. */
  private static final int FEW_LOST = 3;

  /** An operation adds its messages to a diagram only if it has at most this many. */
  private static final int FEW_MESSAGES = 8;

  @Override
  public Optional<BitSet> fixed() {
    return ShardHistory.of(timeline).map(this::shardEvents);
  }

  /** Draws every message of a short, correct run, because it demonstrates the protocol. */
  @Override
  public boolean isWorthDrawing(Arrow arrow) {
    return timeline.trace().findings().isEmpty() && timeline.arrows().size() <= READABLE;
  }

  @Override
  public BitSet background() {
    return timeline.where(Origins::isCrash);
  }

  /**
   * The start and end events of server messages that prove the violation without changing state,
   * and their lost replies. Omits vote requests, which the candidate's lane shows, and replies to
   * duplicates, which nobody awaits.
   */
  @Override
  public BitSet proving(BitSet proof) {
    BitSet shown = new BitSet();
    BitSet copies = new BitSet();
    for (Arrow arrow : timeline.arrows()) {
      int asked = timeline.matter().sentAt(arrow.start());
      copies.set(Math.max(0, arrow.end()), arrow.copy());
      if (arrow.end() < proof.length()
          && !arrow.copy()
          && !arrow.loopback()
          && !ServerTable.of(timeline).asksForVote(arrow.start())
          && (arrow.kind() == Arrow.Kind.REQUEST || !arrow.follows(copies, timeline))
          && (proof.get(arrow.start()) || (arrow.isLost() && asked >= 0 && proof.get(asked)))) {
        arrow.addTo(shown);
      }
    }
    timeline.trace().findings().forEach(f -> missed(f).forEach(a -> a.addTo(shown)));
    return shown;
  }

  /** The lost messages to or from the server that violated an invariant, since the proof began. */
  private List<Arrow> missed(Finding finding) {
    int first = finding.marks().stream().mapToInt(timeline::indexOf).min().orElse(-1);
    if (finding.law() == null || first < 0) {
      return List.of();
    }
    List<Arrow> lost =
        timeline.arrows().stream()
            .filter(arrow -> arrow.isLost() && !arrow.copy() && !arrow.isOfClient(timeline))
            .filter(arrow -> arrow.start() > first && arrow.end() < timeline.indexOf(finding))
            .filter(arrow -> arrow.from() == finding.peer() || arrow.to() == finding.peer())
            .toList();
    return lost.size() <= FEW_LOST ? lost : List.of();
  }

  /** The start and end events of an operation's messages, unless there are too many. */
  @Override
  public IntStream requests(ClientOperation operation) {
    int last = timeline.findingIndexes().stream().reduce(-1, Math::max);
    List<Arrow> messages =
        Operations.of(timeline).messages(operation).stream()
            .filter(a -> a.start() > operation.call() && a.end() >= 0 && a.end() <= last)
            .toList();
    return messages.size() > FEW_MESSAGES
        ? IntStream.empty()
        : messages.stream().flatMapToInt(a -> IntStream.of(a.start(), a.end()));
  }

  /**
   * The replies that a server counted. It may reply to the client only later, when its disk or a
   * timer wakes it.
   */
  @Override
  public List<Integer> awaitedReplies(Collection<Integer> events, BitSet matters) {
    List<Integer> heard = new ArrayList<>();
    for (int i : Origins.of(timeline, events).stream().filter(timeline::answersClient).toArray()) {
      int asked = Operations.of(timeline).at(i).map(ClientOperation::call).orElse(i);
      timeline.arrows().crossing(asked, i).stream()
          .filter(reply -> reply.kind() == Arrow.Kind.REPLY && reply.to() == timeline.lane(i))
          .filter(reply -> reply.isHeard() && reply.start() > asked && reply.end() < i)
          .filter(a -> matters.get(a.start()) || timeline.column(a.end()) == timeline.column(i))
          .forEach(reply -> heard.add(reply.end()));
    }
    return heard;
  }

  @Override
  public List<Integer> optionalServers() {
    return timeline.peerLanes();
  }

  /** The events that every diagram shows when shards move between groups. */
  private BitSet shardEvents(ShardHistory history) {
    BitSet shown = new BitSet();
    for (ClientOperation one : history.operations()) {
      shown.set(one.call());
      shown.set(one.isPending() ? one.call() : one.result());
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
      Map<Integer, Integer> numbers = Evidence.of(finding, timeline).numbers();
      numbers.forEach((index, number) -> shown.set(index, shown.get(index) || number > 0));
      history.rejections(finding).forEach(shown::set);
    }
    return shown;
  }
}
