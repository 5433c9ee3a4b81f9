package paxoslab.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An operation with its index in the history, which distinguishes equal operations.
 *
 * @param index its index in the history
 * @param effect whether it reads, changes or resets the state, according to the model
 */
record Call(int index, Operation operation, Model model, Model.Effect effect) {
  static final Comparator<Call> BY_INVOCATION =
      Comparator.comparingLong((Call call) -> call.operation.begin()).thenComparing(Call::index);

  /** Pending operations come last. */
  static final Comparator<Call> BY_COMPLETION =
      Comparator.comparingLong((Call call) -> call.operation.end()).thenComparing(Call::index);

  Call(int index, Operation operation, Model model) {
    this(index, operation, model, model.effect(operation));
  }

  /** The calls of a history, in its order. */
  static List<Call> all(History history) {
    List<Call> calls = new ArrayList<>(history.operations().size());
    for (Operation operation : history.operations()) {
      calls.add(new Call(calls.size(), operation, history.model()));
    }
    return calls;
  }

  /** These calls, with another operation in the place of one of them. */
  static List<Call> replace(List<Call> calls, Call replaced, Operation replacement) {
    Call other = new Call(replaced.index, replacement, replaced.model);
    return calls.stream().map(call -> call.equals(replaced) ? other : call).toList();
  }

  /** The other operations that had been invoked when this one completed. */
  List<Call> invokedBeforeCompletion(List<Call> calls) {
    return calls.stream()
        .filter(call -> !call.equals(this) && call.operation.begin() <= operation.end())
        .toList();
  }

  /** The same operation without its result, so that any result is allowed. */
  Call withoutResult() {
    return hasResult() ? new Call(index, operation.withoutResult(), model) : this;
  }

  String key() {
    return operation.key();
  }

  /** True if this operation was over when the other began. */
  boolean precedes(Call other) {
    long end = operation.end();
    long otherBegin = other.operation.begin();
    return end < otherBegin || (end == otherBegin && precedesInSameClient(other));
  }

  /** True if both are of one client, and this one is the earlier. */
  boolean precedesInSameClient(Call other) {
    return operation.client() == other.operation.client()
        && index < other.index
        && !operation.isPending();
  }

  /**
   * True if this operation must have taken effect before the other one completed. If both complete
   * at the same position, the one listed first counts as earlier. An operation without a result
   * always counts as earlier then, because requiring it can't make any result impossible.
   */
  boolean completesBefore(Call other) {
    long end = operation.end();
    long otherEnd = other.operation.end();
    return end < otherEnd || (end == otherEnd && (!hasResult() || index < other.index));
  }

  /** True if the read's result may reflect this write. */
  boolean mayBeObservedBy(Call read) {
    return model.mayObserve(read.operation, operation);
  }

  /** True if it has a result, which constrains the order of operations. */
  boolean hasResult() {
    return operation.answer() != null;
  }

  boolean isRead() {
    return effect == Model.Effect.READS;
  }

  boolean isReset() {
    return effect == Model.Effect.RESETS;
  }

  @Override
  public boolean equals(@Nullable Object object) {
    return object instanceof Call other && index == other.index;
  }

  @Override
  public int hashCode() {
    return index;
  }
}
