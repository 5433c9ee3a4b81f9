package paxoslab.lab;

import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.apache.commons.io.function.Uncheck;
import paxoslab.intake.Intake;
import paxoslab.solution.SolutionException;
import paxoslab.util.TextDecoder;
import paxoslab.util.files.Folders;

/**
 * Describes a lab in which students extend their classes from an earlier lab. It has its own tests,
 * handout and reference, and uses the earlier lab's messages, invariants and stubs.
 *
 * @param earlierLab the folder of the earlier lab
 * @param begunWith a string whose presence in a student's code shows that they have begun this lab
 * @param newClasses the classes of the earlier lab that only this one teaches, such as {@code
 *     api.Snapshot}
 */
public record Continuation(Path earlierLab, String begunWith, List<String> newClasses) {
  /** The file in a lab's folder that declares the continuation. */
  static final String FILE = "continues.properties";

  /**
   * Reads the continuation of the lab in a folder; empty if the lab has its own stubs.
   *
   * @throws SolutionException if the file lacks a line, or the earlier lab isn't there
   */
  public static Optional<Continuation> read(Path folder) {
    if (!Files.isRegularFile(folder.resolve(FILE))) {
      return Optional.empty();
    }
    String displayPath = "%s/%s/%s".formatted(Labs.FOLDER, folder.getFileName(), FILE);
    String lab = setting(folder, "lab").orElse(null);
    String begunWith = setting(folder, "begunWith").orElse(null);
    if (lab == null || begunWith == null) {
      throw new SolutionException(
          displayPath + " needs two lines, \"lab = EARLIER_LAB\" and \"begunWith = CLASS_NAME\"");
    } else if (!Files.isDirectory(folder.resolveSibling(lab).resolve(InstalledLab.API))) {
      throw new SolutionException(
          "%s: there is no lab %s with messages of its own beside this one"
              .formatted(displayPath, lab));
    }
    List<String> brings = List.of(setting(folder, "brings").orElse("").split("\\s+"));
    return Optional.of(new Continuation(folder.resolveSibling(lab), begunWith, brings));
  }

  /** Whether a source's code contains {@code begunWith}. A mention in a comment doesn't count. */
  public boolean isBegunIn(String source) {
    String marker = Intake.tokens(begunWith).strip();
    if (!marker.replace(" ", "").equals(begunWith.replaceAll("\\s", ""))) {
      // The marker itself is a comment, a literal or an import.
      return source.contains(begunWith);
    }
    // A class name must not match a part of a variable's name, such as logSnapshot.
    boolean isClass = newClasses.contains(InstalledLab.API + "." + marker);
    return Intake.tokens(source).contains(isClass ? " " + marker : marker);
  }

  /** The folder of a lab that continues this one and has a solution; else this folder itself. */
  public static Path lastLabFolder(Path folder) {
    String name = folder.getFileName().toString();
    return Uncheck.apply(Folders::entries, folder.resolve("..").normalize()).stream()
        .filter(other -> Files.isRegularFile(other.resolve(FILE)))
        .filter(other -> setting(other, "lab").equals(Optional.of(name)))
        .filter(other -> Files.isDirectory(other.resolve(InstalledLab.REFERENCE)))
        .findFirst()
        .orElse(folder);
  }

  private static Optional<String> setting(Path folder, String key) {
    return readProperty(folder.resolve(FILE), key);
  }

  /** Reads a value from a properties file; empty if the file or key is missing, or it is blank. */
  static Optional<String> readProperty(Path file, String key) {
    if (!Files.isRegularFile(file)) {
      return Optional.empty();
    }
    Properties properties = new Properties();
    Uncheck.run(() -> properties.load(new StringReader(TextDecoder.read(file))));
    return Optional.ofNullable(properties.getProperty(key))
        .map(String::strip)
        .filter(value -> !value.isEmpty());
  }
}
