package paxoslab.gradebook;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.course.Student;
import paxoslab.course.results.ResultFolder;
import paxoslab.trace.files.Folders;
import paxoslab.trace.files.WholeFile;
import paxoslab.trace.files.WrittenFiles;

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

  /** Replaces the files that an earlier export wrote into a folder. */
  Path folder(String name, Map<String, byte[]> contents) throws IOException {
    Path folder = Files.createDirectories(results.root().resolve(name));
    WrittenFiles written = new WrittenFiles(results.root(), name);
    if (!written.hasManifest()) {
      written.keepOnly(unlistedExports(folder, contents.keySet()));
    }
    written.replace(folder, contents);
    // An export without files still has its folder.
    return Files.createDirectories(folder);
  }

  /**
   * Recognizes the exports of a version without manifests: those that are written again, and those
   * that differ from one of them only in the submission's name.
   */
  private List<Path> unlistedExports(Path folder, Set<String> paths) throws IOException {
    List<String> submissions = results.names();
    Set<String> patterns =
        paths.stream().map(path -> withoutName(path, submissions)).collect(Collectors.toSet());
    return Folders.files(folder, Integer.MAX_VALUE, false).stream()
        .filter(Files::isRegularFile)
        .filter(
            file ->
                patterns.contains(
                    withoutName(
                        folder.relativize(file).toString().replace('\\', '/'), submissions)))
        .toList();
  }

  private static String withoutName(String path, List<String> submissions) {
    int begin = path.lastIndexOf('/') + 1;
    int end = Math.max(begin, path.lastIndexOf('.'));
    return submissions.contains(path.substring(begin, end))
        ? path.substring(0, begin) + "*" + path.substring(end)
        : path;
  }
}
