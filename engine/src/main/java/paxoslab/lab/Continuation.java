package paxoslab.lab;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;
import paxoslab.intake.DecodedText;
import paxoslab.intake.Intake;
import paxoslab.solution.SolutionException;

/**
 * Describes a lab in which students extend their classes from an earlier lab. It has its own tests,
 * handout and reference, and uses the earlier lab's messages, invariants and stubs.
 *
 * @param base the folder of the earlier lab
 * @param begunWith a string whose presence in a student's code shows that they have begun this lab
 * @param brings the classes of the earlier lab that only this one teaches, such as {@code
 *     api.Snapshot}
 */
public record Continuation(Path base, String begunWith, List<String> brings) {
  /** The file in a lab's folder that declares the continuation. */
  static final String FILE = "continues.properties";

  /**
   * Reads the continuation of the lab in a folder; empty if the lab has its own stubs.
   *
   * @throws SolutionException if the file lacks a line, or the earlier lab isn't there
   */
  public static Optional<Continuation> of(Path folder) {
    if (!Files.isRegularFile(folder.resolve(FILE))) {
      return Optional.empty();
    }
    String shown = "%s/%s/%s".formatted(Labs.FOLDER, folder.getFileName(), FILE);
    String lab = line(folder, "lab");
    String begunWith = line(folder, "begunWith");
    if (lab.isEmpty() || begunWith.isEmpty()) {
      throw new SolutionException(
          shown + " needs two lines, \"lab = EARLIER_LAB\" and \"begunWith = CLASS_NAME\"");
    } else if (!Files.isDirectory(folder.resolveSibling(lab).resolve(InstalledLab.API))) {
      throw new SolutionException(
          "%s: there is no lab %s with messages of its own beside this one".formatted(shown, lab));
    }
    List<String> brings = List.of(line(folder, "brings").split("\\s+"));
    return Optional.of(new Continuation(folder.resolveSibling(lab), begunWith, brings));
  }

  /** Whether a source's code contains {@code begunWith}. A mention in a comment doesn't count. */
  public boolean isBegunIn(String source) {
    String mark = Intake.tokens(begunWith).strip();
    if (!mark.replace(" ", "").equals(begunWith.replaceAll("\\s", ""))) {
      // The marker itself is a comment, a literal or an import.
      return source.contains(begunWith);
    }
    // A class name must not match a part of a variable's name, such as logSnapshot.
    boolean isClass = brings.contains(InstalledLab.API + "." + mark);
    return Intake.tokens(source).contains(isClass ? " " + mark : mark);
  }

  /** The folder of a lab that continues this one and has a solution; else this folder itself. */
  public static Path furthest(Path folder) {
    String name = folder.getFileName().toString();
    try (Stream<Path> others = Files.list(folder.resolve("..").normalize())) {
      return others
          .filter(other -> Files.isRegularFile(other.resolve(FILE)))
          .filter(other -> line(other, "lab").equals(name))
          .filter(other -> Files.isDirectory(other.resolve(InstalledLab.REFERENCE)))
          .sorted()
          .findFirst()
          .orElse(folder);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String line(Path folder, String key) {
    return property(folder.resolve(FILE), key);
  }

  /** A value in a properties file; "" if the file or the key is missing. */
  static String property(Path file, String key) {
    if (!Files.isRegularFile(file)) {
      return "";
    }
    Properties lines = new Properties();
    try {
      lines.load(new StringReader(DecodedText.of(Files.readAllBytes(file)).text()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return lines.getProperty(key, "").strip();
  }
}
