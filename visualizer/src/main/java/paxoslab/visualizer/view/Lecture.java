package paxoslab.visualizer.view;

import static paxoslab.visualizer.view.widgets.MoveDirection.BACKWARDS;
import static paxoslab.visualizer.view.widgets.MoveDirection.FORWARDS;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.FileErrors;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Note;
import paxoslab.visualizer.playback.file.Notes;
import paxoslab.visualizer.steps.Step;
import paxoslab.visualizer.view.start.Chapters;
import paxoslab.visualizer.view.widgets.MoveDirection;
import paxoslab.visualizer.view.widgets.Notice;

/**
 * Loads, saves and navigates the lecturer's notes on the open run. Notes are stored beside the
 * trace file, so an unsaved run has none.
 *
 * <p>A note with a text or a question is a <i>stop</i>, where a presentation pauses; a note with
 * neither is a bookmark. A run with stops is a lecture. This class also moves between adjacent
 * lectures of the gallery, the course's collection of recorded runs.
 */
final class Lecture {
  private static final int MAX_ERROR_LINES = 3;
  private static final String NO_FILE = "Notes are kept beside a trace's file; this run has none.";

  private final PlaybackController player;
  private final Notice notice;
  private final Path gallery;
  private final Consumer<Path> openTrace;
  private @Nullable Path file;
  private @Nullable Notes notes;
  private String missingNotesReason = NO_FILE;
  private @Nullable LectureSwitch pendingSwitch;
  LectureStops stops = LectureStops.NONE;

  /** A move to an adjacent lecture, which is remembered until that lecture's file has been read. */
  private record LectureSwitch(Path target, MoveDirection direction) {}

  Lecture(PlaybackController player, Notice notice, Path gallery, Consumer<Path> openTrace) {
    this.player = player;
    this.notice = notice;
    this.gallery = gallery;
    this.openTrace = openTrace;
  }

  // ---- notes ----

  /** Loads the notes of a trace, and reports any problem with them. */
  void open(Path trace) {
    Timeline run = player.run().timeline();
    close();
    file = trace;
    try {
      notes = Notes.of(trace.toAbsolutePath(), run.trace());
      stops = LectureStops.of(notes, run);
      player.follow(stops);
      notes.doubts(run.trace()).stream()
          .limit(MAX_ERROR_LINES)
          .reduce((a, b) -> a + "\n" + b)
          .ifPresent(notice::say);
    } catch (IOException e) {
      // Showing all errors of a long file would cover the run.
      missingNotesReason =
          String.valueOf(e.getMessage())
              .lines()
              .limit(MAX_ERROR_LINES)
              .collect(Collectors.joining("\n"));
      notice.say(missingNotesReason);
    }
  }

  void close() {
    file = null;
    notes = null;
    missingNotesReason = NO_FILE;
    stops = LectureStops.NONE;
  }

  /** The notes to edit. If none can be saved, reports why and returns null. */
  @Nullable Notes forWriting() {
    if (notes == null) {
      notice.say(missingNotesReason);
    }
    return notes;
  }

  /**
   * Saves the note on the event with the given id, or removes it if {@code note} is null. Reports
   * any failure.
   */
  void put(int event, @Nullable Note note) {
    if (notes == null) {
      return;
    }
    Timeline run = player.run().timeline();
    try {
      notes.put(event, note);
    } catch (IOException e) {
      notice.say("the note can't be kept in " + notes.file() + ": " + FileErrors.inWords(e));
    } finally {
      stops = LectureStops.of(notes, run);
      if (player.cursor().steps().isLecture()) {
        player.follow(stops);
      }
    }
  }

  /** The note on the current event, or null. */
  @Nullable Note note() {
    return stops.noted().get(player.index());
  }

  /** Goes to the next event with a note, or to the one before. */
  void nextNote(MoveDirection direction) {
    Integer next =
        direction.isForwards()
            ? stops.noted().higherKey(player.index())
            : stops.noted().lowerKey(player.index());
    if (next != null) {
      player.goTo(next);
    }
  }

  // ---- stops ----

  boolean isEmpty() {
    return stops.notes().isEmpty();
  }

  /** Opens the next or the previous run of the course, if this run is part of one. */
  void turn(MoveDirection direction) {
    Optional<Path> run = direction.isForwards() ? next() : previous();
    run.ifPresent(
        path -> {
          pendingSwitch = new LectureSwitch(path, direction);
          openTrace.accept(path);
        });
  }

  /**
   * Positions the playhead in a run that was just opened. If the lecturer paged backwards into the
   * run, it starts at its last step. Otherwise a lecture or a presented run starts at its first
   * step.
   *
   * @return true if the lecturer came from an adjacent run
   */
  boolean begin(boolean isPresenting) {
    MoveDirection arrival =
        pendingSwitch != null && pendingSwitch.target.equals(file) ? pendingSwitch.direction : null;
    pendingSwitch = null;
    if (arrival == BACKWARDS) {
      player.goToEnd();
    } else if (arrival == FORWARDS || isPresenting || !isEmpty()) {
      player.goToStart();
    }
    return arrival != null;
  }

  Optional<Path> previous() {
    return file == null ? Optional.empty() : Chapters.before(file, gallery);
  }

  /** The run that follows this one in the course, if it is part of one. */
  Optional<Path> next() {
    return file == null ? Optional.empty() : Chapters.after(file, gallery);
  }

  /** True if the run is a lecture and its last step is shown. */
  boolean ends() {
    return !isEmpty() && player.isAtEnd();
  }

  /** Reveals the answer, if a question is open and has a choice with this number. */
  void choose(int number) {
    Step step = player.cursor().current();
    if (step.asks() && number <= step.text().boxes().size()) {
      player.step(FORWARDS);
    }
  }
}
