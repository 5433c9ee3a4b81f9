package paxoslab.gradebook;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import paxoslab.course.results.ResultFolder;
import paxoslab.os.HeldFiles;
import paxoslab.util.files.WholeFile;
import paxoslab.util.files.WrittenFiles;

/**
 * Writes exported files and folders into a results folder, never leaving one half-written. Each
 * export has a manifest ({@link WrittenFiles}), which distinguishes the grader's files from those
 * that the staff added or edited.
 */
record ExportFiles(ResultFolder results) {
  /** Makes a person's name safe for a file name on every system, and removes underscores. */
  static String safeFileName(String name) {
    return name.replaceAll("[_\\\\/:*?\"<>|\\p{Cntrl}]", " ").strip();
  }

  /** Opens the manifest of an exported file or folder. */
  private WrittenFiles manifest(String name) {
    return new WrittenFiles(results.root(), name, results.userFiles());
  }

  /** True if an earlier command exported this file or folder, and it is still there. */
  boolean wasExported(String name) {
    return manifest(name).hasManifest() && Files.exists(results.root().resolve(name));
  }

  /**
   * Writes a table. If someone has edited the old one, it is kept under another name. Returns the
   * table's path, followed by that of any kept file.
   */
  List<Path> writeTable(String name, byte[] content) throws IOException {
    boolean isCurrent = WholeFile.hasContent(results.root().resolve(name), content);
    List<Path> written = new ArrayList<>(isCurrent ? List.of() : renameIfEdited(name));
    written.add(0, writeFile(name, content));
    return written;
  }

  private List<Path> renameIfEdited(String name) throws IOException {
    Path table = results.root().resolve(name);
    if (!manifest(name).isEdited(table)) {
      return List.of();
    }
    String newName = name.replace(".csv", Gradebook.EDITED_COPY_SUFFIX);
    for (int number = 2; Files.exists(results.root().resolve(newName)); number++) {
      newName = name.replace(".csv", "-" + number + Gradebook.EDITED_COPY_SUFFIX);
    }
    return List.of(HeldFiles.move(table, results.root().resolve(newName)));
  }

  /** Deletes a table, and returns the new path of an edited one, which is kept. */
  List<Path> removeTable(String name) throws IOException {
    List<Path> kept = renameIfEdited(name);
    removeFile(name);
    return kept;
  }

  /** False if a file was never exported, or the grader has removed it. */
  boolean isRecorded(String name) {
    return manifest(name).hasManifest();
  }

  /** Deletes an exported file. One that was edited, or has no manifest, is set aside instead. */
  void removeFile(String name) throws IOException {
    manifest(name).keepOnly(List.of());
    if (Files.exists(results.root().resolve(name))) {
      results.userFiles().setAside(results.root().resolve(name));
    }
  }

  Path writeFile(String name, byte[] content) throws IOException {
    manifest(name).replace(results.root(), Map.of(name, content));
    return results.root().resolve(name);
  }

  /** Replaces the files that an earlier export wrote into a folder. */
  Path writeFolder(String name, Map<String, byte[]> contents) throws IOException {
    Path folder = results.root().resolve(name);
    manifest(name).replace(folder, contents);
    // An export without files still has its folder.
    return Files.createDirectories(folder);
  }
}
