package paxoslab.visualizer.view;

import static paxoslab.visualizer.view.widgets.MoveDirection.FORWARDS;

import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.animation.Animation;
import javafx.animation.KeyFrame;
import javafx.animation.Timeline;
import javafx.util.Duration;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.overview.OverviewTarget;
import paxoslab.visualizer.playback.GroupLanes;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Playhead;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.steps.OverviewStep;
import paxoslab.visualizer.steps.StepCursor;
import paxoslab.visualizer.steps.Steps;
import paxoslab.visualizer.view.run.OpenRun;
import paxoslab.visualizer.view.run.Playback;
import paxoslab.visualizer.view.run.SliderTrack;
import paxoslab.visualizer.view.widgets.MoveDirection;

/**
 * Holds the open run and the user's position in it, and moves that position on request or, while
 * playing, on a timer.
 *
 * <p>The position has two levels. The run's {@link Playhead} points at one event of the trace. The
 * {@link StepCursor} points at a <i>step</i>, the group of events that one key press reveals, and
 * keeps itself in sync with the playhead. By default, the steps cover only the main parts of a run:
 * a lecture's notes, the events that lead to a violation, or a passing run without its repetitions.
 *
 * <p>Every move ends with a callback that redraws the window.
 */
final class PlaybackController implements Playback {
  private static final Duration STEP_DURATION = Duration.seconds(1.6);

  private final Timeline timer;
  private final Runnable onMoved;
  private final BooleanSupplier movesByEvents;
  private OpenRun run = OpenRun.NONE;

  /** The lecturer's notes that the steps are built from, if the run has any. */
  private LectureStops stops = LectureStops.NONE;

  private boolean showsAll;

  /** True if the user has asked for a store's Paxos, or for the servers of the replica groups. */
  private boolean showsServers;

  /** The indexes of the events that have notes, including those written just now. */
  Supplier<Set<Integer>> notedEvents = Set::of;

  /**
   * Created on first use, because a what-if opens a new run for each choice and never needs its
   * steps.
   */
  private @Nullable StepCursor cursor;

  /**
   * Creates a controller without a run.
   *
   * @param onMoved redraws the window
   * @param movesByEvents returns true while the user moves by single events instead of steps, as in
   *     a what-if
   */
  PlaybackController(Runnable onMoved, BooleanSupplier movesByEvents) {
    this.onMoved = onMoved;
    this.movesByEvents = movesByEvents;
    timer = new Timeline(new KeyFrame(STEP_DURATION, e -> tick()));
    timer.setCycleCount(Animation.INDEFINITE);
  }

  OpenRun run() {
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
    Steps steps =
        showsAll
            ? Steps.all(run.timeline(), run.quotableSources())
            : Steps.of(run.timeline(), stops, run.quotableSources());
    boolean unfolds =
        GroupLanes.areUsed(run.timeline())
            ? steps.get(0).isOverview()
            : hasStore() && !steps.isLecture();
    return showsServers && unfolds
        ? Steps.all(run.timeline().unfolded(), run.quotableSources())
        : steps;
  }

  private boolean hasStore() {
    return run.timeline().isPaxos() && !run.timeline().isPaxosAlone();
  }

  /** Switches between the steps of a store or of replica groups, and those of their servers. */
  void showServers(boolean shown) {
    Steps previous = cursor().steps();
    showsServers = shown;
    if (!previous.isLecture() && steps() != previous) {
      int instance = Acceptors.of(run.timeline()).lastInstance(index());
      cursor = cursor().on(steps());
      if (shown && hasStore()) {
        goToInstance(Math.max(0, instance));
      }
      onMoved.run();
    }
  }

  /** Goes to the first step of a Paxos instance, if it has any. */
  void goToInstance(int instance) {
    cursor().steps().instances().entrySet().stream()
        .filter(start -> start.getValue() == instance)
        .forEach(start -> goToStep(start.getKey()));
  }

  /** Pauses, and controls another run from now on. */
  void open(OpenRun newRun) {
    pause();
    // Like its button, this outlasts a reload of the same run.
    showsServers &=
        run.timeline().trace().header().hasSameOrigin(newRun.timeline().trace().header());
    run = newRun;
    stops = LectureStops.of(run.timeline());
    showsAll = false;
    cursor = null;
  }

  /** Builds the steps from these notes from now on. */
  void useLectureStops(LectureStops notes) {
    if (!notes.equals(stops)) {
      stops = notes;
      cursor = null;
    }
  }

  /** True while the steps cover the whole run instead of only its main parts. */
  boolean showsAllSteps() {
    return showsAll;
  }

  /** True if the user has asked for more events in a run that has no further steps to show. */
  boolean showsAllMessages() {
    return showsAll && Steps.of(run.timeline(), stops, run.quotableSources()) == cursor().steps();
  }

  /** Switches between all steps and the main ones. */
  void toggleAllSteps() {
    Steps previous = cursor().steps();
    showsAll = !showsAll;
    if (steps() != previous) {
      cursor = cursor().on(steps());
    }
    if (showsAll && cursor().current().isOverview()) {
      cursor().move(/* forwards= */ true);
    }
    onMoved.run();
  }

  void pause() {
    timer.pause();
  }

  @Override
  public boolean isPlaying() {
    return timer.getStatus() == Animation.Status.RUNNING;
  }

  boolean isAtEnd() {
    return movesByEvents.getAsBoolean() ? run.playhead().atEnd() : cursor().isAtEnd();
  }

  /**
   * True on a step that reports a violation, outside a lecture. A failed run opens there, so
   * playing or presenting it must first rewind.
   */
  boolean isAtViolationStep() {
    return !movesByEvents.getAsBoolean()
        && !cursor().steps().isLecture()
        && (cursor().current().text().violation() != null || cursor().current().code() != null);
  }

  /** Advances by one step, and stops at a question and at the end. */
  void tick() {
    advance(FORWARDS);
    if (isAtEnd() || cursor().current().asks()) {
      timer.stop();
    }
    onMoved.run();
  }

  @Override
  public void playOrPause() {
    if (isPlaying()) {
      timer.pause();
    } else {
      if (isAtEnd() || isAtViolationStep()) {
        goToStart();
      }
      timer.play();
    }
    onMoved.run();
  }

  /** Pauses, and moves to the next or previous step. Returns false if there is none. */
  boolean step(MoveDirection direction) {
    pause();
    boolean hasMoved = advance(direction);
    onMoved.run();
    return hasMoved;
  }

  @Override
  public void stepOnce(boolean forwards) {
    step(MoveDirection.forwardsIf(forwards));
  }

  @Override
  public void seek(double fraction) {
    goToStep(SliderTrack.stepAt(fraction, cursor().steps()));
  }

  @Override
  public SliderTrack track() {
    return SliderTrack.of(cursor(), run.timeline(), notedEvents.get());
  }

  private boolean advance(MoveDirection direction) {
    if (!movesByEvents.getAsBoolean()) {
      return cursor().move(direction.isForwards());
    }
    int previous = index();
    run.playhead().seek(previous + direction.sign());
    return index() != previous;
  }

  void goToStart() {
    if (movesByEvents.getAsBoolean()) {
      goTo(0);
    } else {
      goToStep(0);
    }
  }

  void goToEnd() {
    if (movesByEvents.getAsBoolean()) {
      goTo(Integer.MAX_VALUE);
    } else {
      goToStep(cursor().steps().size() - 1);
    }
  }

  void goToStep(int number) {
    move(playhead -> cursor().goTo(number));
  }

  /** Replays the part of the run that the user has chosen in the overview. */
  void goToPart(OverviewTarget part) {
    move(playhead -> OverviewStep.open(part, cursor(), run.timeline()));
  }

  /** True if the first step is an overview, and another step is shown. */
  boolean canReturnToOverview() {
    return !cursor().current().isOverview() && cursor().steps().get(0).isOverview();
  }

  /** Goes to the first step of the next or previous Paxos instance. */
  void stepByInstance(MoveDirection direction) {
    move(playhead -> cursor().moveByInstance(direction.isForwards()));
  }

  /** Pauses at an event index, clamped to the run. */
  void goTo(int index) {
    move(playhead -> playhead.seek(index));
  }

  /** Pauses, and applies a move to the playhead. */
  void move(Consumer<Playhead> movement) {
    timer.pause();
    movement.accept(run.playhead());
    onMoved.run();
  }

  void setSpeed(double factor) {
    timer.setRate(factor);
  }
}
