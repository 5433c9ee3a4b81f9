package paxoslab.visualizer.playback.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.trace.EditedTraceFile;
import paxoslab.trace.StoredIds;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.sample.Samples;

/** A lecturer's own notes on a lecture that is recorded again. */
class MovedNotesTest {
  @TempDir private Path folder;
  private Path file;

  @BeforeEach
  void writeLecture() throws IOException {
    file = folder.resolve("run.jsonl");
    Notes.writeShipped(folder.resolve("run.jsonl.notes.json"), Map.of());
  }

  /** A run with one event for each letter. */
  private static Trace run(String letters) {
    List<TraceEvent> events = new ArrayList<>();
    for (int id = 0; id < letters.length(); id++) {
      events.add(new TraceEvent.Caption(id, id * 10L, letters.substring(id, id + 1)));
    }
    return new Trace(Samples.brokenPromise().header(), List.of(), events, List.of());
  }

  private Notes on(String letters) throws IOException {
    return Notes.of(file, run(letters));
  }

  private static Note marking(int event) {
    return new Note(
        "mine", "", List.of(), 0, List.of(), "", List.of(event), null, null, List.of(), null);
  }

  @Test
  void notesAndMarksFollowTheirEvents() throws IOException {
    on("aba").put(2, marking(1));

    assertThat(on("xabya").all()).isEqualTo(Map.of(4, marking(2)));
    assertThat(on("xabya").warnings(run("xabya"))).isEmpty();

    on("xabya").put(1, new Note("more"));
    assertThat(on("aba").all()).isEqualTo(Map.of(0, new Note("more"), 2, marking(1)));
  }

  @Test
  void notesFollowTheRenumberingOfATraceWithGaps() throws IOException {
    Notes.writeShipped(
        folder.resolve("run.jsonl.notes.json"), Map.of(2, new Note("deleted"), 4, marking(3)));
    EditedTraceFile.write(file, run("abcde"), event -> event.id() != 0 && event.id() != 2);
    TraceFile edited = TraceFile.open(file);

    Notes notes = Notes.of(file, edited);

    assertThat(notes.all()).isEqualTo(Map.of(2, marking(1)));
    assertThat(notes.warnings(edited.trace())).singleElement().asString().contains("event 2");
  }

  @Test
  void noteOnATraceWithGapsIsSavedWithTheIdsOfItsFile() throws IOException {
    EditedTraceFile.write(file, run("abcde"), event -> event.id() != 0 && event.id() != 2);
    TraceFile edited = TraceFile.open(file);

    Notes.of(file, edited).put(2, marking(1));

    assertThat(Notes.of(file).all()).isEqualTo(Map.of(4, marking(3)));
    assertThat(Notes.of(file, edited).ownNote(2)).isEqualTo(marking(1));
    assertThat(Notes.of(file, edited).warnings(edited.trace())).isEmpty();
  }

  @Test
  void eachEventOfARealRunIsFoundAmongOthersOfItsKind() {
    Trace run = Samples.brokenPromise();
    EventAnchors anchors = new EventAnchors(run, new StoredIds());
    for (TraceEvent event : run.events()) {
      EventAnchors.Anchor here = anchors.anchorOf(event.id()).orElseThrow();
      EventAnchors.Anchor elsewhere =
          new EventAnchors.Anchor(999, 0, here.checksum(), here.position(), here.count());

      assertThat(anchors.find(elsewhere)).contains(here);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"abx", "abxcc", "axc"})
  void noteWithAMissingOrAmbiguousEventCausesAWarningUntilConfirmed(String changed)
      throws IOException {
    on("abc").put(2, marking(1));
    on(changed).put(0, new Note("other"));

    assertThat(on(changed).warnings(run(changed)))
        .singleElement()
        .asString()
        .contains("own-notes.json", "2 (\"mine\")")
        .doesNotContain("other");

    on(changed).put(2, marking(1));
    assertThat(on(changed).warnings(run(changed))).isEmpty();
  }

  @Test
  void aMovedNoteNeverOverwritesAnother() throws IOException {
    on("ab").put(0, new Note("first"));
    on("ab").put(1, new Note("second"));

    assertThat(on("xa").all()).hasSize(2);
    assertThat(on("xa").warnings(run("xa"))).singleElement().asString().contains("first", "second");
  }

  @Test
  void noteWithoutAnAnchorIsShownWithAWarning() throws IOException {
    Files.writeString(on("ab").file(), "{\"notes\": [{\"event\": 1, \"text\": \"old\"}]}");

    assertThat(on("ab").all()).containsOnlyKeys(1);
    assertThat(on("ab").warnings(run("ab"))).singleElement().asString().contains("1 (\"old\")");
  }
}
