package paxoslab.history;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds a lost write that would explain a wrong result. For example, an old value reappears if its
 * write is executed twice, but also if a later write is lost. The clients' results can't
 * distinguish these causes, so a report names both.
 */
final class LostWrite {
  /** Each candidate costs two searches. */
  private static final int MAX_CANDIDATES = 8;

  private LostWrite() {}

  /**
   * A write before a wrong result whose loss explains that result.
   *
   * @param history the operations called before the wrong result
   */
  static Optional<Operation> find(
      Operation wrong, History history, Predicate<List<Operation>> isLinearizable) {
    List<Operation> operations = history.operations();
    List<Operation> candidates =
        operations.stream()
            .filter(operation -> operation.end() < wrong.begin())
            .sorted(Comparator.comparing(Operation::begin).reversed())
            .filter(operation -> !history.onlyReads(operation))
            .limit(MAX_CANDIDATES)
            .toList();
    for (Operation write : candidates) {
      // If ignoring the write's result is enough, that result was wrong, but the write wasn't lost.
      if (isLinearizable.test(without(write, operations))
          && !isLinearizable.test(withoutResultOf(write, operations))) {
        return Optional.of(write);
      }
    }
    return Optional.empty();
  }

  private static List<Operation> without(Operation write, List<Operation> operations) {
    return operations.stream().filter(operation -> !operation.equals(write)).toList();
  }

  private static List<Operation> withoutResultOf(Operation write, List<Operation> operations) {
    return operations.stream()
        .map(operation -> operation.equals(write) ? operation.withoutResult() : operation)
        .toList();
  }
}
