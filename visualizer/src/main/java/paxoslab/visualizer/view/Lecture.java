package paxoslab.visualizer.view;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.FileTrouble;
import paxoslab.visualizer.playback.Notes;
import paxoslab.visualizer.playback.Notes.Note;
import paxoslab.visualizer.playback.Stops;
import paxoslab.visualizer.playback.Timeline;

/**
 * The notes on the run that is open; without a file there are none. Those that say something are
 * the lecture's stops, and the questions there wait for somebody's guess.
 */
final class Lecture {
  private static final int FEW = 3;
  private static final String NO_FILE = "Notes are kept beside a trace's file; this run has none.";

  private final IntConsumer goTo;
  private final Runnable changed;
  private @Nullable Notes notes;
  private String whyNone = NO_FILE;
  private Stops stops = Stops.NONE;
  private final Set<Integer> answered = new HashSet<>();
  private int index;

  Lecture(IntConsumer goTo, Runnable changed) {
    this.goTo = goTo;
    this.changed = changed;
  }

  // ---- notes ----

  /** Opens the notes on a run; tells what is wrong with them, if anything is. */
  Optional<String> open(Path trace, Timeline run) {
    close();
    try {
      notes = Notes.of(trace.toAbsolutePath());
      stops = Stops.of(notes, run);
      return notes.doubts(run.trace()).stream().findFirst();
    } catch (IOException e) {
      // All mistakes in a long file would cover the run.
      whyNone = String.valueOf(e.getMessage()).lines().limit(FEW).collect(Collectors.joining("\n"));
      return Optional.of(whyNone);
    }
  }

  void close() {
    notes = null;
    whyNone = NO_FILE;
    stops = Stops.NONE;
    answered.clear();
  }

  /** Why no note can be kept; empty if one can. */
  String whyNone() {
    return notes == null ? whyNone : "";
  }

  /** The lecturer's own note on the event with this id, or null. */
  @Nullable Note own(int event) {
    return notes == null ? null : notes.own(event);
  }

  /** Keeps a note, or removes it; tells why that can't be done, if it can't. */
  Optional<String> put(int event, @Nullable Note note, Timeline run) {
    if (notes == null) {
      return Optional.empty();
    }
    try {
      notes.put(event, note);
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(
          "the note can't be kept in " + notes.file() + ": " + FileTrouble.inWords(e));
    } finally {
      stops = Stops.of(notes, run);
      answered.remove(run.indexOf(event));
    }
  }

  /** The indexes of the events with a note. */
  Set<Integer> noted() {
    return stops.noted().keySet();
  }

  /** The note on the present event, or null. */
  @Nullable Note note() {
    return stops.noted().get(index);
  }

  /** Goes to the next event with a note, or to the one before. */
  void nextNote(boolean forwards) {
    Integer next = forwards ? stops.noted().higherKey(index) : stops.noted().lowerKey(index);
    if (next != null) {
      goTo.accept(next);
    }
  }

  // ---- stops ----

  void moved(int newIndex) {
    index = newIndex;
  }

  boolean isEmpty() {
    return stops.notes().isEmpty();
  }

  /** The stop at the present event; null between two of them. */
  @Nullable Note here() {
    return stops.notes().get(index);
  }

  /** True while the question at the present event waits for an answer. */
  boolean waits() {
    Note note = here();
    return note != null && !note.ask().isEmpty() && !answered.contains(index);
  }

  Stops all() {
    return stops;
  }

  /** The places of the stops, in order. */
  List<Integer> stops() {
    return List.copyOf(stops.notes().keySet());
  }

  /**
   * Goes on: first to the answer that is waited for, then to the next stop; or back.
   *
   * @param atEnd what to do after the last stop
   */
  void walk(boolean forwards, Runnable atEnd) {
    Integer next = forwards ? stops.notes().higherKey(index) : stops.notes().lowerKey(index);
    if (forwards && waits()) {
      answer();
    } else if (next != null) {
      goTo.accept(next);
    } else if (forwards) {
      atEnd.run();
    }
  }

  /** True where no stop and no answer follows. */
  boolean ends() {
    return !isEmpty() && index >= stops.notes().lastKey() && !waits();
  }

  void choose(int number) {
    Note note = here();
    if (note != null && waits() && number <= note.choices().size()) {
      answer();
    }
  }

  private void answer() {
    answered.add(index);
    changed.run();
  }
}
