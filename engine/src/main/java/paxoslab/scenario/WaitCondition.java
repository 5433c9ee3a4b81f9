package paxoslab.scenario;

import java.util.function.BooleanSupplier;
import paxoslab.trace.TraceEvent;

/** A condition that a test waits for, with the message to report on a timeout. */
public interface WaitCondition extends BooleanSupplier {
  /** Describes the unmet condition, such as {@code no peer has reported instance 3 as CHOSEN}. */
  String missing();

  /**
   * The virtual time, in microseconds, at which the oldest unmet part of the condition began, such
   * as a pending operation. The time limit counts from then, or from the start of the wait if that
   * is later.
   */
  default long since() {
    return 0;
  }

  /** The instance that the condition concerns, or NONE. */
  default int instance() {
    return TraceEvent.NONE;
  }

  /** The node that lags behind, or NONE. */
  default int node() {
    return TraceEvent.NONE;
  }
}
