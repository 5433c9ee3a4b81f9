package paxoslab.history;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.history.HistoryVerdict.Outcome;
import paxoslab.history.LinearizationProblem.Precedence;

/**
 * Searches for a linearization of operations on several keys. One order for each key would do
 * (Herlihy and Wing, theorem 1) if no client made its next call in the very microsecond in which
 * its last one ended. Such clients may tie the orders of several keys into a cycle; see {@link
 * Cycles}. At least one pair of operations in it must then change places, so the search tries one
 * after another.
 */
final class JointSearch {
  /** The most operations that are put in order again; ends the search after some seconds. */
  private static final long MAX_WORK = 20_000_000;

  /** The most pairs that may be swapped together. */
  private static final int DEEPEST = 1_000;

  private final SearchLimits limits;
  private final Map<String, LinearizationProblem> problems = new LinkedHashMap<>();
  private final Map<String, List<Call>> orders = new HashMap<>();

  /** By key: the position of each operation in its order, computed on demand. */
  private final Map<String, Map<Call, Integer>> places = new HashMap<>();

  /** The keys whose orders contradicted each other. */
  final Set<String> involved = new LinkedHashSet<>();

  private long work;

  /** The number of configurations examined. */
  int configurations;

  JointSearch(SearchLimits limits) {
    this.limits = limits;
  }

  /** Searches an order for each key, then orders that agree. */
  static JointSearch of(LinearizationProblem problem, SearchLimits limits) {
    JointSearch search = new JointSearch(limits);
    Map<String, LinearizationProblem> byKey = new LinkedHashMap<>();
    problem.required().forEach(call -> of(call, byKey).required().add(call));
    problem.optional().forEach(call -> of(call, byKey).optional().add(call));
    problem.free().forEach(call -> of(call, byKey).free().add(call));
    search.problems.putAll(byKey);
    return search;
  }

  private static LinearizationProblem of(Call call, Map<String, LinearizationProblem> byKey) {
    return byKey.computeIfAbsent(
        call.key(),
        key ->
            new LinearizationProblem(
                call.model(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>()));
  }

  /** Adds a key with an order that was found for it. */
  void add(String key, LinearizationProblem problem, List<Call> order) {
    problems.put(key, problem);
    orders.put(key, order);
    places.remove(key);
  }

  /** Searches; call it only once. */
  Outcome run() {
    for (Map.Entry<String, LinearizationProblem> one : problems.entrySet()) {
      if (!orders.containsKey(one.getKey())) {
        Outcome outcome = search(one.getKey(), one.getValue());
        if (outcome != Outcome.LINEARIZABLE) {
          return outcome;
        }
      }
    }
    return problems.size() == 1 ? Outcome.LINEARIZABLE : agree(new Cycles(problems.values()), 0);
  }

  private Outcome search(String key, LinearizationProblem problem) {
    LinearizationSearch search = new LinearizationSearch(problem, limits);
    Outcome outcome = search.run();
    configurations += search.configurations;
    work += problem.required().size() + search.configurations;
    if (outcome == Outcome.LINEARIZABLE) {
      add(key, problem, search.order);
    }
    return outcome;
  }

  private Outcome agree(Cycles cycles, int depth) {
    List<Precedence> changes = cycles.find(this::place);
    if (changes.isEmpty()) {
      return Outcome.LINEARIZABLE;
    }
    Outcome result = Outcome.NOT_LINEARIZABLE;
    for (Precedence change : changes) {
      String key = change.earlier().key();
      involved.add(key);
      if (work > MAX_WORK || depth > DEEPEST) {
        return Outcome.UNKNOWN;
      }
      LinearizationProblem problem = Objects.requireNonNull(problems.get(key));
      List<Call> order = order(key);
      Outcome outcome = search(key, problem.with(change));
      if (outcome == Outcome.LINEARIZABLE) {
        outcome = agree(cycles, depth + 1);
      }
      if (outcome == Outcome.LINEARIZABLE) {
        return outcome;
      }
      result = outcome == Outcome.UNKNOWN ? outcome : result;
      add(key, problem, order);
    }
    return result;
  }

  /** The order found for a key. */
  List<Call> order(String key) {
    return orders.getOrDefault(key, List.of());
  }

  /** The position of an operation in the order of its key; null if it had no effect. */
  private @Nullable Integer place(Call call) {
    return places
        .computeIfAbsent(
            call.key(),
            key -> {
              Map<Call, Integer> all = new HashMap<>();
              order(key).forEach(one -> all.put(one, all.size()));
              return all;
            })
        .get(call);
  }
}
