package paxoslab.history;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import paxoslab.history.HistoryVerdict.Outcome;
import paxoslab.wire.Value;

/**
 * Finds the fewest operations that prove that a history isn't linearizable. A get that is left out
 * counts as never requested; a write that is left out may have taken effect at any time and any
 * number of times. So the remaining operations can't be put in order whatever the others did, and a
 * reader can ignore the others.
 */
final class SubHistory {
  /** The limit for one search; an operation in doubt stays in, which is never wrong. */
  private static final int MAX_CONFIGURATIONS = 20_000;

  /** Ends the work on a key after about a second; it never gets more than the verdict does. */
  private static final int MAX_WORK = 1_000_000;

  /** How many of the latest operations are tried alone, to rule out a proof by a single one. */
  private static final int MAX_SINGLES = 1_000;

  /** Up to this many pairs are tried, to be sure that no three operations prove it. */
  private static final int MAX_PAIRS = 3_000;

  private final Call misfit;
  private final List<Call> candidates;
  private final List<List<Call>> writes;
  private final SearchLimits limits;
  private final int mostWork;
  private Set<Call> kept;
  private int work;

  /** True if none of the operations can be left out. */
  final boolean minimal;

  /**
   * Finds the operations.
   *
   * @param misfit the first get after which there is no order
   * @param calls all operations on its key; on several keys if their orders don't agree
   */
  SubHistory(Call misfit, List<Call> calls, SearchLimits limits) {
    this.misfit = misfit;
    this.limits = limits.atMost(MAX_CONFIGURATIONS);
    mostWork = Math.min(MAX_WORK, Math.max(MAX_CONFIGURATIONS, limits.configurations()));
    candidates = candidates(misfit, calls);
    writes = alike(candidates);
    kept = new HashSet<>(candidates);
    leaveOutMuch();
    lookForFewer();
    minimal = kept.stream().allMatch(this::isNeeded);
  }

  /** Gets before writes, early before late: those tried first are more likely to be left out. */
  private static List<Call> candidates(Call misfit, List<Call> calls) {
    LinearizationProblem known = LinearizationProblem.until(misfit, true, calls);
    List<Call> result = new ArrayList<>();
    List<Call> writes = new ArrayList<>();
    for (Call call : known.required().stream().sorted(Call.BY_COMPLETION).toList()) {
      if (!call.equals(misfit)) {
        (call.isRead() ? result : writes).add(call);
      }
    }
    result.addAll(known.optional());
    result.addAll(writes);
    return result;
  }

  /** The operations found, in the order of invocation. */
  List<Call> calls() {
    List<Call> result = new ArrayList<>(kept);
    result.add(misfit);
    result.sort(Call.BY_INVOCATION);
    return result;
  }

  /** Leaves out shorter and shorter runs of operations, down to single ones. */
  private void leaveOutMuch() {
    List<Call> rest = candidates;
    for (int chunk = rest.size(); chunk > 0; chunk /= 2) {
      List<Call> next = new ArrayList<>();
      for (int from = 0; from < rest.size(); from += chunk) {
        List<Call> part = rest.subList(from, Math.min(from + chunk, rest.size()));
        Set<Call> without = new HashSet<>(kept);
        part.forEach(without::remove);
        if (proves(without)) {
          kept = without;
        } else {
          next.addAll(part);
        }
      }
      rest = next;
    }
  }

  /** Tries all smaller sets, unless there are too many. */
  private void lookForFewer() {
    int size = candidates.size();
    if (kept.size() > 1) {
      Set<Call> latest = new HashSet<>(candidates);
      if (size > MAX_SINGLES) {
        List<Call> early = candidates.stream().sorted(Call.BY_COMPLETION).toList();
        early.subList(0, size - MAX_SINGLES).forEach(latest::remove);
      }
      candidates.stream()
          .filter(latest::contains)
          .map(Set::of)
          .filter(this::proves)
          .findFirst()
          .ifPresent(found -> kept = found);
    }
    if (kept.size() > 2 && size * (size - 1L) / 2 <= MAX_PAIRS) {
      IntStream.range(1, size)
          .boxed()
          .flatMap(i -> candidates.subList(0, i).stream().map(c -> Set.of(candidates.get(i), c)))
          .filter(this::proves)
          .findFirst()
          .ifPresent(pair -> kept = pair);
    }
  }

  /** True if these operations and the misfit certainly can't be put in order. */
  private boolean proves(Set<Call> some) {
    return outcome(some) == Outcome.NOT_LINEARIZABLE;
  }

  private boolean isNeeded(Call call) {
    Set<Call> without = new HashSet<>(kept);
    without.remove(call);
    return outcome(without) == Outcome.LINEARIZABLE;
  }

  private Outcome outcome(Set<Call> some) {
    if (work > mostWork) {
      return Outcome.UNKNOWN;
    }
    JointSearch search = JointSearch.of(problem(misfit, writes, some), limits);
    Outcome outcome = search.run();
    work += 1 + search.configurations;
    return outcome;
  }

  /** Groups the writes among these operations by identical effect. */
  static List<List<Call>> alike(List<Call> calls) {
    record Effect(String key, String op, List<Value> arguments) {}
    Map<Effect, List<Call>> result = new LinkedHashMap<>();
    for (Call call : calls) {
      Operation o = call.operation();
      if (!call.isRead()) {
        result
            .computeIfAbsent(new Effect(o.key(), o.op(), o.arguments()), e -> new ArrayList<>(1))
            .add(call);
      }
    }
    return List.copyOf(result.values());
  }

  /**
   * Builds the search problem for a wrong result and some other operations.
   *
   * @param writes all writes, {@link #alike}; those not among the operations are free, or only
   *     optional if the model can't identify the useful ones among unlimited repetitions
   */
  static LinearizationProblem problem(Call misfit, List<List<Call>> writes, Set<Call> some) {
    List<Call> required = new ArrayList<>();
    List<Call> optional = new ArrayList<>();
    List<Call> free = new ArrayList<>();
    required.add(misfit);
    for (Call call : some) {
      if (call.isOverBefore(misfit)) {
        required.add(call);
      } else {
        optional.add(call.withoutResult());
      }
    }
    for (List<Call> alike : writes) {
      for (Call write : alike) {
        if (!some.contains(write) && misfit.model().unseen() == null) {
          optional.add(write.withoutResult());
        } else if (!some.contains(write)) {
          free.add(write);
          break;
        }
      }
    }
    return new LinearizationProblem(misfit.model(), required, optional, free);
  }
}
