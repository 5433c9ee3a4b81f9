package paxoslab.visualizer.playback.state;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Deliver;
import paxoslab.trace.TraceEvent.DeliverReply;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.wire.Value;

/**
 * Finds the client operations that a value proposed to Paxos encodes. Students design the type of
 * these values themselves, so the match is a heuristic. It looks for a client id and an operation
 * number inside the value, whatever their fields are called. If that fails, it assumes that the
 * value encodes the request that the server was handling when it proposed.
 *
 * @param bySend the operation of each client request, by the index of its send event
 * @param byId the operations with each id; a buggy client may use one id for several operations
 */
record ProposalMatcher(
    Timeline timeline,
    Map<Integer, RequestedOperation> bySend,
    Map<RequestedOperation.Id, Set<RequestedOperation>> byId) {

  /** The operations in a value that is proposed at the event {@code proposal}; empty if unknown. */
  List<RequestedOperation> match(Value value, int proposal) {
    // A batch is a list, or a record with a list field. Deeper lists are data, such as the
    // duplicate table of a shard.
    Stream<Value> parts =
        value instanceof Value.Struct record
            ? record.fields().stream().map(Value.Field::value)
            : Stream.of(value);
    List<RequestedOperation> batch =
        parts
            .flatMap(part ->
                part instanceof Value.Sequence list ? list.items().stream() : Stream.empty())
            .flatMap(item -> matchById(item, proposal).stream())
            .distinct()
            .toList();
    if (!batch.isEmpty()) {
      return batch;
    }
    return matchById(value, proposal).or(() -> operationBeingHandled(proposal)).stream().toList();
  }

  /** The operation whose client id and number appear in a value, if it can be identified. */
  private Optional<RequestedOperation> matchById(Value value, int proposal) {
    Optional<RequestedOperation.Id> explicitId =
        value instanceof Value.Struct record ? RequestedOperation.id(record) : Optional.empty();
    List<String> strings =
        Records.findNested(value, Value.Text.class).map(Value.Text::text).distinct().toList();
    Set<RequestedOperation> candidates = new LinkedHashSet<>();
    explicitId
        .map(Stream::of)
        .orElseGet(() -> possibleIds(value))
        .forEach(id -> candidates.addAll(byId.getOrDefault(id, Set.of())));
    if (candidates.size() < 2) {
      return candidates.stream().findFirst();
    }
    // Prefer the request being handled, and then the last operation whose arguments are in the
    // value.
    Optional<RequestedOperation> lastPlausible =
        candidates.stream()
            .filter(candidate -> candidate.operation().call() < proposal)
            .filter(candidate -> containsArguments(strings, candidate.operation()))
            .reduce((_, later) -> later);
    return operationBeingHandled(proposal).filter(candidates::contains).or(() -> lastPlausible);
  }

  private static boolean containsArguments(List<String> strings, TimelineOperation operation) {
    return strings.contains(operation.key())
        && (operation.isRead() || strings.contains(operation.written()));
  }

  /**
   * Pairs each string in a value, as a client id, with each number in it. A record's lists are left
   * out, because their data could pair up by chance.
   */
  private static Stream<RequestedOperation.Id> possibleIds(Value value) {
    List<Value> parts = value instanceof Value.Sequence list ? list.items() : List.of(value);
    List<Value> leaves = parts.stream().flatMap(ProposalMatcher::withoutRecords).toList();
    List<RequestedOperation.Id> ids = new ArrayList<>();
    for (Value leaf : leaves) {
      if (leaf instanceof Value.Scalar(Number number)) {
        for (Value other : leaves) {
          if (other instanceof Value.Text clientId) {
            ids.add(new RequestedOperation.Id(clientId.text(), number.longValue()));
          }
        }
      }
    }
    return ids.stream();
  }

  /** Replaces a record by its fields, at any depth. */
  private static Stream<Value> withoutRecords(Value value) {
    return value instanceof Value.Struct record
        ? record.fields().stream().flatMap(field -> withoutRecords(field.value()))
        : Stream.of(value);
  }

  /** The client request that a server was handling at an event, found by following its causes. */
  private Optional<RequestedOperation> operationBeingHandled(int index) {
    int i = index;
    while (i >= 0 && !(timeline.event(i) instanceof Deliver)) {
      TraceEvent event = timeline.event(i);
      // After a reply or timeout, continue from the send of the request.
      boolean waited = event instanceof DeliverReply || event instanceof TraceEvent.Timeout;
      int next = waited ? timeline.matter().requestIndex(i) : event.cause();
      i = next < i ? next : -1;
    }
    return i < 0 ? Optional.empty() : Optional.ofNullable(bySend.get(timeline.sent(i)));
  }
}
