package paxoslab.history;

import org.jspecify.annotations.Nullable;
import paxoslab.wire.Value;

/**
 * The sequential specification of a service: its behaviour on one machine that executes one
 * operation at a time. The results that clients see must be linearizable with respect to it.
 *
 * <p>Only the initial state is required. The other methods let the search prune hopeless orders, so
 * that it can check histories of any length.
 */
public interface Model {
  /** The state before the first operation, of the service or of one of its keys. */
  State initial();

  /** The kind of effect that an operation has on any state. */
  default Effect effect(Operation operation) {
    return Effect.CHANGES;
  }

  /** False if the result of a read shows that a write can't have led to it. */
  default boolean mayObserve(Operation read, Operation write) {
    return true;
  }

  /**
   * The state that represents all states that no result will reveal; null if this model can't infer
   * from a result which writes it reflects.
   */
  default @Nullable State unobservedState() {
    return null;
  }

  enum Effect {
    /** It leaves the state as it is. */
    READS,
    /** The next state may depend on the last one. */
    CHANGES,
    /** The next state is the same whatever the last one was. */
    RESETS
  }

  /** An immutable state. States are equal if no result can distinguish them. */
  interface State {
    /** The state after an operation; null if the operation's result is wrong in this state. */
    @Nullable State after(Operation operation);

    /** The correct result in this state, for reports; null if the model provides none. */
    default @Nullable Value answer(Operation operation) {
      return null;
    }

    /** False if only an operation that resets the state can make the result of a read right. */
    default boolean mayLeadTo(Operation read) {
      return true;
    }

    /** As {@link #mayLeadTo(Operation)}, for the state after this write. */
    default boolean mayLeadTo(Operation read, Operation write) {
      return true;
    }
  }
}
