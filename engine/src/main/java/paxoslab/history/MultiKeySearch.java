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
 * Searches for a linearization of operations on several keys.
 *
 * <p>Normally it is enough to find an order for each key (Herlihy and Wing, theorem 1). But if
 * clients make a call in the same microsecond in which their previous call ended, the orders of
 * several keys may form a cycle; see {@link CrossKeyCycles}. At least one pair of operations in the
 * cycle must then be reversed. The search tries each pair in turn, reorders that pair's key, and
 * backtracks if that fails.
 */
final class MultiKeySearch {
  /** The limit on {@link #work}, which ends the search after a few seconds. */
  private static final long MAX_WORK = 20_000_000;

  /** The most pairs that may be swapped together. */
  private static final int MAX_DEPTH = 1_000;

  private final SearchLimits limits;
  private final Map<String, LinearizationProblem> problems = new LinkedHashMap<>();
  private final Map<String, List<Call>> orders = new HashMap<>();

  /** By key: the position of each operation in its order, computed on demand. */
  private final Map<String, Map<Call, Integer>> positions = new HashMap<>();

  /** The keys whose orders contradicted each other. */
  final Set<String> conflictingKeys = new LinkedHashSet<>();

  /** The operations and configurations that the searches of single keys have processed. */
  private long work;

  /** The number of configurations examined. */
  int configurations;

  MultiKeySearch(SearchLimits limits) {
    this.limits = limits;
  }

  /** Prepares a search by splitting a problem into one problem for each key. */
  static MultiKeySearch of(LinearizationProblem problem, SearchLimits limits) {
    MultiKeySearch search = new MultiKeySearch(limits);
    Map<String, LinearizationProblem> byKey = new LinkedHashMap<>();
    problem.required().forEach(call -> problemForKey(call, byKey).required().add(call));
    problem.optional().forEach(call -> problemForKey(call, byKey).optional().add(call));
    problem.free().forEach(call -> problemForKey(call, byKey).free().add(call));
    search.problems.putAll(byKey);
    return search;
  }

  private static LinearizationProblem problemForKey(
      Call call, Map<String, LinearizationProblem> byKey) {
    return byKey.computeIfAbsent(
        call.key(),
        _ ->
            new LinearizationProblem(
                call.model(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>()));
  }

  /** Adds a key with an order that was found for it. */
  void add(String key, LinearizationProblem problem, List<Call> order) {
    problems.put(key, problem);
    orders.put(key, order);
    positions.remove(key);
  }

  /** Searches; call it only once. */
  Outcome run() {
    for (Map.Entry<String, LinearizationProblem> entry : problems.entrySet()) {
      if (!orders.containsKey(entry.getKey())) {
        Outcome outcome = search(entry.getKey(), entry.getValue());
        if (outcome != Outcome.LINEARIZABLE) {
          return outcome;
        }
      }
    }
    return problems.size() == 1
        ? Outcome.LINEARIZABLE
        : resolveCycles(new CrossKeyCycles(problems.values()), 0);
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

  private Outcome resolveCycles(CrossKeyCycles cycles, int depth) {
    List<Precedence> reversals = cycles.find(this::position);
    if (reversals.isEmpty()) {
      return Outcome.LINEARIZABLE;
    }
    Outcome result = Outcome.NOT_LINEARIZABLE;
    for (Precedence reversal : reversals) {
      String key = reversal.earlier().key();
      conflictingKeys.add(key);
      if (work > MAX_WORK || depth > MAX_DEPTH) {
        return Outcome.UNKNOWN;
      }
      LinearizationProblem problem = Objects.requireNonNull(problems.get(key));
      List<Call> order = order(key);
      Outcome outcome = search(key, problem.with(reversal));
      if (outcome == Outcome.LINEARIZABLE) {
        outcome = resolveCycles(cycles, depth + 1);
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
  private @Nullable Integer position(Call call) {
    return positions
        .computeIfAbsent(
            call.key(),
            key -> {
              Map<Call, Integer> byCall = new HashMap<>();
              order(key).forEach(ordered -> byCall.put(ordered, byCall.size()));
              return byCall;
            })
        .get(call);
  }
}
