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
    public String folder(Delivered one) {
      Work work = one.work();
      if (work.isTeam()) {
        return work.group() + "_" + (700 + 50 * work.lab() + number(work.group()));
      }
      Line line = one.members().get(0);
      String group = work.group().isEmpty() ? "" : work.group() + "-";
      return group + line.name() + "_" + moodles(work.lab(), line.who());
    }

    @Override
    public String file(Delivered one, String name) {
      return folder(one) + "_assignsubmission_file_/" + name;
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
    public String folder(Delivered one) {
      Line line = one.members().get(0);
      String[] names = line.name().toLowerCase(Locale.ROOT).split(" ");
      return names[1] + names[0] + "_" + (5000 + line.who());
    }

    @Override
    public String file(Delivered one, String name) {
      return folder(one) + "_" + (80_000 + one.work().points()) + "_" + name;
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
    public String folder(Delivered one) {
      return "login" + one.members().get(0).who();
    }

    @Override
    public String file(Delivered one, String name) {
      return "Lab_"
          + folder(one)
          + time(one.work().time(), "'_attempt_'yyyy-MM-dd-HH-mm-ss_")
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
    public String folder(Delivered one) {
      Line line = one.members().get(0);
      return line.name() + "_" + (90_000 + line.who());
    }

    @Override
    public String file(Delivered one, String name) {
      Line line = one.members().get(0);
      return "%d-%d - %s - %s/%s"
          .formatted(
              90_000 + line.who(),
              300 + one.work().lab(),
              line.name(),
              line.isGarbled()
                  ? GARBLED.replace(":", "")
                  : time(one.work().time(), "MMM d, yyyy hmm a"),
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
    public String folder(Delivered one) {
      return "submission_" + (1000 * one.work().lab() + one.work().points());
    }

    @Override
    public String file(Delivered one, String name) {
      return folder(one) + "/" + name;
    }

    @Override
    public void about(Path download, List<Delivered> all) throws IOException {
      StringBuilder text = new StringBuilder("---\n");
      for (Delivered one : all) {
        text.append(folder(one)).append(":\n  :submitters:\n");
        for (Line line : one.members()) {
          text.append("  - :name: %s\n    :email: %s\n".formatted(line.name(), line.mail()));
          text.append("    :sid: '47%d'\n".formatted(line.who()));
        }
        text.append("  :created_at: %s\n".formatted(written(one, "yyyy-MM-dd HH:mm:ss xxx")));
      }
      Files.writeString(download.resolve("submission_metadata.yml"), text);
    }
  },

  /** Has logins in its folders, and a table with names and times beside them. */
  SAKAI(Form.ALONE, Form.TEAMS) {
    @Override
    public String folder(Delivered one) {
      // A group keeps its folder in all labs, whoever is in it.
      return one.work().isTeam()
          ? one.work().group() + " (" + groupId(one) + ")"
          : member(one.members().get(0));
    }

    private String groupId(Delivered one) {
      return new UUID(7, number(one.work().group())).toString();
    }

    private String member(Line line) {
      return "%s, %s(login%d)".formatted(last(line), first(line), line.who());
    }

    @Override
    public String file(Delivered one, String name) {
      return folder(one) + "/Submission attachment(s)/" + name;
    }

    @Override
    public void about(Path download, List<Delivered> all) throws IOException {
      String head =
          all.get(0).work().isTeam() ? "Group,ID,Members" : "Display ID,ID,Last Name,First Name";
      StringBuilder text = new StringBuilder("Lab,Points\n\n" + head + ",grade,Submission date\n");
      for (Delivered one : all) {
        Line line = one.members().get(0);
        if (one.work().isTeam()) {
          String names = one.members().stream().map(Line::name).collect(Collectors.joining("; "));
          text.append(String.join(",", one.work().group(), groupId(one), names));
          Files.writeString(
              download.resolve(folder(one)).resolve("members.txt"),
              one.members().stream()
                  .map(this::member)
                  .collect(Collectors.joining("; "))
                  .replace("\u00f6", "&#246;"));
        } else {
          text.append("login%d,login%1$d,%s,%s".formatted(line.who(), last(line), first(line)));
        }
        text.append(",,%s\n".formatted(written(one, "yyyy-MM-dd'T'HH:mm:ssxxx")));
      }
      Files.writeString(download.resolve("grades.csv"), text);
    }
  },

  /** Repositories, named after their owners' logins. */
  FOLDERS(Form.ALONE) {
    @Override
    public String folder(Delivered one) {
      return "paxos-login" + one.members().get(0).who();
    }

    @Override
    public String file(Delivered one, String name) {
      return folder(one) + "/" + name;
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
    public String folder(Delivered one) {
      return FOLDERS.folder(one);
    }

    @Override
    public String file(Delivered one, String name) {
      return FOLDERS.file(one, name);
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
  public abstract String folder(Delivered one);

  /** The path of a file in the download. */
  public abstract String file(Delivered one, String name);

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

  private static String written(Delivered one, String pattern) {
    return one.members().get(0).isGarbled() ? GARBLED : time(one.work().time(), pattern);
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
