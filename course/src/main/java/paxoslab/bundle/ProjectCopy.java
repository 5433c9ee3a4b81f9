package paxoslab.bundle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Copies a checkout, so that another course can be packed without editing the user's files. */
public final class ProjectCopy {
  private ProjectCopy() {}

  /**
   * Copies the files that a bundle is made of.
   *
   * @param toolkit the checkout's folder with JavaFX for all systems, which the copy needn't fetch
   */
  public static void write(Path root, Path toolkit, Path to) throws IOException {
    copy(root, ProjectFiles.of(root), to);
    copy(toolkit, ProjectFiles.found(toolkit), to.resolve(root.relativize(toolkit)));
  }

  private static void copy(Path from, Iterable<String> paths, Path to) throws IOException {
    for (String path : paths) {
      Files.createDirectories(to.resolve(path).getParent());
      Files.copy(from.resolve(path), to.resolve(path));
    }
  }
}
