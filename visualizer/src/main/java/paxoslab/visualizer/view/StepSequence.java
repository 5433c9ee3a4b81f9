package paxoslab.visualizer.view;

import paxoslab.visualizer.chapters.RunChapters;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.GroupLanes;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.NotePlace;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.steps.Steps;

/**
 * The steps through which the arrow keys go. The level of steps has several sequences, because they
 * depend on what the user has opened.
 */
enum StepSequence {
  TALK(Detail.CHAPTERS),
  /** Opened from a chapter, the overview or a lecture's slide. */
  BY_CHAPTER(Detail.STEPS),
  /** Opened from a violation's proof: the messages and faults that lead to it. */
  TO_VIOLATION(Detail.STEPS),
  /** Opened from a Paxos instance in the overview or in a store's log: its ballots. */
  BY_INSTANCE(Detail.STEPS),
  EVENTS(Detail.EVENTS);

  final Detail detail;

  StepSequence(Detail detail) {
    this.detail = detail;
  }

  /** The sequence with the least detail, at which a run opens. */
  static StepSequence topOf(Timeline run, LectureStops stops) {
    if (!stops.notes().isEmpty()
        || !stops.annotations().isEmpty()
        || !RunChapters.of(run).isEmpty()) {
      return TALK;
    }
    return Findings.mainViolation(run.trace()).isPresent() ? TO_VIOLATION : BY_CHAPTER;
  }

  /** True if it shows the Paxos below a store, or each server of a group on its own lane. */
  boolean unfolds(Timeline run) {
    return switch (this) {
      case BY_INSTANCE -> !run.isPaxosAlone();
      case EVENTS -> GroupLanes.areUsed(run);
      case TALK, BY_CHAPTER, TO_VIOLATION -> false;
    };
  }

  /** The kind of picture that its ordinary steps are, in a notes file. */
  NotePlace.Picture picture(Timeline run) {
    boolean isFailing = Findings.mainViolation(run.trace()).isPresent();
    NotePlace.Picture ofWholeRun = isFailing ? NotePlace.Picture.DETAIL : NotePlace.Picture.STEP;
    return switch (this) {
      case TALK, TO_VIOLATION -> NotePlace.Picture.STEP;
      case BY_CHAPTER -> ofWholeRun;
      case BY_INSTANCE -> unfolds(run) ? NotePlace.Picture.BALLOTS : ofWholeRun;
      case EVENTS -> NotePlace.Picture.EVENT;
    };
  }

  Steps stepsOf(Timeline run, LectureStops stops, RunSources code) {
    return switch (this) {
      case TALK -> Steps.talk(run, stops, code);
      case BY_CHAPTER -> Steps.byChapter(run, code);
      case TO_VIOLATION -> Steps.of(run, LectureStops.NONE, code);
      case BY_INSTANCE, EVENTS -> Steps.all(unfolds(run) ? run.unfolded() : run, code);
    };
  }
}
