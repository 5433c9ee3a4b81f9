package paxoslab.bundle;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import paxoslab.solution.SolutionFinder;

/**
 * The checksums of the files that a student's tree was handed out with. An update needs them to
 * distinguish provided files from the student's work.
 */
record LabFiles(SortedMap<String, String> sums, Optional<Instant> made) {
  /** The file that lists them, in the tree's root. */
  static final String NAME = ".lab-files";

  /** The places of the students' own files. */
  static final List<String> STUDENTS =
      List.of(
          SolutionFinder.SKELETON_SOURCES + "/",
          "lab-skeleton/src/test/",
          "lessons/src/",
          "src/test/");

  private static final String MADE = "made ";

  /** An absolute path, with or without a Windows drive, or a path that contains "..". */
  private static final Pattern OUTSIDE =
      Pattern.compile("^[/\\\\]|^\\w:|(?:^|[/\\\\])\\.\\.(?:$|[/\\\\])");

  /** Enough of a checksum to distinguish the few bundles of a course. */
  private static final int DIGITS = 7;

  static LabFiles of(Map<String, byte[]> files, Optional<Instant> made) {
    SortedMap<String, String> sums = new TreeMap<>();
    files.forEach((path, content) -> sums.put(path, sum(content)));
    return new LabFiles(sums, made);
  }

  /** Reads a tree's list; empty if its bundle had none. */
  static LabFiles in(Path tree) throws IOException {
    Path list = tree.resolve(NAME);
    return Files.exists(list) ? read(list) : new LabFiles(new TreeMap<>(), Optional.empty());
  }

  static LabFiles read(Path list) throws IOException {
    SortedMap<String, String> sums = new TreeMap<>();
    Optional<Instant> made = Optional.empty();
    for (String line : Files.readAllLines(list)) {
      int blank = line.indexOf(' ');
      String path = line.substring(blank + 1);
      if (line.startsWith(MADE)) {
        made = Optional.of(time(path, list));
      } else if (OUTSIDE.matcher(path).find()) {
        throw new IOException(list + " names a file outside the lab: " + path);
      } else if (blank > 0) {
        sums.put(path, line.substring(0, blank));
      }
    }
    return new LabFiles(sums, made);
  }

  private static Instant time(String text, Path list) throws IOException {
    try {
      return Instant.parse(text);
    } catch (DateTimeParseException e) {
      throw new IOException(list + " is damaged; unpack that lab again", e);
    }
  }

  byte[] text() {
    String first = made.map(time -> MADE + time + "\n").orElse("");
    return sums.entrySet().stream()
        .map(file -> file.getValue() + " " + file.getKey() + "\n")
        .collect(Collectors.joining("", first, ""))
        .getBytes(StandardCharsets.UTF_8);
  }

  /** A short checksum of the files' paths and contents. */
  static String checksum(Map<String, byte[]> files) {
    return of(files, Optional.empty()).checksum();
  }

  String checksum() {
    return ZipFile.sha256(new LabFiles(sums, Optional.empty()).text()).substring(0, DIGITS);
  }

  boolean isUntouched(String path, byte[] content) {
    return sum(content).equals(sums.get(path));
  }

  /** The listed files that have other contents in a tree. */
  List<String> edited(Path tree) throws IOException {
    List<String> edited = new ArrayList<>();
    for (String path : sums.keySet()) {
      Path file = tree.resolve(path);
      // Nobody edits the jars, and reading them takes a second.
      if (!path.startsWith(LabJars.LIB)
          && Files.isRegularFile(file)
          && !isUntouched(path, Files.readAllBytes(file))) {
        edited.add(path);
      }
    }
    return edited;
  }

  /** True for a place where students write: an update never replaces their text there. */
  static boolean isStudents(String path) {
    return STUDENTS.stream().anyMatch(path::startsWith);
  }

  /** Ignores line endings, which Git and editors on Windows change. */
  private static String sum(byte[] content) {
    String text = new String(content, StandardCharsets.ISO_8859_1).replace("\r", "");
    return ZipFile.sha256(text.getBytes(StandardCharsets.ISO_8859_1));
  }
}
