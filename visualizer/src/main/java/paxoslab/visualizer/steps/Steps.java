package paxoslab.visualizer.steps;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import paxoslab.trace.Finding;
import paxoslab.visualizer.chapters.Chapter;
import paxoslab.visualizer.chapters.RunChapters;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.NotePlace;
import paxoslab.visualizer.playback.narration.Slide;
import paxoslab.visualizer.playback.source.RunSources;

/**
 * The steps through which a user moves in a run, one per key press. There is at least one, and each
 * is built on request. A {@code number} identifies a step, and an {@code index} an event; both
 * start at 0.
 */
public sealed interface Steps
    permits AnnotatedSteps, ChapterSteps, LectureSteps, ReplaySteps, StepsByChapter {
  /**
   * The slides with which a run is presented: a lecture's, or a long run's chapters. A short run
   * has only its {@linkplain #of steps}. A lecturer's annotations are among them.
   */
  static Steps talk(Timeline run, LectureStops stops, RunSources code) {
    Steps plain =
        stops.notes().isEmpty() && !RunChapters.of(run).isEmpty()
            ? run.cached(List.of(ChapterSteps.class, code), () -> new ChapterSteps(run, code))
            : of(run, stops, code);
    return stops.annotations().isEmpty()
        ? plain
        : new AnnotatedSteps(plain, stops.annotations(), new NotedPictures(run, code));
  }

  /** The steps of the whole run, in the order of its chapters if it has any. */
  static Steps byChapter(Timeline run, RunSources code) {
    return RunChapters.of(run).isEmpty()
        ? all(run, code)
        : run.cached(
            List.of(StepsByChapter.class, code),
            () -> new StepsByChapter((ReplaySteps) all(run, code), RunChapters.of(run)));
  }

  /**
   * Returns the steps of the lecture if the run has notes. Otherwise, a failing run gets the steps
   * that lead to its violation, and a passing run gets all its steps.
   */
  static Steps of(Timeline run, LectureStops stops, RunSources code) {
    if (!stops.notes().isEmpty()) {
      return new LectureSteps(run, stops);
    }
    Finding violation = run.size() == 0 ? null : Findings.mainViolation(run.trace()).orElse(null);
    if (violation == null) {
      return all(run, code);
    }
    return run.cached(
        List.of(ReplaySteps.class, code),
        () -> new ReplaySteps(run, new FailureStory(violation, run), code));
  }

  /** The steps of the whole run, whatever its notes say. */
  static Steps all(Timeline run, RunSources code) {
    return run.cached(List.of(Steps.class, code), () -> new ReplaySteps(run, code));
  }

  int size();

  Step get(int number);

  /**
   * The {@link Step#index} of a step. It may decrease where the steps turn to the next Paxos
   * instance.
   */
  int index(int number);

  /** Shows a single event among the steps around it, or the violation if one is detected there. */
  Step atEvent(int index);

  /**
   * The number of the first step at or after an event, preferably in the event's Paxos instance;
   * {@link #size} if there is none.
   */
  int firstStepFrom(int index);

  /** The number of the step that a jump to an event shows; empty to show just the event. */
  OptionalInt stepForJumpTo(int index);

  /** Maps the first step of each Paxos instance to that instance. Both ascend. */
  default NavigableMap<Integer, Integer> instances() {
    return Collections.emptyNavigableMap();
  }

  /** The instance that a step follows, or -1. */
  default int instance(int number) {
    Map.Entry<Integer, Integer> begun = instances().floorEntry(number);
    return begun == null ? -1 : begun.getValue();
  }

  /**
   * The texts to measure for the header's height, so that the diagram needn't move between steps.
   */
  List<Slide> tallestTexts();

  default boolean isLecture() {
    return this instanceof LectureSteps;
  }

  /** The first steps of the sections in which steps are counted: chapters, or Paxos instances. */
  default NavigableSet<Integer> sectionStarts() {
    return instances().navigableKeySet();
  }

  /** The number of the first step of a step's section; 0 if it is in none. */
  default int startOfSection(int number) {
    return Objects.requireNonNullElse(sectionStarts().floor(number), 0);
  }

  /** The step with which a chapter begins; empty if the chapter has none. */
  default OptionalInt firstStepOf(Chapter chapter) {
    return IntStream.range(1, size())
        .filter(number -> chapter.span().contains(index(number)))
        .findFirst();
  }

  /** A step's number in {@link #all}, if these steps are the same ones in any order. */
  default int numberInWholeRun(int number) {
    return number;
  }

  /** The number of the slide that shows an annotation, after any question; empty if none does. */
  default OptionalInt slideOf(NotePlace place) {
    return OptionalInt.empty();
  }

  /** The number that a slide has without any annotations; empty if one has added it. */
  default OptionalInt plainNumber(int number) {
    return OptionalInt.of(number);
  }

  /**
   * True if an annotation has added this step from the {@linkplain Timeline#unfolded unfolded} run.
   */
  default boolean unfolds(Step step) {
    return false;
  }

  /** The diagram of a step at the level of events. */
  default Content eventDiagram(Step step, Timeline run) {
    // Concurrent instances would hide each other, so their events stay on the pages of the steps.
    boolean isStore = run.isPaxos() && !run.isPaxosAlone();
    boolean isLegible = !isStore && instances().size() < 2;
    return isLegible && !step.isOverview() ? Content.Run.WHOLE : step.diagram();
  }

  private boolean precedesSections(int number) {
    return !sectionStarts().isEmpty() && number < sectionStarts().first();
  }

  /** A step's number within its section, for a list. The overview belongs to none, and has none. */
  default String listLabel(int number) {
    return precedesSections(number) ? "" : String.valueOf(number - startOfSection(number) + 1);
  }

  /** A step's place within its section, or else the run, such as {@code step 2 of 9}. */
  default String describePosition(int number) {
    if (precedesSections(number)) {
      return "overview";
    }
    int start = startOfSection(number);
    int end = Objects.requireNonNullElse(sectionStarts().higher(number), size());
    return "step %d of %d".formatted(number - start + 1, end - start);
  }
}
