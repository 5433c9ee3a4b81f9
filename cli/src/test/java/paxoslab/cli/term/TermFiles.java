package paxoslab.cli.term;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import paxoslab.cli.term.GradeModel.Upload;

/**
 * Generates the students' random uploads for a term, and writes the downloads and rosters that the
 * staff get.
 */
final class TermFiles {
  static final List<String> LABS = List.of("A", "B", "D");

  /** Two students share a name, and the last one never hands anything in. */
  static final List<String> NAMES = List.of("Kim Lee", "Ada Quill", "Kim Lee", "Ivy Stone");

  private static final List<String> CLASSES = List.of("PaxosPeer", "KvServer", "Disk");
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("d MMMM yyyy HH:mm", Locale.ENGLISH).withZone(ZoneOffset.UTC);

  /** Each student's latest upload for an assignment, and the extensions so far, by student. */
  record Download(
      String folder,
      int assignment,
      Map<Integer, Upload> uploads,
      Map<Integer, Instant> extensions) {
    String roster() {
      return folder + ".csv";
    }
  }

  final boolean usesMoodle;
  private final Path root;
  private final Random random;
  private int contents;

  TermFiles(Path root, Random random) {
    this.root = root;
    this.random = random;
    usesMoodle = random.nextBoolean();
  }

  static Instant deadline(int assignment) {
    return Instant.parse("2020-10-01T12:00:00Z").plus(Duration.ofDays(30L * assignment));
  }

  static String email(int student) {
    return "s" + student + "@example.edu";
  }

  /** The name that a student's files have in every download of an assignment. */
  String submission(int assignment, int student) {
    return usesMoodle
        ? NAMES.get(student) + "_" + participant(assignment, student)
        : "work" + student;
  }

  private static int participant(int assignment, int student) {
    return 100 * (assignment + 1) + student;
  }

  /**
   * Writes two or three downloads of an assignment, which collects one of {@code labCount} labs.
   */
  List<Download> write(int assignment, int lab, int labCount) throws IOException {
    List<Download> downloads = new ArrayList<>();
    Map<Integer, Upload> uploads = new TreeMap<>();
    Map<Integer, Instant> extensions = new TreeMap<>();
    int count = 2 + random.nextInt(2);
    for (int round = 0; round < count; round++) {
      for (int student = 0; student < NAMES.size() - 1; student++) {
        // The first student always uploads something new, so all downloads differ.
        if (student > 0 && random.nextInt(3) == 0) {
          continue;
        }
        Instant time =
            deadline(assignment).plus(Duration.ofHours(60L * round - 80 + random.nextInt(60)));
        Upload last = uploads.get(student);
        if (usesMoodle && student > 0 && last != null && random.nextInt(5) == 0) {
          uploads.put(
              student, new Upload(student, time, last.content(), last.points(), last.isRejected()));
        } else {
          uploads.put(
              student,
              new Upload(
                  student, time, contents++, points(lab, labCount), random.nextInt(10) == 0));
        }
        if (random.nextInt(6) == 0) {
          extensions.put(student, deadline(assignment).plus(Duration.ofDays(1L + round)));
        }
      }
      Download download =
          new Download(
              "in-" + assignment + "-" + round,
              assignment,
              new TreeMap<>(uploads),
              new TreeMap<>(extensions));
      for (Upload upload : uploads.values()) {
        writeSources(download, upload);
      }
      Files.writeString(
          root.resolve(download.roster()), usesMoodle ? worksheet(download) : roster(download));
      downloads.add(download);
    }
    return downloads;
  }

  /** A lab usually comes with the earlier ones, and sometimes with a draft of the next. */
  private SortedMap<Integer, Integer> points(int lab, int labCount) {
    int first = random.nextInt(4) == 0 ? lab : 0;
    int last = random.nextInt(3) == 0 ? Math.min(lab + 1, labCount - 1) : lab;
    SortedMap<Integer, Integer> points = new TreeMap<>();
    for (int contained = first; contained <= last; contained++) {
      points.put(contained, 200 * random.nextInt(6));
    }
    return points;
  }

  private void writeSources(Download download, Upload upload) throws IOException {
    String name =
        submission(download.assignment, upload.student())
            + (usesMoodle ? "_assignsubmission_file" : "");
    Path folder = Files.createDirectories(root.resolve(download.folder).resolve(name));
    Files.writeString(
        folder.resolve("PaxosPeer.java"), "package paxoslab.student; class PaxosPeer {}");
    for (int lab : upload.points().keySet()) {
      String members =
          "int points_%s_%d = %d;"
              .formatted(LABS.get(lab), upload.points().get(lab), upload.content());
      members += LABS.get(lab).equals("D") ? " void disk() {}" : "";
      members += upload.isRejected() ? " void quit() { System.exit(0); }" : "";
      Files.writeString(
          folder.resolve(CLASSES.get(lab) + ".java"),
          "package paxoslab.student; class %s { %s }".formatted(CLASSES.get(lab), members));
    }
  }

  private String roster(Download download) {
    StringBuilder rows = new StringBuilder("submission,name,email,submitted,due\n");
    for (int student = 0; student < NAMES.size(); student++) {
      Upload upload = download.uploads.get(student);
      rows.append(
          "%s,%s,%s,%s,%s\n"
              .formatted(
                  submission(download.assignment, student),
                  NAMES.get(student),
                  email(student),
                  upload == null ? "" : upload.time(),
                  Objects.toString(download.extensions.get(student), "")));
    }
    return rows.toString();
  }

  private static String worksheet(Download download) {
    StringBuilder rows =
        new StringBuilder(
            "Identifier,Full name,Email address,Status,Grade,Maximum grade,Grade can be changed,"
                + "Last modified (submission),Last modified (grade),Feedback comments\n");
    for (int student = 0; student < NAMES.size(); student++) {
      Upload upload = download.uploads.get(student);
      Instant extension = download.extensions.get(student);
      rows.append(
          "Participant %d,%s,%s,Submitted%s,,1000,Yes,%s,-,\n"
              .formatted(
                  participant(download.assignment, student),
                  NAMES.get(student),
                  email(student),
                  extension == null ? "" : " - Extension granted until: " + TIME.format(extension),
                  upload == null ? "-" : TIME.format(upload.time())));
    }
    return rows.toString();
  }
}
