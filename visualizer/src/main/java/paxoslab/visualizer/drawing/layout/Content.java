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
import paxoslab.visualizer.playback.selection.EventSelection;
import paxoslab.visualizer.playback.selection.VerdictEvents;
import paxoslab.visualizer.playback.state.ShardHistory;

/**
 * The part of a run that a diagram shows, and the style in which it is shown. Events are given by
 * index. The <i>proof</i> of a violation is the list of numbered events that demonstrate it.
 */
public sealed interface Content {

  /** The proof of a violation if the event is one of its steps, and otherwise the whole run. */
  static Content around(int index, Timeline run) {
    Finding violation = Evidence.violationToShow(run, index).orElse(null);
    // For a missed deadline, the event that the report names may be long before the end.
    boolean isPartOfProof =
        violation != null
            && (run.eventOf(violation) == index
                || violation.at() == index
                || Evidence.of(violation, run).numbers().containsKey(index));
    return isPartOfProof ? Run.PROOF : Run.WHOLE;
  }

  /** The events to draw; null if the diagram selects them. */
  default @Nullable BitSet events() {
    return null;
  }

  /** The events to number, in order; null for the steps of the violation's proof. */
  default @Nullable List<Integer> marks() {
    return null;
  }

  /** True if the ring replaces the lanes. */
  default boolean isRing() {
    return this == Run.CHAPTER || this instanceof Ring;
  }

  /** True while the audience is asked what happens next, so that violations must be hidden. */
  default boolean asks() {
    return false;
  }

  /** True for the slide that states a violation, unlike the steps that lead to it. */
  default boolean isVerdict() {
    return this instanceof Excerpt excerpt && excerpt.verdict() != null;
  }

  /** True for the proof of a wrong result, which has the operations and no messages. */
  default boolean isOfResults() {
    return false;
  }

  /** A run's events that have an effect. Those after the current one are faint. */
  enum Run implements Content {
    WHOLE,
    /** The overview, which replaces the lanes. */
    OVERVIEW,
    /** The ring at the end of a chapter, which replaces the lanes. */
    CHAPTER,
    /** Only the events that prove the run's violation. */
    PROOF
  }

  /**
   * Some events, drawn as in a {@link Run}.
   *
   * @param verdict the proof of a violation, if the excerpt is that; otherwise null
   */
  record Excerpt(BitSet events, @Nullable VerdictEvents verdict) implements Content {
    public Excerpt(BitSet events) {
      this(events, /* verdict= */ null);
    }

    @Override
    public boolean isOfResults() {
      return verdict != null && verdict.isOfResults();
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

    /** The lecture while no note is shown. */
    public static Lecture withoutNote(LectureStops stops, Timeline run) {
      return at(/* note= */ null, /* asks= */ false, stops, run);
    }

    /**
     * The lecture at a note.
     *
     * @param note the current note; null if there is none
     * @param asks true while the note's question is unanswered
     */
    public static Lecture at(@Nullable Note note, boolean asks, LectureStops stops, Timeline run) {
      Set<Integer> cited = Evidence.discussedEvents(stops, run);
      int last = run.lastOfStep(Collections.max(cited));
      BitSet events = EventSelection.of(run).forLecture(cited, last, MAX_COLUMNS);
      if (ShardHistory.of(run).isEmpty()) {
        // Without its arrival, a slide's message would seem to be in flight on all later slides.
        events.or(
            run.arrows()
                .events(arrow ->
                    cited.contains(arrow.start()) && !arrow.copy() && arrow.end() <= last));
      }
      if (note == null || (note.marks().isEmpty() && stops.hasViolation(note, run))) {
        return new Lecture(events, cited, /* marks= */ null, /* numbered= */ true, asks);
      }
      return new Lecture(
          events, cited, LectureStops.markedEvents(note, run), note.labelsMarks(), asks);
    }

    /** A copy without numbers and without a question mark. */
    public Lecture unmarked() {
      return new Lecture(events, cited, List.of(), numbered, /* asks= */ false);
    }
  }

  /** A step of a run without notes. It adds a layer to those of the earlier steps. */
  sealed interface Stepwise extends Content {
    Layer current();

    /** The places up to this step at which messages are left out. */
    List<Gap> gaps();

    /** The Paxos instance of the table; -1 for the latest. */
    int instance();
  }

  /**
   * A step of a failing run. It shows what leads to the violation, with the later events hidden.
   *
   * @param verdict the event at which that diagram is complete
   * @param last the last event that is revealed; -1 for none
   */
  record Reveal(int verdict, int last, List<Gap> gaps, Layer earlier, Layer current, int instance)
      implements Stepwise {}

  /**
   * A step or event outside a violation's diagram. A page of ballots has several steps, each of
   * which is drawn over the earlier ones. Any other page has one step and its causes.
   *
   * @param axis the places of all events of the page
   * @param rows the nodes that have a lane
   * @param log the columns of the logs; null on a page of ballots, which shows its own instance
   * @param firstEvent the page's first event. On a page of ballots, an earlier message comes from
   *     the edge
   * @param numbers by event, its number in the violation's proof
   */
  record Replay(
      Axis axis,
      PageRows rows,
      @Nullable LogColumns log,
      int firstEvent,
      List<Gap> gaps,
      Layer earlier,
      Layer current,
      Map<Integer, Integer> numbers,
      int instance)
      implements Stepwise {
    @Override
    public BitSet events() {
      return earlier.and(current).eventsFrom(firstEvent);
    }
  }

  /**
   * A moment of the cluster view, which replaces the lanes.
   *
   * @param micros the virtual time, which says how far the messages have come
   * @param marks the sends of the messages to draw; empty for those that are in flight
   */
  record Ring(double micros, List<Integer> marks, boolean asks) implements Content {}

  /** A run in which the user chooses the fate of messages. */
  record WhatIf(BitSet events, @Nullable List<Integer> marks, WhatIfLayout layout)
      implements Content {}
}
