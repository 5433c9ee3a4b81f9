package paxoslab.host;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A piece of a student's code with its own stack: it runs until it waits, and continues later. */
public abstract class Task {
  /** Null until it starts. */
  CarrierPool.@Nullable Worker carrier;

  /** Runs the student's code; returns when it has ended, however it did. */
  protected abstract void run();

  protected final boolean hasStarted() {
    return carrier != null;
  }

  /** The stack of this task, which must be waiting. */
  protected final StackTraceElement[] stack() {
    return Objects.requireNonNull(carrier, "a waiting task has a thread").thread().getStackTrace();
  }
}
