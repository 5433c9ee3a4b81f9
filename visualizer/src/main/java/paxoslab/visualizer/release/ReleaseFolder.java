package paxoslab.visualizer.release;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import paxoslab.cli.common.UserError;
import paxoslab.trace.Folders;

/** The folder that receives a release. Only an earlier release in it is ever deleted. */
record ReleaseFolder(Path path) {
  static final String SITE = "site";

  private static final Pattern STAFF_ZIP = Pattern.compile("paxos-lab-staff-.*\\.zip");

  /**
   * Checks the folder before the work begins.
   *
   * @param replace true if it may hold an earlier release
   * @throws UserError if it holds anything else
   */
  static ReleaseFolder writable(Path path, boolean replace) throws IOException {
    if (Files.exists(path) && !Files.isDirectory(path)) {
      throw new UserError(path + " is a file; name a folder");
    }
    ReleaseFolder folder = new ReleaseFolder(path);
    List<Path> entries = folder.entries();
    for (Path entry : entries) {
      if (!isReleased(entry)) {
        throw new UserError(entry + " is not part of a release; name a new or empty folder");
      }
    }
    if (!entries.isEmpty() && !replace) {
      throw new UserError(path + " holds a release; --force replaces it");
    }
    return folder;
  }

  private static boolean isReleased(Path entry) {
    String name = entry.getFileName().toString();
    return name.equals(SITE) ? Site.isIn(entry) : STAFF_ZIP.matcher(name).matches();
  }

  private List<Path> entries() throws IOException {
    if (!Files.exists(path)) {
      return List.of();
    }
    try (Stream<Path> entries = Files.list(path)) {
      return entries.sorted().toList();
    }
  }

  /** Installs a finished release. The earlier one stays until the new one is on the same disk. */
  void replaceWith(Path built) throws IOException {
    List<Path> earlier = entries();
    Path arriving = Files.createTempDirectory(Files.createDirectories(path), ".new-");
    try {
      for (Path file : Folders.files(built, Integer.MAX_VALUE, false)) {
        Path copy = arriving.resolve(built.relativize(file));
        Files.createDirectories(copy.getParent());
        // A web server must be able to read it, whatever the permissions of a temporary file.
        Files.write(copy, Files.readAllBytes(file));
      }
      for (Path entry : earlier) {
        Folders.delete(entry);
        Files.deleteIfExists(entry);
      }
      for (Path entry : new ReleaseFolder(arriving).entries()) {
        Files.move(entry, path.resolve(entry.getFileName()));
      }
    } finally {
      Folders.delete(arriving);
    }
  }
}
