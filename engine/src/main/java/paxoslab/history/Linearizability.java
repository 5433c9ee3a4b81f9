package paxoslab.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.IntPredicate;
import paxoslab.history.HistoryVerdict.Outcome;
import paxoslab.trace.VirtualTime;

/**
 * Checks histories for linearizability. A history is linearizable if all results can be explained
 * by each operation taking effect at one moment between its invocation and its completion. A
 * pending operation took effect at some moment after its invocation, or never.
 */
public final class Linearizability {
  private static final int MAX_CANDIDATES = 10;

  private Linearizability() {}

  /** Checks a history within the usual limits. */
  public static HistoryVerdict check(History history) {
    return check(history, SearchLimits.DEFAULT, (done, keys) -> {});
  }

  /**
   * Checks a history.
   *
   * @param progress receives before each key the number of finished keys, and of all keys
   */
  public static HistoryVerdict check(
      History history, SearchLimits limits, BiConsumer<Integer, Integer> progress) {
    Map<String, List<Call>> byKey = new LinkedHashMap<>();
    for (Call call : Call.all(history)) {
      byKey.computeIfAbsent(call.key(), key -> new ArrayList<>()).add(call);
    }
    Map<String, KeyVerdict> verdicts = new LinkedHashMap<>();
    JointSearch joint = new JointSearch(limits);
    byKey.forEach(
        (key, calls) -> {
          progress.accept(verdicts.size(), byKey.size());
          verdicts.put(key, key(key, calls, limits, joint));
        });
    if (verdicts.values().stream().noneMatch(KeyVerdict.NotLinearizable.class::isInstance)) {
      together(joint, byKey, limits).forEach(verdict -> verdicts.put(verdict.key(), verdict));
    }
    return new HistoryVerdict(List.copyOf(verdicts.values()));
  }

  /** Only the outcome, which is faster than a full verdict if the history isn't linearizable. */
  public static Outcome outcome(History history, SearchLimits limits) {
    return JointSearch.of(LinearizationProblem.whole(history.model(), Call.all(history)), limits)
        .run();
  }

  /** Checks a key by itself; an order that is found goes to the joint search. */
  private static KeyVerdict key(
      String key, List<Call> calls, SearchLimits limits, JointSearch joint) {
    LinearizationProblem problem = LinearizationProblem.whole(calls.get(0).model(), calls);
    LinearizationSearch search = new LinearizationSearch(problem, limits);
    switch (search.run()) {
      case LINEARIZABLE -> {
        joint.add(key, problem, search.order);
        return new KeyVerdict.Linearizable(key, operations(search.order));
      }
      case UNKNOWN -> {
        return new KeyVerdict.Unknown(key, reason(search, limits));
      }
      default -> {
        return failure(calls, limits);
      }
    }
  }

  /** The verdicts that change because orders of several keys must agree. */
  private static List<KeyVerdict> together(
      JointSearch joint, Map<String, List<Call>> byKey, SearchLimits limits) {
    Outcome outcome = joint.run();
    List<String> keys = List.copyOf(joint.involved);
    return switch (outcome) {
      case LINEARIZABLE ->
          keys.stream()
              .<KeyVerdict>map(
                  key -> new KeyVerdict.Linearizable(key, operations(joint.order(key))))
              .toList();
      case UNKNOWN ->
          List.of(
              new KeyVerdict.Unknown(
                  keys.get(0),
                  "too many operations on it and on other keys begin in the microsecond in which"
                      + " another one ends"));
      case NOT_LINEARIZABLE -> {
        List<Call> calls = new ArrayList<>();
        keys.forEach(key -> calls.addAll(byKey.getOrDefault(key, List.of())));
        calls.sort(Comparator.comparingInt(Call::index));
        yield List.of(failure(calls, limits));
      }
    };
  }

  private static String reason(LinearizationSearch search, SearchLimits limits) {
    Long crowdedAt = search.times.crowdedAt;
    return crowdedAt == null
        ? String.format(
            Locale.ROOT,
            "more than %,d configurations would have to be searched",
            limits.configurations())
        : "more than %d of its operations are concurrent, first at %s"
            .formatted(limits.concurrent(), VirtualTime.exact(crowdedAt));
  }

  /** Finds the first get after which there is no order, and the operations that prove it. */
  private static KeyVerdict failure(List<Call> calls, SearchLimits limits) {
    List<Call> reads = calls.stream().filter(Call::isAnswered).sorted(Call.BY_COMPLETION).toList();
    int last =
        first(
            reads.size(),
            i -> search(reads.get(i), true, calls, limits).run() == Outcome.NOT_LINEARIZABLE);
    Call misfit = reads.get(last);
    CorrectResults right = new CorrectResults(misfit, calls, limits.forExplaining());
    Optional<List<Call>> dependencies = right.dependencies();
    // A model that names no keys makes every operation a candidate: too many for that search.
    List<Call> candidates = calls.size() <= MAX_CANDIDATES ? calls : dependencies.orElse(calls);
    SubHistory smallest = new SubHistory(misfit, candidates, limits);
    WrongResultExplainer wrong =
        new WrongResultExplainer(misfit, calls, smallest.calls(), right, limits.forExplaining());
    return new KeyVerdict.NotLinearizable(
        misfit.key(),
        misfit.operation(),
        wrong.sentence(),
        right.expected(),
        operations(smallest.calls()),
        operations(misfit.knownAmong(dependencies.orElse(List.of()))),
        smallest.minimal,
        prefix(reads, last, calls, limits.forExplaining()));
  }

  /**
   * Binary search for the first index at which a monotonic condition holds; it holds at the last.
   */
  static int first(int size, IntPredicate holds) {
    int first = 0;
    int last = size - 1;
    while (first < last) {
      int middle = (first + last) >>> 1;
      if (holds.test(middle)) {
        last = middle;
      } else {
        first = middle + 1;
      }
    }
    return last;
  }

  private static JointSearch search(
      Call last, boolean included, List<Call> calls, SearchLimits limits) {
    return JointSearch.of(LinearizationProblem.until(last, included, calls), limits);
  }

  /** The order before a get; before an earlier one, if it can't be found within the limits. */
  private static List<Operation> prefix(
      List<Call> reads, int before, List<Call> calls, SearchLimits limits) {
    for (int i = before; i >= 0 && !limits.isSpent(); i--) {
      JointSearch search = search(reads.get(i), false, calls, limits);
      if (search.run() == Outcome.LINEARIZABLE) {
        return operations(search.order(reads.get(before).key()));
      }
    }
    return List.of();
  }

  private static List<Operation> operations(List<Call> calls) {
    return calls.stream().map(Call::operation).toList();
  }
}
