package paxoslab.cli;

import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.RandomTerm.Again;
import paxoslab.cli.RandomTerm.Bonus;
import paxoslab.cli.RandomTerm.Due;
import paxoslab.cli.RandomTerm.Event;
import paxoslab.cli.RandomTerm.Form;
import paxoslab.cli.RandomTerm.Join;
import paxoslab.cli.RandomTerm.Leave;
import paxoslab.cli.RandomTerm.Mail;
import paxoslab.cli.RandomTerm.Name;

/** The ground truth of a random term, against which the grader's output is checked. */
public final class TermWorld {
  public static final List<String> LABS =
      List.of("A", "B", "D", "counter", "backup", "raft", "shards");

  /** In place of a lab, for the table of the total. */
  public static final int TOTAL = LABS.size();

  public static final int BONUS = 300;

  /**
   * Something that was handed in.
   *
   * @param group the name of the team's group; empty if there are none
   * @param points twice an odd number, so that no half of them is another work's
   * @param earlier the works of earlier labs that lie in the same project
   */
  public record Work(
      int lab, int points, Set<Integer> members, String group, boolean isTeam, List<Work> earlier) {
    public boolean isLate() {
      return points % 5 == 0 || points % 3 == 0;
    }

    /** Why being late costs nothing, on a platform that has extensions. */
    Excuse excuse() {
      if (!isLate() || points % 5 == 0) {
        return Excuse.NONE;
      }
      return lab % 2 == 0 ? Excuse.EXTENSION : Excuse.OVERRIDE;
    }

    /** Half an hour before or after the due date, by the course's clocks. */
    LocalDateTime time() {
      return due(lab).plusMinutes(isLate() ? 30 : -30);
    }
  }

  enum Excuse {
    NONE,
    EXTENSION,
    OVERRIDE
  }

  /** A row for a lab's changes by hand. */
  public record Change(int lab, String student) {}

  /**
   * A student as a table or a download names them at that time.
   *
   * @param id the number within the student's section, which somebody in the other one has too
   * @param isGarbled true if the extension, or else the time, is written so that nobody can read it
   */
  public record Line(
      int who,
      String name,
      String mail,
      String id,
      String group,
      @Nullable LocalDateTime time,
      Excuse excuse,
      boolean isGarbled) {
    Line garbled(Set<Integer> people) {
      return new Line(who, name, mail, id, group, time, excuse, people.contains(who));
    }
  }

  /** A work in a download, and its members as the platform names them then. */
  public record Delivered(Work work, List<Line> members) {}

  public record Sheet(int lab, boolean hasGroups, List<Line> lines) {}

  /** One command; after {@code stopAfter} submissions it is stopped, and typed again. */
  public record Command(
      List<Delivered> works,
      @Nullable Sheet sheet,
      List<Change> changes,
      int stopAfter,
      String inWords) {
    /** The members of the works that came late. */
    Set<Integer> late() {
      Set<Integer> late = new TreeSet<>();
      works.stream()
          .filter(submission -> submission.work().isLate())
          .forEach(submission -> late.addAll(submission.work().members()));
      return late;
    }

    /** The same command with dates of these people that can't be read. */
    Command garbled(Set<Integer> people) {
      return with(lines -> lines.stream().map(line -> line.garbled(people)).toList());
    }

    /** The same command for the people of one of two sections. */
    public Command ofSection(int section) {
      return with(lines -> lines.stream().filter(line -> line.who() % 2 == section).toList());
    }

    private Command with(UnaryOperator<List<Line>> change) {
      List<Delivered> changedWorks =
          works.stream()
              .map(
                  submission ->
                      new Delivered(submission.work(), change.apply(submission.members())))
              .filter(submission -> !submission.members().isEmpty())
              .toList();
      Sheet table =
          sheet == null
              ? null
              : new Sheet(sheet.lab(), sheet.hasGroups(), change.apply(sheet.lines()));
      return new Command(changedWorks, table, changes, stopAfter, inWords);
    }
  }

  final List<Set<String>> names = new ArrayList<>();
  final List<Set<String>> mails = new ArrayList<>();
  private final List<String> name = new ArrayList<>();
  private final List<String> mail = new ArrayList<>();

  /** The names and addresses that have appeared in any table. */
  private final Set<Line> listedLines = new HashSet<>();

  /** The pairs of students, one of each section, who begin with the same name. */
  private final Set<Integer> firstNamesakes = new HashSet<>();

  private final Set<Integer> here = new TreeSet<>();
  private final Map<Integer, Due> due = new TreeMap<>();
  private final Map<Integer, List<Work>> works = new TreeMap<>();
  private final Map<Integer, List<Delivered>> downloads = new HashMap<>();
  private final Map<Integer, Sheet> sheets = new HashMap<>();
  private final TermPlatform platform;

  /** The changes by hand since the last command. */
  private final List<Change> changes = new ArrayList<>();

  /** The points given by hand, by lab and person. */
  private final Map<List<Integer>, Integer> bonuses = new HashMap<>();

  public static LocalDateTime due(int lab) {
    return LocalDateTime.of(2024, 1 + lab, 15, 0, 0);
  }

  TermWorld(RandomTerm term) {
    platform = term.platform();
    for (String personName : term.people()) {
      int who = name.size();
      if (who % 2 == 1 && personName.equals(name.get(who - 1))) {
        firstNamesakes.add(who / 2);
      }
      name.add(personName);
      mail.add("u" + who + "@uni.example");
      names.add(new HashSet<>(Set.of(personName)));
      mails.add(new HashSet<>(Set.of(mail.get(who))));
      if (!term.later().contains(who)) {
        here.add(who);
      }
    }
  }

  /** Applies an event, and returns the command that the staff then run, if any. */
  @Nullable Command next(Event event) {
    if (event instanceof Join join) {
      here.add(join.who());
    } else if (event instanceof Leave leave && here.size() > 2) {
      here.remove(leave.who());
    } else if (event instanceof Mail change && isRecognizable(change.who(), true)) {
      mail.set(change.who(), change.mail());
      mails.get(change.who()).add(change.mail());
    } else if (event instanceof Name change && isRecognizable(change.who(), false)) {
      name.set(change.who(), change.name());
      names.get(change.who()).add(change.name());
    } else if (event instanceof Bonus bonus) {
      work(bonus.lab(), bonus.who()).ifPresent(work -> give(bonus, work));
    } else if (event instanceof Due deadline) {
      return due(deadline);
    } else if (event instanceof Again regrade && due.containsKey(regrade.lab())) {
      return gradeAgain(regrade);
    }
    return null;
  }

  private void give(Bonus bonus, Work work) {
    Delivered submission =
        downloads.getOrDefault(work.lab(), List.of()).stream()
            .filter(candidate -> candidate.work().equals(work))
            .findFirst()
            .orElseThrow();
    Line line =
        submission.members().stream()
            .filter(member -> member.who() == bonus.who())
            .findFirst()
            .orElseThrow();
    boolean byMail =
        !Set.of(TermPlatform.CANVAS, TermPlatform.BLACKBOARD, TermPlatform.SAKAI)
            .contains(platform);
    boolean isForAll = bonus.isForSubmission() || (hasNamesake(line.who()) && !byMail);
    String student = hasNamesake(line.who()) ? line.mail() : line.name();
    changes.add(new Change(work.lab(), isForAll ? platform.folder(submission) : student));
    for (int who : isForAll ? work.members() : Set.of(line.who())) {
      bonuses.merge(List.of(work.lab(), who), BONUS, Integer::sum);
    }
  }

  private Optional<Work> work(int lab, int who) {
    return works.getOrDefault(lab, List.of()).stream()
        .filter(work -> work.members().contains(who))
        .findFirst();
  }

  /** Nobody could follow a person whose name and address change between two tables. */
  private boolean isRecognizable(int who, boolean byName) {
    return here.contains(who)
        && (listedLines.stream().noneMatch(line -> line.who() == who)
            || listedLines.stream()
                .filter(line -> line.who() == who)
                .anyMatch(
                    line ->
                        byName
                            ? line.name().equals(name.get(who))
                            : line.mail().equals(mail.get(who))));
  }

  private @Nullable Command due(Due deadline) {
    List<Work> handedIn = new ArrayList<>();
    for (int team = 0; team < deadline.teams().size(); team++) {
      Set<Integer> members = new TreeSet<>(deadline.teams().get(team));
      members.retainAll(here);
      String group = deadline.form() == Form.ALONE ? "" : "Group " + (team + 1);
      boolean isTeam = deadline.form() == Form.TEAMS;
      for (int member : members.stream().limit(isTeam ? 1 : members.size()).toList()) {
        List<Work> earlier =
            IntStream.range(0, deadline.isWhole() ? deadline.lab() : 0)
                .boxed()
                .flatMap(lab -> work(lab, member).stream())
                .toList();
        int points = 2 + 4 * (deadline.lab() + handedIn.size());
        handedIn.add(
            new Work(
                deadline.lab(), points, isTeam ? members : Set.of(member), group, isTeam, earlier));
      }
    }
    if (handedIn.isEmpty()) {
      return null;
    }
    due.put(deadline.lab(), deadline);
    works.put(deadline.lab(), handedIn);
    downloads.put(deadline.lab(), download(deadline.lab()));
    sheets.put(deadline.lab(), sheet(deadline.lab()));
    return command(
        deadline.lab(),
        downloads.get(deadline.lab()),
        sheets.get(deadline.lab()),
        deadline.stopAfter(),
        "");
  }

  private @Nullable Command gradeAgain(Again regrade) {
    int lab = regrade.lab();
    int other = due.containsKey(regrade.other()) ? regrade.other() : lab;
    Sheet sheet =
        switch (regrade.table()) {
          case SAME -> sheets.get(lab);
          case NEW -> sheet(lab);
          case OF_ANOTHER_LAB -> sheets.get(other);
          case OF_THE_TOTAL -> sheet(TOTAL);
          case NONE -> null;
        };
    List<Delivered> download = regrade.isNewDownload() ? download(lab) : downloads.get(lab);
    String how = " again, %s table".formatted(regrade.table()).toLowerCase(java.util.Locale.ROOT);
    return download == null || download.isEmpty()
        ? null
        : command(lab, download, sheet, regrade.stopAfter(), how);
  }

  private Command command(
      int lab,
      @Nullable List<Delivered> download,
      @Nullable Sheet sheet,
      int stopAfter,
      String how) {
    if (sheet != null) {
      listedLines.addAll(sheet.lines());
    }
    List<Delivered> submissions = download == null ? List.of() : download;
    List<Change> written = List.copyOf(changes);
    changes.clear();
    return new Command(submissions, sheet, written, stopAfter, LABS.get(lab) + how);
  }

  private Line line(int who, int lab) {
    Optional<Work> work = work(lab, who);
    String letter = who % 2 == 0 ? "u" : "g";
    return new Line(
        who,
        name.get(who),
        mail.get(who),
        (hasSameId(who) ? "" : letter) + (100 + who / 2),
        work.map(Work::group).orElse(""),
        work.map(Work::time).orElse(null),
        work.map(Work::excuse).orElse(Excuse.NONE),
        false);
  }

  /** A platform leaves out students who have left the course, and teams that all have left. */
  private List<Delivered> download(int lab) {
    List<Delivered> all = new ArrayList<>();
    for (Work work : works.getOrDefault(lab, List.of())) {
      if (work.members().stream().anyMatch(here::contains)) {
        all.add(new Delivered(work, work.members().stream().map(who -> line(who, lab)).toList()));
      }
    }
    return all;
  }

  private Sheet sheet(int lab) {
    Due deadline = due.get(lab);
    boolean hasGroups = deadline != null && deadline.form() != Form.ALONE;
    return new Sheet(lab, hasGroups, here.stream().map(who -> line(who, lab)).toList());
  }

  /** The points that somebody must have, by lab. */
  Map<String, Integer> expected(int who) {
    Map<String, Integer> expected = new TreeMap<>();
    for (int lab : works.keySet()) {
      int bonus = bonuses.getOrDefault(List.of(lab, who), 0);
      work(lab, who)
          .map(work -> work.points() / (platform.deducts(work) ? 2 : 1))
          .ifPresent(points -> expected.put(LABS.get(lab), points + bonus));
    }
    return expected;
  }

  /**
   * True if the grader may ask who a student is, because they have a namesake, a new address or
   * another student's id.
   */
  boolean mayBeAsked(int who) {
    return hasNamesake(who)
        || mails.get(who).size() > 1
        || (platform == TermPlatform.SECTIONS && hasSameId(who));
  }

  /** Namesakes with the same id would be one person with a new address. */
  private boolean hasSameId(int who) {
    return who / 2 % 2 == 1 && !firstNamesakes.contains(who / 2);
  }

  private boolean hasNamesake(int who) {
    return IntStream.range(0, people())
        .anyMatch(other -> other != who && !Collections.disjoint(names.get(other), names.get(who)));
  }

  int people() {
    return names.size();
  }
}
