package paxoslab.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import paxoslab.cli.RandomTerm.Form;
import paxoslab.cli.TermWorld.Delivered;
import paxoslab.cli.TermWorld.Excuse;
import paxoslab.cli.TermWorld.Line;
import paxoslab.cli.TermWorld.Sheet;
import paxoslab.cli.TermWorld.Work;

/** The names that platforms give to downloads, and the tables that they export. */
public enum TermPlatform {
  /** Gives a student a different number in each lab. */
  MOODLE(Form.ALONE, Form.BESIDE_GROUPS, Form.TEAMS) {
    @Override
    public String folder(Delivered submission) {
      Work work = submission.work();
      if (work.isTeam()) {
        return work.group() + "_" + (700 + 50 * work.lab() + number(work.group()));
      }
      Line line = submission.members().get(0);
      String group = work.group().isEmpty() ? "" : work.group() + "-";
      return group + line.name() + "_" + moodles(work.lab(), line.who());
    }

    @Override
    public String file(Delivered submission, String name) {
      return folder(submission) + "_assignsubmission_file_/" + name;
    }

    @Override
    String head(Sheet sheet) {
      return "Identifier,Full name,Email address,Status,"
          + (hasOverrides(sheet) ? "Opens,Ends,Closes," : "")
          + (sheet.hasGroups() ? "Group," : "")
          + "Grade,Maximum grade,Grade can be changed,Last modified (submission),"
          + "Last modified (grade),Feedback comments";
    }

    @Override
    String row(Sheet sheet, Line line) {
      LocalDateTime due = TermWorld.due(sheet.lab());
      boolean isExtended = line.excuse() == Excuse.EXTENSION;
      String later = line.isGarbled() ? GARBLED : time(due.plusDays(1), MOODLES_TIME);
      String own = line.excuse() == Excuse.OVERRIDE ? later : time(due, MOODLES_TIME);
      return "Participant %d,%s,%s,\"Submitted for grading%s -  - \",%s%s,%d.00,Yes,\"%s\",-,"
          .formatted(
              moodles(sheet.lab(), line.who()),
              line.name(),
              line.mail(),
              isExtended ? " - Extension granted until: " + later : "",
              hasOverrides(sheet) ? ",\"" + own + "\",," : "",
              sheet.hasGroups() ? line.group() + "," : "",
              sheet.lab() == TermWorld.TOTAL ? 7000 : 3000,
              submitted(line));
    }

    private String submitted(Line line) {
      if (line.time() == null) {
        return "-";
      }
      if (line.isGarbled() && line.excuse() == Excuse.NONE) {
        return GARBLED;
      }
      return time(line.time(), MOODLES_TIME);
    }

    private boolean hasOverrides(Sheet sheet) {
      return sheet.lines().stream().anyMatch(line -> line.excuse() == Excuse.OVERRIDE);
    }
  },

  /** Has one number for each student; its table has no addresses. */
  CANVAS(Form.ALONE) {
    @Override
    public String folder(Delivered submission) {
      Line line = submission.members().get(0);
      String[] names = line.name().toLowerCase(Locale.ROOT).split(" ");
      return names[1] + names[0] + "_" + (5000 + line.who());
    }

    @Override
    public String file(Delivered submission, String name) {
      return folder(submission) + "_" + (80_000 + submission.work().points()) + "_" + name;
    }

    @Override
    String head(Sheet sheet) {
      return """
          Student,ID,SIS User ID,SIS Login ID,Section,Raft quiz (1),Part A (2),Part B (3),\
          Part D (4),Lab 4: Counter (5),Backup (6),Raft (7),Shards (8),Systems (77)
          Points Possible,,,,,10,3000,3000,3000,3000,3000,3000,3000,7000\
          """;
    }

    @Override
    String row(Sheet sheet, Line line) {
      return "%s,%d,S%2$d,,One,".formatted(lastFirst(line), 5000 + line.who());
    }
  },

  BLACKBOARD(Form.ALONE) {
    @Override
    public String folder(Delivered submission) {
      return "login" + submission.members().get(0).who();
    }

    @Override
    public String file(Delivered submission, String name) {
      return "Lab_"
          + folder(submission)
          + time(submission.work().time(), "'_attempt_'yyyy-MM-dd-HH-mm-ss_")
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
  BRIGHTSPACE(Form.ALONE) {
    @Override
    public String folder(Delivered submission) {
      Line line = submission.members().get(0);
      return line.name() + "_" + (90_000 + line.who());
    }

    @Override
    public String file(Delivered submission, String name) {
      Line line = submission.members().get(0);
      return "%d-%d - %s - %s/%s"
          .formatted(
              90_000 + line.who(),
              300 + submission.work().lab(),
              line.name(),
              line.isGarbled()
                  ? GARBLED.replace(":", "")
                  : time(submission.work().time(), "MMM d, yyyy hmm a"),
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
  GRADESCOPE(Form.ALONE, Form.TEAMS) {
    @Override
    public String folder(Delivered submission) {
      return "submission_" + (1000 * submission.work().lab() + submission.work().points());
    }

    @Override
    public String file(Delivered submission, String name) {
      return folder(submission) + "/" + name;
    }

    @Override
    public void about(Path download, List<Delivered> all) throws IOException {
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
  SAKAI(Form.ALONE, Form.TEAMS) {
    @Override
    public String folder(Delivered submission) {
      // A group keeps its folder in all labs, whoever is in it.
      return submission.work().isTeam()
          ? submission.work().group() + " (" + groupId(submission) + ")"
          : member(submission.members().get(0));
    }

    private String groupId(Delivered submission) {
      return new UUID(7, number(submission.work().group())).toString();
    }

    private String member(Line line) {
      return "%s, %s(login%d)".formatted(last(line), first(line), line.who());
    }

    @Override
    public String file(Delivered submission, String name) {
      return folder(submission) + "/Submission attachment(s)/" + name;
    }

    @Override
    public void about(Path download, List<Delivered> all) throws IOException {
      String head =
          all.get(0).work().isTeam() ? "Group,ID,Members" : "Display ID,ID,Last Name,First Name";
      StringBuilder text = new StringBuilder("Lab,Points\n\n" + head + ",grade,Submission date\n");
      for (Delivered submission : all) {
        Line line = submission.members().get(0);
        if (submission.work().isTeam()) {
          String names =
              submission.members().stream().map(Line::name).collect(Collectors.joining("; "));
          text.append(String.join(",", submission.work().group(), groupId(submission), names));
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
  FOLDERS(Form.ALONE) {
    @Override
    public String folder(Delivered submission) {
      return "paxos-login" + submission.members().get(0).who();
    }

    @Override
    public String file(Delivered submission, String name) {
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
  SECTIONS(Form.ALONE) {
    @Override
    public String folder(Delivered submission) {
      return FOLDERS.folder(submission);
    }

    @Override
    public String file(Delivered submission, String name) {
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
  };

  /** A date in a calendar that the grader doesn't know. */
  static final String GARBLED = "16 Nivose 2024 10:30";

  private static final String MOODLES_TIME = "EEEE, d MMMM yyyy, h:mm a";

  /** The course's time zone, chosen to differ from the machine's. */
  public static final ZoneId ZONE = ZoneId.of("Pacific/Auckland");

  private final List<Form> forms;

  TermPlatform(Form... forms) {
    this.forms = List.of(forms);
  }

  List<Form> forms() {
    return forms;
  }

  /** The name by which the grader knows a submission. */
  public abstract String folder(Delivered submission);

  /** The path of a file in the download. */
  public abstract String file(Delivered submission, String name);

  String head(Sheet sheet) {
    return "";
  }

  String row(Sheet sheet, Line line) {
    return "";
  }

  /** Writes what the platform adds to a download. */
  public void about(Path download, List<Delivered> all) throws IOException {}

  public boolean hasTables() {
    return this != GRADESCOPE && this != SAKAI;
  }

  public boolean hasTimes() {
    return this == BLACKBOARD || writesDatesAsText();
  }

  boolean deducts(Work work) {
    return hasTimes() && work.isLate() && (this != MOODLE || work.excuse() == Excuse.NONE);
  }

  boolean writesDatesAsText() {
    return Set.of(MOODLE, BRIGHTSPACE, GRADESCOPE, SAKAI).contains(this);
  }

  private static String written(Delivered submission, String pattern) {
    return submission.members().get(0).isGarbled()
        ? GARBLED
        : time(submission.work().time(), pattern);
  }

  public static String time(LocalDateTime time, String pattern) {
    return DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH).format(time.atZone(ZONE));
  }

  public final void write(Path file, Sheet sheet) throws IOException {
    StringBuilder text = new StringBuilder(head(sheet)).append('\n');
    sheet.lines().forEach(line -> text.append(row(sheet, line)).append('\n'));
    Files.writeString(file, text, StandardCharsets.UTF_8);
  }

  /** The number by which a platform's own table names a student. */
  public final String id(int lab, int who) {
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

  private static String lastFirst(Line line) {
    return "\"%s, %s\"".formatted(last(line), first(line));
  }
}
