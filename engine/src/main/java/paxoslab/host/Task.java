package paxoslab.host;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A piece of a student's code with its own stack: it runs until it waits, and continues later. */
public abstract class Task {
  /** Null until it starts, and for good if it runs on the stack of a waiting task. */
  CarrierPool.@Nullable Worker carrier;

  /** True if it waits below a task that never leaves its stack, so it can't continue. */
  boolean buried;

  /** Runs the student's code; returns when it has ended, however it did. */
  protected abstract void run();

  /** True if it is known to end without a wait. */
  protected abstract boolean neverWaits();

  /** True if it waits with so few nested calls that another task may run on its stack. */
  protected abstract boolean hasRoom();

  /** True if it can be dropped without running: it can't continue, or it stops before it began. */
  protected final boolean isDead(boolean stopping) {
    return buried || (stopping && carrier == null);
  }

  /** The stack of this task, which must be waiting. */
  protected final StackTraceElement[] stack() {
    return Objects.requireNonNull(carrier, "a waiting task has a thread").thread().getStackTrace();
  }

  /** True if this may run on the stack of a waiting task, which continues only after this ends. */
  final boolean fitsOn(Task waiting) {
    return neverWaits() && carrier == null && waiting.hasRoom();
  }
}
