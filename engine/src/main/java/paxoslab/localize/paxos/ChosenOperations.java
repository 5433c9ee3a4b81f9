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
import paxoslab.api.Fate;
import paxoslab.check.store.OperationMatcher;
import paxoslab.check.store.StoreChecks;
import paxoslab.history.ClientOperation;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Result;
import paxoslab.wire.Value;

/**
 * Models a store's log: the client operations that the servers have chosen, in instance order. It
 * computes the value that a correct server would have for a key.
 */
final class ChosenOperations {
  /**
   * A write that an instance has chosen.
   *
   * @param decision the event that first reports it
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

  private final NavigableMap<Integer, Value> decisions = new TreeMap<>();

  /** The first instance that chose each operation. */
  private final Map<ClientOperation, Integer> first = new HashMap<>();

  /** The writes that the get should reflect. */
  private final List<Write> writes = new ArrayList<>();

  /** The operations that match some decision. */
  private final Set<ClientOperation> mentioned = new HashSet<>();

  private final boolean knowsValue;

  /**
   * Builds the log from a run.
   *
   * @param get the get whose preceding writes are collected
   * @param all the clients' operations
   */
  ChosenOperations(ClientOperation get, List<ClientOperation> all, List<TraceEvent> events) {
    NavigableMap<Integer, Result> reports = new TreeMap<>();
    RunIndex.all(events, Result.class)
        .filter(result -> result.fate() == Fate.CHOSEN && result.value() != null)
        .forEach(result -> reports.putIfAbsent(result.seq(), result));
    boolean isAmbiguous = false;
    for (Result report : reports.values()) {
      int seq = report.seq();
      Value value = Objects.requireNonNull(report.value());
      decisions.put(seq, value);
      for (List<ClientOperation> fitting : operations(value, all)) {
        ClientOperation chosen = fitting.get(0);
        boolean isRepeated = first.containsKey(chosen);
        if (!first.containsKey(get) && StoreChecks.key(chosen).equals(StoreChecks.key(get))) {
          isAmbiguous |= fitting.size() > 1;
          if (!StoreChecks.isRead(chosen)) {
            writes.add(new Write(report, chosen, isRepeated));
          }
        }
        first.putIfAbsent(chosen, seq);
        mentioned.addAll(fitting);
      }
    }
    knowsValue = first.containsKey(get) && !isAmbiguous;
  }

  /**
   * Returns the operations that match each entry of a decision, in order. A server may propose a
   * batch, and a buggy client may give several operations the same ids.
   */
  private static Collection<List<ClientOperation>> operations(
      Value chosen, List<ClientOperation> all) {
    OperationMatcher matcher = new OperationMatcher(chosen);
    NavigableMap<Integer, List<ClientOperation>> byPlace = new TreeMap<>();
    for (ClientOperation one : all) {
      one.sends().stream()
          .map(send -> OperationMatcher.parts(send.msg()))
          .distinct()
          .map(matcher::place)
          .distinct()
          .forEach(place -> byPlace.computeIfAbsent(place, any -> new ArrayList<>()).add(one));
    }
    return byPlace.tailMap(0).values();
  }

  /** True if the operation is the earliest match of some decision. */
  boolean contains(ClientOperation one) {
    return first.containsKey(one);
  }

  /** True if no decision matches the operation, even ambiguously. */
  boolean lacks(ClientOperation one) {
    return !mentioned.contains(one);
  }

  /** True if the get was chosen, and each earlier decision on its key matches one operation. */
  boolean knowsValue() {
    return knowsValue;
  }

  /** True if any operation of this client can be recognized in the chosen values. */
  boolean shows(int client) {
    return first.keySet().stream().anyMatch(one -> one.call().peer() == client);
  }

  /** The first instance that chose an operation. */
  int seq(ClientOperation one) {
    return Objects.requireNonNull(first.get(one));
  }

  /** The decisions up to an instance. */
  Map<Integer, Value> upTo(int seq) {
    return decisions.headMap(seq, true);
  }

  /** The writes that take effect. */
  List<Write> effective() {
    return writes.stream().filter(write -> !write.isRepeated()).toList();
  }

  /** The value that the get should return. */
  String value() {
    return value(place -> !writes.get(place).isRepeated());
  }

  /** The key's correct value after applying all instances up to this one. */
  String valueAfter(int seq) {
    return value(place -> writes.get(place).seq() <= seq && !writes.get(place).isRepeated());
  }

  private String value(IntPredicate takesEffect) {
    String value = "";
    for (int place = 0; place < writes.size(); place++) {
      if (takesEffect.test(place)) {
        Write write = writes.get(place);
        value =
            write.isAppend()
                ? value + StoreChecks.text(write.operation)
                : StoreChecks.text(write.operation);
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
  List<Write> misapplied(String returned, List<Integer> citedEvents) {
    // Writes before the last put no longer have an effect.
    int reset =
        IntStream.range(0, writes.size())
            .filter(place -> !writes.get(place).isAppend() && !writes.get(place).isRepeated())
            .max()
            .orElse(0);
    List<Integer> places =
        IntStream.range(0, writes.size())
            .boxed()
            .sorted(
                Comparator.comparing(at -> !citedEvents.contains(writes.get(at).decision().id())))
            .toList();
    return Stream.concat(
            places.stream()
                .filter(
                    wrong ->
                        value(place -> writes.get(place).isRepeated() == (place == wrong))
                            .equals(returned)),
            places.stream()
                .filter(place -> place >= reset && isMiscounted(place, returned))
                .limit(1))
        .distinct()
        .map(writes::get)
        .toList();
  }

  /** The writes that were chosen only once, but occur too often in a value. */
  List<Write> shownTooOften(String value) {
    return writes.stream()
        .filter(
            write ->
                writes.stream().filter(o -> o.operation().equals(write.operation())).count() == 1)
        .filter(write -> extraOccurrences(write, value) > 0)
        .toList();
  }

  private boolean isMiscounted(int place, String returned) {
    Write write = writes.get(place);
    int more = extraOccurrences(write, returned);
    return write.isRepeated() ? more > 0 : more < 0;
  }

  /**
   * The absolute difference between a write's actual and correct number of occurrences in a value.
   */
  int error(Write write, String answer) {
    return Math.abs(extraOccurrences(write, answer));
  }

  private int extraOccurrences(Write write, String returned) {
    String text = StoreChecks.text(write.operation);
    return count(text, returned) - count(text, value());
  }

  private static int count(String text, String all) {
    return text.isEmpty() ? 0 : (all.length() - all.replace(text, "").length()) / text.length();
  }
}
