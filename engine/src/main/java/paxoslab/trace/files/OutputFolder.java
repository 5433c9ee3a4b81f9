package paxoslab.trace.files;

import java.nio.file.Path;

/**
 * Locates the default folder for output files. It is in the project, unless the property {@code
 * lab.output} names another one, because many people may share a read-only project.
 */
public final class OutputFolder {
  public static final String PROPERTY = "lab.output";

  private OutputFolder() {}

  /** The folder of this process. */
  public static Path of(Path root) {
    String given = System.getProperty(PROPERTY, "");
    return given.isEmpty()
        ? root.resolve("target/lab")
        : Path.of(given).toAbsolutePath().normalize();
  }
}
