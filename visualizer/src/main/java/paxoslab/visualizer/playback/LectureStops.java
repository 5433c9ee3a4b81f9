package paxoslab.visualizer.playback;

import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.file.Note;
import paxoslab.visualizer.playback.file.NotePlace;
import paxoslab.visualizer.playback.file.Notes;

/**
 * The events at which a lecture pauses. A lecture is a recorded run that is presented as slides,
 * with one stop for each {@link Note} that has a text or a question.
 *
 * @param withBookmarks all notes by event index, including plain bookmarks
 * @param notes the notes that have a text or a question
 * @param annotations the notes on automatic pictures, which make no lecture of a run
 */
public record LectureStops(
    NavigableMap<Integer, Note> withBookmarks,
    NavigableMap<Integer, Note> notes,
    NavigableMap<NotePlace, Note> annotations) {
  public static final LectureStops NONE = new LectureStops(new TreeMap<>(), new TreeMap<>());

  /** Stops without annotations. */
  public LectureStops(
      NavigableMap<Integer, Note> withBookmarks, NavigableMap<Integer, Note> notes) {
    this(withBookmarks, notes, new TreeMap<>());
  }

  /** The events that have any kind of note. */
  public NavigableSet<Integer> notedEvents() {
    NavigableSet<Integer> events = new TreeSet<>(withBookmarks.keySet());
    annotations.keySet().forEach(place -> events.add(place.event()));
    return events;
  }

  /** The place of the first annotation of an event. */
  public Optional<NotePlace> annotationAt(int index) {
    return annotations.keySet().stream().filter(place -> place.event() == index).findFirst();
  }

  /** The stops from the notes that the run was opened with. */
  public static LectureStops of(Timeline run) {
    Notes notes = run.notes();
    return notes == null ? NONE : of(notes, run);
  }

  /** The stops for the notes whose events exist in the run. */
  public static LectureStops of(Notes source, Timeline run) {
    NavigableMap<Integer, Note> byEvent = source.all();
    byEvent.keySet().removeIf(event -> !run.has(event));
    NavigableMap<Integer, Note> withText = new TreeMap<>(byEvent);
    withText.values().removeIf(Note::isBookmark);
    NavigableMap<NotePlace, Note> annotations = source.annotations();
    annotations
        .entrySet()
        .removeIf(entry -> !run.has(entry.getKey().event()) || entry.getValue().isBookmark());
    return new LectureStops(byEvent, withText, annotations);
  }

  /** The events that a note points to, as far as the run has them. */
  public static List<Integer> markedEvents(Note note, Timeline run) {
    return note.marks().stream().filter(run::has).toList();
  }

  /**
   * The index of the last event that the stop at {@code index} shows. Normally this is the stop's
   * own event. Once its question is answered, the stop also shows the node's whole reaction to that
   * event, the events that the answer points to, and the arrival of the node's reply if that is a
   * rejection.
   *
   * @param note the stop's note; null between two stops
   * @param awaitsAnswer true until the answer to the note's question is revealed
   */
  public static int lastShownIndex(
      @Nullable Note note, int index, boolean awaitsAnswer, Timeline run) {
    if (awaitsAnswer || note == null || note.ask().isEmpty()) {
      return index;
    }
    int replyId = run.answer(index).map(TraceEvent::id).orElse(-1);
    Stream<Integer> rejectionArrivals =
        run.arrows().leaving(replyId).filter(Arrow::rejected).map(Arrow::end);
    return Stream.concat(markedEvents(note, run).stream(), rejectionArrivals)
        .reduce(run.lastOfStep(index), Math::max);
  }

  /** The view of the slide at an event. The first note's view also applies before that note. */
  public Note.View view(int index) {
    Note.View view = Note.View.DIAGRAM;
    int until = withBookmarks.isEmpty() ? index : Math.max(index, withBookmarks.firstKey());
    for (Note note : withBookmarks.headMap(until, true).values()) {
      view = Objects.requireNonNullElse(note.view(), view);
    }
    return view;
  }

  /** True if a violation occurs at the note's event. */
  public boolean hasViolation(Note note, Timeline run) {
    return run.findingIndexes().stream().map(notes::get).anyMatch(note::equals);
  }

  /** The note that explains a violation and points to its events, if there is one. */
  public static Optional<Note> noteExplaining(Finding finding, Timeline timeline) {
    return Optional.ofNullable(of(timeline).notes().get(timeline.eventOf(finding)))
        .filter(note -> note.labelsMarks() && !note.marks().isEmpty());
  }
}
