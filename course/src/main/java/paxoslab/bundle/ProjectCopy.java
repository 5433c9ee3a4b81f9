package paxoslab.bundle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

/** Copies a checkout, so that another course can be packed without editing the user's files. */
public final class ProjectCopy {
  private ProjectCopy() {}

  /**
   * Copies the files that a bundle is made of. Untracked files stay untracked, so the copy gives
   * the same bundle and the same warnings.
   *
   * @param javaFxFolder the checkout's folder with JavaFX for all systems, which the copy needn't
   *     fetch
   */
  public static void write(Path root, Path javaFxFolder, Path to) throws IOException {
    Set<String> tracked = ProjectFiles.of(root);
    copy(root, tracked, to);
    if (ProjectFiles.hasGit(root)) {
      ProjectFiles.trackAll(to);
      Set<String> untracked = ProjectFiles.ofGrader(root);
      untracked.addAll(JarKind.mainFiles(root));
      untracked.removeAll(tracked);
      ProjectFiles.untracked(root).stream()
          .filter(StudentTree::holds)
          .filter(path -> Files.isRegularFile(root.resolve(path)))
          .forEach(untracked::add);
      copy(root, untracked, to);
    }
    copy(javaFxFolder, ProjectFiles.found(javaFxFolder), to.resolve(root.relativize(javaFxFolder)));
  }

  private static void copy(Path from, Iterable<String> paths, Path to) throws IOException {
    for (String path : paths) {
      Files.createDirectories(to.resolve(path).getParent());
      Files.copy(from.resolve(path), to.resolve(path));
    }
  }
}
