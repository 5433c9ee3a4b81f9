package paxoslab.visualizer.gallery;

import com.google.gson.JsonArray;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.UserError;
import paxoslab.config.JsonFile;
import paxoslab.config.JsonFile.Fields;
import paxoslab.intake.DecodedText;
import paxoslab.report.ResultsFile;
import paxoslab.trace.files.WholeFile;
import paxoslab.visualizer.playback.file.Note;

/**
 * The author's description of a gallery run: the test to run, and the notes to show at its events.
 * An {@link EventSelector} identifies each event, so a script still fits a new recording with
 * different event ids.
 *
 * @param lesson the id of the test
 * @param fault the seeded bug to apply; empty for the reference solution
 * @param title the run's title; empty for the test's
 * @param notes the stops of the lecture, in run order
 */
record Script(String lesson, String fault, String title, List<Stop> notes) {

  private static final String WORDS =
      "use a selector such as \"kind=kill node=s0\", or words of the event's sentence";

  /**
   * A stop of the lecture.
   *
   * @param event its event's selector, preceded by those of any earlier events needed to identify
   *     it; empty for the violation, or else the end
   * @param said the note that the class reads there, without its {@link Note#marks}
   * @param marks the selectors of the events that an answer points to
   * @param whatIf the selector of the message whose other fates are recorded; empty for none
   */
  record Stop(List<String> event, Note said, List<String> marks, String whatIf) {
    Stop(List<String> event, Note said, List<String> marks) {
      this(event, said, marks, "");
    }
  }

  /**
   * Reads a script.
   *
   * @throws UserError with one line per error, giving its position and the remedy
   */
  static Script read(Path file) throws IOException {
    String text = DecodedText.of(Files.readAllBytes(file)).text();
    try {
      return JsonFile.read(file.toString(), text, Script::of);
    } catch (IllegalArgumentException e) {
      throw new UserError(String.valueOf(e.getMessage()));
    }
  }

  private static Script of(Fields all) {
    all.with("lesson", "notes").only(Set.of("lesson", "fault", "title", "notes"));
    return new Script(
        text(all, "lesson"),
        text(all, "fault"),
        text(all, "title"),
        all.items("notes", "a note").stream().map(Script::stop).toList());
  }

  private static Stop stop(Fields note) {
    Note said = Note.of(note);
    return new Stop(words(note, "event"), said, words(note, "marks"), text(note, "whatIf"));
  }

  private static List<String> words(Fields note, String name) {
    return note.values(name, WORDS, text -> Optional.of(text).filter(words -> !words.isEmpty()));
  }

  private static String text(Fields fields, String name) {
    return Objects.requireNonNullElse(fields.text(name), "");
  }

  /** Writes a script from the command line, which has no answer choices and points to no events. */
  void write(Path file) throws IOException {
    record Saved(String lesson, @Nullable String fault, @Nullable String title, JsonArray notes) {}
    JsonArray stops = new JsonArray();
    for (Stop stop : notes) {
      stops.add(stop.said.json(stop.event.size() == 1 ? stop.event.get(0) : stop.event));
    }
    Saved all =
        new Saved(lesson, fault.isEmpty() ? null : fault, title.isEmpty() ? null : title, stops);
    WholeFile.write(file, ResultsFile.GSON.toJson(all) + "\n");
  }
}
