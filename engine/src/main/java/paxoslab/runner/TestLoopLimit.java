package paxoslab.runner;

import java.util.concurrent.TimeUnit;
import paxoslab.host.Limits;
import paxoslab.sim.World;

/**
 * Checks a loop iteration of a test that the user wrote. Any loop can be cancelled. Only a test
 * without points fails for looping, because a student must not pay for an instructor's loop.
 */
final class TestLoopLimit implements Runnable {
  static final class Exceeded extends RuntimeException {
    Exceeded() {
      super(
          "the test's own loop runs too long while nothing happens; nodes run only while the test waits, for example in run or an await method");
    }
  }

  /** Ends a loop that sleeps in real time, which would need hours to reach the count. */
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(20);

  private final LessonMethod test;
  private final World world;
  private final Runnable checkpoint;
  private int events;
  private long iterations;
  private long since = System.nanoTime();

  TestLoopLimit(LessonMethod test, World world, Runnable checkpoint) {
    this.test = test;
    this.world = world;
    this.checkpoint = checkpoint;
  }

  @Override
  public void run() {
    checkpoint.run();
    if (world.length() != events) {
      events = world.length();
      iterations = 0;
      since = System.nanoTime();
    }
    iterations++;
    boolean isLate = System.nanoTime() - since > PATIENCE_NANOS && !EventBreakpoint.isDebugged();
    if (test.points() == 0 && (iterations > Limits.MOST_STEPS || isLate)) {
      throw new Exceeded();
    }
  }
}
