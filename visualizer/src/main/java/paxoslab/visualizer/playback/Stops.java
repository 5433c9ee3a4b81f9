package paxoslab.visualizer.playback;

import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.Finding;
import paxoslab.visualizer.playback.Notes.Note;

/**
 * The places at which a lecture on a run stops.
 *
 * @param noted all notes by the index of their events, mere bookmarks too
 * @param notes those that say something
 */
public record Stops(NavigableMap<Integer, Note> noted, NavigableMap<Integer, Note> notes) {
  public static final Stops NONE = new Stops(new TreeMap<>(), new TreeMap<>());

  /** Those of a run that was opened with notes. */
  public static Stops of(Timeline run) {
    Notes notes = run.notes();
    return notes == null ? NONE : of(notes, run);
  }

  /** The notes whose events the run has. */
  public static Stops of(Notes written, Timeline run) {
    NavigableMap<Integer, Note> noted = new TreeMap<>();
    written.all().forEach((event, note) -> noted.put(run.indexOf(event), note));
    noted.remove(-1);
    NavigableMap<Integer, Note> notes = new TreeMap<>(noted);
    notes.values().removeIf(note -> note.text().isEmpty() && note.ask().isEmpty());
    return new Stops(noted, notes);
  }

  /** The indexes of the events that a note points to. */
  public static List<Integer> marks(Note note, Timeline run) {
    return note.marks().stream().map(run::indexOf).filter(i -> i >= 0).toList();
  }

  /**
   * The last event that a stop shows. Once its question no longer waits, that includes what the
   * peer did then, and what the answer points at; a refusal is seen to arrive.
   */
  public static int shown(@Nullable Note note, int index, boolean waits, Timeline run) {
    if (waits || note == null || note.ask().isEmpty()) {
      return index;
    }
    int replied = run.answer(index).map(reply -> run.indexOf(reply.id())).orElse(-1);
    Stream<Integer> refused = run.arrows().leaving(replied).filter(Arrow::rejected).map(Arrow::end);
    return Stream.concat(marks(note, run).stream(), refused)
        .reduce(run.lastOfStep(index), Math::max);
  }

  /** The indexes of the events that the stops are about, and of those that they number. */
  public Set<Integer> topic(Timeline run) {
    Set<Integer> topic = new TreeSet<>(notes.keySet());
    notes.values().forEach(note -> topic.addAll(marks(note, run)));
    for (Finding finding : run.trace().findings()) {
      Note note = notes.get(run.indexOf(finding));
      if (note != null && note.marks().isEmpty()) {
        topic.addAll(Evidence.of(finding, run).numbers().keySet());
      }
    }
    return topic;
  }

  /** All that a class reads at the stops, before and after each answer. */
  public List<Slide> slides(Timeline run) {
    return notes.keySet().stream()
        .flatMap(i -> Stream.of(true, false).map(waits -> Slide.at(run, i, notes.get(i), waits)))
        .toList();
  }

  /** True if a rule breaks where a note stands. */
  public boolean breaks(Note note, Timeline run) {
    return run.findingIndexes().stream().map(notes::get).anyMatch(note::equals);
  }
}
