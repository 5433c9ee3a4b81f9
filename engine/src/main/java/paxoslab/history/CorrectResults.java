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
 * Searches for the results that would have been correct, for a model that can't infer from a wrong
 * result which writes it reflects.
 */
final class CorrectResults {
  /** The most correct results that a report names. */
  private static final int MAX_NAMED = 3;

  /** Each operation that may be left out costs a search of the whole history. */
  private static final int MAX_DEPENDENCIES = 500;

  /** With more operations, whole chunks are left out first. */
  private static final int MAX_SINGLY = 100;

  private final Call misfit;
  private final List<Call> calls;
  private final SearchLimits limits;
  private final Set<Value> right;

  /** True once a search has proved that no other result would be right. */
  private boolean allFound;

  /**
   * Searches for the correct results.
   *
   * @param calls all operations on the misfit's key, at least
   */
  CorrectResults(Call misfit, List<Call> calls, SearchLimits limits) {
    this.misfit = misfit;
    this.calls = calls.stream().filter(call -> call.key().equals(misfit.key())).toList();
    this.limits = limits;
    this.right = misfit.model().unseen() == null ? rightAnswers() : Set.of();
  }

  private Set<Value> rightAnswers() {
    Operation asked = misfit.operation().withoutResult();
    Set<Value> found = new LinkedHashSet<>();
    Value next = rightAnswer(asked, found);
    while (next != null && found.add(next) && found.size() <= MAX_NAMED) {
      next = rightAnswer(asked, found);
    }
    return found;
  }

  /**
   * The operations on which the right results depend. Without any of the others, those results are
   * still right and the wrong one is still wrong. Empty if no right result is known.
   */
  Optional<List<Call>> dependencies() {
    List<Call> kept = new ArrayList<>(misfit.knownAmong(calls));
    if (right.isEmpty() || kept.size() > MAX_DEPENDENCIES) {
      return Optional.empty();
    }
    kept.add(misfit);
    if (kept.size() > MAX_SINGLY) {
      for (int chunk = kept.size() / 2; chunk > 1; chunk /= 2) {
        removeChunks(kept, chunk);
      }
    }
    int before;
    do {
      before = kept.size();
      removeChunks(kept, 1);
    } while (kept.size() < before);
    return Optional.of(kept.stream().sorted(Comparator.comparing(Call::index)).toList());
  }

  /** Latest first, because a write can be removed only after the reads that saw it. */
  private void removeChunks(List<Call> kept, int chunk) {
    List<Call> candidates =
        kept.stream().filter(call -> !stays(call)).sorted(Call.BY_COMPLETION.reversed()).toList();
    for (int from = 0; from < candidates.size() && !limits.isSpent(); from += chunk) {
      List<Call> removed = candidates.subList(from, Math.min(from + chunk, candidates.size()));
      if (hasSameResults(kept.stream().filter(call -> !removed.contains(call)).toList())) {
        kept.removeAll(removed);
      }
    }
  }

  /** The write of a stale value stays: without it, nobody would have written that value. */
  private boolean stays(Call call) {
    return call.equals(misfit)
        || call.operation().arguments().stream()
            .anyMatch(value -> value.equals(misfit.operation().answer()));
  }

  private boolean hasSameResults(List<Call> some) {
    return search(some) == Outcome.NOT_LINEARIZABLE
        && right.stream()
            .allMatch(
                result ->
                    search(Call.with(some, misfit, misfit.operation().answered(result)))
                        == Outcome.LINEARIZABLE);
  }

  /** All results that would have been right; empty if they aren't all known. */
  List<String> expected() {
    return allFound ? named() : List.of();
  }

  private List<String> named() {
    return right.stream()
        .limit(MAX_NAMED)
        .map(value -> OperationText.beside(value, misfit.operation().answer()))
        .toList();
  }

  /** Describes the correct results in a clause. */
  String onOneMachine() {
    if (right.isEmpty()) {
      return "no order of the operations gives that result";
    }
    return "a correct service would return "
        + String.join(" or ", named())
        + (allFound ? "" : ", for example");
  }

  /** A correct result besides the known ones, or null. */
  private @Nullable Value rightAnswer(Operation asked, Set<Value> found) {
    // The misfit keeps its result here, because the search drops writes that no result may show.
    LinearizationProblem problem = LinearizationProblem.until(misfit, true, calls);
    Model model = () -> new Asked(misfit.model().initial(), misfit.operation(), found);
    LinearizationSearch search =
        new LinearizationSearch(
            new LinearizationProblem(model, problem.required(), problem.optional(), List.of()),
            limits);
    State state = misfit.model().initial();
    Outcome outcome = search.run();
    allFound = outcome == Outcome.NOT_LINEARIZABLE;
    if (outcome == Outcome.LINEARIZABLE) {
      for (Call call : search.order) {
        if (call.equals(misfit) || state == null) {
          return state == null ? null : state.answer(asked);
        }
        state = state.after(call.operation());
      }
    }
    return null;
  }

  /** A state in which one operation may return any result except the known ones. */
  private record Asked(State state, Operation asked, Set<Value> found) implements State {
    @Override
    public @Nullable State after(Operation operation) {
      Operation executed = operation;
      if (operation.equals(asked)) {
        executed = asked.withoutResult();
        Value answer = state.answer(executed);
        if (answer != null && found.contains(answer)) {
          return null;
        }
      }
      State next = state.after(executed);
      return next == null ? null : new Asked(next, asked, found);
    }
  }

  private Outcome search(List<Call> some) {
    return new LinearizationSearch(LinearizationProblem.until(misfit, true, some), limits).run();
  }
}
