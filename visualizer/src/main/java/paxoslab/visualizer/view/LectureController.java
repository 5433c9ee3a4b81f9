package paxoslab.visualizer.view;

import static paxoslab.visualizer.view.widgets.MoveDirection.BACKWARDS;
import static paxoslab.visualizer.view.widgets.MoveDirection.FORWARDS;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.FileErrors;
import paxoslab.trace.StoredIds;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Note;
import paxoslab.visualizer.playback.file.NotePlace;
import paxoslab.visualizer.playback.file.Notes;
import paxoslab.visualizer.steps.Step;
import paxoslab.visualizer.steps.StepCursor;
import paxoslab.visualizer.steps.Steps;
import paxoslab.visualizer.view.start.CourseLectures;
import paxoslab.visualizer.view.widgets.MoveDirection;
import paxoslab.visualizer.view.widgets.Toast;

/**
 * Loads, saves and navigates the lecturer's notes on the open run. Notes are stored beside the
 * trace file, so an unsaved run has none.
 *
 * <p>A note with a text or a question is a <i>stop</i>, where a presentation pauses; a note with
 * neither is a bookmark. A run with stops is a lecture. This class also moves between adjacent
 * lectures of the gallery, the course's collection of recorded runs.
 */
final class LectureController {
  private static final int MAX_ERROR_LINES = 3;
  private static final String NO_FILE = "Notes are kept beside a trace's file; this run has none.";

  private final PlaybackController player;
  private final Toast notice;
  private final Path gallery;
  private final Consumer<Path> openTrace;
  private @Nullable Path file;
  private @Nullable Notes notes;
  private String missingNotesReason = NO_FILE;
  private @Nullable LectureSwitch pendingSwitch;
  LectureStops stops = LectureStops.NONE;

  /** A move to an adjacent lecture, which is remembered until that lecture's file has been read. */
  private record LectureSwitch(Path target, MoveDirection direction) {}

  LectureController(
      PlaybackController player, Toast notice, Path gallery, Consumer<Path> openTrace) {
    this.player = player;
    this.notice = notice;
    this.gallery = gallery;
    this.openTrace = openTrace;
  }

  // ---- notes ----

  /** Loads the notes of a trace, and reports any problem with them. */
  void open(Path trace, StoredIds storedIds) {
    Timeline run = player.run().timeline();
    close();
    file = trace;
    try {
      notes = Notes.of(trace.toAbsolutePath(), run.trace(), storedIds);
      stops = LectureStops.of(notes, run);
      player.useLectureStops(stops);
      notes.warnings(run.trace()).stream()
          .limit(MAX_ERROR_LINES)
          .reduce((a, b) -> a + "\n" + b)
          .ifPresent(notice::show);
    } catch (IOException e) {
      // Showing all errors of a long file would cover the run.
      missingNotesReason =
          String.valueOf(e.getMessage())
              .lines()
              .limit(MAX_ERROR_LINES)
              .collect(Collectors.joining("\n"));
      notice.show(missingNotesReason);
    }
  }

  void close() {
    file = null;
    notes = null;
    missingNotesReason = NO_FILE;
    stops = LectureStops.NONE;
  }

  /** The notes to edit. If none can be saved, reports why and returns null. */
  @Nullable Notes editableNotes() {
    if (notes == null) {
      notice.show(missingNotesReason);
    }
    return notes;
  }

  /**
   * Saves the note on the event with the given id, or removes it if {@code note} is null. Reports
   * any failure.
   */
  void saveNote(int event, @Nullable Note note) {
    if (notes == null) {
      return;
    }
    Timeline run = player.run().timeline();
    try {
      notes.put(event, note);
    } catch (IOException e) {
      notice.show("the note can't be kept in " + notes.file() + ": " + FileErrors.describe(e));
    } finally {
      stops = LectureStops.of(notes, run);
      if (player.isLecture()) {
        player.useLectureStops(stops);
      }
    }
  }

  /**
   * Saves the note on a picture, or removes it if {@code note} is null. A note without words is a
   * bookmark on its event. Reports any failure.
   */
  void saveAnnotation(NotePlace place, @Nullable Note note) {
    if (notes == null) {
      return;
    }
    StepCursor cursor = player.cursor();
    OptionalInt plainSlide =
        cursor.isOnStep() ? cursor.steps().plainNumber(cursor.number()) : OptionalInt.empty();
    boolean isBookmark = note != null && note.isBookmark();
    Note bookmark = new Note("");
    try {
      notes.annotate(place, isBookmark ? null : note);
      if (bookmark.equals(Objects.requireNonNullElse(notes.ownNote(place.event()), bookmark))) {
        notes.put(place.event(), isBookmark ? bookmark : null);
      }
    } catch (IOException e) {
      notice.show("the note can't be kept in " + notes.file() + ": " + FileErrors.describe(e));
    }
    stops = LectureStops.of(notes, player.run().timeline());
    player.useLectureStops(stops);
    Steps slides = player.cursor().steps();
    IntStream samePicture =
        IntStream.range(0, slides.size())
            .filter(
                number -> plainSlide.isPresent() && slides.plainNumber(number).equals(plainSlide));
    IntStream.concat(slides.slideOf(place).stream(), samePicture)
        .findFirst()
        .ifPresent(player::goToStep);
  }

  /** A copy of the notes, with those written since the run was opened; null if it has no file. */
  @Nullable Notes copyOfNotes() {
    return notes == null ? null : notes.copy();
  }

  /** The note on the current event or picture, or null. */
  @Nullable Note currentNote() {
    Note annotation =
        stops.annotations().isEmpty() ? null : stops.annotations().get(player.notePlace());
    return annotation == null ? stops.withBookmarks().get(player.index()) : annotation;
  }

  /** Goes to the next event with a note, or to the one before. */
  void goToAdjacentNote(MoveDirection direction) {
    Integer next =
        direction.isForwards()
            ? stops.notedEvents().higher(player.index())
            : stops.notedEvents().lower(player.index());
    if (next != null) {
      player.goTo(next);
    }
  }

  // ---- stops ----

  boolean hasNoStops() {
    return stops.notes().isEmpty();
  }

  /** Opens the next or the previous run of the course, if this run is part of one. */
  void openAdjacent(MoveDirection direction) {
    adjacent(direction)
        .ifPresent(path -> {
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
  boolean goToInitialStep(boolean isPresenting) {
    MoveDirection arrival =
        pendingSwitch != null && pendingSwitch.target.equals(file) ? pendingSwitch.direction : null;
    pendingSwitch = null;
    if (arrival == BACKWARDS) {
      player.goToEnd();
    } else if (arrival == FORWARDS || isPresenting || !hasNoStops()) {
      player.goToStart();
    }
    return arrival != null;
  }

  /** The next or the previous run of the course, if this run is part of one. */
  Optional<Path> adjacent(MoveDirection direction) {
    return file == null ? Optional.empty() : CourseLectures.adjacent(file, gallery, direction);
  }

  /** True if the run is a lecture and its last step is shown. */
  boolean isAtLastStep() {
    return !hasNoStops() && player.isAtEnd();
  }

  /** Reveals the answer, if a question is open and has a choice with this number. */
  void chooseAnswer(int number) {
    Step step = player.cursor().current();
    if (step.asks() && number <= step.text().boxes().size()) {
      player.step(FORWARDS);
    }
  }
}
