package paxoslab.gradebook;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import paxoslab.course.Student;
import paxoslab.course.results.ResultFolder;
import paxoslab.trace.Folders;
import paxoslab.trace.WholeFile;

/** Writes exported files and folders into a results folder, never leaving one half-written. */
record ExportFiles(ResultFolder results) {
  /** Prefixes the hidden copy of a table as the grader wrote it, which reveals manual edits. */
  private static final String WRITTEN = ".written-";

  /** Makes a person's name safe for a file name on every system, and removes underscores. */
  static String plain(String name) {
    return name.replaceAll("[_\\\\/:*?\"<>|\\p{Cntrl}]", " ").strip();
  }

  /** The file name by which Moodle finds a page's student: the id follows the first underscore. */
  static String forMoodle(Student reader, String page) {
    return plain(reader.name()) + "_" + reader.number() + "_assignfeedback_file_" + page;
  }

  /** Writes a table. If someone has edited the old one, it is kept under another name. */
  List<Path> table(String name, byte[] content) throws IOException {
    List<Path> changed = keepChanged(name, content);
    Path table = file(name, content);
    var unused = file(WRITTEN + name, content);
    return Stream.concat(Stream.of(table), changed.stream()).toList();
  }

  private List<Path> keepChanged(String name, byte[] content) throws IOException {
    Path table = results.root().resolve(name);
    Path asWritten = results.root().resolve(WRITTEN + name);
    if (!Files.exists(table)
        || !Files.exists(asWritten)
        || Files.mismatch(table, asWritten) < 0
        || Arrays.equals(Files.readAllBytes(table), content)) {
      return List.of();
    }
    String kept = name.replace(".csv", Gradebook.CHANGED);
    for (int next = 2; Files.exists(results.root().resolve(kept)); next++) {
      kept = name.replace(".csv", "-" + next + Gradebook.CHANGED);
    }
    return List.of(Files.copy(table, results.root().resolve(kept)));
  }

  /**
   * Deletes the tables exported for a learning platform and their feedback zips, except those in
   * {@code stays}.
   */
  void removeUploads(ExportFormat platform, Predicate<Path> stays) throws IOException {
    if (!Files.isDirectory(results.root())) {
      return;
    }
    try (DirectoryStream<Path> all =
        Files.newDirectoryStream(results.root(), WRITTEN + platform + "*.csv")) {
      for (Path asWritten : all) {
        String name = String.valueOf(asWritten.getFileName()).substring(WRITTEN.length());
        if (!stays.test(results.root().resolve(name))) {
          keepChanged(name, new byte[0]);
          Files.deleteIfExists(results.root().resolve(name));
          Files.deleteIfExists(results.root().resolve(name.replace(".csv", "-feedback.zip")));
          Files.delete(asWritten);
        }
      }
    }
  }

  Path file(String name, byte[] content) throws IOException {
    Path file = results.root().resolve(name);
    WholeFile.writeSafely(file, content);
    return file;
  }

  /** Writes a folder under a temporary name and then replaces the existing one. */
  Path folder(String name, Map<String, byte[]> contents) throws IOException {
    Path folder = results.root().resolve(name);
    Path partial = results.root().resolve("." + name + ".partial");
    Folders.delete(partial);
    try {
      Files.createDirectories(partial);
      for (Map.Entry<String, byte[]> content : contents.entrySet()) {
        Path file = partial.resolve(content.getKey());
        Files.createDirectories(file.getParent());
        Files.write(file, content.getValue());
      }
      Folders.delete(folder);
      return Files.move(partial, folder);
    } finally {
      // Free the space, in case the disk is full.
      Folders.delete(partial);
    }
  }
}
