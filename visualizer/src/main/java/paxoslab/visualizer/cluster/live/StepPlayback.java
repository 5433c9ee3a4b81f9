package paxoslab.visualizer.cluster.live;

import paxoslab.visualizer.cluster.Moment;
import paxoslab.visualizer.cluster.Motion;
import paxoslab.visualizer.steps.StepCursor;

/**
 * Plays a recorded run in the cluster view one step at a time. For each step, it animates the
 * messages that lead to it, and then holds a still frame.
 */
final class StepPlayback {
  private static final double MOVE_SECONDS = 1;
  private static final double REST_SECONDS = 1;

  private final StepCursor cursor;
  private final Motion motion;
  private double secondsIntoStep = MOVE_SECONDS;

  StepPlayback(StepCursor cursor, Motion motion) {
    this.cursor = cursor;
    this.motion = motion;
  }

  StepCursor cursor() {
    return cursor;
  }

  Moment move(boolean forwards) {
    cursor.move(forwards);
    return rest();
  }

  /** Ends any motion, and returns the moment of the current step. */
  Moment rest() {
    secondsIntoStep = MOVE_SECONDS;
    return motion.restAt(cursor.current().index());
  }

  boolean isMoving() {
    return secondsIntoStep < MOVE_SECONDS;
  }

  /** Plays for some seconds, and returns the moment to show. */
  Moment play(double elapsed) {
    secondsIntoStep += elapsed;
    if (secondsIntoStep >= MOVE_SECONDS + REST_SECONDS && !cursor.isAtEnd()) {
      cursor.move(true);
      secondsIntoStep = 0;
    }
    Moment target = motion.restAt(cursor.current().index());
    if (!isMoving()) {
      return target;
    }
    Moment moving =
        motion.atSecond(Math.max(0, motion.secondsAt(target) - (MOVE_SECONDS - secondsIntoStep)));
    return new Moment(moving.micros(), Math.min(moving.index(), target.index()));
  }
}
