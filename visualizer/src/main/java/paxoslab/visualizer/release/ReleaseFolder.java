package paxoslab.visualizer.release;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import paxoslab.cli.common.UserError;
import paxoslab.util.files.Folders;
import paxoslab.util.files.UserFiles;
import paxoslab.util.files.WrittenFiles;

/** The folder that receives a release. It may also hold the instructor's own files. */
record ReleaseFolder(Path path, UserFiles userFiles) {
  static final String SITE = "site";

  /**
   * Checks the folder before the work begins.
   *
   * @param force true if it need not be empty
   */
  static ReleaseFolder writable(Path path, boolean force) throws IOException {
    if (Files.exists(path) && !Files.isDirectory(path)) {
      throw new UserError(path + " is a file; name a folder");
    }
    if (!force
        && Folders.entries(path).stream()
            .anyMatch(entry -> !entry.getFileName().toString().startsWith("."))) {
      throw new UserError(
          path + " isn't empty; --force replaces an earlier release, and keeps other files");
    }
    return new ReleaseFolder(path, new UserFiles(path));
  }

  void replaceSite(Path built) throws IOException {
    Map<String, byte[]> contents = new TreeMap<>();
    for (Path file : Folders.files(built)) {
      contents.put(built.relativize(file).toString(), Files.readAllBytes(file));
    }
    new WrittenFiles(path, SITE, userFiles).replace(path.resolve(SITE), contents);
  }
}
