package paxoslab.visualizer.cluster.live;

import paxoslab.visualizer.cluster.Moment;
import paxoslab.visualizer.cluster.Motion;
import paxoslab.visualizer.steps.StepCursor;

/** Moves the ring of a recorded run from step to step. */
final class StepPlayback {
  /** In seconds: messages move for this long before a step, and the ring then rests. */
  private static final double MOVE = 1;

  private static final double REST = 1;

  private final StepCursor cursor;
  private final Motion motion;
  private double seconds = MOVE;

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
    seconds = MOVE;
    return motion.restAt(cursor.current().index());
  }

  boolean isMoving() {
    return seconds < MOVE;
  }

  /** Plays for some seconds, and returns the moment to show. */
  Moment play(double elapsed) {
    seconds += elapsed;
    if (seconds >= MOVE + REST && !cursor.isAtEnd()) {
      cursor.move(true);
      seconds = 0;
    }
    Moment target = motion.restAt(cursor.current().index());
    if (!isMoving()) {
      return target;
    }
    Moment moving = motion.atSecond(Math.max(0, motion.secondsAt(target) - (MOVE - seconds)));
    return new Moment(moving.micros(), Math.min(moving.index(), target.index()));
  }
}
