package paxoslab.localize.paxos;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;
import paxoslab.api.Fate;
import paxoslab.check.store.OperationMatcher;
import paxoslab.check.store.StoreChecks;
import paxoslab.history.ClientOperation;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Result;
import paxoslab.wire.Value;

/**
 * Reconstructs the replicated log of a Paxos-based key-value store from a trace, to judge the
 * result of one get. It computes the value that the get should have returned, and suggests which
 * put or append a server skipped or repeated to return something else.
 *
 * <p>Students design their own log entries, so a chosen value is <i>matched</i> to a client's
 * operation by looking in it for the operation's client, opId and key.
 */
final class ChosenOperations {
  /**
   * A write that an instance has chosen.
   *
   * @param decision the first event at which a peer reported the instance as chosen
   * @param isRepeated true if an earlier instance also chose it, so that it has no effect
   */
  record Write(Result decision, ClientOperation operation, boolean isRepeated) {
    int seq() {
      return decision.seq();
    }

    private boolean isAppend() {
      return StoreChecks.isAppend(operation);
    }
  }

  /** The chosen value of each instance. */
  private final NavigableMap<Integer, Value> decisions = new TreeMap<>();

  /** The first instance that chose each operation. */
  private final Map<ClientOperation, Integer> firstInstance = new HashMap<>();

  /** The writes to the get's key that precede the get in the log, including repeats. */
  private final List<Write> writes = new ArrayList<>();

  /** The operations that match some decision. */
  private final Set<ClientOperation> matched = new HashSet<>();

  private final boolean knowsValue;

  /**
   * Builds the log from a run.
   *
   * @param get the get whose preceding writes are collected
   * @param operations the clients' operations
   */
  ChosenOperations(ClientOperation get, List<ClientOperation> operations, List<TraceEvent> events) {
    NavigableMap<Integer, Result> firstDecisions = new TreeMap<>();
    RunIndex.eventsOfType(events, Result.class)
        .filter(result -> result.fate() == Fate.CHOSEN && result.value() != null)
        .forEach(result -> firstDecisions.putIfAbsent(result.seq(), result));
    boolean isAmbiguous = false;
    for (Result decision : firstDecisions.values()) {
      int seq = decision.seq();
      Value value = Objects.requireNonNull(decision.value());
      decisions.put(seq, value);
      for (List<ClientOperation> matches : matchOperations(value, operations)) {
        ClientOperation chosen = matches.get(0);
        boolean isRepeated = firstInstance.containsKey(chosen);
        boolean upToGet = !firstInstance.containsKey(get);
        if (upToGet && StoreChecks.key(chosen).equals(StoreChecks.key(get))) {
          isAmbiguous |= matches.size() > 1;
          if (!StoreChecks.isRead(chosen)) {
            writes.add(new Write(decision, chosen, isRepeated));
          }
        }
        firstInstance.putIfAbsent(chosen, seq);
        matched.addAll(matches);
      }
    }
    knowsValue = firstInstance.containsKey(get) && !isAmbiguous;
  }

  /**
   * Returns the operations that match each entry of a decision, in order. A server may propose a
   * batch, and a buggy client may give several operations the same ids.
   */
  private static Collection<List<ClientOperation>> matchOperations(
      Value chosen, List<ClientOperation> operations) {
    OperationMatcher matcher = new OperationMatcher(chosen);
    NavigableMap<Integer, List<ClientOperation>> byPosition = new TreeMap<>();
    for (ClientOperation operation : operations) {
      operation.sends().stream()
          .map(send -> OperationMatcher.idFields(send.msg()))
          .distinct()
          .map(matcher::positionOf)
          .distinct()
          .forEach(
              position ->
                  byPosition.computeIfAbsent(position, any -> new ArrayList<>()).add(operation));
    }
    return byPosition.tailMap(0).values(); // Position -1 holds the operations without a match.
  }

  /**
   * True if the operation counts as chosen. Of several operations that match one entry, only the
   * first does.
   */
  boolean contains(ClientOperation operation) {
    return firstInstance.containsKey(operation);
  }

  /** True if no decision matches the operation, even ambiguously. */
  boolean lacks(ClientOperation operation) {
    return !matched.contains(operation);
  }

  /** True if the get was chosen, and each earlier decision on its key matches one operation. */
  boolean knowsValue() {
    return knowsValue;
  }

  /** True if any operation of this client can be recognized in the chosen values. */
  boolean recognizesClient(int client) {
    return firstInstance.keySet().stream().anyMatch(operation -> operation.call().peer() == client);
  }

  /** The first instance that chose an operation. */
  int instanceOf(ClientOperation operation) {
    return Objects.requireNonNull(firstInstance.get(operation));
  }

  /** The decisions up to an instance. */
  Map<Integer, Value> decisionsUpTo(int seq) {
    return decisions.headMap(seq, /* inclusive= */ true);
  }

  /** The writes that take effect. */
  List<Write> effectiveWrites() {
    return writes.stream().filter(write -> !write.isRepeated()).toList();
  }

  /** The value that the get should return. */
  String expectedValue() {
    return applyWrites(position -> !writes.get(position).isRepeated());
  }

  /** The key's correct value after applying all instances up to this one. */
  String valueAfter(int seq) {
    return applyWrites(
        position -> writes.get(position).seq() <= seq && !writes.get(position).isRepeated());
  }

  /** The key's value after the writes at the selected positions of {@link #writes}. */
  private String applyWrites(IntPredicate takesEffect) {
    String value = "";
    for (int position = 0; position < writes.size(); position++) {
      if (takesEffect.test(position)) {
        Write write = writes.get(position);
        value =
            write.isAppend()
                ? value + StoreChecks.stringValue(write.operation)
                : StoreChecks.stringValue(write.operation);
      }
    }
    return value;
  }

  /**
   * Returns the writes that a server may have skipped or applied again, likeliest first: each write
   * that alone explains the returned value, then the first whose text occurs the wrong number of
   * times in it.
   *
   * @param citedEvents events that the report cites; their writes come first
   */
  List<Write> suspectWrites(String returned, List<Integer> citedEvents) {
    List<Integer> positions =
        IntStream.range(0, writes.size())
            .boxed()
            .sorted(
                Comparator.comparing(
                    position -> !citedEvents.contains(writes.get(position).decision().id())))
            .toList();
    Stream<Integer> exactExplanations =
        positions.stream().filter(position -> valueIfMisapplied(position).equals(returned));
    // Writes before the last put no longer have an effect.
    int lastPut = lastPutPosition();
    Stream<Integer> firstMiscounted =
        positions.stream()
            .filter(position -> position >= lastPut && isMiscounted(position, returned))
            .limit(1);
    return Stream.concat(exactExplanations, firstMiscounted).distinct().map(writes::get).toList();
  }

  /**
   * The value if one write is handled wrongly: applied if it is a repeat, and skipped otherwise.
   */
  private String valueIfMisapplied(int wrongPosition) {
    return applyWrites(
        position -> {
          boolean shouldApply = !writes.get(position).isRepeated();
          return position == wrongPosition ? !shouldApply : shouldApply;
        });
  }

  /** The position of the last put that takes effect, or 0 if there is none. */
  private int lastPutPosition() {
    return IntStream.range(0, writes.size())
        .filter(position -> !writes.get(position).isAppend() && !writes.get(position).isRepeated())
        .max()
        .orElse(0);
  }

  /** The writes that were chosen only once, but whose text occurs too often in a value. */
  List<Write> writesOccurringTooOften(String value) {
    return writes.stream()
        .filter(this::isChosenOnce)
        .filter(write -> extraOccurrences(write, value) > 0)
        .toList();
  }

  private boolean isChosenOnce(Write write) {
    return writes.stream().filter(other -> other.operation().equals(write.operation())).count()
        == 1;
  }

  /**
   * True if the text of a repeated write occurs too often in the value, or that of another write
   * too seldom.
   */
  private boolean isMiscounted(int position, String returned) {
    Write write = writes.get(position);
    int extra = extraOccurrences(write, returned);
    return write.isRepeated() ? extra > 0 : extra < 0;
  }

  /**
   * The absolute difference between a write's actual and correct number of occurrences in a value.
   */
  int occurrenceError(Write write, String value) {
    return Math.abs(extraOccurrences(write, value));
  }

  private int extraOccurrences(Write write, String returned) {
    String text = StoreChecks.stringValue(write.operation);
    return StringUtils.countMatches(returned, text)
        - StringUtils.countMatches(expectedValue(), text);
  }
}
