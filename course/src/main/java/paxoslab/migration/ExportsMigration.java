package paxoslab.migration;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import paxoslab.course.results.ResultFolder;
import paxoslab.os.HeldFiles;
import paxoslab.util.files.Folders;
import paxoslab.util.files.WrittenFiles;

/** Writes the manifests that the exports in a folder of version 0 may lack. */
final class ExportsMigration {
  /** A hidden copy of each table, under this prefix, showed whether the staff had edited it. */
  private static final String COPY_PREFIX = ".written-";

  /** The exports that are folders. Nothing recorded their files. */
  private static final List<String> FOLDERS =
      List.of("gradescope", "classroom", "autolab", "junit", "html");

  private ExportsMigration() {}

  static void migrate(ResultFolder folder) throws IOException {
    for (Path copy : Folders.entries(folder.root(), COPY_PREFIX + "*")) {
      String name = copy.getFileName().toString().substring(COPY_PREFIX.length());
      new WrittenFiles(folder.root(), name).record(folder.root().resolve(name), copy);
      HeldFiles.delete(copy);
    }
    for (String name : FOLDERS) {
      WrittenFiles manifest = new WrittenFiles(folder.root(), name);
      if (!manifest.hasManifest() && hasFileOfAResult(folder, folder.root().resolve(name))) {
        manifest.recordNone();
      }
    }
  }

  private static boolean hasFileOfAResult(ResultFolder folder, Path export) throws IOException {
    return Files.isDirectory(export)
        && Folders.files(export, 2).stream()
            .map(file -> file.getFileName().toString().replaceFirst("\\.\\w+$", ""))
            .anyMatch(name -> Files.exists(folder.resultFile(name)));
  }
}
