package paxoslab.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import paxoslab.history.HistoryVerdict.Outcome;
import paxoslab.trace.VirtualTime;
import paxoslab.util.BinarySearch;

/**
 * Checks histories for linearizability. A history is linearizable if all results can be explained
 * by each operation taking effect at one moment between its invocation and its completion. A
 * pending operation took effect at some moment after its invocation, or never.
 */
public final class Linearizability {
  /** In a longer history, the proof is sought only among the correct result's dependencies. */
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
    MultiKeySearch joint = new MultiKeySearch(limits);
    byKey.forEach(
        (key, calls) -> {
          progress.accept(verdicts.size(), byKey.size());
          verdicts.put(key, checkKey(key, calls, limits, joint));
        });
    if (verdicts.values().stream().noneMatch(KeyVerdict.NotLinearizable.class::isInstance)) {
      checkKeysJointly(joint, byKey, limits)
          .forEach(verdict -> verdicts.put(verdict.key(), verdict));
    }
    return new HistoryVerdict(List.copyOf(verdicts.values()));
  }

  /** Only the outcome, which is faster than a full verdict if the history isn't linearizable. */
  public static Outcome outcome(History history, SearchLimits limits) {
    return MultiKeySearch.of(LinearizationProblem.whole(history.model(), Call.all(history)), limits)
        .run();
  }

  /** Checks a key by itself; an order that is found goes to the joint search. */
  private static KeyVerdict checkKey(
      String key, List<Call> calls, SearchLimits limits, MultiKeySearch joint) {
    LinearizationProblem problem = LinearizationProblem.whole(calls.get(0).model(), calls);
    LinearizationSearch search = new LinearizationSearch(problem, limits);
    switch (search.run()) {
      case LINEARIZABLE -> {
        joint.add(key, problem, search.order);
        return new KeyVerdict.Linearizable(key, operations(search.order));
      }
      case UNKNOWN -> {
        return new KeyVerdict.Unknown(key, describeExceededLimit(search, limits));
      }
      default -> {
        return explainFailure(calls, limits);
      }
    }
  }

  /** The verdicts that change because orders of several keys must agree. */
  private static List<KeyVerdict> checkKeysJointly(
      MultiKeySearch joint, Map<String, List<Call>> byKey, SearchLimits limits) {
    Outcome outcome = joint.run();
    List<String> keys = List.copyOf(joint.conflictingKeys);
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
        yield List.of(explainFailure(calls, limits));
      }
    };
  }

  private static String describeExceededLimit(LinearizationSearch search, SearchLimits limits) {
    Long crowdedAt = search.timetable.tooConcurrentAt;
    return crowdedAt == null
        ? String.format(
            Locale.ROOT,
            "more than %,d configurations would have to be searched",
            limits.configurations())
        : "more than %d of its operations are concurrent, first at %s"
            .formatted(limits.concurrent(), VirtualTime.formatExact(crowdedAt));
  }

  /**
   * Finds the first result after which there is no valid order, and the operations that prove it.
   */
  private static KeyVerdict explainFailure(List<Call> calls, SearchLimits limits) {
    List<Call> callsWithResults =
        calls.stream().filter(Call::hasResult).sorted(Call.BY_COMPLETION).toList();
    int wrongIndex =
        BinarySearch.firstIndex(
            callsWithResults.size() - 1, i -> failsAt(callsWithResults.get(i), calls, limits));
    Call wrongCall = callsWithResults.get(wrongIndex);
    CorrectResults correctResults = new CorrectResults(wrongCall, calls, limits.forExplaining());
    Optional<List<Call>> dependencies = correctResults.dependencies();
    // In a model without keys, every operation would be a candidate, which is too many to search.
    List<Call> candidates = calls.size() <= MAX_CANDIDATES ? calls : dependencies.orElse(calls);
    SubHistory smallest = new SubHistory(wrongCall, candidates, limits);
    WrongResultExplainer explainer =
        new WrongResultExplainer(
            wrongCall, calls, smallest.calls(), correctResults, limits.forExplaining());
    return new KeyVerdict.NotLinearizable(
        wrongCall.key(),
        wrongCall.operation(),
        explainer.sentence(),
        correctResults.expected(),
        operations(smallest.calls()),
        operations(wrongCall.invokedBeforeCompletion(dependencies.orElse(List.of()))),
        smallest.minimal,
        validPrefix(callsWithResults, wrongIndex, calls, limits.forExplaining()));
  }

  /** True if the history up to and including this operation's result is not linearizable. */
  private static boolean failsAt(Call last, List<Call> calls, SearchLimits limits) {
    LinearizationProblem problem = LinearizationProblem.upToAndIncluding(last, calls);
    return MultiKeySearch.of(problem, limits).run() == Outcome.NOT_LINEARIZABLE;
  }

  /** A valid order up to the wrong result, or up to an earlier one if that exceeds the limits. */
  private static List<Operation> validPrefix(
      List<Call> callsWithResults, int wrongIndex, List<Call> calls, SearchLimits limits) {
    for (int i = wrongIndex; i >= 0 && !limits.isSpent(); i--) {
      MultiKeySearch search =
          MultiKeySearch.of(
              LinearizationProblem.justBefore(callsWithResults.get(i), calls), limits);
      if (search.run() == Outcome.LINEARIZABLE) {
        return operations(search.order(callsWithResults.get(wrongIndex).key()));
      }
    }
    return List.of();
  }

  private static List<Operation> operations(List<Call> calls) {
    return calls.stream().map(Call::operation).toList();
  }
}
