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
final class Cycles {
  /**
   * A microsecond in which several clients end an operation and begin the next one.
   *
   * @param calls these operations, in the order of the history
   */
  private record Moment(long time, Set<Call> calls) {
    boolean haveSeveral(Function<Operation, Object> property) {
      return calls.stream().map(Call::operation).map(property).distinct().count() > 1;
    }
  }

  private final List<Moment> moments = new ArrayList<>();

  /** The moment to look at next: those before it had no cycle the last time. */
  private int next;

  Cycles(Collection<LinearizationProblem> problems) {
    List<Call> calls = new ArrayList<>();
    problems.forEach(problem -> calls.addAll(problem.required()));
    problems.forEach(problem -> calls.addAll(problem.optional()));
    calls.sort(Comparator.comparingInt(Call::index));
    Map<Integer, Call> ended = new HashMap<>();
    Map<Long, Moment> byTime = new TreeMap<>();
    for (Call call : calls) {
      long time = call.operation().begin();
      Call before = ended.get(call.operation().client());
      if (before != null && before.operation().end() == time) {
        Moment moment = byTime.computeIfAbsent(time, t -> new Moment(t, new LinkedHashSet<>()));
        moment.calls.add(before);
        moment.calls.add(call);
      }
      if (!call.operation().isPending()) {
        ended.put(call.operation().client(), call);
      }
    }
    for (Moment moment : byTime.values()) {
      if (moment.haveSeveral(Operation::client) && moment.haveSeveral(Operation::key)) {
        moments.add(moment);
      }
    }
  }

  /**
   * Finds a cycle, if there is one.
   *
   * @param place returns an operation's position in the order of its key, or null
   * @return pairs of operations, at least one of which must be in this order; empty if the orders
   *     agree
   */
  List<Precedence> find(Function<Call, @Nullable Integer> place) {
    for (int clean = 0; clean < moments.size(); clean++) {
      List<Precedence> changes = changes(cycle(predecessors(moments.get(next), place)));
      if (!changes.isEmpty()) {
        return changes;
      }
      next = (next + 1) % moments.size();
    }
    return List.of();
  }

  /** By operation that took effect: the one before it of its client, and that on its key. */
  private static Map<Call, List<Call>> predecessors(
      Moment moment, Function<Call, @Nullable Integer> placeOf) {
    Map<Call, List<Call>> result = new LinkedHashMap<>();
    Map<Integer, Call> ended = new HashMap<>();
    Map<Call, Integer> places = new LinkedHashMap<>();
    for (Call call : moment.calls) {
      Integer place = placeOf.apply(call);
      if (place != null) {
        places.put(call, place);
      }
    }
    List<Call> calls = new ArrayList<>(places.keySet());
    for (Call call : calls) {
      Call before = ended.get(call.operation().client());
      result.put(call, new ArrayList<>(before == null ? List.of() : List.of(before)));
      if (call.operation().end() == moment.time) {
        ended.put(call.operation().client(), call);
      }
    }
    calls.sort(Comparator.comparing(places::get));
    Map<String, Call> last = new HashMap<>();
    for (Call call : calls) {
      Call before = last.put(call.key(), call);
      if (before != null) {
        result.getOrDefault(call, List.of()).add(before);
      }
    }
    return result;
  }

  /** Operations that each come after the next one, and the last one after the first. */
  private static List<Call> cycle(Map<Call, List<Call>> predecessors) {
    Map<Call, List<Call>> rest = new LinkedHashMap<>(predecessors);
    while (rest.values().removeIf(before -> before.stream().noneMatch(rest::containsKey))) {
      // An operation without a remaining predecessor is in no cycle; removing it may free more.
    }
    List<Call> path = new ArrayList<>();
    Call next = rest.isEmpty() ? null : rest.keySet().iterator().next();
    while (next != null && !path.contains(next)) {
      path.add(next);
      next =
          rest.getOrDefault(next, List.of()).stream()
              .filter(rest::containsKey)
              .findFirst()
              .orElse(null);
    }
    return next == null ? List.of() : path.subList(path.indexOf(next), path.size());
  }

  /** For each key's segment of the cycle, the precedence that would reverse it. */
  private static List<Precedence> changes(List<Call> cycle) {
    int size = cycle.size();
    List<Precedence> result = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      if (isOfClient(cycle, i + size - 1) && !isOfClient(cycle, i)) {
        int first = i + 1;
        while (!isOfClient(cycle, first)) {
          first++;
        }
        result.add(new Precedence(cycle.get(i), cycle.get(first % size)));
      }
    }
    return result;
  }

  /** True if the client's own order puts an operation of the cycle after the next one. */
  private static boolean isOfClient(List<Call> cycle, int i) {
    return cycle.get((i + 1) % cycle.size()).precedes(cycle.get(i % cycle.size()));
  }
}
