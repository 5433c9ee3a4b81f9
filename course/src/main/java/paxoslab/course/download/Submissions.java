package paxoslab.course.download;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import paxoslab.course.CourseException;
import paxoslab.course.CourseZone;
import paxoslab.course.DownloadEntry;
import paxoslab.course.Submission;
import paxoslab.course.results.ResultFolder;
import paxoslab.intake.Intake;
import paxoslab.util.files.Folders;

/** Finds the submissions that a user named. */
public final class Submissions {
  static final List<String> ARCHIVE_SUFFIXES = List.of(".zip", ".tar", ".tar.gz", ".tgz");
  private static final int MAX_NAMES_IN_NOTE = 3;

  /** The longest name in bytes. It leaves room for {@code .html} within the usual limit of 255. */
  private static final int MAX_NAME_BYTES = 250;

  private Submissions() {}

  /**
   * The submissions at these paths, sorted by name. Names must be unique even on file systems that
   * ignore case or normalize Unicode, because results are stored under these names.
   */
  public static List<Submission> fromPaths(List<Path> paths) {
    Map<String, Submission> byName = new TreeMap<>();
    for (Path path : paths) {
      Submission submission = submission(path.toAbsolutePath().normalize());
      Submission other = byName.put(Intake.foldCase(submission.name()), submission);
      if (other != null && other.path().equals(submission.path())) {
        throw new CourseException(
            submission.path()
                + " is named twice, perhaps as an entry of a directory; name it once");
      } else if (other != null) {
        throw new CourseException(
            "two submissions are called %s: %s and %s; rename one"
                .formatted(submission.name(), other.path(), submission.path()));
      }
    }
    return byName.values().stream().sorted(Comparator.comparing(Submission::name)).toList();
  }

  /**
   * The content of a directory or download.
   *
   * @param students the students as a platform's download describes them
   * @param notes remarks about the download and the entries that are not submissions
   */
  public record Found(
      List<Path> paths, List<DownloadEntry> students, List<String> notes, Set<String> markedLate) {
    /**
     * The submissions that Canvas, whose entries alone have a feedback prefix, didn't mark as late.
     */
    public Set<String> punctual() {
      return students.stream()
          .filter(entry -> !entry.replyTo().isEmpty() && !markedLate.contains(entry.submission()))
          .map(DownloadEntry::submission)
          .collect(Collectors.toSet());
    }
  }

  /**
   * Finds the submissions in a directory or in a platform's download (a directory or a zip).
   *
   * @param handedIn the folder into which a download's submissions are unpacked
   * @param zone the zone of the times in a download
   * @param mainClasses the main class of each graded lab other than Paxos, such as {@code
   *     RaftServer}
   * @param knownParts counts how many of a Canvas uploader's id and name the rosters have
   */
  public static Found findIn(
      Path download,
      HandedInFolder handedIn,
      CourseZone zone,
      List<String> mainClasses,
      ToIntFunction<DownloadEntry> knownParts)
      throws IOException {
    if (!Files.exists(download)) {
      throw new CourseException(download + ": no such directory or download");
    }
    ResultFolder asResults = new ResultFolder(download);
    if (asResults.hasGraderFiles() && !asResults.readAll().isEmpty()) {
      throw new CourseException(
          download
              + " holds the results of a grading, not submissions; name the submissions"
              + " themselves");
    }
    Optional<DownloadSplitter> contents;
    try {
      contents = DownloadSplitter.recognize(download, zone, mainClasses, knownParts);
    } catch (IOException e) {
      throw new CourseException(
          "%s can't be read (%s); --in takes a directory or a zip"
              .formatted(download, e.getMessage()));
    }
    Found found =
        contents.isPresent() ? unpack(contents.get(), handedIn) : listPlainDirectory(download);
    if (found.paths.isEmpty()) {
      throw new CourseException(download + ": there are no submissions in it");
    }
    return found;
  }

  private static Found unpack(DownloadSplitter contents, HandedInFolder handedIn)
      throws IOException {
    List<String> notes = new ArrayList<>(List.of(contents.summary()));
    notes.addAll(notGradedNote(contents.ignoredEntries));
    List<Path> unpacked = contents.unpack(handedIn);

    return new Found(unpacked, contents.students(), notes, contents.markedLate);
  }

  private static Found listPlainDirectory(Path directory) throws IOException {
    List<Path> entries = new ArrayList<>();
    List<String> notGraded = new ArrayList<>();
    for (Path entry : Folders.entries(directory, "[!.]*")) {
      String name = entry.getFileName().toString();
      if (Files.isRegularFile(entry) && !Intake.isArchive(name) && !Intake.isSource(name)) {
        notGraded.add(name);
      } else {
        entries.add(entry);
      }
    }
    return new Found(entries, List.of(), notGradedNote(notGraded), Set.of());
  }

  private static List<String> notGradedNote(List<String> names) {
    if (names.isEmpty()) {
      return List.of();
    }
    int more = names.size() - MAX_NAMES_IN_NOTE;
    return List.of(
        "not graded: "
            + String.join(", ", names.subList(0, Math.min(MAX_NAMES_IN_NOTE, names.size())))
            + (more > 0 ? " and " + more + " more" : ""));
  }

  /**
   * Checks that results and submissions are in separate folders. Otherwise the next run would grade
   * this run's output. Submissions that were unpacked into the results' {@code handed-in} folder
   * are allowed.
   *
   * @param path a submission, or a directory of submissions
   */
  public static void requireSeparateFolders(Path path, Path results) throws IOException {
    Path submissions = realPath(path);
    Path out = realPath(results);
    if (submissions.startsWith(out.resolve(HandedInFolder.NAME))) {
      return;
    }
    if (out.startsWith(submissions) || submissions.startsWith(out)) {
      throw new CourseException(
          "%s holds submissions, and %s is for results; keep them apart, with another --out"
              .formatted(path, out.equals(submissions) ? "the same directory" : results));
    }
  }

  /** Resolves all links in a path whose last elements may not exist yet. */
  private static Path realPath(Path path) throws IOException {
    Path absolute = path.toAbsolutePath().normalize();
    Path existingAncestor = absolute;
    while (existingAncestor.getParent() != null && !Files.exists(existingAncestor)) {
      existingAncestor = existingAncestor.getParent();
    }
    return existingAncestor.toRealPath().resolve(existingAncestor.relativize(absolute)).normalize();
  }

  private static Submission submission(Path path) {
    Path last = path.getFileName();
    String file = last == null ? "" : last.toString();
    String archiveSuffix = archiveSuffix(file);
    String name =
        archiveSuffix.isEmpty() && !Files.isDirectory(path)
            ? file.replaceFirst("(?i)(?<=.)\\.java(\\.txt)?$", "")
            : file.substring(0, file.length() - archiveSuffix.length());
    if (name.isEmpty() || name.startsWith(".")) {
      throw new CourseException(path + ": no name for a submission; rename it");
    } else if (name.getBytes(StandardCharsets.UTF_8).length > MAX_NAME_BYTES) {
      throw new CourseException(path + ": its name is too long for a file of results; shorten it");
    }
    if (!Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
      throw new CourseException(path + ": no such submission");
    }
    return new Submission(name, path);
  }

  static String archiveSuffix(String file) {
    String lower = file.toLowerCase(Locale.ROOT);
    return ARCHIVE_SUFFIXES.stream().filter(lower::endsWith).findFirst().orElse("");
  }
}
