package paxoslab.visualizer.steps;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import paxoslab.visualizer.chapters.Chapter;
import paxoslab.visualizer.chapters.RunChapters;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.playback.GroupLanes;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Note;
import paxoslab.visualizer.playback.file.NotePlace;
import paxoslab.visualizer.playback.file.NotePlace.Picture;
import paxoslab.visualizer.playback.narration.Slide;
import paxoslab.visualizer.playback.source.RunSources;

/** Converts between a picture on the screen and the {@link NotePlace} that a notes file stores. */
public record NotedPictures(Timeline run, RunSources code) {
  /**
   * The place of the current picture.
   *
   * @param ordinary the kind of picture that the cursor's ordinary steps are
   */
  public NotePlace placeOf(StepCursor cursor, Picture ordinary) {
    Step step = cursor.current();
    if (cursor.isOnStep() && cursor.steps() instanceof AnnotatedSteps annotated) {
      return annotated.placeOf(cursor.number());
    }
    Picture picture = kindOf(step, ordinary);
    boolean isCounted = cursor.isOnStep() && picture != Picture.EVENT;
    return isCounted
        ? placeOf(cursor.steps(), cursor.number(), ordinary)
        : new NotePlace(step.index(), picture);
  }

  static NotePlace placeOf(Steps steps, int number, Picture ordinary) {
    Step step = steps.get(number);
    Picture picture = kindOf(step, ordinary);
    long ordinal = matches(steps, step.index(), picture).takeWhile(other -> other < number).count();
    return new NotePlace(step.index(), picture, (int) ordinal, /* micros= */ 0);
  }

  private static Picture kindOf(Step step, Picture ordinary) {
    if (step.isOverview()) {
      return Picture.OVERVIEW;
    } else if (step.isChapter()) {
      return Picture.CHAPTER;
    } else if (step.code() != null) {
      return Picture.CODE;
    }
    return step.diagram().equals(Content.Run.PROOF) ? Picture.PROOF : ordinary;
  }

  /** The numbers of the steps that show an event as a kind of picture. */
  private static IntStream matches(Steps steps, int index, Picture picture) {
    Picture ordinary =
        switch (picture) {
          case OVERVIEW, CHAPTER, PROOF, CODE -> Picture.STEP;
          case EVENT, BALLOTS, DETAIL, STEP, RING -> picture;
        };
    return IntStream.range(0, steps.size())
        .filter(number -> steps.index(number) == index)
        .filter(number -> kindOf(steps.get(number), ordinary) == picture);
  }

  /** The sequence that has a place's picture. */
  Steps sourceOf(NotePlace place) {
    return switch (place.picture()) {
      case OVERVIEW, CHAPTER, PROOF, CODE -> Steps.talk(run, LectureStops.NONE, code);
      case STEP -> Steps.of(run, LectureStops.NONE, code);
      case EVENT, BALLOTS, DETAIL, RING -> Steps.all(unfolds(place) ? run.unfolded() : run, code);
    };
  }

  /** True if a place's picture has a lane for each server, and shows the Paxos between them. */
  boolean unfolds(NotePlace place) {
    return place.picture() == Picture.BALLOTS
        || (place.picture() == Picture.EVENT && GroupLanes.areUsed(run));
  }

  /**
   * The number of a place's step in its {@linkplain #sourceOf source}; empty for a picture between
   * steps. A chapter may end elsewhere in a run that was recorded again.
   */
  OptionalInt numberOf(NotePlace place) {
    return switch (place.picture()) {
      case EVENT, RING -> OptionalInt.empty();
      case CHAPTER ->
          RunChapters.of(run).containing(place.event()).stream()
              .mapToInt(Chapter::number)
              .findFirst();
      case OVERVIEW, BALLOTS, DETAIL, STEP, PROOF, CODE ->
          matches(sourceOf(place), place.event(), place.picture())
              .skip(place.ordinal())
              .findFirst();
    };
  }

  /** The picture at a place, with its automatic text. */
  Step picture(NotePlace place, Note note) {
    OptionalInt number = numberOf(place);
    if (number.isPresent()) {
      return sourceOf(place).get(number.getAsInt());
    } else if (place.picture() == Picture.RING) {
      return ring(
          place.event(), place.micros(), LectureStops.markedEvents(note, run), /* asks= */ false);
    }
    Step event = sourceOf(place).atEvent(place.event());
    return place.picture() == Picture.EVENT
        ? new Step(
            event.index(),
            event.shown(),
            event.events(),
            event.text(),
            sourceOf(place).eventDiagram(event, run))
        : event;
  }

  /** The picture for a question, which must not show what the one at its place does. */
  Step pictureBefore(NotePlace place, Note note) {
    Steps source = sourceOf(place);
    if (place.picture() == Picture.RING) {
      // A step's messages are its answer. A paused moment stays, without its headlines and tallies.
      List<Integer> sends = LectureStops.markedEvents(note, run);
      return sends.isEmpty()
          ? ring(place.event(), place.micros(), sends, /* asks= */ true)
          : ring(eventBefore(Collections.min(sends)), /* micros= */ 0, List.of(), /* asks= */ true);
    } else if (place.picture() == Picture.PROOF && place.ordinal() == 0) {
      Steps story = Steps.of(run, LectureStops.NONE, code);
      int proof = story.stepForJumpTo(place.event()).orElse(0);
      return proof > 0 ? story.get(proof - 1) : source.atEvent(eventBefore(place.event()));
    }
    int previous = numberOf(place).orElse(0) - 1;
    if (previous >= 0 && !source.get(previous).isOverview()) {
      return source.get(previous);
    } else if (place.picture() == Picture.CHAPTER) {
      return ring(/* index= */ 0, /* micros= */ 0, List.of(), /* asks= */ true);
    }
    return source.atEvent(previous == 0 ? 0 : eventBefore(place.event()));
  }

  private int eventBefore(int index) {
    return Math.max(0, run.firstOfStep(index) - 1);
  }

  private Step ring(int index, int micros, List<Integer> sends, boolean asks) {
    return new Step(
        index,
        index,
        List.of(index),
        Slide.of(run, index, Optional.empty()),
        new Content.Ring(run.time(index) + micros, sends, asks));
  }
}
