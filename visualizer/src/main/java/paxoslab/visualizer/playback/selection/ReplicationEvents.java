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
import paxoslab.visualizer.playback.state.LogHistory;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.wire.Value;

/**
 * Selects the replication events that a diagram needs: the writes of the entries that it mentions,
 * and the messages that changed a log. All sets contain event indexes. The <i>focus events</i> are
 * those that the diagram is meant to explain. A log has <i>slots</i> if it is filled in any order,
 * as in Multi-Paxos. An arrow is a message from the event {@code start} to the event {@code end},
 * and {@code arrows().events(filter)} gives both events of the matching ones.
 */
record ReplicationEvents(Timeline timeline) {
  /**
   * True if the diagram is about log replication. That requires logs, and unless they have slots,
   * no focus event may belong to an election.
   */
  boolean concernsReplication(Collection<Integer> focusEvents) {
    ServerTable table = ServerTable.of(timeline);
    return !table.log().isEmpty()
        && (table.log().hasSlots() || focusEvents.stream().noneMatch(table::belongsToElection));
  }

  /**
   * The arrivals of the votes that complete a majority for a slot, between the first and last of
   * the given events.
   */
  BitSet majorities(Collection<Integer> focusEvents) {
    LogHistory log = ServerTable.of(timeline).log();
    BitSet votes = new BitSet();
    if (log.hasSlots() && !focusEvents.isEmpty()) {
      IntStream.rangeClosed(Collections.min(focusEvents), Collections.max(focusEvents))
          .filter(i -> timeline.event(i) instanceof TraceEvent.DeliverReply)
          .filter(i -> log.updateAt(i, timeline.lane(i)).action() == LogHistory.Action.COMMITS)
          .forEach(votes::set);
    }
    return votes;
  }

  /**
   * The events at which each server first adds an entry that a violation at a focus event names. A
   * failed expectation of a test names no entries, so the arguments of the client's operation are
   * used.
   */
  BitSet writes(Collection<Integer> focusEvents) {
    Set<String> namedEntries = new HashSet<>();
    int last = 0;
    for (Finding finding : timeline.trace().findings()) {
      int at = timeline.eventOf(finding);
      boolean isTestExpectation = finding.violates(Rules.LESSON);
      List<String> entries = isTestExpectation ? arguments(at) : finding.facts().values();
      if (focusEvents.contains(at) && !entries.isEmpty()) {
        namedEntries.addAll(entries);
        last = Math.max(last, at);
      }
    }
    BitSet writes = new BitSet();
    record ServerEntry(int lane, String entry) {}
    Set<ServerEntry> written = new HashSet<>();
    for (int i = 0; i < last && !namedEntries.isEmpty(); i++) {
      LogHistory.Update update = ServerTable.of(timeline).log().updateAt(i, timeline.lane(i));
      boolean adds =
          update.action() == LogHistory.Action.ADDS && namedEntries.contains(update.entry());
      if (adds && written.add(new ServerEntry(timeline.lane(i), update.entry()))) {
        writes.set(i);
      }
    }
    return writes;
  }

  /** The strings with which a client called the operation that an event is about. */
  private List<String> arguments(int index) {
    return Operations.of(timeline).at(index).stream()
        .flatMap(operation ->
            ((TraceEvent.Invoke) timeline.event(operation.call())).arguments().stream())
        .map(value -> value instanceof Value.Text text ? text.text() : "")
        .filter(text -> !text.isEmpty())
        .toList();
  }

  /**
   * The messages of phases 1 and 2, and other requests that change a slot, up to the event {@code
   * last}. A lecture shows them all, so that students can count the votes.
   */
  BitSet phaseMessages(int last) {
    Protocol protocol = Protocol.of(timeline);
    LogHistory log = ServerTable.of(timeline).log();
    Predicate<Arrow> changesSlot =
        arrow -> log.hasSlots() && arrow.kind() == Arrow.Kind.REQUEST && log.isChangedBy(arrow);
    Predicate<Arrow> ended = arrow -> !arrow.loopback() && arrow.end() >= 0 && arrow.end() <= last;
    return timeline
        .arrows()
        .events(ended.and(changesSlot.or(arrow -> protocol.phase(arrow).isVoting())));
  }

  /** The rejections that arrive at the given events, with the rejected requests. */
  BitSet rejections(Collection<Integer> focusEvents) {
    return roundTrips(reply -> reply.rejected() && focusEvents.contains(reply.end()));
  }

  /**
   * The requests between servers that changed no log, with their replies, except at the focus
   * events. This includes elections, because the diagram lists the votes beside the new leader.
   */
  BitSet messagesWithoutEffect(Collection<Integer> focusEvents) {
    BitSet idle = timeline.arrows().withReplies(arrow -> hasNoEffect(arrow, focusEvents));
    for (int index : focusEvents) {
      idle.clear(index);
      idle.clear(Math.max(0, timeline.sent(index)));
    }
    return idle;
  }

  private boolean hasNoEffect(Arrow arrow, Collection<Integer> focusEvents) {
    boolean isServerRequest =
        arrow.kind() == Arrow.Kind.REQUEST && arrow.end() >= 0 && !arrow.isOfClient(timeline);
    return isServerRequest
        && !ServerTable.of(timeline).log().isChangedBy(arrow)
        && !(arrow.isLost() && focusEvents.contains(arrow.start()));
  }

  /**
   * For servers without a log, the round trips that precede a shown reply to a client, such as the
   * primary's forward to its backup.
   */
  BitSet forwardedRequests(BitSet shown) {
    if (!ServerTable.of(timeline).log().isEmpty()) {
      return new BitSet();
    }
    return roundTrips(arrow ->
        arrow.phase() == Phase.OTHER
            && !timeline.isClient(arrow.to())
            && !arrow.loopback()
            && answersClient(arrow.end(), shown));
  }

  /** The send and delivery events of the matching delivered replies and of their requests. */
  private BitSet roundTrips(Predicate<Arrow> filter) {
    BitSet events =
        timeline
            .arrows()
            .events(
                arrow -> arrow.kind() == Arrow.Kind.REPLY && arrow.isHeard() && filter.test(arrow));
    // A reply's cause is the arrival of its request; an arrival has none.
    int[] handled = events.stream().map(timeline::cause).filter(i -> i >= 0).toArray();
    IntStream.of(handled).forEach(events::set);
    IntStream.of(handled).map(timeline::sent).filter(i -> i >= 0).forEach(events::set);
    return events;
  }

  /**
   * The messages whose effects the diagram already shows: a request from a shown step that raises
   * its receiver's term, and a reply that completes a shown operation. Empty if the servers have no
   * logs.
   */
  BitSet messagesWithShownEffect(BitSet shown) {
    Predicate<Arrow> matters =
        arrow -> raisesTerm(arrow, shown) || completesOperation(arrow, shown);
    return ServerTable.of(timeline).log().isEmpty()
        ? new BitSet()
        : timeline
            .arrows()
            .events(
                arrow -> arrow.isHeard() && arrow.end() < shown.length() && matters.test(arrow));
  }

  private boolean raisesTerm(Arrow arrow, BitSet shown) {
    int nextShown = shown.nextSetBit(timeline.firstOfStep(arrow.start()));
    boolean isSentInShownStep = nextShown <= timeline.lastOfStep(arrow.start());
    return isSentInShownStep && Roles.of(timeline).epochRises(arrow.end(), arrow.to());
  }

  private boolean completesOperation(Arrow arrow, BitSet shown) {
    return timeline.isClient(arrow.to())
        && Operations.of(timeline).at(arrow.end()).stream()
            .filter(operation -> shown.get(operation.call()) && !operation.isPending())
            .anyMatch(operation -> operation.result() <= timeline.lastOfStep(arrow.end()));
  }

  /**
   * True if the message delivered at an event leads to a shown reply to a client in the same step.
   */
  private boolean answersClient(int arrival, BitSet shown) {
    IntStream step = IntStream.rangeClosed(arrival, timeline.lastOfStep(arrival));
    return step.filter(shown::get).anyMatch(timeline::answersClient);
  }
}
