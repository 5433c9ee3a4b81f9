package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Note;
import paxoslab.visualizer.playback.narration.Slide;
import paxoslab.visualizer.playback.source.RunSources;

/**
 * The steps of a lecture, which is a run with an instructor's notes. Each note is a step, preceded
 * by another for its question if it has one.
 */
final class LectureSteps implements Steps {
  private final Timeline run;
  private final LectureStops stops;
  private final List<Stop> steps = new ArrayList<>();

  private record Stop(int index, Note note, boolean asks) {}

  LectureSteps(Timeline run, LectureStops stops) {
    this.run = run;
    this.stops = stops;
    stops
        .notes()
        .forEach((index, note) -> {
          if (!note.ask().isEmpty()) {
            steps.add(new Stop(index, note, /* asks= */ true));
          }
          steps.add(new Stop(index, note, /* asks= */ false));
        });
  }

  @Override
  public int size() {
    return steps.size();
  }

  @Override
  public int index(int number) {
    return steps.get(number).index;
  }

  @Override
  public Step get(int number) {
    Stop stop = steps.get(number);
    List<Integer> marks = stop.asks ? List.of() : LectureStops.markedEvents(stop.note, run);
    return new Step(
        stop.index,
        LectureStops.lastShownIndex(stop.note, stop.index, stop.asks, run),
        marks.isEmpty() ? List.of(stop.index) : marks,
        Slide.at(run, stop.index, stop.note, stop.asks),
        Content.Lecture.at(stop.note, stop.asks, stops, run));
  }

  @Override
  public Step atEvent(int index) {
    return Steps.all(run, RunSources.NONE).atEvent(index);
  }

  @Override
  public int firstStepFrom(int index) {
    return (int) steps.stream().filter(stop -> stop.index < index).count();
  }

  @Override
  public OptionalInt stepForJumpTo(int index) {
    return stops.notes().containsKey(index)
        ? OptionalInt.of(firstStepFrom(index))
        : OptionalInt.empty();
  }

  @Override
  public List<Slide> tallestTexts() {
    return Slide.all(stops, run);
  }
}
