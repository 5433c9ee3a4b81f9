package paxoslab.visualizer.gallery;

import com.google.gson.JsonArray;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.UserError;
import paxoslab.config.JsonFile;
import paxoslab.config.JsonFile.Fields;
import paxoslab.report.ResultsFile;
import paxoslab.util.TextDecoder;
import paxoslab.util.files.WholeFile;
import paxoslab.visualizer.playback.file.Note;

/**
 * The author's description of a gallery run: the test to run, and the notes to show at its events.
 * An {@link EventSelector} identifies each event, so a script still fits a new recording with
 * different event ids.
 *
 * @param testId the id of the test
 * @param seededBug the seeded bug to apply; empty for the reference solution
 * @param title the run's title; empty for the test's
 * @param stops the stops of the lecture, in run order
 */
record LectureScript(String testId, String seededBug, String title, List<Stop> stops) {

  private static final String SELECTOR_HINT =
      "use a selector such as \"kind=kill node=s0\", or words of the event's sentence";

  /**
   * An event at which the lecture pauses to show a note.
   *
   * @param eventSelectors selectors that are matched one after another; the stop is at the last
   *     one's event. If the list is empty, the stop is at the violation, or else at the end of the
   *     run
   * @param note the note that the audience reads there, without its {@link Note#marks}
   * @param marks the selectors of the events that the answer to the note's question points to
   * @param whatIf the selector of a message for which runs are also recorded in which it is lost,
   *     late or duplicated; empty for none
   */
  record Stop(List<String> eventSelectors, Note note, List<String> marks, String whatIf) {
    Stop(List<String> event, Note note, List<String> marks) {
      this(event, note, marks, "");
    }
  }

  /**
   * Reads a script.
   *
   * @throws UserError with one line per error, giving its position and the remedy
   */
  static LectureScript read(Path file) throws IOException {
    String text = TextDecoder.read(file);
    try {
      return JsonFile.read(file.toString(), text, LectureScript::parse);
    } catch (IllegalArgumentException e) {
      throw new UserError(String.valueOf(e.getMessage()));
    }
  }

  private static LectureScript parse(Fields fields) {
    fields.require("lesson", "notes").allowOnly(Set.of("lesson", "fault", "title", "notes"));
    return new LectureScript(
        textOrEmpty(fields, "lesson"),
        textOrEmpty(fields, "fault"),
        textOrEmpty(fields, "title"),
        fields.items("notes", "a note").stream().map(LectureScript::stop).toList());
  }

  private static Stop stop(Fields fields) {
    Note note = Note.parse(fields);
    return new Stop(
        selectors(fields, "event"),
        note,
        selectors(fields, "marks"),
        textOrEmpty(fields, "whatIf"));
  }

  private static List<String> selectors(Fields fields, String name) {
    return fields.values(
        name, SELECTOR_HINT, text -> Optional.of(text).filter(words -> !words.isEmpty()));
  }

  private static String textOrEmpty(Fields fields, String name) {
    return Objects.requireNonNullElse(fields.text(name), "");
  }

  /**
   * Saves a script that was built from command-line options. Those can't specify marks or what-ifs,
   * so neither is written.
   */
  void write(Path file) throws IOException {
    record Saved(String lesson, @Nullable String fault, @Nullable String title, JsonArray notes) {}
    JsonArray json = new JsonArray();
    for (Stop stop : stops) {
      json.add(
          stop.note.toJson(
              stop.eventSelectors.size() == 1
                  ? stop.eventSelectors.getFirst()
                  : stop.eventSelectors));
    }
    Saved saved =
        new Saved(
            testId, seededBug.isEmpty() ? null : seededBug, title.isEmpty() ? null : title, json);
    WholeFile.write(file, ResultsFile.GSON.toJson(saved) + "\n");
  }
}
