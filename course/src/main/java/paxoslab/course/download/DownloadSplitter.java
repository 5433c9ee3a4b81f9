package paxoslab.course.download;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import paxoslab.course.CourseException;
import paxoslab.course.CourseZone;
import paxoslab.course.DownloadEntry;
import paxoslab.course.download.DownloadFormat.ParsedEntry;
import paxoslab.intake.Intake;
import paxoslab.util.Phrases;
import paxoslab.util.TextDecoder;

/**
 * Splits a learning platform's download, the zip or directory with a whole class's files, into one
 * submission per student or group.
 *
 * <p>{@link #recognize} detects the platform, and groups the top-level files and folders (the
 * <i>entries</i>) by submission. If a student uploaded several times, it keeps only the last
 * attempt. {@link #unpack} then writes one archive per submission. File names and contents come
 * from students and can't be trusted, so nothing is extracted here; {@link Intake} checks each
 * archive later.
 */
final class DownloadSplitter {
  private static final int MAX_NAMES_IN_SUMMARY = 3;

  private final Path path;
  private final DownloadFormat format;
  private final CourseZone zone;

  /** The folder in the download that wraps all entries; the empty path if there is none. */
  private final String root;

  /** The names of the entries in each submission's last attempt. */
  private final Map<String, List<String>> entriesBySubmission = new LinkedHashMap<>();

  /** The authors of each submission that has files. */
  private final Map<String, List<DownloadEntry>> students = new LinkedHashMap<>();

  /** The submissions that the download mentions but has no files for. */
  private final List<String> withoutFile = new ArrayList<>();

  /** The student or group in each submission's entry names, whether or not it has files. */
  private final Map<String, DownloadEntry> studentsFromNames = new TreeMap<>();

  /** The entries that belong to no submission or aren't submitted files. */
  final List<String> ignoredEntries = new ArrayList<>();

  /**
   * The entries in which a student typed code or a repository's URL into the platform's text box.
   */
  private final Set<String> textsWithCode = new HashSet<>();

  /** Null unless the download is from Blackboard. */
  private @Nullable BlackboardNames blackboard;

  /** Null unless the download is from Canvas. */
  private @Nullable CanvasNames canvas;

  /** The number of attempts that were left out because the student made a later one. */
  private int earlierAttempts;

  /** The submissions that are marked late but have no time. */
  final Set<String> markedLate = new TreeSet<>();

  private DownloadSplitter(Path path, DownloadFormat format, String root, CourseZone zone) {
    this.path = path;
    this.format = format;
    this.zone = zone;
    this.root = root;
  }

  /**
   * Recognizes a download, which is a directory or a zip.
   *
   * @param zone the zone of the times in its file names
   * @param mainClasses the main class of each graded lab other than Paxos
   * @param knownParts counts how many of a Canvas uploader's id and name the rosters have
   * @return empty for a plain directory whose entries are already submissions
   * @throws IOException if it is unreadable or not a zip
   */
  static Optional<DownloadSplitter> recognize(
      Path path, CourseZone zone, List<String> mainClasses, ToIntFunction<DownloadEntry> knownParts)
      throws IOException {
    SubmissionFolderDetector detector = new SubmissionFolderDetector(path, mainClasses);
    try (Download download = Download.open(path, Download.Depth.TWO_LEVELS)) {
      List<String> names = download.names();
      DownloadFormat format = DownloadFormat.detect(download);
      String root = "";
      if (format == DownloadFormat.PLAIN
          && names.size() == 1
          && download.isDirectory(names.getFirst())) {
        String folder = names.getFirst();
        DownloadFormat innerFormat = formatOfOnlyFolder(path, download, folder);
        boolean isZip = !Files.isDirectory(path);
        boolean wrapsAllSubmissions =
            innerFormat != DownloadFormat.PLAIN
                || (isZip && detector.isFolderOfSubmissions(download, folder));
        if (wrapsAllSubmissions) {
          format = innerFormat;
          root = folder;
        }
      }
      if (format == DownloadFormat.PLAIN && !detector.isFolderOfSubmissions(download, root)) {
        throw detector.singleSubmissionError(download.subfolder(root));
      } else if (format == DownloadFormat.PLAIN && Files.isDirectory(path)) {
        return Optional.empty();
      }
      DownloadSplitter splitter = new DownloadSplitter(path, format, root, zone);
      splitter.groupEntries(download.subfolder(root), knownParts);
      return Optional.of(splitter);
    }
  }

  /**
   * Detects the platform when the only entry is a folder, which may be a download or one student's
   * project. A name in a project can match a platform's pattern by chance, so if any entries
   * contain code, one of those must match.
   */
  private static DownloadFormat formatOfOnlyFolder(Path path, Download download, String folder)
      throws IOException {
    List<String> names = download.subfolder(folder).names();
    DownloadFormat format = DownloadFormat.detect(download.subfolder(folder));
    if (format == DownloadFormat.PLAIN || names.contains("pom.xml")) {
      return DownloadFormat.PLAIN;
    }
    try (Download whole = Download.open(path, Download.Depth.ALL_LEVELS)) {
      Download inside = whole.subfolder(folder);
      List<String> entriesWithCode =
          names.stream().filter(name -> containsCode(name, inside)).toList();
      return entriesWithCode.isEmpty() || format.countMatches(entriesWithCode) > 0
          ? format
          : DownloadFormat.PLAIN;
    }
  }

  private static boolean containsCode(String name, Download download) {
    return download.filesUnder(name).keySet().stream()
        .map(path -> path.isEmpty() ? name : path)
        .anyMatch(path -> Intake.isSource(path) || Intake.isArchive(path));
  }

  /** Finds each submission's entries and authors. */
  private void groupEntries(Download download, ToIntFunction<DownloadEntry> knownParts)
      throws IOException {
    if (format == DownloadFormat.BLACKBOARD) {
      blackboard = BlackboardNames.read(download);
    } else if (format == DownloadFormat.CANVAS) {
      canvas = new CanvasNames(download.names(), knownParts);
    }
    Map<String, NavigableSet<String>> attemptTimes = new HashMap<>();
    for (String name : download.names()) {
      ParsedEntry entry = parseEntry(name, download).orElse(null);
      if (entry == null) {
        if (!name.equals(GradescopeMetadata.FILE) && !name.equals(SakaiFiles.TABLE)) {
          ignoredEntries.add(name);
        }
        continue;
      }
      String submission = entry.student().submission();
      studentsFromNames.putIfAbsent(submission, entry.student());
      if (!entry.isUpload()) {
        if (!hasPastedCode(name, download)) {
          ignoreText(name);
          continue;
        }
        textsWithCode.add(name);
      }
      addIfLastAttempt(name, entry, attemptTimes.computeIfAbsent(submission, _ -> new TreeSet<>()));
    }
    entriesBySubmission.values().forEach(this::dropTextBesideFiles);
    earlierAttempts = attemptTimes.values().stream().mapToInt(times -> times.size() - 1).sum();
    studentsFromNames.keySet().stream()
        .filter(name -> !entriesBySubmission.containsKey(name))
        .forEach(withoutFile::add);
    if (format == DownloadFormat.GRADESCOPE) {
      readGradescopeMetadata(download);
    } else if (format == DownloadFormat.SAKAI || format == DownloadFormat.SAKAI_GROUPS) {
      readSakaiFiles();
    }
  }

  /**
   * Adds an entry to its submission, unless a later attempt is known. Drops the entries of earlier
   * attempts.
   *
   * @param attemptTimes the times of the submission's attempts so far, to which this adds the
   *     entry's
   */
  private void addIfLastAttempt(String name, ParsedEntry entry, NavigableSet<String> attemptTimes) {
    String submission = entry.student().submission();
    String time = entry.attemptTime();
    String latest = attemptTimes.isEmpty() ? time : attemptTimes.last();
    attemptTimes.add(time);
    if (!time.equals(latest)) {
      if (time.contains(DownloadFormat.UNREADABLE_TIME_PREFIX)
          || latest.contains(DownloadFormat.UNREADABLE_TIME_PREFIX)) {
        throw new CourseException(
            "%s: %s handed in several times, and it isn't clear which time is the last; unpack the"
                    .formatted(path, entry.student().name())
                + " download, and delete the others");
      }
      if (time.compareTo(latest) < 0) {
        return;
      }
      entriesBySubmission.remove(submission);
      students.remove(submission);
    }
    entriesBySubmission.computeIfAbsent(submission, _ -> new ArrayList<>()).add(name);
    students.putIfAbsent(submission, List.of(studentWithTime(entry, name)));
    if (format.isMarkedLate(name)) {
      markedLate.add(submission);
    }
  }

  /** Lists a text as not graded, except for the one that Blackboard adds to every attempt. */
  private void ignoreText(String name) {
    if (format != DownloadFormat.BLACKBOARD) {
      ignoredEntries.add(name);
    }
  }

  /** The student, with this attempt's time if the platform gives it. */
  private DownloadEntry studentWithTime(ParsedEntry entry, String name) {
    if (entry.attemptTime().isEmpty()) {
      return entry.student();
    }
    boolean isReadable = !entry.attemptTime().startsWith(DownloadFormat.UNREADABLE_TIME_PREFIX);
    Instant time = isReadable ? zone.toInstant(LocalDateTime.parse(entry.attemptTime())) : null;
    return entry
        .student()
        .withPlatformTime(
            time, "the time in the name \"%s\"".formatted(name), /* lacksZone= */ true);
  }

  private void readSakaiFiles() throws IOException {
    try (Download whole = Download.open(path, Download.Depth.ALL_LEVELS)) {
      Download download = whole.subfolder(root);
      SakaiFiles sakai = SakaiFiles.read(download, zone);
      for (Map.Entry<String, List<String>> submission : entriesBySubmission.entrySet()) {
        DownloadEntry fromFolderName =
            Objects.requireNonNull(studentsFromNames.get(submission.getKey()));
        // A submission that the staff added has none of Sakai's files with members and times.
        if (format.parse(submission.getValue().getFirst()).isPresent()) {
          students.put(
              submission.getKey(),
              sakai.students(fromFolderName, collectFiles(submission.getValue(), download)));
        }
      }
    }
  }

  /** Removes the typed texts from a submission's entries if it also has uploaded files. */
  private void dropTextBesideFiles(List<String> names) {
    List<String> texts = names.stream().filter(textsWithCode::contains).toList();
    if (texts.size() < names.size()) {
      names.removeAll(texts);
      texts.forEach(this::ignoreText);
    }
  }

  /**
   * Parses an entry's name. An entry that doesn't match the platform's pattern still counts if it
   * could be a submission, because the staff may have added one that arrived by email.
   */
  private Optional<ParsedEntry> parseEntry(String name, Download download) {
    Optional<ParsedEntry> parsed = canvas == null ? format.parse(name) : canvas.parse(name);
    if (parsed.isPresent() && format != DownloadFormat.PLAIN) {
      return parsed.map(entry -> blackboard == null ? entry : blackboard.resolveStudent(entry));
    }
    boolean mayBeSubmission =
        (format == DownloadFormat.PLAIN && download.isDirectory(name))
            || containsCode(name, download);
    return mayBeSubmission ? DownloadFormat.PLAIN.parse(name) : Optional.empty();
  }

  private static boolean hasPastedCode(String name, Download download) throws IOException {
    for (Download.Content text : download.filesUnder(name).values()) {
      if (PastedCode.isIn(text)) {
        return true;
      }
    }
    return false;
  }

  private void readGradescopeMetadata(Download download) throws IOException {
    byte[] file = download.file(GradescopeMetadata.FILE).bytes(Integer.MAX_VALUE);
    Map<String, List<DownloadEntry>> metadata = GradescopeMetadata.parse(TextDecoder.decode(file));
    students.replaceAll((name, found) -> metadata.getOrDefault(name, found));
    metadata.keySet().stream()
        .filter(name -> !entriesBySubmission.containsKey(name))
        .forEach(withoutFile::add);
  }

  List<DownloadEntry> students() {
    return students.values().stream().flatMap(List::stream).toList();
  }

  /**
   * A summary, such as {@code Moodle download: 118 submissions, 1 without a file (Jane Doe_12)}.
   */
  String summary() {
    int total = entriesBySubmission.size() + withoutFile.size();
    String summary = format.title + ": " + Phrases.count(total, "submission");
    if (!withoutFile.isEmpty()) {
      String names = String.join(", ", withoutFile.stream().limit(MAX_NAMES_IN_SUMMARY).toList());
      String ellipsis = withoutFile.size() > MAX_NAMES_IN_SUMMARY ? ", …" : "";
      summary += ", %d without a file (%s%s)".formatted(withoutFile.size(), names, ellipsis);
    }
    if (earlierAttempts > 0) {
      summary += "; " + Phrases.count(earlierAttempts, "earlier attempt") + " left out";
    }
    return summary;
  }

  /**
   * Writes each submission into a folder, as a new zip or as the archive that was submitted. The
   * same download always gives the same bytes.
   *
   * @return the paths of the submissions
   */
  List<Path> unpack(HandedInFolder folder) throws IOException {
    Path scratch = folder.newScratchFolder();
    List<Path> unpacked = new ArrayList<>();
    try (Download whole = Download.open(path, Download.Depth.ALL_LEVELS)) {
      Download download = whole.subfolder(root);
      for (Map.Entry<String, List<String>> submission : entriesBySubmission.entrySet()) {
        String name = submission.getKey();
        SortedMap<String, Download.Content> files = collectFiles(submission.getValue(), download);
        boolean isOnlineText = textsWithCode.containsAll(submission.getValue());
        Path archive = SubmissionPacker.pack(name, files, isOnlineText, scratch);
        unpacked.add(folder.stage(name, archive));
      }
    }

    for (String name : withoutFile) {
      // The staff may have added files that the student sent them directly.
      Optional<Path> added = folder.repairedCopy(name);
      if (added.isPresent()) {
        unpacked.add(added.get());
        students.putIfAbsent(
            name, List.of(studentsFromNames.getOrDefault(name, DownloadEntry.of(name))));
      }
    }
    return unpacked;
  }

  /**
   * The files in a submission's entries, by the paths under which the student uploaded them. A
   * second file with the same path goes into a folder {@code 2}, and so on.
   */
  private SortedMap<String, Download.Content> collectFiles(List<String> names, Download download) {
    SortedMap<String, Download.Content> files = new TreeMap<>();
    for (String name : names) {
      String originalName = parseEntry(name, download).map(ParsedEntry::fileName).orElse("");
      for (Map.Entry<String, Download.Content> file : download.filesUnder(name).entrySet()) {
        if (file.getKey().endsWith("/")) {
          continue;
        }
        // A plain file has an empty key, and a folder has no original name, so trim the slash.
        String originalPath = (originalName + "/" + file.getKey()).replaceAll("^/|/$", "");
        // A typed text has no file name.
        String wantedPath = originalPath.isEmpty() ? name : originalPath;
        String freePath = wantedPath;
        for (int i = 2; files.containsKey(freePath); i++) {
          freePath = i + "/" + wantedPath;
        }
        files.put(freePath, file.getValue());
      }
    }
    return files;
  }
}
