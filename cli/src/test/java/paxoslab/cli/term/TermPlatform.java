package paxoslab.cli.term;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import paxoslab.cli.grade.DownloadNames;
import paxoslab.cli.term.TermDownload.Delivered;
import paxoslab.cli.term.TermDownload.Line;
import paxoslab.cli.term.TermDownload.Sheet;
import paxoslab.cli.term.TermDownload.Upload;

/** The names that platforms give to downloads, and the tables that they export. */
enum TermPlatform {
  /** Gives a student a different number in each lab. */
  MOODLE {
    @Override
    String folder(Delivered submission) {
      Upload upload = submission.upload();
      if (upload.isTeam()) {
        int id = 700 + 50 * upload.assignment() + number(upload.group());
        return DownloadNames.moodleGroup(upload.group(), String.valueOf(id));
      }
      Line line = submission.members().getFirst();
      String group = upload.group().isEmpty() ? "" : upload.group() + "-";
      return DownloadNames.moodlePerson(group + line.name(), id(upload.assignment(), line.who()));
    }

    @Override
    String file(Delivered submission, String name) {
      return folder(submission) + "_assignsubmission_file_/" + name;
    }

    @Override
    String head(Sheet sheet) {
      return "Identifier,Full name,Email address,Status,"
          + (listsDeadlines(sheet) ? "Opens,Ends,Closes," : "")
          + (sheet.hasGroups() ? "Group," : "")
          + "Grade,Maximum grade,Grade can be changed,Last modified (submission),"
          + "Last modified (grade),Feedback comments";
    }

    @Override
    String row(Sheet sheet, Line line) {
      Instant due = Objects.requireNonNullElse(line.extension(), sheet.due());
      boolean isExtended = line.extension() != null && !listsDeadlines(sheet);
      String deadline =
          line.isGarbled() && line.extension() != null ? GARBLED : time(due, MOODLES_TIME);
      return "Participant %d,%s,%s,\"Submitted for grading%s -  - \",%s%s,3000.00,Yes,\"%s\",-,"
          .formatted(
              moodles(sheet.assignment(), line.who()),
              line.name(),
              line.mail(),
              isExtended ? " - Extension granted until: " + deadline : "",
              listsDeadlines(sheet) ? ",\"" + deadline + "\",," : "",
              sheet.hasGroups() ? line.group() + "," : "",
              submitted(line));
    }

    private String submitted(Line line) {
      if (line.time() == null) {
        return "-";
      }
      if (line.isGarbled() && line.extension() == null) {
        return GARBLED;
      }
      return time(line.time(), MOODLES_TIME);
    }

    @Override
    boolean listsDeadlines(Sheet sheet) {
      return sheet.assignment() == 1;
    }
  },

  /** Has one number for each student; its table has no addresses. */
  CANVAS {
    @Override
    String folder(Delivered submission) {
      return prefix(submission, /* isLate= */ false);
    }

    private String prefix(Delivered submission, boolean isLate) {
      Line line = submission.members().getFirst();
      String name = submission.upload().isTeam() ? submission.upload().group() : lastFirst(line);
      return DownloadNames.canvas(name, isLate, id(0, line.who()));
    }

    @Override
    String file(Delivered submission, String name) {
      Upload upload = submission.upload();
      return prefix(submission, upload.isLate()) + "_" + (80_000 + upload.content()) + "_" + name;
    }

    @Override
    String head(Sheet sheet) {
      return """
      Student,ID,SIS User ID,SIS Login ID,Section,Raft quiz (1),Part A (2),Part B (3),\
      Part D (4),Counter (5),Backup (6),Raft (7),Shards (8),Systems (77)
      Points Possible,,,,,10,3000,3000,3000,3000,3000,3000,3000,7000\
      """;
    }

    @Override
    String row(Sheet sheet, Line line) {
      return "%s,%d,S%2$d,,One,".formatted(lastFirst(line), 5000 + line.who());
    }
  },

  BLACKBOARD {
    @Override
    String folder(Delivered submission) {
      return "login" + submission.members().getFirst().who();
    }

    @Override
    String file(Delivered submission, String name) {
      return "Lab_"
          + folder(submission)
          + time(submission.upload().time(), "'_attempt_'yyyy-MM-dd-HH-mm-ss_")
          + name;
    }

    @Override
    String head(Sheet sheet) {
      return "Student;Username";
    }

    @Override
    String row(Sheet sheet, Line line) {
      return "%s;login%d".formatted(lastFirst(line).replace("\"", ""), line.who());
    }
  },

  /** Its files have a number that no table has. */
  BRIGHTSPACE {
    @Override
    String folder(Delivered submission) {
      Line line = submission.members().getFirst();
      return line.name() + "_" + (90_000 + line.who());
    }

    @Override
    String file(Delivered submission, String name) {
      Line line = submission.members().getFirst();
      return "%d-%d - %s - %s/%s"
          .formatted(
              90_000 + line.who(),
              300 + submission.upload().assignment(),
              line.name(),
              line.isGarbled()
                  ? GARBLED.replace(":", "")
                  : time(submission.upload().time(), "MMM d, yyyy hmm a"),
              name);
    }

    @Override
    String head(Sheet sheet) {
      return "OrgDefinedId,Username,Last Name,First Name,Email";
    }

    @Override
    String row(Sheet sheet, Line line) {
      return "#47%d,#login%1$d,%s,%s,%s"
          .formatted(line.who(), last(line), first(line), line.mail());
    }
  },

  /** Includes names, addresses and teams in the download, and exports no table. */
  GRADESCOPE {
    @Override
    String folder(Delivered submission) {
      return "submission_"
          + (1000 * submission.upload().assignment() + submission.upload().content());
    }

    @Override
    String file(Delivered submission, String name) {
      return folder(submission) + "/" + name;
    }

    @Override
    void about(Path download, List<Delivered> all) throws IOException {
      StringBuilder text = new StringBuilder("---\n");
      for (Delivered submission : all) {
        text.append(folder(submission)).append(":\n  :submitters:\n");
        for (Line line : submission.members()) {
          text.append("  - :name: %s\n    :email: %s\n".formatted(line.name(), line.mail()));
          text.append("    :sid: '47%d'\n".formatted(line.who()));
        }
        text.append(
            "  :created_at: %s\n".formatted(written(submission, "yyyy-MM-dd HH:mm:ss xxx")));
      }
      Files.writeString(download.resolve("submission_metadata.yml"), text);
    }
  },

  /** Has logins in its folders, and a table with names and times beside them. */
  SAKAI {
    @Override
    String folder(Delivered submission) {
      // A group keeps its folder in all labs, whoever is in it.
      return submission.upload().isTeam()
          ? submission.upload().group() + " (" + groupId(submission) + ")"
          : member(submission.members().getFirst());
    }

    private String groupId(Delivered submission) {
      return new UUID(7, number(submission.upload().group())).toString();
    }

    private String member(Line line) {
      return "%s, %s(login%d)".formatted(last(line), first(line), line.who());
    }

    @Override
    String file(Delivered submission, String name) {
      return folder(submission) + "/Submission attachment(s)/" + name;
    }

    @Override
    void about(Path download, List<Delivered> all) throws IOException {
      String head =
          all.getFirst().upload().isTeam()
              ? "Group,ID,Members"
              : "Display ID,ID,Last Name,First Name";
      StringBuilder text = new StringBuilder("Lab,Points\n\n" + head + ",grade,Submission date\n");
      for (Delivered submission : all) {
        Line line = submission.members().getFirst();
        if (submission.upload().isTeam()) {
          String names =
              submission.members().stream().map(Line::name).collect(Collectors.joining("; "));
          text.append(String.join(",", submission.upload().group(), groupId(submission), names));
          Files.writeString(
              download.resolve(folder(submission)).resolve("members.txt"),
              submission.members().stream()
                  .map(this::member)
                  .collect(Collectors.joining("; "))
                  .replace("\u00f6", "&#246;"));
        } else {
          text.append("login%d,login%1$d,%s,%s".formatted(line.who(), last(line), first(line)));
        }
        text.append(",,%s\n".formatted(written(submission, "yyyy-MM-dd'T'HH:mm:ssxxx")));
      }
      Files.writeString(download.resolve("grades.csv"), text);
    }
  },

  /** Repositories, named after their owners' logins. */
  FOLDERS {
    @Override
    String folder(Delivered submission) {
      String ownName = submission.upload().group();
      return ownName.isEmpty() ? "paxos-login" + submission.members().getFirst().who() : ownName;
    }

    @Override
    String file(Delivered submission, String name) {
      return folder(submission) + "/" + name;
    }

    @Override
    String head(Sheet sheet) {
      return "name,github_username,email";
    }

    @Override
    String row(Sheet sheet, Line line) {
      return "%s,login%d,%s".formatted(line.name(), line.who(), line.mail());
    }
  },

  /** Two sections that are graded one after the other, with ids such as u100 and g100. */
  SECTIONS {
    @Override
    String folder(Delivered submission) {
      return FOLDERS.folder(submission);
    }

    @Override
    String file(Delivered submission, String name) {
      return FOLDERS.file(submission, name);
    }

    @Override
    String head(Sheet sheet) {
      return "submission,name,email,id";
    }

    @Override
    String row(Sheet sheet, Line line) {
      return "paxos-login%d,%s,%s,%s".formatted(line.who(), line.name(), line.mail(), line.id());
    }
  },

  /** Teams' repositories, with the staff's own table of members and dates. */
  REPOSITORIES {
    @Override
    String folder(Delivered submission) {
      return submission.upload().group();
    }

    @Override
    String file(Delivered submission, String name) {
      return folder(submission) + "/" + name;
    }

    @Override
    String head(Sheet sheet) {
      return "submission,name,email,submitted,due";
    }

    @Override
    String row(Sheet sheet, Line line) {
      return String.join(
          ",",
          line.group(),
          line.name(),
          line.mail(),
          Objects.toString(line.time(), ""),
          Objects.toString(line.extension(), ""));
    }
  };

  /** A date in a calendar that the grader doesn't know. */
  static final String GARBLED = "16 Nivose 2024 10:30";

  private static final String MOODLES_TIME = "EEEE, d MMMM yyyy, h:mm a";

  /** The course's time zone, chosen to differ from the machine's. */
  static final ZoneId ZONE = ZoneId.of("Pacific/Auckland");

  boolean hasTeams() {
    return Set.of(MOODLE, CANVAS, GRADESCOPE, SAKAI, REPOSITORIES).contains(this);
  }

  /** True if the grader reads the folders where they are, and not from {@code handed-in}. */
  boolean isPlain() {
    return Set.of(FOLDERS, SECTIONS, REPOSITORIES).contains(this);
  }

  boolean hasExtensions() {
    return this == MOODLE || this == REPOSITORIES;
  }

  /** The column by which the staff's own table names a student, and its value. */
  Map.Entry<String, String> identifier(Line line) {
    return switch (this) {
      case CANVAS -> Map.entry("sis_id", "S" + (5000 + line.who()));
      case BLACKBOARD, SAKAI -> Map.entry("login", "login" + line.who());
      default -> Map.entry("email", line.mail());
    };
  }

  /** The name by which the grader knows a submission. */
  abstract String folder(Delivered submission);

  /** The path of a file in the download. */
  abstract String file(Delivered submission, String name);

  String head(Sheet sheet) {
    return "";
  }

  String row(Sheet sheet, Line line) {
    return "";
  }

  /** Writes what the platform adds to a download. */
  void about(Path download, List<Delivered> all) throws IOException {}

  boolean hasTables() {
    return this != GRADESCOPE && this != SAKAI;
  }

  boolean hasTimes() {
    return this == BLACKBOARD || writesDatesAsText();
  }

  /** True if its times have no offset. */
  boolean hasLocalTimes() {
    return Set.of(MOODLE, BLACKBOARD, BRIGHTSPACE).contains(this);
  }

  /** True if the table has a deadline for every student. */
  boolean listsDeadlines(Sheet sheet) {
    return false;
  }

  boolean writesDatesAsText() {
    return Set.of(MOODLE, BRIGHTSPACE, GRADESCOPE, SAKAI).contains(this);
  }

  private static String written(Delivered submission, String pattern) {
    return submission.members().getFirst().isGarbled()
        ? GARBLED
        : time(submission.upload().time(), pattern);
  }

  static String time(Instant time, String pattern) {
    return DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH).format(time.atZone(ZONE));
  }

  final void write(Path file, Sheet sheet) throws IOException {
    StringBuilder text = new StringBuilder(head(sheet)).append('\n');
    sheet.lines().forEach(line -> text.append(row(sheet, line)).append('\n'));
    Files.writeString(file, text, StandardCharsets.UTF_8);
  }

  /** The number by which a platform's own table names a student. */
  final String id(int lab, int who) {
    return String.valueOf(this == MOODLE ? moodles(lab, who) : 5000 + who);
  }

  static int moodles(int lab, int who) {
    return 3000 + lab * 100 + who * 37 % 97;
  }

  private static int number(String group) {
    return Integer.parseInt(group.replaceFirst("\\D+", ""));
  }

  private static String first(Line line) {
    return line.name().substring(0, line.name().indexOf(' '));
  }

  private static String last(Line line) {
    return line.name().substring(line.name().indexOf(' ') + 1);
  }

  static String lastFirst(Line line) {
    return "\"%s, %s\"".formatted(last(line), first(line));
  }
}
