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
 * Finds a <em>proof</em> that a history isn't linearizable: as few operations as possible that have
 * no valid order together with the one whose result is wrong.
 *
 * <p>A read that is left out counts as never requested. A write that is left out becomes
 * <em>free</em>: it may have taken effect at any time and any number of times. So the proof holds
 * whatever the other operations did, and a student can ignore them.
 *
 * <p>The constructor does the work. It removes ever smaller chunks of operations while a search
 * still shows that the rest has no order, and then tries proofs of only one or two operations. The
 * cost of a search is the number of states, or <em>configurations</em>, that it examines.
 */
final class SubHistory {
  /**
   * The limit for one search. If it is reached, the operations stay in the proof, which is safe.
   */
  private static final int MAX_CONFIGURATIONS = 20_000;

  /** The most configurations of all searches together, which take about a second. */
  private static final int MAX_WORK = 1_000_000;

  /** How many of the latest operations are each tried alone with the wrong one. */
  private static final int MAX_SINGLES = 1_000;

  /** All pairs of operations are tried with the wrong one, if there are at most this many. */
  private static final int MAX_PAIRS = 3_000;

  private final Call wrongCall;
  private final List<Call> candidates;
  private final List<List<Call>> writeGroups;
  private final SearchLimits limits;
  private final int maxWork;

  /** The smallest proof so far, without the wrong operation itself. */
  private Set<Call> kept;

  /** The configurations examined so far, plus one for each search. */
  private int work;

  /** True if none of the operations can be left out. */
  final boolean minimal;

  /**
   * Finds the operations.
   *
   * @param wrongCall the first operation whose result no order explains
   * @param calls all operations on its key, or on several keys if each key by itself is
   *     linearizable
   */
  SubHistory(Call wrongCall, List<Call> calls, SearchLimits limits) {
    this.wrongCall = wrongCall;
    this.limits = limits.withMaxConfigurations(MAX_CONFIGURATIONS);
    maxWork = Math.min(MAX_WORK, Math.max(MAX_CONFIGURATIONS, limits.configurations()));
    candidates = candidates(wrongCall, calls);
    writeGroups = groupIdenticalWrites(candidates);
    kept = new HashSet<>(candidates);
    if (candidates.size() > MAX_SINGLES) {
      // A search compares each free write with each read, so most reads must go before any write
      // does.
      removeChunks(candidates.stream().filter(Call::isRead).toList());
    }
    removeChunks(candidates.stream().filter(kept::contains).toList());
    // Before the other attempts, which may use up the budget.
    boolean wasMinimal = kept.stream().allMatch(this::isNeeded);
    int sizeBefore = kept.size();
    trySinglesAndPairs();
    minimal = kept.size() == sizeBefore ? wasMinimal : kept.stream().allMatch(this::isNeeded);
  }

  /**
   * Lists the operations that may be in the proof, in the order in which their removal is tried:
   * reads, pending writes, and then completed writes.
   */
  private static List<Call> candidates(Call wrongCall, List<Call> calls) {
    LinearizationProblem known = LinearizationProblem.upToAndIncluding(wrongCall, calls);
    List<Call> result = new ArrayList<>();
    List<Call> writes = new ArrayList<>();
    for (Call call : known.required().stream().sorted(Call.BY_COMPLETION).toList()) {
      if (!call.equals(wrongCall)) {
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
    result.add(wrongCall);
    result.sort(Call.BY_INVOCATION);
    return result;
  }

  /** Leaves out shorter and shorter runs of operations, down to single ones. */
  private void removeChunks(List<Call> removable) {
    List<Call> rest = removable;
    for (int chunk = rest.size(); chunk > 0; chunk /= 2) {
      List<Call> next = new ArrayList<>();
      for (int from = 0; from < rest.size() && !isSpent(); from += chunk) {
        List<Call> part = rest.subList(from, Math.min(from + chunk, rest.size()));
        Set<Call> without = new HashSet<>(kept);
        part.forEach(without::remove);
        if (provesFailure(without)) {
          kept = without;
        } else {
          next.addAll(part);
        }
      }
      rest = next;
    }
  }

  /** Looks for a smaller proof that has only one or two operations besides the wrong one. */
  private void trySinglesAndPairs() {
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
          .filter(this::provesFailure)
          .findFirst()
          .ifPresent(found -> kept = found);
    }
    if (kept.size() > 2 && size * (size - 1L) / 2 <= MAX_PAIRS) {
      IntStream.range(1, size)
          .boxed()
          .flatMap(
              i -> candidates.subList(0, i).stream().map(other -> Set.of(candidates.get(i), other)))
          .filter(this::provesFailure)
          .findFirst()
          .ifPresent(pair -> kept = pair);
    }
  }

  /** True if these operations and the wrong one certainly have no valid order. */
  private boolean provesFailure(Set<Call> subset) {
    return outcome(subset) == Outcome.NOT_LINEARIZABLE;
  }

  private boolean isNeeded(Call call) {
    Set<Call> without = new HashSet<>(kept);
    without.remove(call);
    return outcome(without) == Outcome.LINEARIZABLE;
  }

  private boolean isSpent() {
    return work > maxWork || limits.isOutOfSteps();
  }

  private Outcome outcome(Set<Call> subset) {
    if (isSpent()) {
      return Outcome.UNKNOWN;
    }
    MultiKeySearch search = MultiKeySearch.of(problem(wrongCall, writeGroups, subset), limits);
    Outcome outcome = search.run();
    work += 1 + search.configurations;
    return outcome;
  }

  /** Groups the writes among these operations by identical effect. */
  static List<List<Call>> groupIdenticalWrites(List<Call> calls) {
    record Effect(String key, String op, List<Value> arguments) {}
    Map<Effect, List<Call>> result = new LinkedHashMap<>();
    for (Call call : calls) {
      Operation operation = call.operation();
      if (!call.isRead()) {
        result
            .computeIfAbsent(
                new Effect(operation.key(), operation.op(), operation.arguments()),
                _ -> new ArrayList<>(1))
            .add(call);
      }
    }
    return List.copyOf(result.values());
  }

  /**
   * Builds the search problem for a wrong result and some other operations.
   *
   * @param writeGroups all writes, grouped by {@link #groupIdenticalWrites}. A write outside the
   *     subset may take effect any number of times. With a lab's model, which can't prune such a
   *     search, it may take effect at most once
   */
  static LinearizationProblem problem(
      Call wrongCall, List<List<Call>> writeGroups, Set<Call> subset) {
    List<Call> required = new ArrayList<>();
    List<Call> optional = new ArrayList<>();
    List<Call> free = new ArrayList<>();
    required.add(wrongCall);
    for (Call call : subset) {
      if (call.completesBefore(wrongCall)) {
        required.add(call);
      } else {
        optional.add(call.withoutResult());
      }
    }
    boolean supportsFreeWrites = wrongCall.model().unobservedState() != null;
    for (List<Call> identicalWrites : writeGroups) {
      for (Call write : identicalWrites) {
        if (subset.contains(write)) {
          continue;
        }
        if (supportsFreeWrites) {
          free.add(write);
          break; // A free write may repeat, so one represents its whole group.
        }
        optional.add(write.withoutResult());
      }
    }
    return new LinearizationProblem(wrongCall.model(), required, optional, free);
  }
}
