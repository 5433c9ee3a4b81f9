package paxoslab.visualizer.view;

import static paxoslab.visualizer.view.widgets.MoveDirection.FORWARDS;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import javafx.animation.Animation;
import javafx.animation.KeyFrame;
import javafx.animation.Timeline;
import javafx.util.Duration;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.drawing.Diagram;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.overview.OverviewTarget;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Playhead;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.steps.OverviewStep;
import paxoslab.visualizer.steps.Step;
import paxoslab.visualizer.steps.StepCursor;
import paxoslab.visualizer.steps.Steps;
import paxoslab.visualizer.view.run.OpenRun;
import paxoslab.visualizer.view.run.Playback;
import paxoslab.visualizer.view.run.SliderTrack;
import paxoslab.visualizer.view.widgets.CanvasPainter;
import paxoslab.visualizer.view.widgets.MoveDirection;

/**
 * Holds the open run and the user's position in it, and moves that position on request or, while
 * playing, on a timer.
 *
 * <p>The position has two levels. The run's {@link Playhead} points at one event of the trace. The
 * {@link StepCursor} points at a <i>step</i>, the group of events that one key press reveals, and
 * keeps itself in sync with the playhead. By default, the steps cover only the main parts of a run:
 * a lecture's notes, the events that lead to a violation, or a passing run without its repetitions.
 * The user can ask for more {@link Detail}.
 *
 * <p>Every move ends with a callback that redraws the window.
 */
final class PlaybackController implements Playback {
  private static final Duration STEP_DURATION = Duration.seconds(1.6);

  private final Timeline timer;
  private final Runnable onMoved;
  private final BooleanSupplier inWhatIf;
  private OpenRun run = OpenRun.NONE;

  /** The lecturer's notes that the steps are built from, if the run has any. */
  private LectureStops stops = LectureStops.NONE;

  private Detail detail = Detail.MAIN;

  /** The places from which the user asked for more detail, the latest first. */
  private final Deque<Origin> origins = new ArrayDeque<>();

  /** A step to return to, while the user is still where more detail led: at {@code arrival}. */
  private record Origin(Detail detail, StepCursor cursor, int step, int arrival) {}

  /** The diagram with what happens between the servers; null until it is needed. */
  private @Nullable Diagram unfoldedDiagram;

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
   * @param inWhatIf returns true while a what-if is shown, which has no steps
   */
  PlaybackController(Runnable onMoved, BooleanSupplier inWhatIf) {
    this.onMoved = onMoved;
    this.inWhatIf = inWhatIf;
    timer = new Timeline(new KeyFrame(STEP_DURATION, _ -> tick()));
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

  /** True if the steps are a lecture's slides. */
  boolean isLecture() {
    return cursor().steps().isLecture();
  }

  private Steps steps() {
    return detail == Detail.MAIN
        ? Steps.of(run.timeline(), stops, run.quotableSources())
        : Steps.all(
            isUnfolded() ? run.timeline().unfolded() : run.timeline(), run.quotableSources());
  }

  // ---- detail ----

  Detail detail() {
    return detail;
  }

  private boolean has(Detail level) {
    return level.appliesTo(run.timeline(), stops);
  }

  private boolean isUnfolded() {
    return detail == Detail.BALLOTS
        || (detail.compareTo(Detail.SERVERS) >= 0 && has(Detail.SERVERS));
  }

  /** The run's next level with more detail, or backwards with less. */
  Optional<Detail> adjacentDetail(MoveDirection direction) {
    Detail[] levels = Detail.values();
    return IntStream.iterate(
            detail.ordinal(), i -> i >= 0 && i < levels.length, i -> i + direction.sign())
        .skip(1)
        .mapToObj(i -> levels[i])
        .filter(this::has)
        .findFirst();
  }

  /** Shows more detail, or backwards less. */
  void changeDetail(MoveDirection direction) {
    adjacentDetail(direction).ifPresent(direction.isForwards() ? this::showMore : this::showLess);
  }

  private void showMore(Detail level) {
    if (level == Detail.BALLOTS) {
      openInstance(currentInstance());
    } else {
      descendTo(level, this::leaveOverview);
    }
  }

  /** The overview is the same at every level. */
  private void leaveOverview() {
    if (cursor().current().isOverview()) {
      cursor().move(/* forwards= */ true);
    }
  }

  /** Changes to a level with more detail, and remembers the step to return to. */
  private void descendTo(Detail level, Runnable goToDetails) {
    Detail previous = detail;
    StepCursor left = cursor();
    int step = left.number();
    setDetail(level);
    move(_ -> goToDetails.run());
    origins.push(new Origin(previous, left, step, place()));
  }

  private void showLess(Detail level) {
    Origin origin = origins.poll();
    if (origin != null && origin.arrival == place()) {
      detail = origin.detail;
      cursor = origin.cursor;
      goToStep(origin.step);
    } else {
      origins.clear();
      move(_ -> setDetail(level));
    }
  }

  /** The pages of ballots have no lanes for the clients, and show only events of an instance. */
  private void leaveBallots() {
    if (detail == Detail.BALLOTS) {
      detail = adjacentDetail(MoveDirection.BACKWARDS).orElseThrow();
      origins.clear();
      cursor = null;
    }
  }

  /** Identifies where the user is. All ballots of an instance count as one place. */
  private int place() {
    return detail == Detail.BALLOTS ? cursor().steps().instance(cursor().number()) : index();
  }

  /** The instance that the step is about, or else the newest one. */
  private int currentInstance() {
    if (cursor().current().diagram() instanceof Content.Stepwise page && page.instance() >= 0) {
      return page.instance();
    }
    return IntStream.rangeClosed(0, index())
        .map(Acceptors.of(run.timeline())::instance)
        .reduce(0, Math::max);
  }

  /** Changes the level, and stays at the nearest step. The caller redraws. */
  void setDetail(Detail level) {
    if (level != detail) {
      detail = level;
      if (steps() != cursor().steps()) {
        cursor = null;
      }
      if (level != Detail.EVENTS && !cursor().isOnStep()) {
        cursor().move(/* forwards= */ !cursor().isAtEnd());
      }
    }
  }

  /** Goes to the ballots of an instance of a store's log. */
  void openInstance(int instance) {
    descendTo(
        Detail.BALLOTS,
        () ->
            cursor().steps().instances().entrySet().stream()
                .filter(start -> start.getValue() == instance)
                .forEach(start -> cursor().goTo(start.getKey())));
  }

  /** The part of the run to draw now. */
  Content content() {
    Step step = cursor().current();
    // Concurrent instances would hide each other, so their events stay on the pages of the steps.
    boolean isLegible = !has(Detail.BALLOTS) && cursor().steps().instances().size() < 2;
    return detail == Detail.EVENTS && isLegible && !step.isOverview()
        ? Content.Run.WHOLE
        : step.diagram();
  }

  /** The diagram that draws {@link #content}. A violation's proof needs the clients. */
  Diagram diagram() {
    if (!isUnfolded() || content().equals(Content.Run.PROOF)) {
      return run.diagram();
    } else if (unfoldedDiagram == null) {
      unfoldedDiagram = new Diagram(run.timeline().unfolded(), CanvasPainter.measure());
    }
    return unfoldedDiagram;
  }

  // ---- the run and the position ----

  /** Pauses, and controls another run from now on. */
  void open(OpenRun newRun) {
    pause();
    // The detail outlasts a reload of the same run, and a what-if.
    if (!run.timeline().trace().header().hasSameOrigin(newRun.timeline().trace().header())) {
      detail = Detail.MAIN;
    }
    run = newRun;
    stops = LectureStops.of(run.timeline());
    origins.clear();
    unfoldedDiagram = null;
    cursor = null;
  }

  /** Builds the steps from these notes from now on. */
  void useLectureStops(LectureStops notes) {
    if (!notes.equals(stops)) {
      stops = notes;
      origins.clear();
      cursor = null;
    }
  }

  void pause() {
    timer.pause();
  }

  @Override
  public boolean isPlaying() {
    return timer.getStatus() == Animation.Status.RUNNING;
  }

  boolean isAtEnd() {
    return advancesByEvents() ? run.playhead().atEnd() : cursor().isAtEnd();
  }

  private boolean advancesByEvents() {
    return inWhatIf.getAsBoolean() || detail == Detail.EVENTS;
  }

  /**
   * True on a step that reports a violation, outside a lecture. A failed run opens there, so
   * playing or presenting it must first rewind.
   */
  boolean isAtViolationStep() {
    return !inWhatIf.getAsBoolean()
        && !isLecture()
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
    if (!advancesByEvents()) {
      return cursor().move(direction.isForwards());
    }
    int previous = index();
    run.playhead().seek(previous + direction.sign());
    return index() != previous;
  }

  void goToStart() {
    if (inWhatIf.getAsBoolean()) {
      goTo(0);
    } else {
      goToStep(0);
    }
  }

  void goToEnd() {
    if (inWhatIf.getAsBoolean()) {
      goTo(Integer.MAX_VALUE);
    } else {
      goToStep(cursor().steps().size() - 1);
    }
  }

  void goToStep(int number) {
    move(_ -> cursor().goTo(number));
  }

  /** Replays the part of the run that the user has chosen in the overview. */
  void goToPart(OverviewTarget part) {
    leaveBallots();
    move(_ -> OverviewStep.open(part, cursor(), run.timeline()));
  }

  /** True if the first step is an overview, and another step is shown. */
  boolean canReturnToOverview() {
    return !cursor().current().isOverview() && cursor().steps().get(0).isOverview();
  }

  /** Goes to the first step of the next or previous Paxos instance. */
  void stepByInstance(MoveDirection direction) {
    move(_ -> cursor().moveByInstance(direction.isForwards()));
  }

  /** Pauses at an event index, clamped to the run. */
  void goTo(int index) {
    move(playhead -> playhead.seek(index));
  }

  /** Pauses, and applies a move to the playhead. */
  void move(Consumer<Playhead> movement) {
    timer.pause();
    movement.accept(run.playhead());
    if (hasMovedOffBallots()) {
      leaveBallots();
    }
    onMoved.run();
  }

  /** True if ballots are shown, but the playhead is at a single event that has no instance. */
  private boolean hasMovedOffBallots() {
    return detail == Detail.BALLOTS
        && !inWhatIf.getAsBoolean()
        && !cursor().isOnStep()
        && Acceptors.of(run.timeline()).instance(index()) < 0;
  }

  void setSpeed(double factor) {
    timer.setRate(factor);
  }
}
