package paxoslab.visualizer.steps;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalInt;
import paxoslab.trace.Finding;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Slide;
import paxoslab.visualizer.playback.source.RunSources;

/** The steps of a run, numbered from 0. There is at least one, and each is built on request. */
public sealed interface Steps permits LectureSteps, ReplaySteps {
  /**
   * The lecture if the run has notes, else the story of its violation, else its distinct episodes.
   */
  static Steps of(Timeline run, LectureStops stops, RunSources code) {
    if (!stops.notes().isEmpty()) {
      return new LectureSteps(run, stops);
    }
    Finding violation = run.size() == 0 ? null : Findings.main(run.trace()).orElse(null);
    return run.cached(
        List.of(ReplaySteps.class, code),
        () ->
            violation == null
                ? new ReplaySteps(run, RunDigest.of(ActionGroup.actionsOf(run), run), code)
                : new ReplaySteps(run, new FailureStory(violation, run), code));
  }

  /** The steps of the whole run, whatever its notes say. */
  static Steps all(Timeline run, RunSources code) {
    return run.cached(
        List.of(Steps.class, code), () -> new ReplaySteps(run, ActionGroup.actionsOf(run), code));
  }

  int size();

  Step get(int number);

  /** The {@link Step#index} of a step. It may fall where the next instance begins. */
  int index(int number);

  /** A single event, among the steps around it; or the violation that is detected there. */
  Step atEvent(int index);

  /** A single event after which a class guesses the next, so that it reveals no violation. */
  Step quizAt(int index);

  /**
   * The number of the first step at or after an event, in its instance; the size if there is none.
   */
  int following(int index);

  /** The number of the step that a jump to an event shows; empty to show just the event. */
  OptionalInt landing(int index);

  /** The Paxos instances that the steps follow in turn, by their first step; -1 is none. */
  default NavigableMap<Integer, Integer> instances() {
    return Collections.emptyNavigableMap();
  }

  /** The instance that a step follows, or -1. */
  default int instance(int number) {
    Map.Entry<Integer, Integer> begun = instances().floorEntry(number);
    return begun == null ? -1 : begun.getValue();
  }

  /** Texts that need as much room as any other, so that the diagram needn't move. */
  List<Slide> tallestTexts();

  default boolean isLecture() {
    return this instanceof LectureSteps;
  }

  /** A step's place in the list, such as {@code instance 3 · step 20 of 95}. */
  default String place(int number) {
    String step = "step %d of %d".formatted(number + 1, size());
    return instance(number) < 0 ? step : "instance " + instance(number) + " · " + step;
  }
}
