package paxoslab.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import paxoslab.history.HistoryVerdict.Outcome;
import paxoslab.history.HistoryVerdict.Tally;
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

  private final SearchLimits limits;
  private final Map<String, List<Call>> callsByKey = new LinkedHashMap<>();
  private final MultiKeySearch joint;
  private final Map<String, KeyVerdict> verdicts = new HashMap<>();

  /** For each failure that has no verdict yet: the operations that have no valid order. */
  private final List<List<Call>> failures = new ArrayList<>();

  private Linearizability(History history, SearchLimits limits) {
    this.limits = limits;
    this.joint = new MultiKeySearch(limits);
    for (Call call : Call.all(history)) {
      callsByKey.computeIfAbsent(call.key(), _ -> new ArrayList<>()).add(call);
    }
  }

  /** Checks a history within the usual limits. */
  public static HistoryVerdict check(History history) {
    return check(history, SearchLimits.DEFAULT, (_, _) -> {});
  }

  /**
   * Checks a history.
   *
   * @param progress receives before each key the number of finished keys, and of all keys
   */
  public static HistoryVerdict check(
      History history, SearchLimits limits, BiConsumer<Integer, Integer> progress) {
    return check(history, limits, progress, _ -> {});
  }

  /** The same with a listener, which gets the outcome before any search for a proof. */
  public static HistoryVerdict check(
      History history,
      SearchLimits limits,
      BiConsumer<Integer, Integer> progress,
      Consumer<Tally> decided) {
    Linearizability check = new Linearizability(history, limits);
    check.decide(progress);
    long unknown =
        check.verdicts.values().stream().filter(KeyVerdict.Unknown.class::isInstance).count();
    decided.accept(new Tally(check.callsByKey.size(), check.failures.size(), (int) unknown));
    SearchLimits proofLimits = limits.forProofs(history.operations().size());
    check.failures.forEach(calls -> check.record(check.explainFailure(calls, proofLimits)));
    return new HistoryVerdict(check.callsByKey.keySet().stream().map(check.verdicts::get).toList());
  }

  /** Only the outcome, which is faster than a full verdict if the history isn't linearizable. */
  public static Outcome outcome(History history, SearchLimits limits) {
    return MultiKeySearch.of(LinearizationProblem.whole(history.model(), Call.all(history)), limits)
        .run();
  }

  private void decide(BiConsumer<Integer, Integer> progress) {
    callsByKey.forEach((key, calls) -> {
      progress.accept(verdicts.size() + failures.size(), callsByKey.size());
      checkKey(key, calls);
    });
    if (failures.isEmpty()) {
      checkKeysJointly();
    }
  }

  private void record(KeyVerdict verdict) {
    verdicts.put(verdict.key(), verdict);
  }

  /** Checks a key by itself; an order that is found goes to the joint search. */
  private void checkKey(String key, List<Call> calls) {
    LinearizationProblem problem = LinearizationProblem.whole(calls.getFirst().model(), calls);
    LinearizationSearch search = new LinearizationSearch(problem, limits);
    switch (search.run()) {
      case LINEARIZABLE -> {
        joint.add(key, problem, search.order);
        record(new KeyVerdict.Linearizable(key, operations(search.order)));
      }
      case UNKNOWN -> record(new KeyVerdict.Unknown(key, describeExceededLimit(search)));
      case NOT_LINEARIZABLE -> failures.add(calls);
    }
  }

  /** Changes the verdicts of keys whose orders must agree. */
  private void checkKeysJointly() {
    Outcome outcome = joint.run();
    List<String> keys = List.copyOf(joint.conflictingKeys);
    switch (outcome) {
      case LINEARIZABLE ->
          keys.forEach(
              key -> record(new KeyVerdict.Linearizable(key, operations(joint.order(key)))));
      case UNKNOWN ->
          record(
              new KeyVerdict.Unknown(
                  keys.getFirst(),
                  "too many operations on it and on other keys begin in the microsecond in which"
                      + " another one ends"));
      case NOT_LINEARIZABLE -> {
        List<Call> calls = new ArrayList<>();
        keys.forEach(key -> calls.addAll(callsByKey.getOrDefault(key, List.of())));
        calls.sort(Comparator.comparingInt(Call::index));
        failures.add(calls);
      }
    }
  }

  private String describeExceededLimit(LinearizationSearch search) {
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
  private KeyVerdict explainFailure(List<Call> calls, SearchLimits proofLimits) {
    List<Call> callsWithResults =
        calls.stream().filter(Call::hasResult).sorted(Call.BY_COMPLETION).toList();
    // Which result is wrong is part of the verdict, so the budget for proofs must not change it.
    int wrongIndex =
        BinarySearch.firstIndex(
            callsWithResults.size() - 1, i -> failsAt(callsWithResults.get(i), calls, limits));
    Call wrongCall = callsWithResults.get(wrongIndex);
    List<Operation> prefix =
        validPrefix(callsWithResults, wrongIndex, calls, proofLimits.forExplaining());
    CorrectResults correctResults =
        new CorrectResults(wrongCall, calls, proofLimits.forExplaining());
    Optional<List<Call>> dependencies = correctResults.dependencies();
    // In a model without keys, every operation would be a candidate, which is too many to search.
    List<Call> candidates = calls.size() <= MAX_CANDIDATES ? calls : dependencies.orElse(calls);
    SubHistory smallest = new SubHistory(wrongCall, candidates, proofLimits);
    WrongResultExplainer explainer =
        new WrongResultExplainer(
            wrongCall, calls, smallest.calls(), correctResults, proofLimits.forExplaining());
    return new KeyVerdict.NotLinearizable(
        wrongCall.key(),
        wrongCall.operation(),
        explainer.sentence(),
        correctResults.expected(),
        operations(smallest.calls()),
        operations(wrongCall.invokedBeforeCompletion(dependencies.orElse(List.of()))),
        smallest.minimal,
        prefix);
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
