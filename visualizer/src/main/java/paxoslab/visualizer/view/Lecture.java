package paxoslab.visualizer.view;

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
import paxoslab.visualizer.view.widgets.Notice;

/**
 * Manages the notes of the open run, which has none without a file. Notes with a text or a question
 * are the lecture's stops, and a question waits for an answer.
 */
final class Lecture {
  private static final int MAX_ERROR_LINES = 3;
  private static final String NO_FILE = "Notes are kept beside a trace's file; this run has none.";

  private final PlaybackController player;
  private final Notice notice;
  private final Path gallery;
  private final Consumer<Path> opener;
  private @Nullable Path file;
  private @Nullable Notes notes;
  private String whyNone = NO_FILE;
  private @Nullable Turn turn;
  LectureStops stops = LectureStops.NONE;

  /** A move to an adjacent run, which is being opened. */
  private record Turn(Path to, boolean forwards) {}

  Lecture(PlaybackController player, Notice notice, Path gallery, Consumer<Path> opener) {
    this.player = player;
    this.notice = notice;
    this.gallery = gallery;
    this.opener = opener;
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
      whyNone =
          String.valueOf(e.getMessage())
              .lines()
              .limit(MAX_ERROR_LINES)
              .collect(Collectors.joining("\n"));
      notice.say(whyNone);
    }
  }

  void close() {
    file = null;
    notes = null;
    whyNone = NO_FILE;
    stops = LectureStops.NONE;
  }

  /** The notes to edit. If none can be saved, reports why and returns null. */
  @Nullable Notes forWriting() {
    if (notes == null) {
      notice.say(whyNone);
    }
    return notes;
  }

  /** Saves or removes a note, and reports any failure. */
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

  /** The note on the present event, or null. */
  @Nullable Note note() {
    return stops.noted().get(player.index());
  }

  /** Goes to the next event with a note, or to the one before. */
  void nextNote(boolean forwards) {
    Integer next =
        forwards ? stops.noted().higherKey(player.index()) : stops.noted().lowerKey(player.index());
    if (next != null) {
      player.goTo(next);
    }
  }

  // ---- stops ----

  boolean isEmpty() {
    return stops.notes().isEmpty();
  }

  /** Opens the next or the previous run of the course, if this run is part of one. */
  void turn(boolean forwards) {
    Optional<Path> run = forwards ? next() : previous();
    run.ifPresent(
        path -> {
          turn = new Turn(path, forwards);
          opener.accept(path);
        });
  }

  /**
   * Goes to the first step of a lecture or a presented run that was just opened, or to the last if
   * the lecturer came back to it.
   *
   * @return true if the lecturer came from an adjacent run
   */
  boolean begin(boolean presents) {
    Turn by = turn != null && turn.to.equals(file) ? turn : null;
    turn = null;
    if (by != null || presents || !isEmpty()) {
      player.toEnd(by != null && !by.forwards);
    }
    return by != null;
  }

  Optional<Path> previous() {
    return file == null ? Optional.empty() : Chapters.before(file, gallery);
  }

  /** The run that follows this one in the course, if it is part of one. */
  Optional<Path> next() {
    return file == null ? Optional.empty() : Chapters.after(file, gallery);
  }

  /** True where no stop and no answer follows. */
  boolean ends() {
    return !isEmpty() && player.isAtEnd();
  }

  /** Reveals the answer, if the open question has such a choice. */
  void choose(int number) {
    Step step = player.cursor().current();
    if (step.asks() && number <= step.text().boxes().size()) {
      player.step(true);
    }
  }
}
