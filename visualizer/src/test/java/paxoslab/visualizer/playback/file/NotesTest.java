package paxoslab.visualizer.playback.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.trace.Trace;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.sample.Samples;

class NotesTest {
  @TempDir private Path directory;

  private Path trace() {
    return directory.resolve("run.jsonl");
  }

  @Test
  void savedNotesAreReadWhenTheTraceIsReopened() throws IOException {
    Notes notes = Notes.of(trace());
    Note asked =
        new Note("p1 waits", "who promised \"5\"?", List.of("p0", "p1"), 2, "it did itself");
    notes.put(12, asked);
    notes.put(3, new Note(""));
    Notes reopened = Notes.of(trace());
    assertThat(reopened.all().keySet()).containsExactly(3, 12);
    assertThat(reopened.all().get(12)).isEqualTo(asked);
    assertThat(reopened.all().get(3)).isEqualTo(new Note(""));
    assertThat(reopened.all().get(4)).isNull();
    assertThat(reopened.file()).hasFileName("run.jsonl.notes.json");
  }

  @Test
  void aViewHoldsUntilAnotherNoteChoosesOne() throws IOException {
    Timeline run = new Timeline(Samples.brokenPromise());
    Notes notes = Notes.of(trace());
    notes.put(
        2,
        new Note(
            "a",
            "",
            List.of(),
            0,
            List.of(),
            "",
            List.of(),
            Note.View.CLUSTER,
            null,
            List.of(),
            null));
    notes.put(4, new Note("b"));
    notes.put(
        6,
        new Note(
            "c",
            "",
            List.of(),
            0,
            List.of(),
            "",
            List.of(),
            Note.View.DIAGRAM,
            null,
            List.of(),
            null));
    LectureStops stops = LectureStops.of(Notes.of(trace()), run);

    assertThat(Stream.of(0, 2, 4, 6, 7).map(stops::view))
        .containsExactly(
            Note.View.CLUSTER,
            Note.View.CLUSTER,
            Note.View.CLUSTER,
            Note.View.DIAGRAM,
            Note.View.DIAGRAM);
    assertThat(LectureStops.NONE.view(0)).isEqualTo(Note.View.DIAGRAM);
  }

  @Test
  void anUnknownViewIsAnErrorThatNamesTheKnownOnes() throws IOException {
    Files.writeString(
        directory.resolve("run.jsonl.notes.json"),
        "{\"notes\": [{\"event\": 1, \"view\": \"ring\"}]}");

    assertThatThrownBy(() -> Notes.of(trace()))
        .hasMessageContainingAll("ring", "cluster", "diagram");
  }

  @Test
  void removingTheLastNoteDeletesTheFile() throws IOException {
    Notes notes = Notes.of(trace());
    notes.put(3, new Note("x"));
    assertThat(notes.file()).exists();
    notes.put(3, null);
    assertThat(notes.file()).doesNotExist();
  }

  @Test
  void ownNotesDoNotModifyTheShippedFile() throws IOException {
    String lecture =
        "{\"format\":\"paxoslab-notes\",\"version\":1,\"lecture\":true,\"notes\":["
            + "{\"event\":3,\"text\":\"p0 asks.\",\"ask\":\"Why?\",\"answer\":\"It must.\"}]}";
    Path file = Files.writeString(directory.resolve("run.jsonl.notes.json"), lecture);
    Notes notes = Notes.of(trace());
    assertThat(notes.ownNote(3)).isNull();

    notes.put(3, new Note("Wait for questions."));
    notes.put(5, new Note("Mine."));

    assertThat(file).hasContent(lecture);
    Notes reopened = Notes.of(trace());
    assertThat(reopened.all().get(3))
        .isEqualTo(new Note("p0 asks. Wait for questions.", "Why?", List.of(), 0, "It must."));
    assertThat(reopened.ownNote(3)).isEqualTo(new Note("Wait for questions."));
    assertThat(reopened.all().keySet()).containsExactly(3, 5);

    reopened.put(3, null);
    reopened.put(5, null);
    assertThat(Notes.of(trace()).all().get(3))
        .isEqualTo(new Note("p0 asks.", "Why?", List.of(), 0, "It must."));
    assertThat(reopened.file()).doesNotExist();
  }

  @Test
  void allGalleryNotesCountAsShipped() throws IOException {
    Path gallery = Path.of(System.getProperty("lab.root"), "docs/gallery");
    try (Stream<Path> files = Files.list(gallery)) {
      List<Path> traces = files.filter(file -> file.toString().endsWith(".jsonl")).toList();
      assertThat(traces).isNotEmpty();
      for (Path trace : traces) {
        assertThat(Notes.of(trace).file()).asString().endsWith(".own-notes.json");
      }
    }
  }

  /** A note whose fields must all be preserved. */
  private static final String WRITTEN =
      """
      {
        "notes": [
          {"event": 3, "text": "für alle"},
          {"event": 7, "ask": "Who?", "choices": ["p0", "p1"], "right": 2, "marks": [3]}
        ]
      }
      """;

  private Path write(String text, Charset charset) throws IOException {
    return Files.write(directory.resolve("run.jsonl.notes.json"), text.getBytes(charset));
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16", "x-UTF-16LE-BOM", "windows-1252"})
  void notesAreReadInCommonEditorEncodings(String charset) throws IOException {
    Path file = write(WRITTEN, Charset.forName(charset));
    Notes notes = Notes.of(trace());
    assertThat(notes.all().get(3)).isEqualTo(new Note("für alle"));
    assertThat(notes.all().get(7))
        .isEqualTo(
            new Note(
                "",
                "Who?",
                List.of("p0", "p1"),
                2,
                List.of(),
                "",
                List.of(3),
                null,
                null,
                List.of(),
                null));
    assertThat(notes.warnings(Samples.brokenPromise())).isEmpty();
  }

  @Test
  void notesOfEarlierReleasesStillOpen() throws IOException {
    write(
        """
        {"format": "paxoslab-notes", "version": 1, "notes": [
          {"event": 3, "text": ""},
          {"event": 5, "text": "x", "ask": "Who?", "choices": ["p0"], "right": 0}]}
        """,
        StandardCharsets.UTF_8);
    assertThat(Notes.of(trace()).all().get(3)).isEqualTo(new Note(""));
    assertThat(Notes.of(trace()).all().get(5))
        .isEqualTo(new Note("x", "Who?", List.of("p0"), 0, ""));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "event": 7 | "Event": 7     | 4:6: a note has no field Event; did you mean event?
          "event": 7 | "event": "end" | 4:6: event is "end"; use the number of an event,
          "event": 7 | "event": 3     | 4:6: event 3 has two notes; make them one
          "marks"    | "arrows"       | 4:70: a note has no field arrows; there are answer, ask,
          "right": 2 | "right": 3     | 4:58: right is 3, and there is no such choice; count
          "right": 2 | "why": ["","",""] | 4:58: why has 3 entries for 2 choices; give one
          alle"},    | alle"}         | 4:5: this is not JSON; look for a comma or quote before
          [3]        | [3, "x"]       | 4:70: marks is "x"; use the number of an event
          {"event"   | 7, {"event"    | 2:3: a note is not an object
          "notes"    | "note"         | 2:3: the file has no field note; did you mean notes?
          "notes"    | "version":3,"notes" | 2:3: version is 3, and this version of Paxos Lab reads 2; update
          "notes"    | "format":"x","notes" | 2:3: format is "x"; write paxoslab-notes
          """)
  void anInvalidFileIsReportedWithPositionAndRemedyAndNotOverwritten(
      String right, String wrong, String message) throws IOException {
    String text = WRITTEN.replace(right, wrong);
    Path file = write(text, StandardCharsets.UTF_8);
    assertThatThrownBy(() -> Notes.of(trace()))
        .isInstanceOf(IOException.class)
        .hasMessageContaining(file + ":" + message);
    assertThat(file).hasContent(text);
  }

  @Test
  void notesOnMissingEventsCauseWarnings() throws IOException {
    Path file =
        write(WRITTEN.replace("7", "700").replace("[3]", "[3, 80]"), StandardCharsets.UTF_8);
    assertThat(Notes.of(trace()).warnings(Samples.brokenPromise()))
        .containsExactly(
            file + ":4: marks event 80, but the run ends with 28",
            file + ":4: has a note on event 700, but the run ends with 28");
  }

  @Test
  void theDocumentedExampleIsValidForItsRun() throws IOException {
    Path root = Path.of(System.getProperty("lab.root"));
    Matcher example =
        Pattern.compile("(?s)```json\n(.*?)```")
            .matcher(Files.readString(root.resolve("docs/instructor/own-runs.md")));
    assertThat(example.find()).isTrue();
    write(example.group(1), StandardCharsets.UTF_8);
    Notes notes = Notes.of(trace());
    Trace run = TraceFile.open(root.resolve("docs/gallery/03-why-promises.jsonl")).trace();
    assertThat(notes.warnings(run)).isEmpty();
    assertThat(notes.all().keySet()).containsExactly(30, 41, 62);
    assertThat(notes.all().get(41).right()).isEqualTo(2);
    assertThat(notes.all().get(62).marks()).containsExactly(30, 42);
  }

  @Test
  void editedQuestionKeepsItsChoicesAndMarks() {
    Note note =
        new Note(
            "",
            "Woh?",
            List.of("p0", "p1"),
            2,
            List.of(),
            "",
            List.of(3),
            null,
            null,
            List.of(),
            null);

    assertThat(note.withWording("", "Who?", "p1"))
        .isEqualTo(
            new Note(
                "",
                "Who?",
                List.of("p0", "p1"),
                2,
                List.of(),
                "p1",
                List.of(3),
                null,
                null,
                List.of(),
                null));
    assertThat(note.withWording("Look.", "", ""))
        .isEqualTo(
            new Note(
                "Look.", "", List.of(), 0, List.of(), "", List.of(3), null, null, List.of(), null));
  }
}
