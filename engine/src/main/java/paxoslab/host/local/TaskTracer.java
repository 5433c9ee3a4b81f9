package paxoslab.host.local;

import org.jspecify.annotations.Nullable;
import paxoslab.guard.Tracer;

/** A tracer that also learns which of a node's tasks the traced steps belong to. */
public interface TaskTracer extends Tracer {
  /** The reason why a task waits. */
  enum Wait {
    /** A reply, which comes or fails by itself. */
    REPLY,
    SLEEP,
    DISK,
    /** A future that only the node itself can complete. */
    FUTURE,
    /** A future, but at most for a given time. */
    TIMED_FUTURE
  }

  /** A task, callback or API call begins; {@code request} names a handler's request. */
  void begins(@Nullable String request);

  /**
   * The rest of this {@linkplain paxoslab.host.Host turn} runs the host's own calls of status, min
   * and max.
   */
  void pollingBegins();

  /** An exception has ended the running task or callback. */
  void escaped(Throwable thrown);

  /** The running task waits. Run the result when it continues. */
  Runnable waits(Wait kind);
}
