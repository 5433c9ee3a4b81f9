package paxoslab.visualizer.view;

import static paxoslab.visualizer.view.widgets.MoveDirection.FORWARDS;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.animation.Animation;
import javafx.animation.KeyFrame;
import javafx.animation.Timeline;
import javafx.util.Duration;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.chapters.Chapter;
import paxoslab.visualizer.chapters.RunChapters;
import paxoslab.visualizer.drawing.Diagram;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.overview.OverviewTarget;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Playhead;
import paxoslab.visualizer.playback.file.NotePlace;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.steps.NotedPictures;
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
 * keeps itself in sync with the playhead. A long run opens at its chapters, and the user can ask
 * for more {@link Detail}.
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

  /** Null while the run is at its top level, which depends on its notes. */
  private @Nullable StepSequence opened;

  /** The places from which the user asked for more detail, the latest first. */
  private final Deque<Origin> origins = new ArrayDeque<>();

  /** A step to return to, while the user is still where more detail led: at {@code arrival}. */
  private record Origin(@Nullable StepSequence opened, StepCursor cursor, int step, int arrival) {}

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

  private StepSequence sequence() {
    return opened == null ? StepSequence.topOf(run.timeline(), stops) : opened;
  }

  private Steps steps() {
    return sequence().stepsOf(run.timeline(), stops, run.quotableSources());
  }

  // ---- detail ----

  Detail detail() {
    return sequence().detail;
  }

  /** The name of the current level. */
  String detailLabel() {
    return switch (detail()) {
      case CHAPTERS ->
          isLecture() || RunChapters.of(run.timeline()).isEmpty() ? "slides" : "chapters";
      case STEPS -> "steps";
      case EVENTS -> "events";
    };
  }

  /** True if there is more detail to show, or backwards less. */
  boolean canChangeDetail(MoveDirection direction) {
    return direction.isForwards() ? detail() != Detail.EVENTS : opened != null;
  }

  /** Shows more detail, or backwards less. */
  void changeDetail(MoveDirection direction) {
    if (!canChangeDetail(direction)) {
      return;
    } else if (!direction.isForwards()) {
      showLess();
    } else if (detail() == Detail.STEPS) {
      descendTo(StepSequence.EVENTS, this::leaveOverview);
    } else if (isAtViolationStep()) {
      descendTo(StepSequence.TO_VIOLATION, () -> cursor().goTo(0));
    } else if (cursor().current().isChapter()) {
      Chapter chapter = RunChapters.of(run.timeline()).containing(index()).orElseThrow();
      descendTo(StepSequence.BY_CHAPTER, () -> goToStartOf(chapter));
    } else {
      descendTo(StepSequence.BY_CHAPTER, this::leaveOverview);
    }
  }

  /** A chapter of mere heartbeats has no step, but its events can be shown. */
  private void goToStartOf(Chapter chapter) {
    cursor()
        .steps()
        .firstStepOf(chapter)
        .ifPresentOrElse(cursor()::goTo, () -> cursor().goToEvent(chapter.span().first()));
  }

  /** The overview is the same at every level. */
  private void leaveOverview() {
    if (cursor().current().isOverview()) {
      cursor().move(/* forwards= */ true);
    }
  }

  /** Changes to a sequence with more detail, and remembers the step to return to. */
  private void descendTo(StepSequence deeper, Runnable goToDetails) {
    StepSequence previous = opened;
    StepCursor left = cursor();
    int step = left.number();
    switchTo(deeper);
    goToDetails.run();
    origins.push(new Origin(previous, left, step, place()));
    move(_ -> {});
  }

  private void showLess() {
    Origin origin = origins.poll();
    if (origin != null && origin.arrival == place()) {
      opened = origin.opened;
      cursor = origin.cursor;
      goToStep(origin.step);
    } else {
      move(_ -> switchTo(origin == null ? null : origin.opened));
    }
  }

  /** The pages of a store's ballots have no lanes for the clients, and show only instances. */
  private boolean showsBallotsOfStore() {
    return opened == StepSequence.BY_INSTANCE && opened.unfolds(run.timeline());
  }

  private void leaveBallots() {
    if (showsBallotsOfStore()) {
      Origin origin = origins.poll();
      opened = origin == null ? null : origin.opened;
      cursor = null;
    }
  }

  /**
   * Identifies where the user is. An instance's ballots, or the way to a violation, are one place.
   */
  private int place() {
    return switch (sequence()) {
      case BY_INSTANCE -> cursor().steps().instance(cursor().number());
      case TO_VIOLATION -> 0;
      case TALK, BY_CHAPTER, EVENTS -> index();
    };
  }

  /** Returns to the level at which the run opens. The caller redraws. */
  void showTopLevel() {
    origins.clear();
    switchTo(null);
  }

  /** Changes the sequence, and stays at the nearest step. */
  private void switchTo(@Nullable StepSequence next) {
    if (next != opened) {
      opened = next;
      if (steps() != cursor().steps()) {
        cursor = null;
      }
      if (detail() != Detail.EVENTS && !cursor().isOnStep()) {
        cursor().move(/* forwards= */ !cursor().isAtEnd());
      }
    }
  }

  /** Goes to the ballots of an instance of a store's log. */
  void openInstance(int instance) {
    descendTo(
        StepSequence.BY_INSTANCE,
        () ->
            cursor().steps().instances().entrySet().stream()
                .filter(start -> start.getValue() == instance)
                .forEach(start -> cursor().goTo(start.getKey())));
  }

  /** The part of the run to draw now. */
  Content content() {
    Step step = cursor().current();
    return detail() == Detail.EVENTS
        ? cursor().steps().eventDiagram(step, run.timeline())
        : step.diagram();
  }

  /** Where a note on the current picture is stored. */
  NotePlace notePlace() {
    return new NotedPictures(run.timeline(), run.quotableSources())
        .placeOf(cursor(), sequence().picture(run.timeline()));
  }

  /** The diagram that draws {@link #content}. A violation's proof needs the clients. */
  Diagram diagram() {
    boolean unfolds =
        sequence().unfolds(run.timeline()) || cursor().steps().unfolds(cursor().current());
    if (!unfolds || content().equals(Content.Run.PROOF)) {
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
      opened = null;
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
      // The levels below the slides don't depend on the notes, so the user stays on their step.
      if (cursor != null && cursor.steps() != steps()) {
        cursor = null;
      }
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
    return inWhatIf.getAsBoolean() || detail() == Detail.EVENTS;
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
      boolean leadsToChapters =
          stops.notes().isEmpty()
              && detail() == Detail.STEPS
              && !RunChapters.of(run.timeline()).isEmpty();
      if (leadsToChapters && cursor().steps().get(0).isOverview()) {
        showTopLevel();
      }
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
    Runnable open = () -> OverviewStep.open(part, cursor(), run.timeline());
    StepSequence wanted =
        switch (part.kind()) {
          case CHAPTER -> sequence();
          case INSTANCE -> StepSequence.BY_INSTANCE;
          case ITEM, MOMENT -> StepSequence.BY_CHAPTER;
        };
    if (wanted == sequence()
        || detail() == Detail.EVENTS
        || RunChapters.of(run.timeline()).isEmpty()) {
      move(_ -> open.run());
    } else {
      descendTo(wanted, open);
    }
  }

  /** True if the first step is an overview, and another step is shown. */
  boolean canReturnToOverview() {
    return !cursor().current().isOverview() && cursor().steps().get(0).isOverview();
  }

  /** Goes to the first step of the next or previous chapter or Paxos instance. */
  void stepBySection(MoveDirection direction) {
    move(_ -> cursor().moveBySection(direction.isForwards()));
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
    return showsBallotsOfStore()
        && !inWhatIf.getAsBoolean()
        && !cursor().isOnStep()
        && Acceptors.of(run.timeline()).instance(index()) < 0;
  }

  void setSpeed(double factor) {
    timer.setRate(factor);
  }
}
