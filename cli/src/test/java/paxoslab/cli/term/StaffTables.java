package paxoslab.cli.term;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import paxoslab.cli.term.TermDownload.Delivered;
import paxoslab.cli.term.TermDownload.Line;

/** The tables that the staff give without submissions: extensions, corrected times and appeals. */
final class StaffTables {
  /** A corrected time that hasn't been withdrawn. */
  private record Correction(String table, Line student, int lab, List<Integer> authors) {}

  private final ModelledResults results;
  private final TermFiles term;
  private final TermConsole console;
  private final Random random;
  private final Deque<Correction> corrections = new ArrayDeque<>();

  StaffTables(ModelledResults results, TermConsole console, Random random) {
    this.results = results;
    this.term = results.term;
    this.console = console;
    this.random = random;
  }

  void extend(TermDownload download, Line student) throws IOException {
    Instant due = extendedDeadline(download);
    int lab = results.labOf(download);
    results.model.replaceDeadline(student.who(), lab, due);
    results.unchanged.bring(student.who(), lab, "extension " + console.commands.size());
    giveTable("extension.csv", term.platform.identifier(student), lab, "due", due.toString());
  }

  private Instant extendedDeadline(TermDownload download) {
    return download.sheet().due().plus(Duration.ofDays(pick(List.of(1, 2, 5, 40)))).plusSeconds(60);
  }

  /** Extends a team's deadline under any of its names, before or after its download. */
  void extendTeam(TermDownload download, Delivered submission) throws IOException {
    Instant due = extendedDeadline(download);
    int lab = results.labOf(download);
    String folder = term.platform.folder(submission);
    String group = submission.upload().group();
    String name = pick(List.of(folder, group, group.replace("Group ", "group")));
    boolean hasFiles = results.model.hasFiles(folder, lab);
    String column =
        pick(hasFiles ? List.of("submission", "group", "student") : List.of("submission", "group"));
    results.model.extendTeam(submission, lab, due);
    submission
        .members()
        .forEach(
            member ->
                results.unchanged.bring(member.who(), lab, "extension " + console.commands.size()));
    giveTable("extension.csv", Map.entry(column, name), lab, "due", due.toString());
  }

  /** Corrects a time with the row of only one author. */
  void correctTime(TermDownload download, Line student) throws IOException {

    int lab = results.labOf(download);
    String table = "time-" + console.commands.size() + ".csv";
    Instant time =
        download
            .sheet()
            .due()
            .plus(Duration.ofHours(random.nextInt(120) - 60L))
            .plusSeconds(60L * (1 + console.commands.size() % 59));
    corrections.add(
        new Correction(
            table, student, lab, results.model.correctTime(student.who(), lab, table, time)));
    giveTime(corrections.getLast(), time.toString());
  }

  /**
   * Gives any of an assignment's Moodle worksheets without its download, perhaps exported after the
   * groups have changed. Only its extensions may count.
   */
  void giveWorksheet(TermDownload given) throws IOException {
    if (term.platform != TermPlatform.MOODLE || !results.isSettled) {
      extend(given, pick(given.ownSubmissions()).members().get(0));
      return;
    }
    TermDownload download =
        pick(
            results.downloads.stream()
                .filter(other -> other.assignment() == given.assignment())
                .toList());
    int lab = results.labOf(download);
    for (Line line : download.sheet().lines()) {
      if (line.extension() != null) {
        results.model.extend(line.who(), lab, line.extension(), null);
        results.unchanged.bring(line.who(), lab, line.extension());
      }
    }
    String roster = download.roster();
    if (random.nextBoolean()) {
      roster = "regrouped.csv";
      term.writeTable(
          roster,
          download
              .edited(
                  download.folder(),
                  line -> true,
                  line -> line.inGroupOf(pick(download.sheet().lines())))
              .sheet());
    }
    console.check(results, "--roster " + roster + " --lab " + TermFiles.LABS.get(lab));
  }

  /**
   * Adds a row to the changes in the results or a part; false if the student has no grade there.
   */
  boolean addAppeal(Path top, Line student, int lab) throws IOException {
    Path labFolder = results.labFolder(top, lab);
    boolean isPart = Files.exists(top.resolve(".part.json"));
    if (results.model.grade(student.who(), lab).isEmpty()
        || (isPart && (!term.hasTimes || term.people.mayBeAsked(student.who(), term.platform)))
        || results.rows(labFolder.resolve("grades.csv"), student.who()).stream()
            .noneMatch(row -> !isPart || row.get("name").equals(student.name()))) {
      return false;
    }
    String reference =
        term.people.hasNamesake(student.who())
            ? term.platform.identifier(student).getValue()
            : student.name();
    Files.writeString(
        labFolder.resolve("changes.csv"),
        "%s,+7,Appeal %d,Ray\n".formatted(reference, console.commands.size()),
        StandardOpenOption.APPEND);
    return true;
  }

  /** Gives points to a student, or by a submission's name to all its authors. */
  void appeal(Delivered submission, Line student, int lab) throws IOException {
    if (term.platform == TermPlatform.MOODLE && results.isSettled && lab == results.labCount - 1) {
      Files.writeString(
          results.labFolder(results.folder, lab).resolve("changes.csv"),
          term.platform.folder(submission) + ",+7,A talk,Ray\n",
          StandardOpenOption.APPEND);
      submission.members().forEach(member -> expectAppeal(member, lab));
    } else if (addAppeal(results.folder, student, lab)) {
      expectAppeal(student, lab);
    }
    console.check(results, "");
  }

  void expectAppeal(Line student, int lab) {
    console.commands.add("# appeal of student " + student.who() + " in lab " + lab);
    results.model.appeal(student.who(), lab, 7);
    results.unchanged.bring(student.who(), lab, "appeal " + console.commands.size());
  }

  void sometimesWithdrawCorrection() throws IOException {
    if (!corrections.isEmpty() && random.nextInt(3) == 0) {
      Correction correction = corrections.removeFirst();
      results.model.withdraw(correction.table);
      giveTime(correction, "");
    }
  }

  private void giveTime(Correction correction, String time) throws IOException {
    for (int author : correction.authors) {
      results.unchanged.bring(author, correction.lab, correction.table + time);
      results.unchanged.forgetOrder(author, correction.lab);
    }
    giveTable(
        correction.table,
        term.platform.identifier(correction.student),
        correction.lab,
        "submitted",
        time);
  }

  private void giveTable(
      String table, Map.Entry<String, String> key, int lab, String column, String value)
      throws IOException {

    Files.writeString(
        term.root.resolve(table),
        key.getKey() + "," + column + "\n" + key.getValue() + "," + value + "\n");
    console.commands.add("# " + table + ": " + key.getValue() + "," + value);
    console.check(results, "--roster " + table + " --lab " + TermFiles.LABS.get(lab));
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
