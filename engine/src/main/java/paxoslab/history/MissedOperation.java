package paxoslab.history;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import paxoslab.trace.Anomaly;
import paxoslab.util.BinarySearch;

/**
 * An operation that was complete before a wrong one began, and that the wrong result ignores.
 *
 * <p>If a read is the first to miss a write, no history can show whether that write is lost for
 * good or the read went to an outdated replica. Both are a stale read.
 */
record MissedOperation(Anomaly anomaly, Operation operation) {
  /** Moving an operation to this client frees it from the order of its real client's operations. */
  private static final int FICTITIOUS_CLIENT = Integer.MAX_VALUE;

  /**
   * Classifies a wrong result; empty if it is neither a stale read nor a lost write.
   *
   * @param history the operations called before the wrong result
   */
  static Optional<MissedOperation> find(
      Operation wrong, History history, Predicate<List<Operation>> isLinearizable) {
    Optional<Operation> ignored = findIgnored(wrong, history.operations(), isLinearizable);
    if (ignored.isPresent() && history.onlyReadsAfter(ignored.get().begin(), wrong)) {
      return Optional.of(new MissedOperation(Anomaly.STALE_READ, ignored.get()));
    }
    return LostWrite.find(wrong, history, isLinearizable)
        .or(() -> ignored)
        .map(lost -> new MissedOperation(Anomaly.LOST_WRITE, lost));
  }

  /**
   * Moves the wrong operation's call back in time until its result becomes correct. Returns the
   * earlier operation that it then just overlaps, or empty if moving it doesn't help.
   */
  private static Optional<Operation> findIgnored(
      Operation wrong, List<Operation> operations, Predicate<List<Operation>> isLinearizable) {
    List<Operation> earlier =
        operations.stream()
            .filter(other -> other.end() < wrong.begin())
            .sorted(Comparator.comparingLong(Operation::end).reversed())
            .toList();
    Predicate<Operation> isCorrectIfConcurrent =
        other -> isLinearizable.test(backdated(wrong, other.end(), operations));
    if (earlier.isEmpty() || !isCorrectIfConcurrent.test(earlier.getLast())) {
      return Optional.empty();
    }
    int latest =
        BinarySearch.firstIndex(
            earlier.size() - 1, i -> isCorrectIfConcurrent.test(earlier.get(i)));
    return Optional.of(earlier.get(latest));
  }

  private static List<Operation> backdated(
      Operation wrong, long begin, List<Operation> operations) {
    return operations.stream()
        .map(other -> other.equals(wrong) ? other.asInvokedAt(begin, FICTITIOUS_CLIENT) : other)
        .toList();
  }
}
