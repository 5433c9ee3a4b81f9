package paxoslab.cli.common;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.stream.Stream;
import paxoslab.util.files.OutputFolder;
import paxoslab.util.files.WholeFile;

/**
 * Remembers the state of a student's labs at their last tests, as {@link LabFiles} digests by the
 * labs' names.
 *
 * @param tested each lab when it last ran; the most recent lab comes last
 * @param seen each lab when it last ran, or when {@link DefaultLab} last preferred another
 */
record LabHistory(LinkedHashMap<String, String> tested, LinkedHashMap<String, String> seen) {
  private static final Gson GSON = new Gson();

  static LabHistory read(Path root) throws IOException {
    try {
      LabHistory history = GSON.fromJson(Files.readString(file(root)), LabHistory.class);
      if (history != null && Stream.of(history.tested, history.seen).allMatch(Objects::nonNull)) {
        return history;
      }
    } catch (NoSuchFileException | JsonParseException _) {
      // No lab counts as tested then, and the next tests replace the file.
    }
    return new LabHistory(new LinkedHashMap<>(), new LinkedHashMap<>());
  }

  void write(Path root) throws IOException {
    WholeFile.write(file(root), GSON.toJson(this));
  }

  private static Path file(Path root) {
    return OutputFolder.locate(root).resolve("tested-labs.json");
  }
}
