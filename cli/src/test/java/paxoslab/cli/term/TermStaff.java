package paxoslab.cli.term;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import paxoslab.cli.term.GradeModel.Hold;
import paxoslab.cli.term.TermDownload.Delivered;
import paxoslab.cli.term.TermDownload.Line;
import paxoslab.cli.term.TermDownload.Upload;

/** The things that the staff do with one results folder during a term, chosen at random. */
final class TermStaff {
  private static final int INTERRUPTED = 130;

  private final ModelledResults results;
  private final TermFiles term;
  private final TermPlatform platform;
  private final TermConsole console;
  private final Random random;
  private final StaffMistakes mistakes;
  private boolean hasRepaired;

  TermStaff(ModelledResults results, TermConsole console, Random random) {
    this.results = results;
    this.term = results.term;
    this.console = console;
    this.random = random;
    platform = term.platform;
    mistakes = new StaffMistakes(results, console, random);
  }

  void takeStep() throws IOException {
    if (results.given.isEmpty()) {
      begin(pickDownload());
      return;
    }
    if (random.nextInt(3) == 0) {
      deliver(pickDownload());
      return;
    }
    TermDownload download = pick(List.copyOf(results.given));
    Delivered submission = pick(download.ownSubmissions());
    Line student = pick(submission.members());
    StaffTables tables = tables(download);
    switch (random.nextInt(19)) {
      case 0 -> mistakes.giveBadOption(results.folder);
      case 1 -> mistakes.leaveSomethingUnstated(download, student);
      case 2 -> gradeUnderWrongLab(download);
      case 3, 4 -> tables.extend(student);
      case 5 -> tables.setFreeDays(student);
      case 6, 7 -> tables.correctTime(student);
      case 8 -> tables.dateAll();
      case 9 -> tables.withdrawStar();
      case 10, 11 -> tables.appeal(submission, student);
      case 12 -> regrade(download, submission);
      case 13 -> publish(download);
      case 14 -> giveDatesBeforeFiles(pick(results.downloads));
      case 16 -> tables.excuse(pick(download.sheet().lines()));
      case 15 -> {
        if (platform.isPlain()) {
          gradeOne(download, submission);
        } else {
          repair(download, submission);
        }
      }
      default -> {
        switch (platform) {
          case MOODLE -> tables(pickOfSameLab(download)).giveWorksheet();
          case REPOSITORIES -> tables.move(submission, pick(download.ownSubmissions()));
          case CANVAS, FOLDERS -> tables.nameAuthors();
          default -> completeCourse();
        }
      }
    }
  }

  /** The first command may have a faulty roster, which the second corrects. */
  private void begin(TermDownload download) throws IOException {
    if (platform.writesDatesAsText() && random.nextInt(4) == 0) {
      grade(mistakes.withGarbledDates(download));
      results.given.clear();
      grade(download);
    } else if (platform == TermPlatform.MOODLE && random.nextInt(3) == 0) {
      grade(mistakes.withoutTimes(download));
      tables(download).giveWorksheet();
    } else if (platform == TermPlatform.REPOSITORIES && random.nextInt(3) == 0) {
      Delivery wrong = mistakes.withWrongTeam(download);
      grade(wrong);
      grade(download);
      grade(wrong);
    } else {
      deliver(download);
    }
  }

  private void deliver(TermDownload download) throws IOException {
    Delivery delivery = new Delivery(results, download, random);
    delivery.hasGroups = random.nextInt(3) > 0;
    delivery.hasTimes = random.nextInt(3) > 0;
    if (random.nextInt(5) == 0
        && (platform == TermPlatform.CANVAS || platform == TermPlatform.REPOSITORIES)) {
      // The staff forgot to update their own table of times.
      List<TermDownload> ofLab = ofSameLab(download);
      delivery.tables = pick(ofLab.subList(0, ofLab.indexOf(download) + 1));
    }
    settleDeadlines(delivery);
    switch (random.nextInt(7)) {
      case 0 -> gradeInShards(delivery, /* allowsAppeals= */ true);
      case 1 -> interruptAndResume(delivery);
      case 2 -> {
        Line student = pick(pick(download.ownSubmissions()).members());
        if (platform.hasTables() || results.model(download).upload(student.who()).isPresent()) {
          delivery.otherRosters.add(tables(download).personalDatesWithFiles(student));
        }
        grade(delivery);
      }
      default -> grade(delivery);
    }
  }

  private void giveDatesBeforeFiles(TermDownload download) throws IOException {
    Delivered submission = pick(download.ownSubmissions());
    Line student = pick(submission.members());
    boolean isListed =
        platform.hasTables()
            && results.given.stream()
                .flatMap(given -> given.sheet().lines().stream())
                .anyMatch(line -> line.mail().equals(student.mail()));
    if (submission.upload().isTeam() && platform.hasExtensions()) {
      tables(download).extendTeam(submission);
    } else if (isListed && random.nextBoolean()) {
      tables(download).correctTime(student);
    } else if (isListed) {
      tables(download).extend(student);
    }
  }

  private void gradeUnderWrongLab(TermDownload given) throws IOException {
    TermDownload download = pickDownload();
    if (download.assignment() != given.assignment()) {
      mistakes.gradeUnderWrongLab(download, given);
    }
  }

  /** Any download, but an unchanged repository comes first with the assignment that it was for. */
  private TermDownload pickDownload() {
    Set<Upload> known = new HashSet<>();
    results.given.forEach(
        download -> download.submissions().forEach(submission -> known.add(submission.upload())));
    return pick(
        results.downloads.stream()
            .filter(download ->
                download.submissions().stream()
                    .map(Delivered::upload)
                    .allMatch(upload ->
                        upload.assignment() == download.assignment() || known.contains(upload)))
            .toList());
  }

  private List<TermDownload> ofSameLab(TermDownload download) {
    return results.downloads.stream()
        .filter(other -> other.assignment() == download.assignment())
        .toList();
  }

  private TermDownload pickOfSameLab(TermDownload download) {
    return pick(ofSameLab(download));
  }

  /** Shards, interruptions and repetitions must give the same files as one plain command. */
  void compareWithDirectGrading(Path direct) throws IOException {
    Files.createDirectories(results.labCount > 1 ? direct.resolve("labs") : direct);
    Delivery delivery = new Delivery(results, pickDownload(), random);
    assertThat(console.runAndAnswer(delivery.options(), direct)).isIn(0, 1);
    if (random.nextInt(3) == 0) {
      interruptAndResume(delivery);
    } else {
      gradeInShards(delivery, /* allowsAppeals= */ false);
    }
    assertThat(TermConsole.changedFiles(results.folder, TermConsole.contents(direct)))
        .as("different from direct grading")
        .noneMatch(file -> file.matches("(labs/./)?(grades|moodle|canvas|html/|handed-in/).*"));
  }

  /** Grants an appeal, and then halves or doubles the maximum. */
  void changeRubricAfterAppeal() throws IOException {
    TermDownload download = results.downloads.getFirst();
    grade(download);
    Delivered submission = pick(download.submissions());
    tables(download).appeal(submission, pick(submission.members()));
    results.course.maximum = 2000;
    console.workers.setMaximum(results.course.maximum);
    results.course.write();
    grade(download);
    followRemedies();
  }

  /** The manual's remedy for each hold must release it. */
  void followRemedies() throws IOException {
    if (results.given.isEmpty()) {
      return;
    }
    completeCourse();
    // A new time can put a version behind another.
    for (int turn = 0; results.expectsHolds(); turn++) {
      assertThat(turn).as("rounds of remedies").isLessThan(4);
      resolveHolds();
    }
  }

  private void resolveHolds() throws IOException {
    for (TermDownload download : List.copyOf(results.given)) {
      GradeModel model = results.model(download);
      StaffTables tables = tables(download);
      tables.nameAuthors();
      for (Delivered submission : download.submissions()) {
        Set<Integer> authors = model.authors(platform.folder(submission));
        if (authors.stream().anyMatch(who -> model.holds(who).contains(Hold.UNCHOSEN_VERSION))) {
          regrade(download, submission);
        }
      }
    }
    for (TermDownload download : List.copyOf(results.given)) {
      GradeModel model = results.model(download);
      for (Line student : download.sheet().lines()) {
        if (model.holds(student.who()).contains(Hold.EXTENDED_BY_PLATFORM)) {
          tables(download).extend(student);
        }
        if (model.holds(student.who()).contains(Hold.NO_TIME)) {
          tables(download).dateAll();
        }
        if (model.holds(student.who()).contains(Hold.CHANGED_AFTER_APPEAL)) {
          tables(download).confirmAppeals();
        }
      }
    }
    for (TermDownload download : results.given) {
      for (Line student : download.sheet().lines()) {
        if (results.model(download).holds(student.who()).contains(Hold.UNEQUAL_CANVAS_GROUP)) {
          tables(download).equalize(student);
        }
      }
    }
  }

  private void completeCourse() throws IOException {
    if (!results.course.hasZone || !results.course.hasDeadlines) {
      results.course.complete();
      console.commands.add("# course.json gets its zone and deadlines");
      List<ModelledResults> used = new ArrayList<>(console.folders);
      used.removeIf(other -> other.given.isEmpty());
      for (ModelledResults other : used) {
        console.runAndAnswer("", other.folder);
      }
      console.check(results, "");
    }
  }

  /** Fetches a download again at the end of the term, when students have left or changed names. */
  void exportAgain() throws IOException {
    if (results.labCount == 1 || hasRepaired || platform == TermPlatform.REPOSITORIES) {
      return;
    }
    List<TermDownload> ofLab = ofSameLab(pick(List.copyOf(results.given)));
    TermDownload old = ofLab.getLast();
    grade(old);
    followRemedies();
    TermDownload fresh =
        old.edited(
            "fresh",
            line -> term.people.isEnrolled(line.who(), 1),
            line -> term.people.line(line.who(), 1, line.group(), line.time(), line.extension()));
    if (fresh.submissions().isEmpty()) {
      return;
    }
    grade(term.write(fresh));
  }

  void grade(TermDownload download) throws IOException {
    grade(new Delivery(results, download, random));
  }

  /** Follows the remedy if a roster contradicts a deadline that came before the files. */
  private void settleDeadlines(Delivery delivery) throws IOException {
    for (Line student : delivery.contradictedDeadlines()) {
      console.checkRejected(results.folder, delivery.options());
      tables(delivery.download).withdrawDeadline(student);
    }
  }

  private void grade(Delivery delivery) throws IOException {
    settleDeadlines(delivery);
    delivery.expect();
    console.check(results, delivery.options());
  }

  private void publish(TermDownload download) throws IOException {
    Delivery delivery = new Delivery(results, download, random);
    settleDeadlines(delivery);
    delivery.expect();
    results.publishedLabs.add(results.labOf(download));
    console.check(results, delivery.options() + " --publish");
  }

  /** Gives one submission with the whole class's roster, as for a straggler. */
  private void gradeOne(TermDownload download, Delivered submission) throws IOException {
    Delivery delivery = new Delivery(results, download, random);
    delivery.single = submission;
    grade(delivery);
  }

  private void regrade(TermDownload download, Delivered submission) throws IOException {
    Delivery delivery = new Delivery(results, download, random);
    delivery.chosen = submission;
    grade(delivery);
  }

  private void repair(TermDownload download, Delivered submission) throws IOException {
    grade(download);
    Upload upload = submission.upload();
    boolean isUploadedTwice =
        results.downloads.stream()
            .flatMap(other -> other.submissions().stream())
            .map(Delivered::upload)
            .anyMatch(other -> other.content() == upload.content() && !other.equals(upload));
    if (!isUploadedTwice && submission.copies().size() == 1) {
      hasRepaired = true;
      // The repetitions of other downloads have changed what handed-in shows.
      console.runAndAnswer(new Delivery(results, download, random).options(), results.folder);
      Upload mailed =
          term.writeMailed(
              upload, results.folder.resolve("handed-in").resolve(platform.folder(submission)));
      console.commands.add("# repaired: " + mailed);
      results.model(download).repair(upload, mailed);
      grade(download);
    }
  }

  /** Grades a download into parts, and merges them. */
  private void gradeInShards(Delivery delivery, boolean allowsAppeals) throws IOException {
    delivery.expect();
    console.forgetMerges(results);
    List<String> parts = new ArrayList<>();
    String unfinished = null;
    boolean mergeHasRosters = !results.course.hasStages && random.nextBoolean();
    int count = 1 + random.nextInt(3);
    for (int index = 1; index <= count; index++) {
      // Later steps reuse these folders, as a cluster's job script does.
      Path part = Path.of(results.folder + "-part" + index);
      parts.add(part.getFileName().toString());
      String shard =
          "%s%s --format csv --out %s --shard %d/%d"
              .formatted(
                  delivery.files(),
                  mergeHasRosters ? "" : delivery.rosters(),
                  part.getFileName(),
                  index,
                  count);
      if (unfinished == null && random.nextInt(6) == 0) {
        console.workers.resultsLeft = random.nextInt(2);
        unfinished = shard;
      }
      int status = console.run(shard);
      assertThat(status).as("a shard's status").isIn(0, 1, INTERRUPTED);
      if (status == 0 && random.nextInt(6) == 0) {
        mistakes.giveBadOption(part);
      } else if (status == 0 && allowsAppeals && !mergeHasRosters && random.nextInt(4) == 0) {
        appealInPart(delivery.download, part);
      }
    }
    Collections.shuffle(parts, random);
    String merge =
        "--merge "
            + String.join(" ", parts)
            + results.labOption(delivery.download)
            + (mergeHasRosters ? delivery.rosters() : "");
    if (unfinished != null) {
      checkUnfinished(merge);
      assertThat(console.run(unfinished)).isIn(0, 1);
    }
    if (delivery.download.ownSubmissions().size() < delivery.download.submissions().size()) {
      // The shards haven't graded the repositories that lack this lab, so those are held.
      assertThat(console.runAndAnswer(merge, results.folder)).isIn(0, 1);
      console.check(results, delivery.options());
    } else {
      console.check(results, merge);
    }
  }

  /** Appeals only a result that the part has, and that will count after the merge. */
  private void appealInPart(TermDownload download, Path part) throws IOException {
    Delivered submission = download.ownSubmissions().getFirst();
    Line student = submission.members().getFirst();
    if (results.given.size() == 1
        && !hasRepaired
        && !term.people.mayBeAsked(student.who(), platform)
        && results.model(download).holds(student.who()).isEmpty()
        && results.row(part, student.who(), results.labOf(download)).isPresent()) {
      tables(download).appeal(part, student);
    }
  }

  private void interruptAndResume(Delivery delivery) throws IOException {
    boolean hasResults = !results.given.isEmpty();
    delivery.expect();
    console.workers.resultsLeft = random.nextInt(3);
    assertThat(console.run(delivery.options() + " --out " + results.folder.getFileName()))
        .isIn(0, 1, INTERRUPTED);
    if (hasResults && random.nextBoolean()) {
      checkUnfinished("");
    }
    console.check(results, delivery.options());
  }

  /** While results are missing, the command exits with 1, or else all grades are right. */
  private void checkUnfinished(String options) throws IOException {
    int status = console.run(options + " --out " + results.folder.getFileName());
    assertThat(status).as("the status while results are missing").isIn(0, 1);
    if (status == 0) {
      console.check(results, "");
    }
  }

  private StaffTables tables(TermDownload download) {
    return new StaffTables(results, console, random, download);
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
