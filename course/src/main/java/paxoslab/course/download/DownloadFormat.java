package paxoslab.course.download;

import java.text.Normalizer;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.course.DateColumn;
import paxoslab.course.DateNotes;
import paxoslab.course.DownloadEntry;
import paxoslab.intake.Intake;

/**
 * The supported learning platforms, each with the pattern of the file names in its downloads. A
 * download is the zip or directory with all submissions for one assignment.
 *
 * <p>{@link #detect} recognizes the platform from a download's top-level names. {@link #parse} then
 * extracts the student, the upload time and the original file name from each. The comment on each
 * platform shows an example of such a name.
 *
 * @see <a
 *     href="https://github.com/moodle/moodle/blob/main/mod/assign/classes/downloader.php">Moodle</a>
 * @see <a
 *     href="https://github.com/sakaiproject/sakai/blob/master/assignment/impl/src/java/org/sakaiproject/assignment/impl/AssignmentServiceImpl.java">Sakai</a>
 * @see <a
 *     href="https://github.com/instructure/canvas-lms/blob/master/lib/content_zipper.rb">Canvas</a>
 */
public enum DownloadFormat {
  /** {@code Jane Doe_12345_assignsubmission_file}, a folder or a file name prefix. */
  MOODLE(
      "Moodle download",
      "(?<name>.*?)(?:_(?<id>\\d+))?_assignsubmission_(?<plugin>[a-z]+)(?:_(?<file>.*))?") {
    @Override
    ParsedEntry parseMatch(Matcher match) {
      String id = Objects.requireNonNullElse(match.group("id"), "");
      String person = match.group("name").strip();
      // A group's folder looks the same but has the group's number.
      String number = id.isEmpty() ? "" : DownloadEntry.MOODLE_FOLDER_ID_PREFIX + id;
      String submission = id.isEmpty() ? person : person + "_" + id;
      DownloadEntry student =
          student(submission, person, number, /* login= */ "", /* replyTo= */ "");
      boolean isUpload = match.group("plugin").equals("file");
      return new ParsedEntry(student, /* attemptTime= */ "", match.group("file"), isUpload);
    }
  },

  /**
   * {@code doejane_LATE_12345_678901_PaxosPeer-2.java}: the user's id, then the attachment's. A
   * typed text is named {@code doejane_12345_text.html}, and an anonymous user {@code anon_aB3dE}.
   * {@link CanvasNames} splits them.
   */
  CANVAS("Canvas download", ".*_.*") {
    // Most names must match, because this pattern is loose enough to match some by chance.
    @Override
    boolean recognizes(List<String> names) {
      return 2 * countMatches(names) > names.size();
    }

    @Override
    @Nullable ParsedEntry parseMatch(Matcher match) {
      return CanvasNames.parseAlone(match.group()).orElse(null);
    }
  },

  /**
   * {@code Paxos_jdoe_attempt_2026-11-02-23-59-10_PaxosPeer.java}, plus a text file per attempt
   * (upload). {@code Paxos_jdoe} serves as the student's name until {@link BlackboardNames} splits
   * it into assignment and login.
   */
  BLACKBOARD(
      "Blackboard download",
      "(?<name>.+?_.+?)_attempt_(?<attempt>\\d{4}(?:-\\d{1,2}){5})(?:_(?<file>.+)|\\.txt)") {
    @Override
    ParsedEntry parseMatch(Matcher match) {
      String file = match.group("file");
      DownloadEntry student = studentWithoutIds(match.group("name"), match.group("name"));
      // Turns 2026-11-2-23-59-10 into 2026-11-02 23:59:10.
      String time =
          match
              .group("attempt")
              .replaceAll("-(\\d)(?!\\d)", "-0$1")
              .replaceFirst("-(\\d+)-(\\d+)-(\\d+)$", " $1:$2:$3");
      return new ParsedEntry(student, isoTime(time), file, /* isUpload= */ file != null);
    }
  },

  /**
   * {@code 397063-2557369 - Mary-Ann Smith - Nov 2, 2026 926 PM}, a folder per attempt or a file
   * name prefix. The first number is the student's, the second the assignment's.
   */
  BRIGHTSPACE(
      "Brightspace download",
      "(?<id>\\d+)-\\d+ - (?<name>.+?) - (?<attempt>[^-]*\\d{4} [^-]*?)(?: - (?<file>.+))?") {
    @Override
    ParsedEntry parseMatch(Matcher match) {
      String person = match.group("name").strip();
      DownloadEntry student = studentWithoutIds(person + "_" + match.group("id"), person);
      // Turns 926 PM into 09:26 PM. Brightspace omits the colon, which file names can't contain.
      String time =
          match
              .group("attempt")
              .replaceFirst("(?<!\\d)(\\d)(?=\\d\\d\\D*$)", "0$1")
              .replaceFirst("(?<!\\d)(\\d\\d)(\\d\\d)(?=\\D*$)", "$1:$2");
      return new ParsedEntry(student, isoTime(time), match.group("file"), /* isUpload= */ true);
    }
  },

  /** {@code Team 1 (0a1b2c3d-…)}, a folder with the group's title and id. */
  SAKAI_GROUPS(
      "Sakai download", "(?<name>.+) \\(\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}\\)") {
    @Override
    ParsedEntry parseMatch(Matcher match) {
      return ParsedEntry.undatedUpload(
          studentWithoutIds(match.group(), /* name= */ ""), /* fileName= */ null);
    }
  },

  /** {@code Doe, Jane(jdoe)}, a folder or a file name prefix. */
  SAKAI("Sakai download", "(?<name>[^,]*,.*?)\\((?<login>[^()]+)\\)(?:_(?<file>.+))?") {
    @Override
    ParsedEntry parseMatch(Matcher match) {
      // Turns "Doe, Jane" into "Jane Doe".
      String person = match.group("name").strip().replaceFirst("^([^,]*),\\s*(.*)$", "$2 $1");
      String login = match.group("login");
      String submission = match.group("name") + "(" + login + ")";
      return ParsedEntry.undatedUpload(
          student(submission, person.strip(), /* id= */ "", login, /* replyTo= */ ""),
          match.group("file"));
    }
  },

  /**
   * Folders such as {@code submission_123456789}, and a metadata file that names their students.
   */
  GRADESCOPE("Gradescope download", "(?<name>submission_\\d+)") {
    @Override
    boolean recognizes(List<String> names) {
      return names.contains(GradescopeMetadata.FILE);
    }

    @Override
    ParsedEntry parseMatch(Matcher match) {
      return ParsedEntry.undatedUpload(DownloadEntry.of(match.group()), /* fileName= */ null);
    }
  },

  /**
   * The fallback if no platform matches: a folder, an archive or a source file for each submission.
   */
  PLAIN("zip", "(?<name>[^.].*?)(?<end>\\.zip|\\.tar|\\.tar\\.gz|\\.tgz|\\.java(?:\\.txt)?)?") {
    @Override
    boolean recognizes(List<String> names) {
      return false;
    }

    @Override
    ParsedEntry parseMatch(Matcher match) {
      boolean isArchiveOrSource = match.group("end") != null || Intake.isArchive(match.group());
      DownloadEntry student = studentWithoutIds(match.group("name"), /* name= */ "");
      return ParsedEntry.undatedUpload(student, isArchiveOrSource ? match.group() : null);
    }
  };

  /** Prefixes an attempt whose time couldn't be parsed, so it can't be ordered. */
  static final String UNREADABLE_TIME_PREFIX = "?";

  private static final Pattern LATE = Pattern.compile("^LATE_|_LATE_\\d");

  /** What messages call such a download. */
  final String title;

  private final Pattern pattern;

  DownloadFormat(String title, String pattern) {
    this.title = title;
    this.pattern = Pattern.compile(pattern, Pattern.CASE_INSENSITIVE | Pattern.DOTALL);
  }

  /**
   * The parsed name of a top-level file or folder in a download.
   *
   * @param attemptTime the local time of the upload in ISO 8601, so that later attempts sort later.
   *     It is empty if the name has no time, and starts with {@link #UNREADABLE_TIME_PREFIX} if the
   *     time is unreadable
   * @param fileName the file's original name; null if there is none, as for a folder
   * @param isUpload true for uploaded files and their folders; false for other entries, such as
   *     text that the student typed online
   */
  public record ParsedEntry(
      DownloadEntry student, String attemptTime, @Nullable String fileName, boolean isUpload) {
    /** An uploaded file or folder whose name has no time. */
    static ParsedEntry undatedUpload(DownloadEntry student, @Nullable String fileName) {
      return new ParsedEntry(student, /* attemptTime= */ "", fileName, /* isUpload= */ true);
    }
  }

  /** Interprets a name that matches this platform's pattern; null if it is still not one of its. */
  abstract @Nullable ParsedEntry parseMatch(Matcher match);

  private static DownloadEntry studentWithoutIds(String submission, String name) {
    return student(submission, name, /* id= */ "", /* login= */ "", /* replyTo= */ "");
  }

  /**
   * Creates a student whose submission name is valid on every file system. Unknown fields are
   * empty.
   *
   * @param replyTo the file name prefix by which Canvas routes feedback to the student
   */
  static DownloadEntry student(
      String submission, String name, String id, String login, String replyTo) {
    String safe =
        Normalizer.normalize(submission, Normalizer.Form.NFC)
            .replaceAll("[\\\\/:*?\"<>|\\p{Cntrl}]", "_")
            .replaceAll("^\\.|[. ]+$", "_");
    String submissionName = safe.isEmpty() ? "_" : safe;
    String shownName = name.isEmpty() ? submissionName : name;
    return new DownloadEntry(
        submissionName, shownName, "", id, "", login, null, replyTo, DateNotes.NONE);
  }

  private static String isoTime(String text) {
    return DateColumn.parseLocal(text, DateColumn.DateOrder.DAY_FIRST)
        .map(LocalDateTime::toString)
        .orElse(UNREADABLE_TIME_PREFIX + text);
  }

  /**
   * Detects the platform that matches the most names, because the staff may have added other files.
   * Returns {@link #PLAIN} if none matches.
   */
  static DownloadFormat detect(Download download) {
    List<String> names = download.names();
    return Stream.of(values())
        .filter(format -> format.recognizes(names))
        .filter(format -> format != CANVAS || !onlyResemblesCanvas(download))
        .max(Comparator.comparingLong(format -> format.countMatches(names)))
        .orElse(PLAIN);
  }

  /**
   * True for names such as {@code lab_1_1001_ada} and {@code lab_1_1002_bob}. On Canvas, they would
   * mean that everybody has the same name or id, and that somebody uploaded several projects. A
   * zipped report is no project, and only Canvas marks every file as late.
   */
  private static boolean onlyResemblesCanvas(Download download) {
    List<DownloadEntry> uploaders = new ArrayList<>();
    Map<String, List<String>> entriesById = new HashMap<>();
    for (String name : download.names()) {
      DownloadEntry uploader = CANVAS.parse(name).map(ParsedEntry::student).orElse(null);
      if (uploader != null && !uploader.isAnonymous()) {
        uploaders.add(uploader);
        entriesById.computeIfAbsent(uploader.id(), _ -> new ArrayList<>()).add(name);
      }
    }
    boolean isOneUploader =
        entriesById.size() == 1
            || uploaders.stream().map(DownloadEntry::name).distinct().count() == 1;
    return isOneUploader
        && !entriesById.values().stream().flatMap(List::stream).allMatch(CANVAS::isMarkedLate)
        && entriesById.values().stream()
            .anyMatch(names -> names.stream().filter(download::mayBeProject).limit(2).count() == 2);
  }

  /** True if a download with these top-level names may come from this platform. */
  boolean recognizes(List<String> names) {
    return countMatches(names) > 0;
  }

  final long countMatches(List<String> names) {
    return names.stream().filter(name -> parse(name).isPresent()).count();
  }

  /**
   * True if the submission's name is from a platform whose downloads list each team's members. The
   * members can change while the name stays the same.
   */
  public static boolean listsMembers(String submission) {
    return Stream.of(GRADESCOPE, SAKAI_GROUPS)
        .anyMatch(format -> format.parse(submission).isPresent());
  }

  /** True if the platform marks a file as late. Canvas does, without giving the time. */
  boolean isMarkedLate(String name) {
    return this == CANVAS && LATE.matcher(name).find();
  }

  /** Parses a top-level name; empty if it doesn't match this platform's pattern. */
  public Optional<ParsedEntry> parse(String name) {
    Matcher matcher = pattern.matcher(name);
    return matcher.matches() ? Optional.ofNullable(parseMatch(matcher)) : Optional.empty();
  }
}
