package paxoslab.history;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The operations of all clients of a service.
 *
 * <p>An operation comes <em>before</em> another if it was completed before the other was invoked,
 * that is at an earlier position, or, if both belong to one client, at the same one. All others are
 * concurrent. A client runs one operation at a time, but may continue if no result arrived.
 *
 * @param model the specification that the results must satisfy
 * @param operations the operations; those of each client in the order in which it invoked them
 */
public record History(Model model, List<Operation> operations) {
  /** Rejects operations of one client that overlap or are out of order. */
  public History {
    operations = List.copyOf(operations);
    ClientOrderValidator clients = new ClientOrderValidator();
    for (Operation operation : operations) {
      clients.add(operation);
    }
  }

  /**
   * True if an operation changes none of the states that this history passes through. A lab's model
   * doesn't declare which of its operations are reads.
   */
  boolean onlyReads(Operation operation) {
    return onlyReadsAfter(Long.MIN_VALUE, operation);
  }

  /**
   * As {@link #onlyReads}, but only for the states after a position. For example, a deposit of 0
   * changes the state if it opens the account, but never afterwards.
   */
  boolean onlyReadsAfter(long position, Operation operation) {
    Model.State state = model.initial();
    for (Operation next : operations) {
      if (next.begin() > position && !state.equals(state.after(operation.withoutResult()))) {
        return false;
      }
      state = Objects.requireNonNullElse(state.after(next.withoutResult()), state);
    }
    return true;
  }

  /** Checks that each client's operations follow one another without overlapping. */
  static final class ClientOrderValidator {
    private final Map<Integer, Operation> last = new HashMap<>();

    /** Adds the next operation of its client; rejects it if the one before isn't over. */
    void add(Operation next) {
      Operation previous = last.put(next.client(), next);
      if (previous == null) {
        return;
      }
      long busyUntil = previous.isPending() ? previous.invoked() : previous.completed();
      if (next.invoked() < busyUntil) {
        throw new IllegalArgumentException(
            "client %d invokes %s at %d, but its %s before lasts until %d; a client does one thing at a time"
                .formatted(
                    next.client(),
                    OperationText.call(next),
                    next.invoked(),
                    OperationText.call(previous),
                    busyUntil));
      }
    }
  }
}
