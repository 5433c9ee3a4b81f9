package paxoslab.child;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import paxoslab.solution.CompileCache;
import paxoslab.solution.bytecode.CodePlaces;

/** The third-party jars on a child's class path. */
final class ChildLibraries {
  /**
   * If the grader is root, the jars may be copies, because the child may run as a user who can't
   * read root's Maven repository.
   */
  static final List<Path> JARS =
      CodePlaces.LIBRARIES.stream()
          .map(CompileCache::location)
          .distinct()
          .map(jar -> Jail.isRoot() ? readableByAll(jar) : jar)
          .toList();

  private ChildLibraries() {}

  /** The jar itself if every user can read it, or else a copy that lasts until this JVM exits. */
  private static Path readableByAll(Path jar) {
    try {
      if (isPublic(jar.toRealPath())) {
        return jar;
      }
      Path copy = Files.createTempFile("paxoslab-", "-" + jar.getFileName());
      copy.toFile().deleteOnExit();
      Files.write(copy, Files.readAllBytes(jar));
      return Files.setPosixFilePermissions(copy, PosixFilePermissions.fromString("rw-r--r--"));
    } catch (IOException e) {
      throw new UncheckedIOException("can't copy " + jar + " for the peers' process", e);
    }
  }

  private static boolean isPublic(Path file) throws IOException {
    for (Path folder = file.getParent(); folder != null; folder = folder.getParent()) {
      if (!Files.getPosixFilePermissions(folder).contains(PosixFilePermission.OTHERS_EXECUTE)) {
        return false;
      }
    }
    return Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ);
  }
}
