package paxoslab.visualizer.cluster.live;

import paxoslab.visualizer.cluster.PlaybackMoment;
import paxoslab.visualizer.cluster.RunAnimation;
import paxoslab.visualizer.steps.StepCursor;

/**
 * Plays a recorded run in the cluster view one step at a time. For each step, it animates the
 * messages that lead to it, and then holds a still frame.
 */
final class StepPlayback {
  private static final double MOVE_SECONDS = 1;
  private static final double REST_SECONDS = 1;

  private final StepCursor cursor;
  private final RunAnimation motion;
  private double secondsIntoStep = MOVE_SECONDS;

  StepPlayback(StepCursor cursor, RunAnimation motion) {
    this.cursor = cursor;
    this.motion = motion;
  }

  StepCursor cursor() {
    return cursor;
  }

  PlaybackMoment move(boolean forwards) {
    cursor.move(forwards);
    return skipToStillFrame();
  }

  /** Ends any motion, and returns the moment of the current step. */
  PlaybackMoment skipToStillFrame() {
    secondsIntoStep = MOVE_SECONDS;
    return motion.stillFrameAt(cursor.current().shown());
  }

  boolean isMoving() {
    return secondsIntoStep < MOVE_SECONDS;
  }

  /** Plays for some seconds, and returns the moment to show. */
  PlaybackMoment play(double elapsed) {
    secondsIntoStep += elapsed;
    if (secondsIntoStep >= MOVE_SECONDS + REST_SECONDS && !cursor.isAtEnd()) {
      cursor.move(true);
      secondsIntoStep = 0;
    }
    PlaybackMoment target = motion.stillFrameAt(cursor.current().shown());
    if (!isMoving()) {
      return target;
    }
    PlaybackMoment moving =
        motion.atSecond(Math.max(0, motion.secondsAt(target) - (MOVE_SECONDS - secondsIntoStep)));
    return new PlaybackMoment(moving.micros(), Math.min(moving.index(), target.index()));
  }
}
