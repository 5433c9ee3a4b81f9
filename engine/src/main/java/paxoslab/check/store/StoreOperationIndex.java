package paxoslab.check.store;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import paxoslab.check.store.OperationProgress.Stage;
import paxoslab.history.ClientLog;
import paxoslab.history.ClientOperation;
import paxoslab.trace.Header;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.TraceEvent.Start;
import paxoslab.trace.TraceEvent.StatusIs;

/**
 * Indexes the operations of a store's clients by key, and finds the Paxos instances that chose each
 * of them. Students define the values that their servers propose, so an operation is recognized in
 * a value by its identifying fields; see {@link OperationMatcher}.
 *
 * <p>Lookups are cached, so use this class only once the run is over.
 */
public final class StoreOperationIndex {
  final PaxosCallLog log;
  private final List<ClientOperation> operations = new ArrayList<>();

  /** By the opId and the client id of their first request. */
  private final Map<List<Object>, List<ClientOperation>> byOpId = new HashMap<>();

  private final Map<String, List<ClientOperation>> byKey = new LinkedHashMap<>();
  private final Map<ClientOperation, List<StatusIs>> decisionsByOperation = new HashMap<>();

  StoreOperationIndex(PaxosCallLog log) {
    this.log = log;
  }

  /** Indexes a run that is over or paused. */
  public static StoreOperationIndex of(Header header, List<TraceEvent> events) {
    PaxosCallLog log = new PaxosCallLog(header.peers(), new RunIndex(events));
    events.forEach(log::on);
    StoreOperationIndex index = new StoreOperationIndex(log);
    ClientLog.operationsIn(events).forEach(index::add);
    return index;
  }

  public List<ClientOperation> operations() {
    return Collections.unmodifiableList(operations);
  }

  /** The operation that a client is waiting for. */
  public Optional<ClientOperation> pendingOperationOf(int client) {
    return operations.stream()
        .filter(operation -> operation.call().peer() == client && !operation.isComplete())
        .reduce((_, later) -> later);
  }

  /** The first report of each decision, by instance. */
  public NavigableMap<Integer, StatusIs> decisions() {
    return log.decisions();
  }

  void add(ClientOperation operation) {
    operations.add(operation);
    if (!operation.sends().isEmpty()) {
      byOpId
          .computeIfAbsent(idFields(operation).subList(0, 2), _ -> new ArrayList<>())
          .add(operation);
    }
    byKey.computeIfAbsent(StoreOperations.key(operation), _ -> new ArrayList<>()).add(operation);
  }

  /** Returns all operations on this operation's key, including itself. */
  public List<ClientOperation> onSameKey(ClientOperation operation) {
    return byKey.getOrDefault(StoreOperations.key(operation), List.of());
  }

  /** Returns the decision of each instance that chose this operation, the lowest instance first. */
  public List<StatusIs> decisionsOf(ClientOperation operation) {
    return decisionsByOperation.computeIfAbsent(operation, this::findDecisions);
  }

  private List<StatusIs> findDecisions(ClientOperation operation) {
    if (!hasDuplicateId(operation)) {
      List<StatusIs> matchedById = decisionsWithAny(allIdFields(operation));
      if (!matchedById.isEmpty()) {
        return matchedById;
      }
    }
    if (StoreOperations.isRead(operation) || !hasUniqueValue(operation)) {
      return List.of();
    }
    // Servers that don't detect retries may not propose the ids at all, so match key and value.
    return decisionsWithAny(
        List.of(List.of(StoreOperations.key(operation), StoreOperations.stringValue(operation))));
  }

  private static List<List<Object>> allIdFields(ClientOperation operation) {
    return operation.sends().stream()
        .map(send -> OperationMatcher.idFields(send.msg()))
        .distinct()
        .toList();
  }

  private List<StatusIs> decisionsWithAny(List<List<Object>> fieldLists) {
    return fieldLists.stream()
        .flatMap(log::decisionsWith)
        .distinct()
        .sorted(Comparator.comparingInt(StatusIs::seq))
        .toList();
  }

  /** The request that a later instance chose, if its ids aren't those in the first instance. */
  Optional<Send> renumberedRequest(ClientOperation operation, StatusIs laterDecision) {
    StatusIs first = decisionsOf(operation).getFirst();
    return operation.sends().stream()
        .filter(send -> contains(laterDecision, send) && !contains(first, send))
        .findFirst();
  }

  private boolean contains(StatusIs decision, Send request) {
    return log.containsOperation(decision.value(), OperationMatcher.idFields(request.msg()));
  }

  /** The operation's position in a decision, which may be a batch; -1 if its ids aren't there. */
  int positionIn(StatusIs decision, ClientOperation operation) {
    return operation.sends().isEmpty()
        ? -1
        : log.matcher(decision.value()).positionOf(idFields(operation));
  }

  /** How far an operation has come. */
  public OperationProgress progressOf(ClientOperation operation) {
    List<List<Object>> ids = allIdFields(operation);
    List<Start> laterStarts =
        log.starts().stream().filter(start -> start.id() > operation.call().id()).toList();
    List<Start> proposals =
        laterStarts.stream()
            .filter(start -> ids.stream().anyMatch(id -> log.containsOperation(start.value(), id)))
            .toList();
    Stage stage;
    if (!decisionsOf(operation).isEmpty()) {
      stage = Stage.CHOSEN;
    } else if (operation.arrivals().isEmpty()) {
      stage = Stage.UNDELIVERED;
    } else if (hasDuplicateId(operation)) {
      stage = Stage.UNKNOWN;
    } else if (proposals.isEmpty()) {
      stage = laterStarts.isEmpty() || isRecognizable(operation) ? Stage.UNPROPOSED : Stage.UNKNOWN;
    } else {
      boolean mayBeChosen =
          proposals.stream()
              .anyMatch(start ->
                  !decisions().containsKey(start.seq())
                      && !log.isUndecided(start.seq(), Long.MAX_VALUE));
      stage = mayBeChosen ? Stage.UNLEARNED : Stage.UNCHOSEN;
    }
    return new OperationProgress(
        operation, stage, decisionsOf(operation), proposals.isEmpty() ? null : proposals.getLast());
  }

  /** True if the ids of another operation of this type are found in the log. */
  private boolean isRecognizable(ClientOperation operation) {
    return operations.stream()
        .filter(other -> other.call().op().equals(operation.call().op()))
        .anyMatch(other -> !decisionsWithAny(allIdFields(other)).isEmpty());
  }

  /** The other operations whose first request has the same client id and opId. */
  List<ClientOperation> withSameOpId(ClientOperation operation) {
    return operation.sends().isEmpty()
        ? List.of()
        : byOpId.getOrDefault(idFields(operation).subList(0, 2), List.of()).stream()
            .filter(other -> other != operation)
            .toList();
  }

  /**
   * True if no other write to the key contains this write's value, so that the value identifies it.
   */
  boolean hasUniqueValue(ClientOperation write) {
    return onSameKey(write).stream()
        .filter(other -> other != write && !StoreOperations.isRead(other))
        .noneMatch(other ->
            StoreOperations.stringValue(other).contains(StoreOperations.stringValue(write)));
  }

  /** True if another operation has the same ids and key, so that a proposal could be either one. */
  boolean hasDuplicateId(ClientOperation operation) {
    return withSameOpId(operation).stream()
        .anyMatch(other -> idFields(other).equals(idFields(operation)));
  }

  /**
   * True if the get returned a value that its key has at some point when each chosen write is
   * applied once, in the order of the log.
   */
  boolean matchesLogPrefix(ClientOperation get) {
    List<ClientOperation> writes =
        onSameKey(get).stream()
            .filter(other -> !StoreOperations.isRead(other) && !decisionsOf(other).isEmpty())
            .sorted(Comparator.comparingInt(write -> decisionsOf(write).getFirst().seq()))
            .toList();
    String value = "";
    for (ClientOperation write : writes) {
      String written = StoreOperations.stringValue(write);
      value = StoreOperations.isAppend(write) ? value + written : written;
      if (value.equals(StoreOperations.stringValue(get))) {
        return true;
      }
    }
    return false;
  }

  /** Returns the opId, client id and key of an operation's first request. */
  static List<Object> idFields(ClientOperation operation) {
    return OperationMatcher.idFields(operation.sends().getFirst().msg());
  }

  /** Returns the number that the client gave to its operation. */
  static Object opId(ClientOperation operation) {
    return idFields(operation).getFirst();
  }
}
