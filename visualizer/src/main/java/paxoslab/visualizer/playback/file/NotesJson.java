package paxoslab.visualizer.playback.file;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import paxoslab.report.ResultsFile;
import paxoslab.util.files.WholeFile;

/** The JSON structure of a notes file, for writing it. Null fields are omitted. */
record NotesJson(
    String format,
    int version,
    @Nullable Boolean lecture,
    List<JsonObject> notes,
    @Nullable List<String> anchors) {
  static final String FORMAT = "paxoslab-notes";
  static final int VERSION = 2;

  /** The version without annotations, which the shipped lectures don't need. */
  static final int FIRST_VERSION = 1;

  static NotesJson shipped(Map<Integer, Note> notes) {
    return new NotesJson(
        FORMAT, FIRST_VERSION, /* lecture= */ true, toJson(notes), /* anchors= */ null);
  }

  static NotesJson own(
      Map<Integer, Note> notes, Map<NotePlace, Note> annotations, List<String> anchors) {
    List<JsonObject> json = toJson(notes);
    annotations.forEach((place, note) -> json.add(place.toJson(note)));
    return new NotesJson(
        FORMAT, VERSION, /* lecture= */ null, json, anchors.isEmpty() ? null : anchors);
  }

  private static List<JsonObject> toJson(Map<Integer, Note> notes) {
    List<JsonObject> json = new ArrayList<>();
    notes.forEach((event, note) -> json.add(note.toJson(event)));
    return json;
  }

  void write(Path file) throws IOException {
    WholeFile.write(file, ResultsFile.GSON.toJson(this) + "\n");
  }
}
