package paxoslab.util.files;

import java.nio.file.Path;

/**
 * Locates the default folder for output files, which is {@code target/lab} in the project. The
 * property {@code lab.output} overrides it, so that many people can share a read-only project.
 */
public final class OutputFolder {
  public static final String PROPERTY = "lab.output";

  private OutputFolder() {}

  public static Path locate(Path projectRoot) {
    String configured = System.getProperty(PROPERTY, "");
    return configured.isEmpty()
        ? projectRoot.resolve("target/lab")
        : Path.of(configured).toAbsolutePath().normalize();
  }
}
