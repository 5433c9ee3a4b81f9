package paxoslab.runner;

import java.util.concurrent.TimeUnit;
import paxoslab.host.NodeLimits;
import paxoslab.sim.World;

/**
 * Stops an endless loop in a test that the user wrote. The test's code is instrumented to call
 * {@link #run} in each iteration, which throws if the run was cancelled, or has had no event for
 * too long. Only a test without points fails for looping, because an instructor's bug must not cost
 * points.
 */
final class TestLoopLimit implements Runnable {
  static final class Exceeded extends RuntimeException {
    Exceeded() {
      super(
          "the test's own loop runs too long while nothing happens; nodes run only while the test waits, for example in run or an await method");
    }
  }

  /** Ends a loop that sleeps in real time, which would need hours to reach the count. */
  private static final long MAX_IDLE_NANOS = TimeUnit.SECONDS.toNanos(20);

  private final LessonMethod test;
  private final World world;
  private final Runnable checkpoint;
  private int lastEventCount;
  private long idleIterations;
  private long idleSinceNanos = System.nanoTime();

  TestLoopLimit(LessonMethod test, World world, Runnable checkpoint) {
    this.test = test;
    this.world = world;
    this.checkpoint = checkpoint;
  }

  @Override
  public void run() {
    checkpoint.run();
    if (world.length() != lastEventCount) {
      lastEventCount = world.length();
      idleIterations = 0;
      idleSinceNanos = System.nanoTime();
    }
    idleIterations++;
    boolean timedOut =
        System.nanoTime() - idleSinceNanos > MAX_IDLE_NANOS && !EventBreakpoint.isDebugged();
    if (test.points() == 0 && (idleIterations > NodeLimits.MAX_STEPS_PER_TURN || timedOut)) {
      throw new Exceeded();
    }
  }
}
