package paxoslab.host;

import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Enforces the limits on memory and processor time, from another thread than the turn's. */
final class TurnWatch {
  private final CarrierPool pool;
  private final HeapWatch heap;
  private final Watchdog watchdog;
  private final LongSupplier currentTurn;

  /** The turn at the latest look that found the limit on memory exceeded. */
  private long turnOverLimit = -1;

  TurnWatch(CarrierPool pool, HeapWatch heap, Watchdog watchdog, LongSupplier currentTurn) {
    this.pool = pool;
    this.heap = heap;
    this.watchdog = watchdog;
    this.currentTurn = currentTurn;
  }

  /**
   * Called several times a second during a turn of this host. If the node exceeds a limit, its code
   * is made to throw, which ends the turn.
   *
   * @return null unless the runner is stuck
   */
  @Nullable StuckTaskException look(Host host, Thread runner) {
    Host.InThisJvm node = host.inThisJvm();
    if (node == null) {
      return null;
    }
    try {
      checkMemory(node, runner);
      Watchdog.Alarm alarm =
          watchdog.look(runner, currentTurn.getAsLong(), () -> pool.threadsWaitingIn(host));
      if (alarm == null) {
        return null;
      }
      node.unwindAtOnce();
      return StuckTaskException.at(
          host, alarm.holdsLock(), node.frames(alarm.stack(), alarm.holdsLock()));
    } catch (OutOfMemoryError _) {
      // The task that has filled the memory will get this error as well, at the line to blame.
      return null;
    }
  }

  private void checkMemory(Host.InThisJvm node, Thread runner) {
    long turn = currentTurn.getAsLong();
    if (!heap.sample(turn)) {
      return;
    }
    pool.makeRoom();
    node.unwindAtOnce();
    // The student's own code would have stopped since the last look.
    if (turn == turnOverLimit) {
      JdkLoopBreaker.end(
          runner,
          OutOfMemoryError.class,
          () ->
              currentTurn.getAsLong() != turn
                  || node.frames(runner.getStackTrace(), /* waits= */ false).isEmpty());
    }
    turnOverLimit = turn;
  }
}
