package paxoslab.visualizer.view;

import java.util.function.Consumer;
import javafx.animation.Animation;
import javafx.animation.KeyFrame;
import javafx.animation.Timeline;
import javafx.util.Duration;
import paxoslab.visualizer.playback.Playhead;

/** Plays a run, and moves about in it. Nothing moves while no run is open. */
final class Transport {
  private static final double EVENTS_A_SECOND = 1.5;

  private final Timeline clock;
  private final LabPane window;

  Transport(LabPane window) {
    this.window = window;
    clock = new Timeline(new KeyFrame(Duration.seconds(1 / EVENTS_A_SECOND), e -> tick()));
    clock.setCycleCount(Animation.INDEFINITE);
  }

  void pause() {
    clock.pause();
  }

  boolean playing() {
    return clock.getStatus() == Animation.Status.RUNNING;
  }

  /** Goes one event on; stops at the end. */
  void tick() {
    if (window.run().playhead().atEnd()) {
      clock.stop();
    } else {
      window.run().playhead().seek(window.index() + 1);
    }
    window.moved();
  }

  void playOrPause() {
    if (playing()) {
      clock.pause();
    } else {
      if (window.run().playhead().atEnd()) {
        window.run().playhead().seek(0);
      }
      clock.play();
    }
    window.moved();
  }

  /** Stops at an event's index, or at the nearest end. */
  void goTo(int index) {
    move(run -> run.seek(index));
  }

  void step(int by) {
    LanesView lanes = window.screens.desk.lanes;
    boolean seen = window.screens.shown() == window.screens.desk;
    int now = window.index();
    goTo(seen ? lanes.diagram().next(lanes.frame(), now, lanes.look, by) : now + by);
  }

  /** Stops playing, and goes where a playhead can go. */
  void move(Consumer<Playhead> how) {
    clock.pause();
    how.accept(window.run().playhead());
    window.moved();
  }

  void speed(double times) {
    clock.setRate(times);
  }
}
