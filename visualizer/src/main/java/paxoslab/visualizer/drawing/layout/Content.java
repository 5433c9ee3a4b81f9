package paxoslab.visualizer.drawing.layout;

import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.Finding;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Note;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.selection.Selection;
import paxoslab.visualizer.playback.state.ShardHistory;

/** The part of a run that a diagram shows. Events are given by index. */
public sealed interface Content {

  /** The proof of a violation if the event is one of its steps, and otherwise the whole run. */
  static Content around(int index, Timeline run) {
    Finding found = Evidence.about(run, index).orElse(null);
    // A report's command opens the violating event, which may lie long before a missed deadline.
    boolean proves =
        found != null
            && (run.indexOf(found) == index
                || run.indexOf(found.at()) == index
                || Evidence.of(found, run).numbers().getOrDefault(index, 0) > 0);
    return proves ? Run.PROOF : Run.WHOLE;
  }

  /** The events to draw; null if the diagram selects them. */
  default @Nullable BitSet events() {
    return null;
  }

  /** The events to number, in order; null for the steps of the violation's proof. */
  default @Nullable List<Integer> marks() {
    return null;
  }

  /** True while a class guesses what happens next, so that violations are hidden. */
  default boolean asks() {
    return false;
  }

  /** A run's events that have an effect. Those after the current one are faint. */
  enum Run implements Content {
    WHOLE,
    /** Of a failing run, only the events that prove its violation. */
    PROOF
  }

  /** Some events, drawn as in a {@link Run}. */
  record Excerpt(BitSet events, @Nullable List<Integer> marks) implements Content {
    public Excerpt(BitSet events) {
      this(events, null);
    }
  }

  /**
   * A lecture up to one of its notes. All its events keep their places from note to note.
   *
   * @param cited the events that any of its notes points to
   * @param numbered true if captions explain the marks; otherwise they are only highlighted
   */
  record Lecture(
      BitSet events,
      Set<Integer> cited,
      @Nullable List<Integer> marks,
      boolean numbered,
      boolean asks)
      implements Content {
    /** More columns are too narrow to read from the back of a classroom. */
    private static final int MAX_COLUMNS = 30;

    /** The lecture at a note, or between two notes for null. */
    public static Lecture at(@Nullable Note note, boolean asks, LectureStops stops, Timeline run) {
      Set<Integer> cited = Evidence.topic(stops, run);
      int last = run.lastOfStep(Collections.max(cited));
      BitSet events = Selection.of(run).lecture(cited, last, MAX_COLUMNS);
      if (ShardHistory.of(run).isEmpty()) {
        // Without its arrival, a slide's message would seem to be in flight on all later slides.
        events.or(
            run.arrows().events(a -> cited.contains(a.start()) && !a.copy() && a.end() <= last));
      }
      if (note == null || (note.marks().isEmpty() && stops.hasViolation(note, run))) {
        return new Lecture(events, cited, null, true, asks);
      }
      return new Lecture(events, cited, LectureStops.marks(note, run), note.labelsMarks(), asks);
    }

    /** A copy without numbers and without a question mark. */
    public Lecture unmarked() {
      return new Lecture(events, cited, List.of(), numbered, false);
    }
  }

  /** A step of a run without notes. It adds a layer to those of the earlier steps. */
  sealed interface Stepwise extends Content {
    Layer earlier();

    Layer current();

    /** The Paxos instance of the table; -1 for the latest. */
    int instance();

    /** The same step while a class guesses the next event. */
    Stepwise asking();
  }

  /**
   * A step of a failing run: the diagram of its violation, without all that comes later.
   *
   * @param verdict the event at which that diagram is complete
   * @param last the last event that is revealed; -1 for none
   */
  record Reveal(int verdict, int last, Layer earlier, Layer current, int instance, boolean asks)
      implements Stepwise {
    @Override
    public Reveal asking() {
      return new Reveal(verdict, last, earlier, current, instance, true);
    }
  }

  /**
   * Any other step or event, after the earlier steps of its page.
   *
   * @param axis the places of all events of the page
   * @param lanes the lanes that the page needs
   * @param numbers by event, its number in the violation's proof
   */
  record Replay(
      Axis axis,
      Set<Integer> lanes,
      Layer earlier,
      Layer current,
      Map<Integer, Integer> numbers,
      int instance,
      boolean asks)
      implements Stepwise {
    @Override
    public BitSet events() {
      return earlier.and(current).events();
    }

    @Override
    public Replay asking() {
      return new Replay(axis, lanes, earlier, current, Map.of(), instance, true);
    }
  }

  /** A run in which the user chooses the fate of messages. */
  record WhatIf(BitSet events, @Nullable List<Integer> marks, WhatIfLayout layout)
      implements Content {}
}
