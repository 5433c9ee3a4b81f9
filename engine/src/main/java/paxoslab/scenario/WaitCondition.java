package paxoslab.scenario;

import java.util.function.BooleanSupplier;
import paxoslab.trace.TraceEvent;

/** Something that a lesson waits for, and what to say if it does not happen. */
public interface WaitCondition extends BooleanSupplier {
  /** The missing thing, as a clause such as {@code no peer has reported instance 3 as CHOSEN}. */
  String missing();

  /**
   * The virtual time, in microseconds, from which the bound counts if that is later than the
   * beginning of the wait.
   */
  default long since() {
    return 0;
  }

  /** The instance that it is about, or NONE. */
  default int instance() {
    return TraceEvent.NONE;
  }

  /** The node that lags behind, or NONE. */
  default int node() {
    return TraceEvent.NONE;
  }
}
