package paxoslab.history;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import paxoslab.trace.Anomaly;

/**
 * An operation that was complete before a wrong one began, and that the wrong result ignores.
 *
 * <p>If a read is the first to miss a write, no history can show whether that write is lost for
 * good or the read went to an outdated replica. Both are a stale read.
 */
record MissedOperation(Anomaly anomaly, Operation operation) {
  /** No client has this number, so the order of a client's operations doesn't bind it. */
  private static final int NOBODY = Integer.MAX_VALUE;

  /**
   * Classifies a wrong result; empty if it is neither a stale read nor a lost write.
   *
   * @param history the operations called before the wrong result
   * @param fits true for a linearizable history
   */
  static Optional<MissedOperation> by(
      Operation wrong, History history, Predicate<List<Operation>> fits) {
    Optional<Operation> overtaken = overtaken(wrong, history.operations(), fits);
    if (overtaken.isPresent() && history.onlyReadsAfter(overtaken.get().begin(), wrong)) {
      return Optional.of(new MissedOperation(Anomaly.STALE_READ, overtaken.get()));
    }
    return LostWrite.before(wrong, history, fits)
        .or(() -> overtaken)
        .map(lost -> new MissedOperation(Anomaly.LOST_WRITE, lost));
  }

  /** The latest operation before whose end the wrong one could have had its result. */
  private static Optional<Operation> overtaken(
      Operation wrong, List<Operation> all, Predicate<List<Operation>> fits) {
    List<Operation> earlier =
        all.stream()
            .filter(one -> one.end() < wrong.begin())
            .sorted(Comparator.comparingLong(Operation::end).reversed())
            .toList();
    Predicate<Operation> fitsBefore = one -> fits.test(backdated(wrong, one.end(), all));
    if (earlier.isEmpty() || !fitsBefore.test(earlier.get(earlier.size() - 1))) {
      return Optional.empty();
    }
    int latest = Linearizability.first(earlier.size(), i -> fitsBefore.test(earlier.get(i)));
    return Optional.of(earlier.get(latest));
  }

  private static List<Operation> backdated(Operation wrong, long begin, List<Operation> all) {
    return all.stream().map(one -> one.equals(wrong) ? one.begunAt(begin, NOBODY) : one).toList();
  }
}
