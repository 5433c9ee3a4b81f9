package paxoslab.course.download;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import paxoslab.bundle.ZipFile;
import paxoslab.course.CourseException;
import paxoslab.course.CourseZone;
import paxoslab.course.Student;
import paxoslab.course.download.DownloadFormat.Part;
import paxoslab.intake.DecodedText;
import paxoslab.intake.Intake;
import paxoslab.report.ScoredBug;

/**
 * Splits a learning platform's download into one submission per student or group. Names and
 * contents come from students, so the contents are only repacked as separate zips for {@code
 * intake} to check.
 */
final class UnpackedDownload {
  private final Path path;
  private final DownloadFormat format;
  private final CourseZone zone;
  private final String root;

  /** The names in the download that belong to each submission. */
  private final Map<String, List<String>> parts = new LinkedHashMap<>();

  private final Map<String, List<Student>> students = new LinkedHashMap<>();
  private final List<String> withoutFile = new ArrayList<>();

  /** Every student named in the download, by submission. */
  private final Map<String, Student> all = new TreeMap<>();

  /** Entries that belong to no submission or aren't submitted files. */
  final List<String> aside = new ArrayList<>();

  /** The names of online texts that hold code. */
  private final Set<String> pasted = new HashSet<>();

  private @Nullable BlackboardNames blackboard;

  private int earlierAttempts;

  /** Students whose last attempt is marked late but has no time. */
  private final Set<String> markedLate = new TreeSet<>();

  private UnpackedDownload(Path path, DownloadFormat format, String root, CourseZone zone) {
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
   * @return empty for a plain directory whose entries are already submissions
   * @throws IOException if it is unreadable or not a zip
   */
  static Optional<UnpackedDownload> of(Path path, CourseZone zone, List<String> mainClasses)
      throws IOException {
    SubmissionFolderDetector detector = new SubmissionFolderDetector(path, mainClasses);
    try (Download download = Download.open(path, false)) {
      List<String> names = download.names();
      DownloadFormat format = DownloadFormat.of(names);
      String root = "";
      if (format == DownloadFormat.PLAIN
          && names.size() == 1
          && download.isDirectory(names.get(0))) {
        DownloadFormat inner = formatOfOnlyFolder(path, download, names.get(0));
        boolean folderOfAll = inner != DownloadFormat.PLAIN || !Files.isDirectory(path);
        if (folderOfAll && (inner != format || detector.isCourse(download, names.get(0)))) {
          format = inner;
          root = names.get(0);
        }
      }
      if (format == DownloadFormat.PLAIN && !detector.isCourse(download, root)) {
        throw detector.refusal(download.in(root));
      } else if (format == DownloadFormat.PLAIN && Files.isDirectory(path)) {
        return Optional.empty();
      }
      UnpackedDownload delivery = new UnpackedDownload(path, format, root, zone);
      delivery.sort(download.in(root));
      return Optional.of(delivery);
    }
  }

  /**
   * Detects the platform when the only entry is a folder, which may be a download or one student's
   * project. A name in a project can match a platform's pattern by chance, but then the code is in
   * other entries.
   */
  private static DownloadFormat formatOfOnlyFolder(Path path, Download download, String folder)
      throws IOException {
    List<String> names = download.in(folder).names();
    DownloadFormat format = DownloadFormat.of(names);
    if (format == DownloadFormat.PLAIN || names.contains("pom.xml")) {
      return DownloadFormat.PLAIN;
    }
    try (Download whole = Download.open(path, true)) {
      Download inside = whole.in(folder);
      List<String> code = names.stream().filter(name -> holdsCode(name, inside)).toList();
      return code.isEmpty() || format.count(code) > 0 ? format : DownloadFormat.PLAIN;
    }
  }

  private static boolean holdsCode(String name, Download download) {
    return download.files(name).keySet().stream()
        .map(path -> path.isEmpty() ? name : path)
        .anyMatch(path -> Intake.isSource(path) || Intake.isArchive(path));
  }

  private void sort(Download download) throws IOException {
    if (format == DownloadFormat.BLACKBOARD) {
      blackboard = BlackboardNames.in(download);
    }
    Map<String, String> attempts = new TreeMap<>();
    Set<List<String>> seen = new HashSet<>();
    for (String name : download.names()) {
      Part part = read(name, download).orElse(null);
      if (part == null) {
        if (!name.equals(GradescopeMetadata.FILE) && !name.equals(SakaiFiles.TABLE)) {
          aside.add(name);
        }
        continue;
      }
      String submission = part.student().submission();
      all.putIfAbsent(submission, part.student());
      if (!part.isFile() && !isPasted(name, download)) {
        if (format != DownloadFormat.BLACKBOARD) {
          aside.add(name);
        }
        continue;
      }
      seen.add(List.of(submission, part.attempt()));
      String last = attempts.getOrDefault(submission, part.attempt());
      if (!last.equals(part.attempt())
          && (last + part.attempt()).contains(DownloadFormat.UNCLEAR)) {
        throw new CourseException(
            "%s: %s handed in several times, and it isn't clear which time is the last; unpack the"
                    .formatted(path, part.student().name())
                + " download, and delete the others");
      } else if (part.attempt().compareTo(last) < 0) {
        continue;
      } else if (part.attempt().compareTo(last) > 0) {
        parts.remove(submission);
        students.remove(submission);
      }
      attempts.put(submission, part.attempt());
      parts.computeIfAbsent(submission, s -> new ArrayList<>()).add(name);
      students.putIfAbsent(submission, List.of(handedIn(part, name)));
      if (format.isMarkedLate(name)) {
        markedLate.add(part.student().name());
      }
    }
    parts.values().forEach(this::dropTextBesideFiles);
    earlierAttempts = seen.size() - attempts.size();
    all.keySet().stream().filter(s -> !parts.containsKey(s)).forEach(withoutFile::add);
    if (format == DownloadFormat.GRADESCOPE) {
      metadata(download);
    } else if (format == DownloadFormat.SAKAI || format == DownloadFormat.SAKAI_GROUPS) {
      readSakaisFiles();
    }
  }

  /** The student, with this attempt's time if the platform gives it. */
  private Student handedIn(Part part, String name) {
    if (part.attempt().isEmpty()) {
      return part.student();
    }
    boolean isClear = !part.attempt().startsWith(DownloadFormat.UNCLEAR);
    Instant time = isClear ? zone.moment(LocalDateTime.parse(part.attempt())) : null;
    return part.student().deliveredAt(time, "the time in the name \"%s\"".formatted(name));
  }

  private void readSakaisFiles() throws IOException {
    try (Download whole = Download.open(path, true)) {
      Download download = whole.in(root);
      SakaiFiles sakai = SakaiFiles.in(download, zone);
      for (Map.Entry<String, List<String>> submission : parts.entrySet()) {
        Student named = Objects.requireNonNull(all.get(submission.getKey()));
        if (format.read(submission.getValue().get(0)).isPresent()) {
          students.put(
              submission.getKey(), sakai.students(named, files(submission.getValue(), download)));
        }
      }
    }
  }

  private void dropTextBesideFiles(List<String> names) {
    List<String> texts = names.stream().filter(pasted::contains).toList();
    if (texts.size() < names.size()) {
      names.removeAll(texts);
      aside.addAll(format == DownloadFormat.BLACKBOARD ? List.of() : texts);
    }
  }

  /**
   * Parses an entry's name. An entry that doesn't match the platform's pattern still counts if it
   * could be a submission, because the staff may have added one that arrived by email.
   */
  private Optional<Part> read(String name, Download download) {
    Optional<Part> known = format.read(name);
    if (known.isPresent() && format != DownloadFormat.PLAIN) {
      return known.map(part -> blackboard == null ? part : blackboard.named(part));
    }
    boolean counts =
        (format == DownloadFormat.PLAIN && download.isDirectory(name)) || holdsCode(name, download);
    return counts ? DownloadFormat.PLAIN.read(name) : Optional.empty();
  }

  /** True for an online text that contains code, which the staff must review. */
  private boolean isPasted(String name, Download download) throws IOException {
    for (Download.Content text : download.files(name).values()) {
      if (PastedCode.isIn(text)) {
        pasted.add(name);
        return true;
      }
    }
    return false;
  }

  private void metadata(Download download) throws IOException {
    byte[] file = download.file(GradescopeMetadata.FILE).bytes(Integer.MAX_VALUE);
    Map<String, List<Student>> known = GradescopeMetadata.of(DecodedText.of(file).text());
    students.replaceAll((name, found) -> known.getOrDefault(name, found));
    known.keySet().stream().filter(n -> !parts.containsKey(n)).forEach(withoutFile::add);
  }

  List<Student> students() {
    return students.values().stream().flatMap(List::stream).toList();
  }

  /** A note on the zone of the times in the file names; empty if they have no times. */
  String zoneNotice() {
    boolean hasTimes = format == DownloadFormat.BLACKBOARD || format == DownloadFormat.BRIGHTSPACE;
    return hasTimes ? zone.notice() : "";
  }

  /** A note on submissions that are marked late without a time; empty if there are none. */
  String lateMarks() {
    return markedLate.isEmpty()
        ? ""
        : "marked as late by Canvas, which doesn't say by how much, so the mark deducts nothing: "
            + String.join(", ", markedLate);
  }

  /** A summary, such as {@code Moodle download: 118 submissions, 3 without a file}. */
  String inWords() {
    String all = ScoredBug.counted(parts.size() + withoutFile.size(), "submission");
    String some = String.join(", ", withoutFile.stream().limit(3).toList());
    String without =
        ", %d without a file (%s%s)"
            .formatted(withoutFile.size(), some, withoutFile.size() > 3 ? ", …" : "");
    String earlier =
        earlierAttempts == 0
            ? ""
            : "; " + ScoredBug.counted(earlierAttempts, "earlier attempt") + " left out";
    return format.title + ": " + all + (withoutFile.isEmpty() ? "" : without) + earlier;
  }

  /**
   * Writes each submission into a folder, as a new zip or as the archive that was submitted. The
   * same download always gives the same bytes.
   *
   * @return the paths of the submissions
   */
  List<Path> unpack(HandedInFolder folder) throws IOException {
    Path unpacking = folder.newScratchFolder();
    List<Path> unpacked = new ArrayList<>();
    try (Download all = Download.open(path, true)) {
      Download download = all.in(root);
      for (Map.Entry<String, List<String>> submission : parts.entrySet()) {
        String name = submission.getKey();
        SortedMap<String, Download.Content> files = files(submission.getValue(), download);
        boolean isText = pasted.containsAll(submission.getValue());
        Path fresh = unpack(name, files, isText, unpacking);
        unpacked.add(folder.stage(name, fresh));
      }
    }

    for (String name : withoutFile) {
      // The staff have added a submission that the student sent them directly.
      Optional<Path> added = folder.repaired(name);
      if (added.isPresent()) {
        unpacked.add(added.get());
        students.putIfAbsent(name, List.of(all.getOrDefault(name, Student.of(name))));
      }
    }
    return unpacked;
  }

  private SortedMap<String, Download.Content> files(List<String> names, Download download) {
    SortedMap<String, Download.Content> files = new TreeMap<>();
    for (String name : names) {
      String own = read(name, download).map(Part::fileName).orElse("");
      download
          .files(name)
          .forEach(
              (path, content) -> {
                if (path.endsWith("/")) {
                  return;
                }
                String whole = (own + "/" + path).replaceAll("^/|/$", "");
                // An online text has no file name.
                String plain = whole.isEmpty() ? name : whole;
                String free = plain;
                for (int i = 2; files.containsKey(free); i++) {
                  free = i + "/" + plain;
                }
                files.put(free, content);
              });
    }
    return files;
  }

  private static Path unpack(
      String name, SortedMap<String, Download.Content> files, boolean isText, Path folder)
      throws IOException {
    List<Map.Entry<String, Download.Content>> archives =
        files.entrySet().stream().filter(f -> !Submissions.suffix(f.getKey()).isEmpty()).toList();
    if (archives.size() == 1
        && files.keySet().stream().noneMatch(SubmissionFolderDetector::isSource)) {
      Path target = folder.resolve(name + Submissions.suffix(archives.get(0).getKey()));
      try (InputStream in = archives.get(0).getValue().open()) {
        Files.copy(in, target, StandardCopyOption.REPLACE_EXISTING);
      }
      return target;
    }
    SortedMap<String, byte[]> contents = new TreeMap<>();
    for (Map.Entry<String, Download.Content> file : files.entrySet()) {
      contents.put(file.getKey(), content(file.getKey(), isText, file.getValue()));
    }
    Path target = folder.resolve(name + ".zip");
    ZipFile.write(target, ZipFile.pack(contents, Set.of()), true);
    return target;
  }

  /** A file's bytes, or a placeholder if the grader would ignore the file anyway. */
  private static byte[] content(String name, boolean isText, Download.Content content)
      throws IOException {
    return isText || Intake.opens(name)
        ? content.bytes(Intake.MOST_BYTES + 1)
        : "See the download.\n".getBytes(StandardCharsets.UTF_8);
  }
}
