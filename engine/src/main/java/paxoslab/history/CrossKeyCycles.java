package paxoslab.history;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import paxoslab.history.LinearizationProblem.Precedence;

/**
 * Finds cycles between the linearization orders of different keys.
 *
 * <p>Example: in one microsecond client 0 ends a read of y and begins to write x, and client 1 ends
 * a read of x and begins to write y. Each may read what the other one writes, but not both: write
 * x, read x, write y, read y, write x would be a cycle. Every cycle lies within one microsecond,
 * because each of its operations begins no later than the next one ends.
 */
final class CrossKeyCycles {
  /**
   * A microsecond in which several clients end an operation and begin the next one.
   *
   * @param calls these operations, in the order of the history
   */
  private record TiedCalls(long time, Set<Call> calls) {
    boolean differIn(Function<Operation, Object> property) {
      return calls.stream().map(Call::operation).map(property).distinct().count() > 1;
    }
  }

  private final List<TiedCalls> ties = new ArrayList<>();

  /** The index at which the next search starts; the ties before it had no cycle the last time. */
  private int nextTie;

  CrossKeyCycles(Collection<LinearizationProblem> problems) {
    List<Call> calls = new ArrayList<>();
    problems.forEach(problem -> calls.addAll(problem.required()));
    problems.forEach(problem -> calls.addAll(problem.optional()));
    calls.sort(Comparator.comparingInt(Call::index));
    Map<Integer, Call> lastEndedByClient = new HashMap<>();
    Map<Long, TiedCalls> byTime = new TreeMap<>();
    for (Call call : calls) {
      long time = call.operation().begin();
      Call before = lastEndedByClient.get(call.operation().client());
      if (before != null && before.operation().end() == time) {
        TiedCalls tie = byTime.computeIfAbsent(time, t -> new TiedCalls(t, new LinkedHashSet<>()));
        tie.calls.add(before);
        tie.calls.add(call);
      }
      if (!call.operation().isPending()) {
        lastEndedByClient.put(call.operation().client(), call);
      }
    }
    for (TiedCalls tie : byTime.values()) {
      if (tie.differIn(Operation::client) && tie.differIn(Operation::key)) {
        ties.add(tie);
      }
    }
  }

  /**
   * Finds a cycle, if there is one.
   *
   * @param positionOf returns an operation's position in the order of its key, or null
   * @return constraints that would each break the cycle, of which a valid order must satisfy at
   *     least one; empty if there is no cycle
   */
  List<Precedence> find(Function<Call, @Nullable Integer> positionOf) {
    for (int checked = 0; checked < ties.size(); checked++) {
      List<Precedence> reversals =
          reversals(findCycle(predecessors(ties.get(nextTie), positionOf)));
      if (!reversals.isEmpty()) {
        return reversals;
      }
      nextTie = (nextTie + 1) % ties.size();
    }
    return List.of();
  }

  /**
   * Maps each operation that took effect to its predecessors in its client's and its key's order.
   */
  private static Map<Call, List<Call>> predecessors(
      TiedCalls tie, Function<Call, @Nullable Integer> positionOf) {
    Map<Call, List<Call>> result = new LinkedHashMap<>();
    Map<Integer, Call> lastEndedByClient = new HashMap<>();
    Map<Call, Integer> positions = new LinkedHashMap<>();
    for (Call call : tie.calls) {
      Integer position = positionOf.apply(call);
      if (position != null) {
        positions.put(call, position);
      }
    }
    List<Call> calls = new ArrayList<>(positions.keySet());
    for (Call call : calls) {
      Call before = lastEndedByClient.get(call.operation().client());
      result.put(call, new ArrayList<>(before == null ? List.of() : List.of(before)));
      if (call.operation().end() == tie.time) {
        lastEndedByClient.put(call.operation().client(), call);
      }
    }
    calls.sort(Comparator.comparing(positions::get));
    Map<String, Call> lastByKey = new HashMap<>();
    for (Call call : calls) {
      Call before = lastByKey.put(call.key(), call);
      if (before != null) {
        result.getOrDefault(call, List.of()).add(before);
      }
    }
    return result;
  }

  /**
   * Returns a cycle, in which each operation is followed by a predecessor; empty if there is none.
   */
  private static List<Call> findCycle(Map<Call, List<Call>> predecessors) {
    Map<Call, List<Call>> remaining = new LinkedHashMap<>(predecessors);
    while (remaining
        .values()
        .removeIf(before -> before.stream().noneMatch(remaining::containsKey))) {
      // An operation without a remaining predecessor is in no cycle; removing it may free more.
    }
    List<Call> path = new ArrayList<>();
    Call next = remaining.isEmpty() ? null : remaining.keySet().iterator().next();
    while (next != null && !path.contains(next)) {
      path.add(next);
      next =
          remaining.getOrDefault(next, List.of()).stream()
              .filter(remaining::containsKey)
              .findFirst()
              .orElse(null);
    }
    return next == null ? List.of() : path.subList(path.indexOf(next), path.size());
  }

  /** For each key's segment of the cycle, the precedence that would reverse it. */
  private static List<Precedence> reversals(List<Call> cycle) {
    int size = cycle.size();
    List<Precedence> result = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      if (isClientOrderEdge(cycle, i + size - 1) && !isClientOrderEdge(cycle, i)) {
        int first = i + 1;
        while (!isClientOrderEdge(cycle, first)) {
          first++;
        }
        result.add(new Precedence(cycle.get(i), cycle.get(first % size)));
      }
    }
    return result;
  }

  /** True if the client's own order puts an operation of the cycle after the next one. */
  private static boolean isClientOrderEdge(List<Call> cycle, int i) {
    return cycle.get((i + 1) % cycle.size()).precedes(cycle.get(i % cycle.size()));
  }
}
