package paxoslab.history;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds a lost write that would explain a wrong result. An old value reappears if its write takes
 * effect again, but also if a later write is lost. Likewise, a repeated swap looks like a lost one,
 * or one with nothing to swap. The clients' results can't distinguish these cases, so a report
 * names both.
 */
final class LostWrite {
  /** Each candidate costs two searches. */
  private static final int MAX_CANDIDATES = 8;

  private LostWrite() {}

  /**
   * A write before a wrong result whose loss explains that result.
   *
   * @param history the operations called before the wrong result
   * @param fits true for a linearizable history
   */
  static Optional<Operation> before(
      Operation wrong, History history, Predicate<List<Operation>> fits) {
    List<Operation> all = history.operations();
    List<Operation> candidates =
        all.stream()
            .filter(one -> one.end() < wrong.begin())
            .sorted(Comparator.comparing(Operation::begin).reversed())
            .filter(one -> !history.onlyReads(one))
            .limit(MAX_CANDIDATES)
            .toList();
    for (Operation write : candidates) {
      // If dropping only its result is enough, its effect wasn't lost.
      if (fits.test(without(write, all)) && !fits.test(withoutResultOf(write, all))) {
        return Optional.of(write);
      }
    }
    return Optional.empty();
  }

  private static List<Operation> without(Operation write, List<Operation> all) {
    return all.stream().filter(one -> !one.equals(write)).toList();
  }

  private static List<Operation> withoutResultOf(Operation write, List<Operation> all) {
    return all.stream().map(one -> one.equals(write) ? one.withoutResult() : one).toList();
  }
}
