package paxoslab.visualizer.playback.selection;

import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerLog;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.wire.Value;

/**
 * Selects the replication events that a diagram needs: the writes of the entries that it mentions,
 * and the messages that changed a log.
 */
record ReplicationEvents(Timeline timeline) {
  /** True if the servers have logs, unless the topic is an election in a log without slots. */
  boolean isAbout(Collection<Integer> topic) {
    ServerTable table = ServerTable.of(timeline);
    return !table.log().isEmpty()
        && (table.log().hasSlots() || topic.stream().noneMatch(table::isOfElection));
  }

  /**
   * The arrivals of the votes that complete a majority for a slot, between the first and last of
   * the given events.
   */
  BitSet majorities(Collection<Integer> topic) {
    ServerLog log = ServerTable.of(timeline).log();
    BitSet votes = new BitSet();
    if (log.hasSlots() && !topic.isEmpty()) {
      IntStream.rangeClosed(Collections.min(topic), Collections.max(topic))
          .filter(i -> timeline.event(i) instanceof TraceEvent.DeliverReply)
          .filter(i -> log.update(i, timeline.lane(i)).action() == ServerLog.Action.COMMITS)
          .forEach(votes::set);
    }
    return votes;
  }

  /**
   * The events at which each server first adds the entries named by the violations at {@code
   * topic}. For a test's own expectation, these are the arguments of the client's operation.
   */
  BitSet writes(Collection<Integer> topic) {
    Set<String> named = new HashSet<>();
    int last = 0;
    for (Finding finding : timeline.trace().findings()) {
      int at = timeline.indexOf(finding);
      boolean lesson = finding.rule().equals(Rules.LESSON.id());
      List<String> entries = lesson ? arguments(at) : finding.facts().values();
      if (topic.contains(at) && !entries.isEmpty()) {
        named.addAll(entries);
        last = Math.max(last, at);
      }
    }
    BitSet writes = new BitSet();
    Set<List<Object>> written = new HashSet<>();
    for (int i = 0; i < last && !named.isEmpty(); i++) {
      ServerLog.Update update = ServerTable.of(timeline).log().update(i, timeline.lane(i));
      boolean adds = update.action() == ServerLog.Action.ADDS && named.contains(update.entry());
      writes.set(i, adds && written.add(List.of(timeline.lane(i), update.entry())));
    }
    return writes;
  }

  /** The strings with which a client called the operation that an event is about. */
  private List<String> arguments(int index) {
    return Operations.of(timeline).at(index).stream()
        .flatMap(one -> ((TraceEvent.Call) timeline.event(one.call())).arguments().stream())
        .map(value -> value instanceof Value.Text text ? text.text() : "")
        .filter(text -> !text.isEmpty())
        .toList();
  }

  /** The messages that fill a log of slots up to an event: a class counts them. */
  BitSet phases(int last) {
    Protocol protocol = Protocol.of(timeline);
    Set<Phase> counted = Set.of(Phase.PREPARE, Phase.ACCEPT);
    ServerLog log = ServerTable.of(timeline).log();
    Predicate<Arrow> teaches =
        a ->
            log.hasSlots()
                && a.isHeard()
                && a.kind() == Arrow.Kind.REQUEST
                && log.update(a.end(), a.to()).action() != ServerLog.Action.NONE;
    Predicate<Arrow> ended = a -> !a.loopback() && a.end() >= 0 && a.end() <= last;
    return timeline
        .arrows()
        .events(ended.and(teaches.or(a -> counted.contains(protocol.phase(a)))));
  }

  /** The rejections that arrive at the given events, with the rejected requests. */
  BitSet rejections(Collection<Integer> topic) {
    return roundTrips(reply -> reply.rejected() && topic.contains(reply.end()));
  }

  /**
   * The server messages that changed no log, including votes, which are listed where the leader
   * takes over.
   */
  BitSet idle(Collection<Integer> topic) {
    BitSet idle = timeline.arrows().withReplies(arrow -> isIdle(arrow, topic));
    for (int index : topic) {
      idle.clear(index);
      idle.clear(Math.max(0, timeline.sent(index)));
    }
    return idle;
  }

  private boolean isIdle(Arrow arrow, Collection<Integer> topic) {
    boolean asks =
        arrow.kind() == Arrow.Kind.REQUEST && arrow.end() >= 0 && !arrow.isOfClient(timeline);
    boolean vain =
        !arrow.isHeard()
            || ServerTable.of(timeline).log().update(arrow.end(), arrow.to()).action()
                == ServerLog.Action.NONE;
    return asks && vain && !(arrow.isLost() && topic.contains(arrow.start()));
  }

  /**
   * For servers without a log, the round trips that precede a shown reply to a client, such as the
   * primary's forward to its backup.
   */
  BitSet forwardedRequests(BitSet shown) {
    if (!ServerTable.of(timeline).log().isEmpty()) {
      return new BitSet();
    }
    return roundTrips(
        a ->
            a.phase() == Phase.STORE
                && !timeline.isClient(a.to())
                && !a.loopback()
                && answersClient(a.end(), shown));
  }

  /** The send and delivery events of the matching delivered replies and of their requests. */
  private BitSet roundTrips(Predicate<Arrow> which) {
    BitSet events =
        timeline.arrows().events(a -> a.kind() == Arrow.Kind.REPLY && a.isHeard() && which.test(a));
    // A reply's cause is the arrival of its request; an arrival has none.
    int[] handled = events.stream().map(timeline::cause).filter(i -> i >= 0).toArray();
    IntStream.of(handled).forEach(events::set);
    IntStream.of(handled).map(timeline::sent).filter(i -> i >= 0).forEach(events::set);
    return events;
  }

  /**
   * The messages whose effects the diagram shows anyway: a shown step's request that raises a
   * server's term, and the reply that ends a client's bar.
   */
  BitSet effects(BitSet shown) {
    Predicate<Arrow> matters = a -> raisesTerm(a, shown) || endsBar(a, shown);
    return ServerTable.of(timeline).log().isEmpty()
        ? new BitSet()
        : timeline.arrows().events(a -> a.isHeard() && a.end() < shown.length() && matters.test(a));
  }

  private boolean raisesTerm(Arrow arrow, BitSet shown) {
    int step = shown.nextSetBit(timeline.firstOfStep(arrow.start()));
    return step <= timeline.lastOfStep(arrow.start())
        && Roles.of(timeline).rises(arrow.end(), arrow.to());
  }

  private boolean endsBar(Arrow arrow, BitSet shown) {
    return timeline.isClient(arrow.to())
        && Operations.of(timeline).at(arrow.end()).stream()
            .filter(one -> shown.get(one.call()) && !one.isPending())
            .anyMatch(one -> one.result() <= timeline.lastOfStep(arrow.end()));
  }

  /**
   * True if the message delivered at an event leads to a shown reply to a client in the same step.
   */
  private boolean answersClient(int heard, BitSet shown) {
    IntStream step = IntStream.rangeClosed(heard, timeline.lastOfStep(heard));
    return step.filter(shown::get).anyMatch(timeline::answersClient);
  }
}
