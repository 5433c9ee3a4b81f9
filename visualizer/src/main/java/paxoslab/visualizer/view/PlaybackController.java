package paxoslab.visualizer.view;

import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.animation.Animation;
import javafx.animation.KeyFrame;
import javafx.animation.Timeline;
import javafx.util.Duration;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Playhead;
import paxoslab.visualizer.steps.StepCursor;
import paxoslab.visualizer.steps.Steps;
import paxoslab.visualizer.view.run.Playback;
import paxoslab.visualizer.view.run.RunScreen;
import paxoslab.visualizer.view.run.Track;

/** Moves through the steps of the open run, and plays them. */
final class PlaybackController implements Playback {
  private static final Duration STEP = Duration.seconds(1.6);

  private final Timeline clock;
  private final Runnable moved;
  private final BooleanSupplier byEvents;
  private RunScreen run = RunScreen.NONE;
  private LectureStops stops = LectureStops.NONE;
  private boolean showsAll;

  /** The indexes of the events that have notes, including those written just now. */
  Supplier<Set<Integer>> noted = Set::of;

  /** Made on first use, because a what-if opens many runs and never needs their steps. */
  private @Nullable StepCursor cursor;

  /**
   * Creates a controller without a run.
   *
   * @param moved redraws the window
   * @param byEvents true while the screen is about single events, as a quiz or a what-if is
   */
  PlaybackController(Runnable moved, BooleanSupplier byEvents) {
    this.moved = moved;
    this.byEvents = byEvents;
    clock = new Timeline(new KeyFrame(STEP, e -> tick()));
    clock.setCycleCount(Animation.INDEFINITE);
  }

  RunScreen run() {
    return run;
  }

  int index() {
    return run.index();
  }

  StepCursor cursor() {
    if (cursor == null) {
      cursor = new StepCursor(steps(), run.playhead());
    }
    return cursor;
  }

  private Steps steps() {
    return showsAll
        ? Steps.all(run.timeline(), run.quotable())
        : Steps.of(run.timeline(), stops, run.quotable());
  }

  /** Pauses, and controls another run from now on. */
  void open(RunScreen newRun) {
    pause();
    run = newRun;
    stops = LectureStops.of(run.timeline());
    showsAll = false;
    cursor = null;
  }

  /** Takes the steps from these notes, if there are any. */
  void follow(LectureStops notes) {
    if (!notes.equals(stops)) {
      stops = notes;
      cursor = null;
    }
  }

  /** True while the steps are those of the whole run instead of its story or lecture. */
  boolean showsAll() {
    return showsAll;
  }

  void toggleAll() {
    Steps before = cursor().steps();
    showsAll = !showsAll;
    if (steps() != before) {
      cursor = null;
    }
    moved.run();
  }

  void pause() {
    clock.pause();
  }

  @Override
  public boolean playing() {
    return clock.getStatus() == Animation.Status.RUNNING;
  }

  boolean isAtEnd() {
    return byEvents.getAsBoolean() ? run.playhead().atEnd() : cursor().isAtEnd();
  }

  /** True where a failure opens, so that Play and a presentation have to go back to its start. */
  boolean isAtStorysEnd() {
    return !byEvents.getAsBoolean()
        && !cursor().steps().isLecture()
        && cursor().current().text().violation() != null;
  }

  /** Advances by one step, and stops at a question and at the end. */
  void tick() {
    advance(true);
    if (isAtEnd() || cursor().current().asks()) {
      clock.stop();
    }
    moved.run();
  }

  @Override
  public void playOrPause() {
    if (playing()) {
      clock.pause();
    } else {
      if (isAtEnd() || isAtStorysEnd()) {
        toEnd(false);
      }
      clock.play();
    }
    moved.run();
  }

  /** Pauses at the next or the previous step; false if there is none. */
  boolean step(boolean forwards) {
    pause();
    boolean exists = advance(forwards);
    moved.run();
    return exists;
  }

  @Override
  public void stepOnce(boolean forwards) {
    step(forwards);
  }

  @Override
  public void seek(double share) {
    goToStep(Track.stepAt(share, cursor().steps()));
  }

  @Override
  public Track track() {
    return Track.of(cursor(), run.timeline(), noted.get());
  }

  private boolean advance(boolean forwards) {
    if (!byEvents.getAsBoolean()) {
      return cursor().move(forwards);
    }
    int before = index();
    run.playhead().seek(before + (forwards ? 1 : -1));
    return index() != before;
  }

  /** Pauses at the last or the first step. */
  void toEnd(boolean last) {
    if (byEvents.getAsBoolean()) {
      goTo(last ? Integer.MAX_VALUE : 0);
    } else {
      goToStep(last ? cursor().steps().size() - 1 : 0);
    }
  }

  void goToStep(int number) {
    move(any -> cursor().goTo(number));
  }

  void stepByInstance(boolean forwards) {
    move(any -> cursor().moveByInstance(forwards));
  }

  /** Pauses at an event index, clamped to the run. */
  void goTo(int index) {
    move(playhead -> playhead.seek(index));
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
