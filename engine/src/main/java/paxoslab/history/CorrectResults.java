package paxoslab.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.history.HistoryVerdict.Outcome;
import paxoslab.history.Model.State;
import paxoslab.wire.Value;

/**
 * Finds the results that an operation with a wrong result could have returned, so that a report can
 * name them. It repeatedly searches for a valid order in which that operation returns something
 * other than the results found so far.
 *
 * <p>This is done only for a lab's model. The key-value store's model can infer from a wrong result
 * which writes it reflects, and that gives a better explanation.
 */
final class CorrectResults {
  /** The most correct results that a report names. */
  private static final int MAX_NAMED = 3;

  /** Each operation that may be left out costs a search of the whole history. */
  private static final int MAX_DEPENDENCIES = 500;

  /** With more operations than this, whole chunks are left out before single operations are. */
  private static final int MAX_WITHOUT_CHUNKS = 100;

  private final Call wrongCall;
  private final List<Call> calls;
  private final SearchLimits limits;
  private final Set<Value> correctResults;

  /** True once a search has proved that no other result would be right. */
  private boolean allFound;

  /**
   * Searches for the correct results.
   *
   * @param calls a list that includes all operations on the wrong operation's key
   */
  CorrectResults(Call wrongCall, List<Call> calls, SearchLimits limits) {
    this.wrongCall = wrongCall;
    this.calls = calls.stream().filter(call -> call.key().equals(wrongCall.key())).toList();
    this.limits = limits;
    this.correctResults =
        wrongCall.model().unobservedState() == null ? findCorrectResults() : Set.of();
  }

  private Set<Value> findCorrectResults() {
    Operation withoutResult = wrongCall.operation().withoutResult();
    Set<Value> found = new LinkedHashSet<>();
    Value next = findAnotherResult(withoutResult, found);
    while (next != null && found.add(next) && found.size() <= MAX_NAMED) {
      next = findAnotherResult(withoutResult, found);
    }
    return found;
  }

  /**
   * The operations on which the right results depend. Without any of the others, those results are
   * still right and the wrong one is still wrong. Empty if no right result is known.
   */
  Optional<List<Call>> dependencies() {
    List<Call> kept = new ArrayList<>(wrongCall.invokedBeforeCompletion(calls));
    if (correctResults.isEmpty() || kept.size() > MAX_DEPENDENCIES) {
      return Optional.empty();
    }
    kept.add(wrongCall);
    if (kept.size() > MAX_WITHOUT_CHUNKS) {
      for (int chunk = kept.size() / 2; chunk > 1; chunk /= 2) {
        removeChunks(kept, chunk);
      }
    }
    int previousSize;
    do {
      previousSize = kept.size();
      removeChunks(kept, 1);
    } while (kept.size() < previousSize);
    return Optional.of(kept.stream().sorted(Comparator.comparing(Call::index)).toList());
  }

  /**
   * Removes unneeded chunks, latest first, because a write can go only after the reads that saw it.
   */
  private void removeChunks(List<Call> kept, int chunk) {
    List<Call> candidates =
        kept.stream()
            .filter(call -> !mustKeep(call))
            .sorted(Call.BY_COMPLETION.reversed())
            .toList();
    for (int from = 0; from < candidates.size() && !limits.isSpent(); from += chunk) {
      List<Call> removed = candidates.subList(from, Math.min(from + chunk, candidates.size()));
      if (hasSameResults(kept.stream().filter(call -> !removed.contains(call)).toList())) {
        kept.removeAll(removed);
      }
    }
  }

  /** Keeps the wrong operation, and any write of its result, which shows where that came from. */
  private boolean mustKeep(Call call) {
    return call.equals(wrongCall)
        || call.operation().arguments().stream()
            .anyMatch(value -> value.equals(wrongCall.operation().answer()));
  }

  private boolean hasSameResults(List<Call> subset) {
    return search(subset) == Outcome.NOT_LINEARIZABLE
        && correctResults.stream()
            .allMatch(result ->
                search(Call.replace(subset, wrongCall, wrongCall.operation().withResult(result)))
                    == Outcome.LINEARIZABLE);
  }

  /** All results that would have been right; empty if they aren't all known. */
  List<String> expected() {
    return allFound ? formattedResults() : List.of();
  }

  private List<String> formattedResults() {
    return correctResults.stream()
        .limit(MAX_NAMED)
        .map(value -> OperationText.contrastedWith(value, wrongCall.operation().answer()))
        .toList();
  }

  /** Describes the correct results in a clause. */
  String describe() {
    if (correctResults.isEmpty()) {
      return "no order of the operations gives that result";
    }
    return "a correct service would return "
        + String.join(" or ", formattedResults())
        + (allFound ? "" : ", for example");
  }

  /** A correct result besides the known ones, or null. */
  private @Nullable Value findAnotherResult(Operation withoutResult, Set<Value> found) {
    // The wrong call keeps its result here, because the search drops writes that no result may
    // show.
    LinearizationProblem problem = LinearizationProblem.upToAndIncluding(wrongCall, calls);
    Model model =
        () -> new ExcludingState(wrongCall.model().initial(), wrongCall.operation(), found);
    LinearizationSearch search =
        new LinearizationSearch(
            new LinearizationProblem(model, problem.required(), problem.optional(), List.of()),
            limits);
    State state = wrongCall.model().initial();
    Outcome outcome = search.run();
    allFound = outcome == Outcome.NOT_LINEARIZABLE;
    if (outcome == Outcome.LINEARIZABLE) {
      for (Call call : search.order) {
        if (call.equals(wrongCall) || state == null) {
          return state == null ? null : state.answer(withoutResult);
        }
        state = state.after(call.operation());
      }
    }
    return null;
  }

  /** A state in which one operation may return any result except the known ones. */
  private record ExcludingState(State state, Operation target, Set<Value> excluded)
      implements State {
    @Override
    public @Nullable State after(Operation operation) {
      Operation executed = operation;
      if (operation.equals(target)) {
        executed = target.withoutResult();
        Value answer = state.answer(executed);
        if (answer != null && excluded.contains(answer)) {
          return null;
        }
      }
      State next = state.after(executed);
      return next == null ? null : new ExcludingState(next, target, excluded);
    }
  }

  private Outcome search(List<Call> subset) {
    return new LinearizationSearch(LinearizationProblem.upToAndIncluding(wrongCall, subset), limits)
        .run();
  }
}
