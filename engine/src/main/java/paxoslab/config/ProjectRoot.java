package paxoslab.config;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Finds the project's directory: the one that holds {@code lab-skeleton}. */
public final class ProjectRoot {
  private ProjectRoot() {}

  /**
   * The property {@code lab.root}; without it, the directory is searched for, because an IDE may
   * start tests in a module's directory and without the build's properties.
   */
  public static Path ofProcess() {
    String given = System.getProperty("lab.root", "");
    Path here = Path.of("").toAbsolutePath();
    return given.isEmpty() ? above(here).orElse(here) : here.resolve(given).normalize();
  }

  /** The directory itself or the nearest one above it that holds the student's part. */
  public static Optional<Path> above(Path directory) {
    Path at = directory.toAbsolutePath().normalize();
    while (at != null && !Files.exists(at.resolve("lab-skeleton/src"))) {
      at = at.getParent();
    }
    return Optional.ofNullable(at);
  }
}
