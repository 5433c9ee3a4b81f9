package paxoslab.visualizer.view;

import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;
import javafx.animation.Animation;
import javafx.animation.KeyFrame;
import javafx.animation.Timeline;
import javafx.util.Duration;
import paxoslab.visualizer.playback.Playhead;
import paxoslab.visualizer.view.run.RunScreen;

/** Controls playback of a run and moves its playhead. It does nothing while no run is open. */
final class PlaybackController {
  private static final double EVENTS_A_SECOND = 1.5;

  private final Timeline clock;
  private final Runnable moved;
  private final IntUnaryOperator neighbour;
  private RunScreen run = RunScreen.NONE;

  /**
   * Creates a controller without a run.
   *
   * @param moved redraws the window
   * @param neighbour gives the index that a step forwards (1) or backwards (-1) leads to
   */
  PlaybackController(Runnable moved, IntUnaryOperator neighbour) {
    this.moved = moved;
    this.neighbour = neighbour;
    clock = new Timeline(new KeyFrame(Duration.seconds(1 / EVENTS_A_SECOND), e -> tick()));
    clock.setCycleCount(Animation.INDEFINITE);
  }

  RunScreen run() {
    return run;
  }

  int index() {
    return run.index();
  }

  /** Pauses, and controls another run from now on. */
  void open(RunScreen newRun) {
    pause();
    run = newRun;
  }

  void pause() {
    clock.pause();
  }

  boolean playing() {
    return clock.getStatus() == Animation.Status.RUNNING;
  }

  /** Advances by one event, and stops at the end. */
  void tick() {
    if (run.playhead().atEnd()) {
      clock.stop();
    } else {
      run.playhead().seek(index() + 1);
    }
    moved.run();
  }

  void playOrPause() {
    if (playing()) {
      clock.pause();
    } else {
      if (run.playhead().atEnd()) {
        run.playhead().seek(0);
      }
      clock.play();
    }
    moved.run();
  }

  /** Pauses at an event index, clamped to the run. */
  void goTo(int index) {
    move(playhead -> playhead.seek(index));
  }

  void step(int by) {
    goTo(neighbour.applyAsInt(by));
  }

  /** Pauses, and applies a move to the playhead. */
  void move(Consumer<Playhead> how) {
    clock.pause();
    how.accept(run.playhead());
    moved.run();
  }

  void speed(double times) {
    clock.setRate(times);
  }
}
