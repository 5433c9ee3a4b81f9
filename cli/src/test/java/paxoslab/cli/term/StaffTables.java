package paxoslab.cli.term;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.term.TermDownload.Delivered;
import paxoslab.cli.term.TermDownload.Line;
import paxoslab.cli.term.TermDownload.Upload;

/** The staff's tables for the lab of one download: dates, authors and appeals. */
final class StaffTables {
  private static final int APPEAL = 7;

  private final ModelledResults results;
  private final TermFiles term;
  private final TermConsole console;
  private final Random random;
  private final TermDownload download;
  private final GradeModel model;

  StaffTables(ModelledResults results, TermConsole console, Random random, TermDownload download) {
    this.results = results;
    this.term = results.term;
    this.console = console;
    this.random = random;
    this.download = download;
    model = results.model(download);
  }

  /** Sets or withdraws a deadline. Of two tables in one command, the second counts. */
  void extend(Line student) throws IOException {
    String overruled = random.nextInt(4) == 0 ? " --roster " + row(student, "due", deadline()) : "";
    Instant due = random.nextInt(4) == 0 ? null : deadline();
    model.dates(student.who()).correctDeadline(due);
    console.check(
        results, overruled + " --roster " + row(student, "due", due) + results.labOption(download));
  }

  void withdrawDeadline(Line student) throws IOException {
    model.dates(student.who()).correctDeadline(null);
    giveAlone(row(student, "due", null));
  }

  void setFreeDays(Line student) throws IOException {
    Integer days = random.nextInt(4) == 0 ? null : random.nextInt(3);
    model.dates(student.who()).lateDays.giveAlone(days);
    giveAlone(row(student, "late_days", days));
  }

  /** Writes a table that comes with files, where an empty cell says nothing. */
  String personalDatesWithFiles(Line student) throws IOException {
    PersonalDates dates = model.dates(student.who());
    // The repositories' roster has its own deadlines, with which this one might disagree.
    if (term.platform != TermPlatform.REPOSITORIES && student.extension() == null) {
      if (random.nextBoolean()) {
        Instant due = deadline();
        if (!model.rejects(student.who(), dates.due, due)) {
          dates.giveDeadlineWithFiles(due);
          return row(student, "due", due);
        }
      }
    }
    int days = random.nextInt(3);
    if (random.nextInt(3) == 0 || model.rejects(student.who(), dates.lateDays, days)) {
      return row(student, "due", null);
    }
    dates.lateDays.giveWithFiles(days);
    return row(student, "late_days", days);
  }

  private Instant deadline() {
    return download.sheet().due().plus(Duration.ofDays(pick(List.of(0, 1, 2, 40)))).plusSeconds(60);
  }

  /** Extends a team's deadline under any of its names, which is rejected before its files. */
  void extendTeam(Delivered submission) throws IOException {
    Instant due = deadline();
    String folder = term.platform.folder(submission);
    String group = submission.upload().group();
    String name = pick(List.of(folder, group, group.replace("Group ", "group")));
    String column = pick(List.of("submission", "group", "student"));
    String table = console.table(column + ",due", name + "," + due);
    if (model.authors(folder).isEmpty()) {
      console.checkRejected(results.folder, "--roster " + table + results.labOption(download));
    } else {
      model.authors(folder).forEach(author -> model.dates(author).correctDeadline(due));
      giveAlone(table);
    }
  }

  /** Corrects a time with the row of only one author, which is rejected before their files. */
  void correctTime(Line student) throws IOException {
    Instant time = time();
    String table = row(student, "submitted", time);
    if (model.upload(student.who()).isEmpty()) {
      console.checkRejected(results.folder, "--roster " + table + results.labOption(download));
      return;
    }
    model.correctTime(student.who(), time);
    giveAlone(table);
    if (random.nextInt(3) == 0) {
      model.withdrawTimes(student.who());
      giveAlone(row(student, "submitted", null));
    }
  }

  void dateAll() throws IOException {
    Instant time = time();
    model.dateAll(time);
    giveAlone(console.table("submission,submitted", "*," + time));
  }

  void withdrawStar() throws IOException {
    model.withdrawStar();
    giveAlone(console.table("submission,submitted", "*,"));
  }

  /** A time around the deadline that no other version has. */
  private Instant time() {
    return download
        .sheet()
        .due()
        .plus(Duration.ofHours(random.nextInt(120) - 60L))
        .plusSeconds(60L * (1 + console.commands.size() % 59));
  }

  /**
   * Gives a Moodle worksheet without its download, perhaps exported after the groups have changed.
   */
  void giveWorksheet() throws IOException {
    Delivery.expectDeadlines(model, term.platform, download);
    String roster = download.roster();
    boolean lacksTimes = false;
    for (Line line : download.sheet().lines()) {
      lacksTimes |= line.time() != null && model.fillInTime(line.who(), line.time());
    }
    if (!lacksTimes && random.nextBoolean()) {
      roster = "regrouped-" + console.commands.size() + ".csv";
      List<Line> lines = download.sheet().lines();
      term.writeTable(
          roster, download.edited("", _ -> true, line -> line.inGroupOf(pick(lines))).sheet());
    }
    giveAlone(roster);
  }

  /** States the authors of the files that have none. */
  void nameAuthors() throws IOException {
    if (model.unclaimed().isEmpty()) {
      return;
    }
    if (term.platform == TermPlatform.CANVAS) {
      model.listCanvasGroups();
      giveAlone(term.writeCanvasGroups(download));
      return;
    }
    Map<String, Set<Integer>> teams = new TreeMap<>();
    for (Map.Entry<String, Upload> files : model.unclaimed().entrySet()) {
      teams.put(files.getKey(), Set.copyOf(files.getValue().authors()));
    }
    correctTeams(teams);
  }

  /** Moves a student to another team, if both teams have files and keep a member. */
  void move(Delivered from, Delivered to) throws IOException {
    Set<Integer> left = new HashSet<>(model.authors(term.platform.folder(from)));
    Set<Integer> joined = new HashSet<>(model.authors(term.platform.folder(to)));
    if (left.size() > 1 && !joined.isEmpty() && !from.equals(to)) {
      Integer student = pick(left.stream().sorted().toList());
      left.remove(student);
      joined.add(student);
      correctTeams(Map.of(term.platform.folder(from), left, term.platform.folder(to), joined));
    }
  }

  void correctTeams(Map<String, Set<Integer>> teams) throws IOException {
    List<String> rows = new ArrayList<>(List.of("submission,email"));
    for (Map.Entry<String, Set<Integer>> team : new TreeMap<>(teams).entrySet()) {
      model.correctTeam(team.getKey(), team.getValue());
      download.sheet().lines().stream()
          .filter(line -> team.getValue().contains(line.who()))
          .forEach(line -> rows.add(team.getKey() + "," + line.mail()));
    }
    giveAlone(console.table(rows.toArray(String[]::new)));
  }

  /** Gives points to a student, or by a submission's name to all its authors. */
  void appeal(Delivered submission, Line student) throws IOException {
    String name = term.platform.folder(submission);
    if (term.platform == TermPlatform.MOODLE && submission.upload().isTeam()) {
      if (!model.authors(name).isEmpty()) {
        addChange(results.folder, name, "+" + APPEAL);
        model.authors(name).forEach(author -> model.appeal(author, APPEAL));
      }
    } else if (model.upload(student.who()).isPresent()
        && !term.studentsWithTwoFolders.contains(student.who())) {
      appeal(results.folder, student);
    }
    console.check(results, "");
  }

  /** Excuses a student, who needn't have submitted anything. */
  void excuse(Line student) throws IOException {
    if (!term.people.mayBeAsked(student.who(), term.platform) && term.platform.hasTables()) {
      addChange(results.folder, student.name(), ModelledResults.EXCUSED);
      model.excuse(student.who());
      console.check(results, "");
    }
  }

  /** Adds a row to the changes in the results, or in a part. */
  void appeal(Path top, Line student) throws IOException {
    appeal(top, student, APPEAL);
  }

  /** Raises a student's grade to the best in their team. */
  void equalize(Line student) throws IOException {
    List<Integer> team = model.upload(student.who()).orElseThrow().authors();
    int gap =
        team.stream()
                .filter(who -> !model.isExcused(who))
                .mapToInt(model::points)
                .max()
                .orElseThrow()
            - model.points(student.who());
    if (gap > 0) {
      appeal(results.folder, student, gap);
      console.check(results, "");
    }
  }

  private void appeal(Path top, Line student, int points) throws IOException {
    addChange(
        top,
        term.people.hasNamesake(student.who())
            ? term.platform.identifier(student).getValue()
            : student.name(),
        "+" + points);
    model.appeal(student.who(), points);
  }

  private void addChange(Path top, String name, String points) throws IOException {
    String row = "%s,%s,Appeal %d,Ray".formatted(name, points, console.commands.size());
    console.commands.add("# " + term.root.relativize(changes(top)) + ": " + row);
    Files.writeString(changes(top), row + "\n", StandardOpenOption.APPEND);
  }

  /** Confirms the changes by editing their rows. */
  void confirmAppeals() throws IOException {
    Path file = changes(results.folder);
    Files.writeString(file, Files.readString(file).replace(",Appeal", ",Appeal again"));
    console.commands.add("# all changes are confirmed");
    model.confirmAppeals();
    console.check(results, "");
  }

  private Path changes(Path top) {
    return results.labFolder(top, results.labOf(download)).resolve("changes.csv");
  }

  private String row(Line student, String column, @Nullable Object value) throws IOException {
    Map.Entry<String, String> key = term.platform.identifier(student);
    return console.table(
        key.getKey() + "," + column, key.getValue() + "," + Objects.toString(value, ""));
  }

  /** A folder for one lab needs no {@code --lab}. */
  private void giveAlone(String table) throws IOException {
    boolean namesLab = results.labCount > 1 || random.nextBoolean();
    console.check(results, "--roster " + table + (namesLab ? results.labOption(download) : ""));
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
