package paxoslab.course.results;

import com.google.gson.JsonParseException;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.util.Optional;
import java.util.function.Predicate;
import paxoslab.course.InstantJson;
import paxoslab.util.files.WholeFile;

/** A hidden JSON file in a results folder, which the grader can do without if it is damaged. */
public record JsonRecord<T>(ResultFolder folder, String name, Class<T> type) {
  /** Empty if the file is missing, or damaged, which the command then reports. */
  public Optional<T> read() throws IOException {
    return read(_ -> true);
  }

  /** As {@link #read()}, with a check for the missing fields, which Gson leaves null. */
  public Optional<T> read(Predicate<T> isComplete) throws IOException {
    Path file = folder.fileToRead(name);
    if (!Files.isRegularFile(file)) {
      return Optional.empty();
    }
    T content;
    try {
      content = InstantJson.GSON.fromJson(Files.readString(file), type);
    } catch (JsonParseException | DateTimeException | CharacterCodingException _) {
      content = null;
    }
    if (content == null || !isComplete.test(content)) {
      folder.userFiles().addDamaged(file);
      return Optional.empty();
    }
    return Optional.of(content);
  }

  public Path path() {
    return folder.root().resolve(name);
  }

  public byte[] bytes(T content) {
    return (InstantJson.GSON.toJson(content) + "\n").getBytes(StandardCharsets.UTF_8);
  }

  public void write(T content) throws IOException {
    WholeFile.writeDurably(path(), bytes(content));
  }
}
