package paxoslab.check.store;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import paxoslab.history.ClientOperation;
import paxoslab.trace.TraceEvent.Result;

/**
 * Indexes the operations of a store's clients by key, and finds the Paxos instances that chose each
 * of them. Students define the values that their servers propose, so an operation is recognized in
 * a value by its identifying fields; see {@link OperationMatcher}.
 *
 * <p>Lookups are cached, so use this class only once the run is over.
 */
final class StoreOperationIndex {
  private final PaxosCallLog log;
  private final Map<String, List<ClientOperation>> byKey = new LinkedHashMap<>();
  private final Map<ClientOperation, List<Result>> decisionsByOperation = new HashMap<>();

  StoreOperationIndex(PaxosCallLog log) {
    this.log = log;
  }

  void add(ClientOperation operation) {
    byKey.computeIfAbsent(StoreChecks.key(operation), key -> new ArrayList<>()).add(operation);
  }

  /** Returns all operations on this operation's key, including itself. */
  List<ClientOperation> onSameKey(ClientOperation operation) {
    return byKey.getOrDefault(StoreChecks.key(operation), List.of());
  }

  /** Returns the decision of each instance that chose this operation, the lowest instance first. */
  List<Result> decisionsOf(ClientOperation operation) {
    return decisionsByOperation.computeIfAbsent(operation, this::findDecisions);
  }

  private List<Result> findDecisions(ClientOperation operation) {
    if (!hasDuplicateId(operation)) {
      List<Result> matchedById =
          decisionsWithAny(
              operation.sends().stream()
                  .map(send -> OperationMatcher.idFields(send.msg()))
                  .distinct()
                  .toList());
      if (!matchedById.isEmpty()) {
        return matchedById;
      }
    }
    if (StoreChecks.isRead(operation) || !hasUniqueValue(operation)) {
      return List.of();
    }
    // Servers that don't detect retries may not propose the ids at all, so match key and value.
    return decisionsWithAny(
        List.of(List.of(StoreChecks.key(operation), StoreChecks.stringValue(operation))));
  }

  private List<Result> decisionsWithAny(List<List<Object>> fieldLists) {
    return log.decisions().stream()
        .filter(
            decision ->
                fieldLists.stream()
                    .anyMatch(fields -> log.containsOperation(decision.value(), fields)))
        .toList();
  }

  /**
   * True if no other write to the key contains this write's value, so that the value identifies it.
   */
  boolean hasUniqueValue(ClientOperation write) {
    return onSameKey(write).stream()
        .filter(other -> other != write && !StoreChecks.isRead(other))
        .noneMatch(
            other -> StoreChecks.stringValue(other).contains(StoreChecks.stringValue(write)));
  }

  /** True if another operation has the same ids and key, so that a proposal could be either one. */
  boolean hasDuplicateId(ClientOperation operation) {
    return !operation.sends().isEmpty()
        && onSameKey(operation).stream()
            .filter(other -> other != operation && !other.sends().isEmpty())
            .anyMatch(other -> idFields(other).equals(idFields(operation)));
  }

  /**
   * True if the get returned a value that its key has at some point when each chosen write is
   * applied once, in the order of the log.
   */
  boolean matchesLogPrefix(ClientOperation get) {
    List<ClientOperation> writes =
        onSameKey(get).stream()
            .filter(other -> !StoreChecks.isRead(other) && !decisionsOf(other).isEmpty())
            .sorted(Comparator.comparingInt(write -> decisionsOf(write).get(0).seq()))
            .toList();
    String value = "";
    for (ClientOperation write : writes) {
      String written = StoreChecks.stringValue(write);
      value = StoreChecks.isAppend(write) ? value + written : written;
      if (value.equals(StoreChecks.stringValue(get))) {
        return true;
      }
    }
    return false;
  }

  /** Returns the opId, client id and key of an operation's first request. */
  static List<Object> idFields(ClientOperation operation) {
    return OperationMatcher.idFields(operation.sends().get(0).msg());
  }

  /** Returns the number that the client gave to its operation. */
  static Object opId(ClientOperation operation) {
    return idFields(operation).get(0);
  }
}
