package paxoslab.cli.term;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import paxoslab.cli.term.TermDownload.Delivered;
import paxoslab.cli.term.TermDownload.Line;
import paxoslab.cli.term.TermDownload.Sheet;
import paxoslab.cli.term.TermDownload.Upload;

/** The things that the staff do with one results folder during a term, chosen at random. */
final class TermStaff {
  private static final int REFUSED = 2;
  private static final int INTERRUPTED = 130;

  private final ModelledResults results;
  private final TermFiles term;
  private final TermConsole console;
  private final Random random;
  private final StaffTables tables;

  /** True once the staff have preferred a version, or corrected its time. */
  private boolean hasOverruled;

  TermStaff(ModelledResults results, TermConsole console, Random random) {
    this.results = results;
    this.term = results.term;
    this.console = console;
    this.random = random;
    tables = new StaffTables(results, console, random);
  }

  void takeStep() throws IOException {
    if (results.given.isEmpty() || random.nextInt(5) < 2) {
      deliver(pickDownload());
      return;
    }
    TermDownload download = pick(List.copyOf(results.given));
    Delivered submission = pick(download.ownSubmissions());
    Line student = pick(submission.members());
    int lab = results.labOf(download);
    switch (random.nextInt(13)) {
      case 0 -> refuse(results.folder);
      case 1 -> tables.extend(download, student);
      case 2 -> tables.giveWorksheet(download);
      case 3 -> tables.appeal(submission, student, lab);
      case 4 -> regrade(download, submission);
      case 5 -> {
        results.publishedLabs.addAll(term.hasTimes || lab == 0 ? Set.of(lab) : Set.of());
        grade(download, results.publishedLabs.contains(lab) ? "--publish" : "");
      }
      case 6, 7 -> {
        if (term.platform.isPlain()) {
          gradeOne(download, submission);
        } else {
          mail(download, submission);
        }
      }
      case 8, 9 -> {
        if (term.hasTimes && results.isSettled) {
          hasOverruled = true;
          tables.correctTime(download, student);
        } else {
          grade(download, "");
        }
      }
      case 10, 11 -> extendForAnyDownload();
      default -> grade(download, "");
    }
    tables.sometimesWithdrawCorrection();
  }

  private void extendForAnyDownload() throws IOException {
    TermDownload download = pick(results.downloads);
    Delivered submission = pick(download.ownSubmissions());
    Line student = pick(submission.members());
    boolean isListed =
        results.given.stream()
            .flatMap(given -> given.sheet().lines().stream())
            .anyMatch(line -> line.mail().equals(student.mail()));
    if (submission.upload().isTeam() && term.platform.hasExtensions() && results.isLabCertain()) {
      tables.extendTeam(download, submission);
    } else if (isListed && term.platform.hasTables()) {
      tables.extend(download, student);
    } else {
      deliver(pickDownload());
    }
  }

  private void deliver(TermDownload download) throws IOException {
    if (results.given.isEmpty() && term.platform.writesDatesAsText() && random.nextInt(3) == 0) {
      gradeWithGarbledDates(download);
    }
    switch (random.nextInt(6)) {
      case 0 ->
          gradeInShards(
              List.copyOf(
                  new LinkedHashSet<>(
                      List.of(
                          download,
                          term.hasTimes && !results.namesLabs ? pickDownload() : download))),
              true);
      case 1 -> {
        boolean hasResults = !results.given.isEmpty();
        interrupt(download);
        if (hasResults && random.nextBoolean()) {
          console.check(results, "");
        } else {
          grade(download, "");
        }
      }
      default -> grade(download, "");
    }
  }

  /** Any download, but an unchanged repository comes first with the assignment that it was for. */
  private TermDownload pickDownload() {
    Set<Upload> known = new HashSet<>();
    results.given.forEach(
        download -> download.submissions().forEach(submission -> known.add(submission.upload())));
    return pick(
        results.downloads.stream()
            .filter(
                download ->
                    download.submissions().stream()
                        .map(Delivered::upload)
                        .allMatch(
                            upload ->
                                upload.assignment() == download.assignment()
                                    || known.contains(upload)))
            .toList());
  }

  /** Shards, interruptions and repetitions must give the same files as one plain command. */
  void compareWithDirectGrading(Path direct) throws IOException {
    TermDownload download = pickDownload();
    assertThat(console.runAndAnswer(input(download) + labOption(download), direct)).isIn(0, 1);
    if (random.nextInt(3) == 0) {
      interrupt(download);
      grade(download, "");
    } else {
      gradeInShards(List.of(download), false);
    }
    // A shard grades all labs, whereas the direct command may ask for an earlier download.
    for (int turn = 0; console.runAndAnswer("", direct) != 0; turn++) {
      assertThat(turn).isLessThan(results.downloads.size());
      for (TermDownload earlier : List.copyOf(results.given)) {
        console.runAndAnswer(input(earlier) + labOption(earlier), direct);
        grade(earlier, "");
      }
    }
    assertThat(TermConsole.changedFiles(results.folder, TermConsole.contents(direct)))
        .as("different from direct grading")
        .noneMatch(file -> file.matches("(labs/./)?(grades|moodle|canvas|html/|handed-in/).*"));
    Line student = pick(pick(download.ownSubmissions()).members());
    int lab = results.labOf(download);
    if (random.nextInt(4) == 0
        && tables.addAppeal(direct, student, lab)
        && tables.addAppeal(results.folder, student, lab)) {
      tables.expectAppeal(student, lab);
      console.check(results, "");
    }
  }

  /** Grading the downloads again, as the output advises, must settle every grade. */
  void followRemedies() throws IOException {
    List<TermDownload> given = List.copyOf(results.given);
    for (int turn = 0; !given.isEmpty() && !results.isSettled; turn++) {
      // A newly graded version may make one from an earlier download relevant.
      assertThat(turn).isLessThan(3 * given.size());
      grade(given.get(turn % given.size()), "");
    }
  }

  /**
   * Fetches a download again at the end of the term, when students have left or changed names, and
   * gives it with any table.
   */
  void exportAgain() throws IOException {
    if (results.labCount == 1 || hasOverruled || term.platform == TermPlatform.REPOSITORIES) {
      return;
    }
    TermDownload old = pick(List.copyOf(results.given));
    TermDownload fresh =
        old.edited(
            "fresh",
            line -> term.people.isEnrolled(line.who(), 1),
            line -> term.people.line(line.who(), 1, line.group(), line.time(), line.extension()));
    if (fresh.submissions().isEmpty()) {
      return;
    }
    grade(term.write(fresh), "");
    Sheet total =
        new Sheet(
            TermFiles.TOTAL,
            old.sheet().due(),
            fresh.sheet().lines().stream()
                .map(line -> term.people.line(line.who(), 1, "", null, null))
                .toList());
    Sheet sheet =
        pick(
            results.sheets.values().stream()
                .map(other -> other.assignment() == old.assignment() ? total : other)
                .toList());
    String roster = "";
    if (term.platform.hasTables() && random.nextInt(4) > 0) {
      term.writeTable("other.csv", sheet);
      results.sheets.put(sheet.assignment(), sheet);
      roster = " --roster other.csv";
    }
    console.check(results, "--in fresh" + roster + labOption(old));
  }

  String input(TermDownload download) {
    return "--in " + download.folder() + rosterAndStage(download);
  }

  private String rosterAndStage(TermDownload download) {
    String stage = console.folders.size() > 1 ? " --stage " + results.folder.getFileName() : "";
    return term.platform.hasTables() ? " --roster " + download.roster() + stage : stage;
  }

  String labOption(TermDownload download) {
    return results.namesLabs ? " --lab " + TermFiles.LABS.get(download.assignment()) : "";
  }

  void grade(TermDownload download, String options) throws IOException {
    results.add(download);
    console.check(results, input(download) + labOption(download) + " " + options);
  }

  private String name(Delivered submission) {
    return term.platform.folder(submission).replace(' ', '+');
  }

  /** Gives one submission with the whole class's roster, as for a straggler. */
  private void gradeOne(TermDownload download, Delivered submission) throws IOException {
    results.add(submission, download);
    console.check(
        results,
        download.folder()
            + "/"
            + name(submission)
            + rosterAndStage(download)
            + labOption(download));
  }

  private void regrade(TermDownload download, Delivered submission) throws IOException {
    hasOverruled = true;
    results.add(download);
    results.model.accept(submission.upload());
    results.bringFiles(submission.upload(), UnchangedGrades.Promise.REGRADE);
    grade(download, "--regrade " + name(submission));
  }

  private void mail(TermDownload download, Delivered submission) throws IOException {
    grade(download, "");
    Upload upload = submission.upload();
    boolean isUploadedTwice =
        results.downloads.stream()
            .flatMap(other -> other.submissions().stream())
            .map(Delivered::upload)
            .anyMatch(other -> other.content() == upload.content() && !other.equals(upload));
    if (results.isSettled && !isUploadedTwice) {
      hasOverruled = true;
      Upload mailed =
          term.writeMailed(
              upload,
              results.folder.resolve("handed-in").resolve(term.platform.folder(submission)));
      console.commands.add("# mailed: " + mailed);
      results.model.mail(upload, mailed);
      results.bringFiles(mailed, null);
      grade(download, "");
    }
  }

  /** No deduction may rest on a date that the grader didn't understand. */
  private void gradeWithGarbledDates(TermDownload download) throws IOException {
    List<Line> late =
        download.submissions().stream()
            .filter(submission -> submission.upload().isLate())
            .flatMap(submission -> submission.members().stream())
            .toList();
    // A partner's readable time would date the whole team.
    List<Line> garbled =
        late.stream()
            .filter(
                line ->
                    line.extension() != null
                        || late.stream().allMatch(other -> other.extension() == null))
            .toList();
    if (garbled.isEmpty()) {
      return;
    }
    TermDownload unreadable =
        term.write(
            download.edited(
                download.folder() + "-garbled",
                line -> true,
                line -> garbled.contains(line) ? line.garbled() : line));
    assertThat(console.runAndAnswer(input(unreadable) + labOption(download), results.folder))
        .isEqualTo(1);
    assertThat(console.output()).contains("Nivose");
    int lab = results.labOf(download);
    results.add(download);
    Map<String, String> uploaded =
        ExportCheck.uploadedGrades(
            results.labFolder(results.folder, lab).resolve("moodle.csv"), term.platform);
    for (Line line : download.sheet().lines()) {
      assertThat(results.score(line.who(), lab))
          .as("the grade of " + line)
          .isEqualTo(garbled.contains(line) ? "" : results.expected(line.who(), lab));
    }
    garbled.forEach(
        line ->
            assertThat(uploaded)
                .doesNotContainKey(term.platform.id(download.assignment(), line.who())));
    grade(download, "");
  }

  /** Grades downloads into parts, and merges them with one command. */
  private void gradeInShards(List<TermDownload> downloads, boolean allowsAppeals)
      throws IOException {
    List<String> parts = new ArrayList<>();
    String unfinished = null;
    boolean mergeHasRoster =
        downloads.size() == 1 && console.folders.size() == 1 && random.nextBoolean();
    for (TermDownload download : downloads) {
      results.add(download);
      int count = 1 + random.nextInt(4 - downloads.size());
      for (int index = 1; index <= count; index++) {
        // Later steps reuse these folders, as a cluster's job script does.
        String part =
            results.folder.getFileName()
                + (downloads.size() == 1 ? "" : "-" + console.commands.size())
                + "-part"
                + parts.size();
        parts.add(part);
        String shard =
            "%s --format csv --out %s --shard %d/%d"
                .formatted(
                    mergeHasRoster ? "--in " + download.folder() : input(download),
                    part,
                    index,
                    count);
        if (unfinished == null && random.nextInt(6) == 0) {
          console.workers.resultsLeft = random.nextInt(2);
          unfinished = shard;
        }
        int status = console.run(shard);
        assertThat(status).isNotEqualTo(REFUSED);
        Line student = download.ownSubmissions().get(0).members().get(0);
        int lab = results.labOf(download);
        if (status == 0 && random.nextInt(6) == 0) {
          refuse(term.root.resolve(part));
        } else if (status == 0
            && allowsAppeals
            && random.nextInt(6) == 0
            && tables.addAppeal(term.root.resolve(part), student, lab)) {
          tables.expectAppeal(student, lab);
        }
      }
    }
    Collections.shuffle(parts, random);
    String merge =
        "--merge "
            + String.join(" ", parts)
            + labOption(downloads.get(0))
            + (mergeHasRoster ? rosterAndStage(downloads.get(0)) : "");
    console.check(results, merge);
    if (unfinished != null) {
      assertThat(console.run(unfinished)).isIn(0, 1);
      console.check(results, merge);
    }
  }

  private void interrupt(TermDownload download) {
    results.add(download);
    console.workers.resultsLeft = random.nextInt(3);
    assertThat(
            console.run(
                input(download) + labOption(download) + " --out " + results.folder.getFileName()))
        .isIn(0, 1, INTERRUPTED);
  }

  /** Runs a command with a mistake, which must leave the folder as it was. */
  private void refuse(Path folder) throws IOException {
    Files.writeString(term.root.resolve("broken.csv"), "email,due\ns0@example.edu,soon\n");
    String mistake = pick(List.of("--roster broken.csv", "--regrade nobody", "--after nowhere"));
    Map<String, String> before = TermConsole.contents(folder);
    assertThat(
            console.run(
                "--in %s --out %s --publish %s"
                    .formatted(pick(results.downloads).folder(), folder.getFileName(), mistake)))
        .isEqualTo(REFUSED);
    assertThat(TermConsole.changedFiles(folder, before))
        .as("changed by a refused command")
        .isEmpty();
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
