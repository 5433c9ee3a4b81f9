package paxoslab.course.download;

import java.text.Normalizer;
import java.time.LocalDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.course.DateColumn;
import paxoslab.course.Student;
import paxoslab.intake.Intake;

/**
 * The supported learning platforms, each with the pattern of the file names in its downloads.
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
    Part part(Matcher name) {
      String id = Objects.requireNonNullElse(name.group("id"), "");
      String person = name.group("name").strip();
      // A group's folder looks the same but has the group's number.
      String number = id.isEmpty() ? "" : Student.UNSURE + id;
      Student student = student(id.isEmpty() ? person : person + "_" + id, person, number, "", "");
      return new Part(student, "", name.group("file"), name.group("plugin").equals("file"));
    }
  },

  /** {@code doejane_LATE_12345_678901_PaxosPeer-2.java}: the user's id, then the attachment's. */
  CANVAS(
      "Canvas download",
      "(?:LATE_)?(?<name>anon|.+?)(?:_LATE)?_(?<id>\\d+|(?<=anon_)\\w+?)"
          + "(?:_(?<attachment>\\d+)_(?<file>.+)|_(?:text|link)\\.html)") {
    /** Requires a majority, because other names can match by chance. */
    @Override
    boolean isFor(List<String> names) {
      return 2 * count(names) > names.size();
    }

    @Override
    Part part(Matcher name) {
      String user = name.group("name");
      String submission = user + "_" + name.group("id");
      String attachment = name.group("attachment");
      String replyTo = attachment == null ? "" : submission + "_" + attachment;
      // In anonymous grading the number is not a gradebook id.
      Student student =
          user.equalsIgnoreCase("anon")
              ? student(submission, submission, "", "", replyTo)
              : student(submission, user, name.group("id"), "", replyTo);
      return new Part(student, "", name.group("file"), attachment != null);
    }
  },

  /**
   * {@code Paxos_jdoe_attempt_2026-11-02-23-59-10_PaxosPeer.java}, plus a text file per attempt.
   * Everything before the attempt serves as the student's name until {@link BlackboardNames} splits
   * it.
   */
  BLACKBOARD(
      "Blackboard download",
      "(?<name>.+?_.+?)_attempt_(?<attempt>\\d{4}(?:-\\d{1,2}){5})(?:_(?<file>.+)|\\.txt)") {
    @Override
    Part part(Matcher name) {
      String file = name.group("file");
      Student student = student(name.group("name"), name.group("name"), "", "", "");
      String time =
          name.group("attempt")
              .replaceAll("-(\\d)(?!\\d)", "-0$1")
              .replaceFirst("-(\\d+)-(\\d+)-(\\d+)$", " $1:$2:$3");
      return new Part(student, time(time), file, file != null);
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
    Part part(Matcher name) {
      String person = name.group("name").strip();
      Student student = student(person + "_" + name.group("id"), person, "", "", "");
      // Restore the colon, which Brightspace omits because file names can't contain one.
      String time =
          name.group("attempt")
              .replaceFirst("(?<!\\d)(\\d)(?=\\d\\d\\D*$)", "0$1")
              .replaceFirst("(?<!\\d)(\\d\\d)(\\d\\d)(?=\\D*$)", "$1:$2");
      return new Part(student, time(time), name.group("file"), true);
    }
  },

  /** {@code Team 1 (0a1b2c3d-…)}, a folder with the group's title and id. */
  SAKAI_GROUPS(
      "Sakai download", "(?<name>.+) \\(\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}\\)") {
    @Override
    Part part(Matcher name) {
      return new Part(student(name.group(), "", "", "", ""), "", null, true);
    }
  },

  /** {@code Doe, Jane(jdoe)}, a folder or a file name prefix. */
  SAKAI("Sakai download", "(?<name>[^,]*,.*?)\\((?<login>[^()]+)\\)(?:_(?<file>.+))?") {
    @Override
    Part part(Matcher name) {
      String person = name.group("name").strip().replaceFirst("^([^,]*),\\s*(.*)$", "$2 $1");
      String login = name.group("login");
      String submission = name.group("name") + "(" + login + ")";
      return new Part(
          student(submission, person.strip(), "", login, ""), "", name.group("file"), true);
    }
  },

  /**
   * Folders such as {@code submission_123456789}, and a metadata file that names their students.
   */
  GRADESCOPE("Gradescope download", "(?<name>submission_\\d+)") {
    @Override
    boolean isFor(List<String> names) {
      return names.contains(GradescopeMetadata.FILE);
    }

    @Override
    Part part(Matcher name) {
      return new Part(Student.of(name.group()), "", null, true);
    }
  },

  /** A zip with a folder, an archive or a source file for each submission. */
  PLAIN("zip", "(?<name>[^.].*?)(?<end>\\.zip|\\.tar|\\.tar\\.gz|\\.tgz|\\.java(?:\\.txt)?)?") {
    @Override
    boolean isFor(List<String> names) {
      return false;
    }

    @Override
    Part part(Matcher name) {
      boolean counts = name.group("end") != null || Intake.isArchive(name.group());
      Student student = student(name.group("name"), "", "", "", "");
      return new Part(student, "", counts ? name.group() : null, true);
    }
  };

  /** Prefixes an attempt whose time couldn't be parsed, so it can't be ordered. */
  static final String UNCLEAR = "?";

  private static final Pattern LATE = Pattern.compile("^LATE_|_LATE_\\d");

  final String title;

  private final Pattern pattern;

  DownloadFormat(String title, String pattern) {
    this.title = title;
    this.pattern = Pattern.compile(pattern, Pattern.CASE_INSENSITIVE | Pattern.DOTALL);
  }

  /**
   * The parsed name of a top-level file or folder in a download.
   *
   * @param attempt the attempt's local time (the last attempt counts); empty if the platform omits
   *     it
   * @param fileName the file's original name; null for a folder
   * @param isFile false for anything but a submitted file, such as online text
   */
  public record Part(Student student, String attempt, @Nullable String fileName, boolean isFile) {}

  abstract Part part(Matcher name);

  /** Creates a student whose submission name is valid on every file system. */
  static Student student(String submission, String name, String id, String login, String replyTo) {
    String safe =
        Normalizer.normalize(submission, Normalizer.Form.NFC)
            .replaceAll("[\\\\/:*?\"<>|\\p{Cntrl}]", "_")
            .replaceAll("^\\.|[. ]+$", "_");
    String file = safe.isEmpty() ? "_" : safe;
    String known = name.isEmpty() ? file : name;
    return new Student(file, known, "", id, "", login, "", null, null, null, replyTo);
  }

  private static String time(String text) {
    return DateColumn.local(text, false).map(LocalDateTime::toString).orElse(UNCLEAR + text);
  }

  /**
   * Detects the platform that matches the most names, because the staff may have added other files.
   * Returns {@link #PLAIN} if none matches.
   */
  static DownloadFormat of(List<String> names) {
    return Stream.of(values())
        .filter(format -> format.isFor(names))
        .max(Comparator.comparingLong(format -> format.count(names)))
        .orElse(PLAIN);
  }

  boolean isFor(List<String> names) {
    return count(names) > 0;
  }

  final long count(List<String> names) {
    return names.stream().filter(name -> read(name).isPresent()).count();
  }

  /** True if the download lists this submission's members, who may change while its name stays. */
  public static boolean listsMembers(String submission) {
    return Stream.of(GRADESCOPE, SAKAI_GROUPS)
        .anyMatch(format -> format.read(submission).isPresent());
  }

  /** True if the platform marks a file as late. Canvas does, without giving the time. */
  boolean isMarkedLate(String name) {
    return this == CANVAS && LATE.matcher(name).find();
  }

  public Optional<Part> read(String name) {
    Matcher matcher = pattern.matcher(name);
    return matcher.matches() ? Optional.of(part(matcher)) : Optional.empty();
  }
}
