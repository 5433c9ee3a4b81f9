package paxoslab.runner;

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

  private final LessonMethod test;
  private final World world;
  private final Runnable checkpoint;
  private int events;
  private long iterations;

  TestLoopLimit(LessonMethod test, World world, Runnable checkpoint) {
    this.test = test;
    this.world = world;
    this.checkpoint = checkpoint;
  }

  @Override
  public void run() {
    checkpoint.run();
    iterations = world.length() == events ? iterations + 1 : 0;
    events = world.length();
    if (iterations > Limits.MOST_STEPS && test.points() == 0) {
      throw new Exceeded();
    }
  }
}
