package paxoslab.gradebook;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import paxoslab.course.Student;
import paxoslab.course.results.ResultFolder;
import paxoslab.os.HeldFiles;
import paxoslab.trace.files.Folders;
import paxoslab.trace.files.WholeFile;
import paxoslab.trace.files.WrittenFiles;

/** Writes exported files and folders into a results folder, never leaving one half-written. */
record ExportFiles(ResultFolder results) {
  /** Prefixes the hidden copy by which earlier versions recorded a table. */
  private static final String WRITTEN = ".written-";

  /** Makes a person's name safe for a file name on every system, and removes underscores. */
  static String plain(String name) {
    return name.replaceAll("[_\\\\/:*?\"<>|\\p{Cntrl}]", " ").strip();
  }

  /** The file name by which Moodle finds a page's student: the id follows the first underscore. */
  static String forMoodle(Student reader, String page) {
    return plain(reader.name()) + "_" + reader.number() + "_assignfeedback_file_" + page;
  }

  private WrittenFiles record(String name) throws IOException {
    WrittenFiles written = new WrittenFiles(results.root(), name, results.userFiles());
    Path copy = results.root().resolve(WRITTEN + name);
    if (Files.isRegularFile(copy)) {
      written.record(results.root().resolve(name), copy);
      HeldFiles.delete(copy);
    }
    return written;
  }

  /** True if an earlier command exported this file or folder, and it is still there. */
  boolean has(String name) throws IOException {
    Path target = results.root().resolve(name);
    if (record(name).hasManifest()) {
      return Files.exists(target);
    }
    // Earlier versions kept no record of a folder, but named its files after the results.
    for (Path file :
        Files.isDirectory(target) ? Folders.files(target, 2, false) : List.<Path>of()) {
      if (Files.exists(results.file(file.getFileName().toString().replaceFirst("\\.\\w+$", "")))) {
        return true;
      }
    }
    return false;
  }

  /** Writes a table. If someone has edited the old one, it is kept under another name. */
  List<Path> table(String name, byte[] content) throws IOException {
    boolean isCurrent = WholeFile.has(results.root().resolve(name), content);
    List<Path> written = new ArrayList<>(isCurrent ? List.of() : keepChanged(name));
    written.add(0, file(name, content));
    return written;
  }

  private List<Path> keepChanged(String name) throws IOException {
    Path table = results.root().resolve(name);
    if (!record(name).isEdited(table)) {
      return List.of();
    }
    String kept = name.replace(".csv", Gradebook.CHANGED);
    for (int next = 2; Files.exists(results.root().resolve(kept)); next++) {
      kept = name.replace(".csv", "-" + next + Gradebook.CHANGED);
    }
    return List.of(HeldFiles.move(table, results.root().resolve(kept)));
  }

  /**
   * Deletes the tables exported for a learning platform and their feedback zips, except those in
   * {@code stays}.
   */
  void removeUploads(ExportFormat platform, Predicate<Path> stays) throws IOException {
    for (Path table : Folders.files(results.root(), 1, false)) {
      String name = String.valueOf(table.getFileName());
      if (name.startsWith(platform.toString()) && name.endsWith(".csv") && !stays.test(table)) {
        keepChanged(name);
        record(name).keepOnly(List.of());
        record(name.replace(".csv", "-feedback.zip")).keepOnly(List.of());
      }
    }
  }

  Path file(String name, byte[] content) throws IOException {
    record(name).replace(results.root(), Map.of(name, content));
    return results.root().resolve(name);
  }

  /** Replaces the files that an earlier export wrote into a folder. */
  Path folder(String name, Map<String, byte[]> contents) throws IOException {
    Path folder = results.root().resolve(name);
    record(name).replace(folder, contents);
    // An export without files still has its folder.
    return Files.createDirectories(folder);
  }
}
