package paxoslab.guard;

import java.io.PrintStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The host's services for a student's rewritten code. The calling thread always holds the baton.
 */
public interface GuardRuntime {
  /** A turn ran longer than its loop budget: records the fault and throws an Error. */
  void outOfFuel();

  /**
   * The peer's code stops here for this turn, as its player asked: throws an Error.
   *
   * @param returning true if a method is about to return, false if a line is about to begin
   * @return true if a debugger should stop here; a turn that is cut short throws instead
   */
  boolean stopped(boolean returning);

  /** The present line does what the peer's player asked for. */
  void located();

  /** The present line takes a step for the first time. */
  void passed(int step);

  /** True if the present line has done so in this turn. */
  boolean isLocated();

  /** Calls are nested too deeply: records the fault and throws an Error. */
  void tooDeep();

  /**
   * The current task enters a monitor (or takes a lock).
   *
   * @param at the line ({@code PaxosPeer.java:88}), or null if a method reference took the lock
   */
  void lock(Object monitor, @Nullable String at);

  /**
   * The current task leaves a monitor, perhaps while it is unwound. Must not throw: javac's code
   * for leaving a monitor tries again for as long as it fails.
   */
  void unlock(Object monitor);

  int holds(Object monitor);

  /** The current task would wait forever to upgrade a read lock: recorded; throws an Error. */
  Error deadlockOnUpgrade();

  /**
   * The current task waits, in virtual time, until the future is done. Refused (recorded, throws an
   * Error) in callbacks, constructors and API calls.
   */
  void await(CompletableFuture<?> future);

  /**
   * As {@link #await}, but gives up after some virtual time.
   *
   * @return true if the future is done
   */
  boolean await(CompletableFuture<?> future, long micros);

  /** Runs each command as a new task of this peer. */
  Executor tasks();

  /** Runs an action in the event loop after some virtual time. */
  void later(long micros, Runnable action);

  /**
   * An exception escaped a callback: recorded, ends the lesson. It may be an Error that the runtime
   * itself threw (a refusal, the unwinding of a killed peer), which it must recognize.
   */
  void escaped(Throwable thrown);

  /** The peer's {@code System.err} if it is for errors, else its {@code System.out}. */
  PrintStream printsTo(boolean error);

  /** The student's code tried something that the lab refuses: recorded; throws an Error. */
  Error refuse(String message);

  /**
   * A duration in virtual microseconds, rounded up so that no positive wait becomes none. What is
   * over already takes no time, and nothing takes more than three centuries.
   */
  static long micros(long duration, TimeUnit unit) {
    long nanos = Math.max(0, unit.toNanos(duration));
    return nanos / 1_000 + (nanos % 1_000 == 0 ? 0 : 1);
  }

  /**
   * {@code ==} or {@code !=} has met two distinct objects. Returns true only in an experiment in
   * which they count as the same.
   */
  default boolean countsAsSame(Object first, Object second) {
    return false;
  }

  /** The student's code compares the contents of two objects. */
  default void comparesContents(@Nullable Object first, @Nullable Object second) {}

  /** Null unless the debugger replays this node. */
  default @Nullable Tracer tracer() {
    return null;
  }
}
