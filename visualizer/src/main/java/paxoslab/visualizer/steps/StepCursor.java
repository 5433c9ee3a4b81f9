package paxoslab.visualizer.steps;

import java.util.OptionalInt;
import paxoslab.visualizer.playback.Playhead;

/** The user's place in a run: a step, or a single event between two steps. Not thread-safe. */
public final class StepCursor {
  private final Steps steps;
  private final Playhead playhead;

  /** The current step, or the next one while a single event is shown. */
  private int number;

  private boolean onStep;
  private Step current;

  /** Starts at the playhead, and follows it wherever something else moves it. */
  public StepCursor(Steps steps, Playhead playhead) {
    this.steps = steps;
    this.playhead = playhead;
    this.current = locatePlayhead();
  }

  private Step locatePlayhead() {
    int index = playhead.index();
    OptionalInt landing = steps.stepForJumpTo(index);
    onStep = landing.isPresent();
    number = landing.orElseGet(() -> steps.firstStepFrom(index));
    return onStep ? steps.get(number) : steps.atEvent(index);
  }

  private void syncWithPlayhead() {
    if (current.index() != playhead.index()) {
      current = locatePlayhead();
      if (current.isOverview()) {
        // The user has picked the first event, which the overview doesn't show.
        onStep = false;
        number = 1;
        current = steps.atEvent(playhead.index());
      }
    }
  }

  public Steps steps() {
    return steps;
  }

  public Step current() {
    syncWithPlayhead();
    return current;
  }

  /** False while a single event is shown. */
  public boolean isOnStep() {
    syncWithPlayhead();
    return onStep;
  }

  /** The number of the current step, or of the last one before the current event. */
  public int number() {
    return isOnStep() ? number : Math.max(0, number - 1);
  }

  public void goTo(int step) {
    number = step;
    onStep = true;
    current = steps.get(step);
    playhead.seek(current.index());
  }

  public void goToEvent(int index) {
    playhead.seek(index);
  }

  private int next() {
    return isOnStep() ? number + 1 : number;
  }

  public boolean isAtEnd() {
    return next() >= steps.size();
  }

  /** Goes to the next or the previous step; false if there is none. */
  public boolean move(boolean forwards) {
    syncWithPlayhead();
    int target = forwards ? next() : number - 1;
    if (target < 0 || target >= steps.size()) {
      return false;
    }
    goTo(target);
    return true;
  }

  /** Goes to the first step of the next or the previous section, if there is one. */
  public void moveBySection(boolean forwards) {
    int currentStart = steps.startOfSection(number());
    Integer target =
        forwards
            ? steps.sectionStarts().higher(currentStart)
            : steps.sectionStarts().lower(currentStart);
    if (target != null) {
      goTo(target);
    }
  }
}
