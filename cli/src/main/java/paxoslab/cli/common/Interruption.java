package paxoslab.cli.common;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import paxoslab.util.Daemons;

/**
 * Runs an action if the process is asked to end, for example by Ctrl-C, before this object is
 * closed. The process then waits briefly for the action, and at most {@code maxWaitSeconds} for the
 * close.
 */
public final class Interruption implements AutoCloseable {
  /** Leaves the process time to end within a second. */
  private static final long MAX_ACTION_MILLIS = 700;

  private final Thread hook;
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Runnable stop;
  private final int maxWaitSeconds;

  public Interruption(Runnable stop, int maxWaitSeconds) {
    this.stop = stop;
    this.maxWaitSeconds = maxWaitSeconds;
    hook = new Thread(this::stopAndWait, "lab-interrupted");
    Runtime.getRuntime().addShutdownHook(hook);
  }

  /** Blocks the shutdown, so that the command has time to report where it stopped. */
  private void stopAndWait() {
    // On another thread, because the action may take long, or wait for a lock that the command
    // holds.
    Thread action = Daemons.start("lab-stop", stop);
    try {
      action.join(MAX_ACTION_MILLIS);
      if (!closed.await(maxWaitSeconds, TimeUnit.SECONDS)) {
        Runtime.getRuntime().halt(ExitStatus.INTERRUPTED);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    closed.countDown();
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException _) {
      // The JVM is shutting down, so the hook is already running. The latch has just released it.
    }
  }
}
