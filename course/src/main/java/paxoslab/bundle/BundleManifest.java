package paxoslab.bundle;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.commons.codec.digest.DigestUtils;
import paxoslab.solution.SolutionFinder;

/**
 * The list of files that a student's project folder (their "tree") was handed out with. An update
 * needs it to distinguish provided files from the student's work. On disk, it has an optional line
 * {@code made TIME}, and a line {@code CHECKSUM PATH} for each file.
 *
 * @param checksums each file's checksum, by path
 * @param createdAt when its files were committed, or else when it was built; empty if that wasn't
 *     recorded
 */
record BundleManifest(SortedMap<String, String> checksums, Optional<Instant> createdAt) {
  /** The file that lists them, in the tree's root. */
  static final String NAME = ".lab-files";

  /** The folders in which students write their own code. */
  static final List<String> STUDENT_FOLDERS =
      List.of(
          SolutionFinder.SKELETON_SOURCES + "/",
          "lab-skeleton/src/test/",
          "lessons/src/",
          "src/test/");

  /** Oldest first. A list without a time is older than any that has one. */
  static final Comparator<BundleManifest> BY_AGE =
      Comparator.comparing(manifest -> manifest.createdAt.orElse(Instant.MIN));

  private static final String TIME_PREFIX = "made ";

  /** An absolute path, with or without a Windows drive, or a path that contains "..". */
  private static final Pattern ESCAPING_PATH =
      Pattern.compile("^[/\\\\]|^\\w:|(?:^|[/\\\\])\\.\\.(?:$|[/\\\\])");

  /** Enough of a checksum to distinguish the few bundles of a course. */
  private static final int SHORT_CHECKSUM_LENGTH = 7;

  static BundleManifest of(Map<String, byte[]> files, Optional<Instant> made) {
    SortedMap<String, String> sums = new TreeMap<>();
    files.forEach((path, content) -> sums.put(path, contentChecksum(content)));
    return new BundleManifest(sums, made);
  }

  /** Reads a tree's list; empty if its bundle had none. */
  static BundleManifest readFromTree(Path tree) throws IOException {
    Path list = tree.resolve(NAME);
    return Files.exists(list) ? read(list) : new BundleManifest(new TreeMap<>(), Optional.empty());
  }

  static BundleManifest read(Path list) throws IOException {
    return parse(Files.readAllBytes(list), list);
  }

  /** Parses the content of the file {@code list}, which messages name. */
  static BundleManifest parse(byte[] content, Path list) throws IOException {
    SortedMap<String, String> sums = new TreeMap<>();
    Optional<Instant> made = Optional.empty();
    for (String line : new String(content, StandardCharsets.UTF_8).lines().toList()) {
      int space = line.indexOf(' ');
      String path = line.substring(space + 1);
      if (line.startsWith(TIME_PREFIX)) {
        made = Optional.of(parseTime(path, list));
      } else if (ESCAPING_PATH.matcher(path).find()) {
        throw new IOException(list + " names a file outside the lab: " + path);
      } else if (space > 0) {
        sums.put(path, line.substring(0, space));
      }
    }
    return new BundleManifest(sums, made);
  }

  private static Instant parseTime(String text, Path list) throws IOException {
    try {
      return Instant.parse(text);
    } catch (DateTimeParseException e) {
      throw new IOException(list + " is damaged; unpack that lab again", e);
    }
  }

  byte[] text() {
    String timeLine = createdAt.map(time -> TIME_PREFIX + time + "\n").orElse("");
    return checksums.entrySet().stream()
        .map(file -> file.getValue() + " " + file.getKey() + "\n")
        .collect(Collectors.joining("", timeLine, ""))
        .getBytes(StandardCharsets.UTF_8);
  }

  /** A short checksum of the files' paths and contents. */
  static String checksum(Map<String, byte[]> files) {
    return of(files, Optional.empty()).checksum();
  }

  String checksum() {
    return DigestUtils.sha256Hex(new BundleManifest(checksums, Optional.empty()).text())
        .substring(0, SHORT_CHECKSUM_LENGTH);
  }

  boolean isUntouched(String path, byte[] content) {
    return contentChecksum(content).equals(checksums.get(path));
  }

  /** The listed files that have been edited in a tree. */
  List<String> editedFiles(Path tree) throws IOException {
    List<String> edited = new ArrayList<>();
    for (String path : checksums.keySet()) {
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

  /**
   * True for a path in a folder where students write. A newer bundle never overwrites their edits
   * there.
   */
  static boolean isInStudentFolder(String path) {
    return STUDENT_FOLDERS.stream().anyMatch(path::startsWith);
  }

  /** Ignores line endings, which Git and editors on Windows change. */
  private static String contentChecksum(byte[] content) {
    String text = new String(content, StandardCharsets.ISO_8859_1).replace("\r", "");
    return DigestUtils.sha256Hex(text.getBytes(StandardCharsets.ISO_8859_1));
  }
}
