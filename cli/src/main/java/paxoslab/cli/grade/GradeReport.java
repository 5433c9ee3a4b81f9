package paxoslab.cli.grade;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.ExitStatus;
import paxoslab.cli.common.Numbers;
import paxoslab.cli.common.Surroundings;
import paxoslab.course.people.Worksheet;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.GradeResult.Status;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.results.ResultInputs;
import paxoslab.course.scores.Grade;
import paxoslab.course.scores.ScoreChange;
import paxoslab.course.scores.ScoreComparison;
import paxoslab.gradebook.ExportFormat;
import paxoslab.gradebook.Gradebook;
import paxoslab.pipeline.LabGrades;

/**
 * Prints a summary of one lab's grades.
 *
 * @param inCourse true for one lab of a course; the course's report then lists the files
 * @param isShard true if other shards may have the results that the folder lacks
 */
record GradeReport(Surroundings surroundings, LabGrades lab, boolean inCourse, boolean isShard) {
  /**
   * Prints the summary; returns the exit status.
   *
   * @param submissions the names of this run's results
   * @param old the scores to compare with, or null
   */
  int print(List<String> submissions, ScoreComparison.@Nullable Before old) throws IOException {
    Gradebook book = lab.book();
    ResultFolder results = book.results();
    List<GradeResult> all = lab.results();
    List<Grade> students = lab.grades();
    if (old == null) {
      printRaised(lab.changed(), submissions);
    } else {
      compare(ScoreComparison.between(old, students));
    }
    Set<String> asked = new HashSet<>(submissions);
    List<Grade> every = Grade.bySubmission(students);
    List<Grade> grades = every.stream().filter(grade -> asked.contains(grade.name())).toList();
    List<GradeResult> graded = grades.stream().map(Grade::result).toList();
    if (grades.isEmpty() && (inCourse || !all.isEmpty())) {
      note("nothing new; " + Numbers.counted(all.size(), "earlier result"));
    } else {
      surroundings.out().println("\n" + summary(grades));
      printOtherResults(graded, all.stream().filter(r -> !asked.contains(r.submission())).toList());
    }
    if (graded.size() == 1 && graded.get(0).status() == Status.NEEDS_A_LOOK) {
      note("Does it hold several submissions? Name it with --in to grade each.");
    }
    List<String> damaged = all.size() == results.names().size() ? List.of() : results.damaged();
    GradeWarnings warnings =
        new GradeWarnings(surroundings, book.rubric(), lab.formats(), book.now(), book.published());
    if (!inCourse) {
      sandboxes(grades).forEach(this::note);
    }
    if (!inCourse && !isShard) {
      warnings.warnAboutMissing(lab.outcome(), every);
    }
    // In a course, don't repeat a lab's warnings when only other labs were graded.
    if (!inCourse || !grades.isEmpty()) {
      warnings.print(students, book.worksheets(), book.closes());
    }
    for (Path path : inCourse ? List.<Path>of() : lab.files()) {
      note(surroundings.named(path));
      upload(path).ifPresent(menu -> note("  " + menu));
      for (Worksheet sheet : book.worksheets()) {
        checks(sheet, path, false).forEach(line -> note("  " + line));
      }
      if (path.endsWith("grades.csv")
          && !lab.formats().contains(ExportFormat.EXCEL)
          && hasMoreThanAscii(students)) {
        note("  Excel garbles names such as Zo\u00eb in it; --format excel writes a table for it");
      }
      if (path.toString().endsWith(Gradebook.CHANGED)) {
        note("  with your changes; to change points permanently, write rows into changes.csv");
      }
    }
    lab.replaced().stream()
        .map(folder -> surroundings.named(folder.root()))
        .forEach(folder -> note(folder + "  the replaced results; --compare " + folder));
    List<Grade> look = grades.stream().filter(g -> g.result().status().needsStaff()).toList();
    for (Grade grade : look) {
      printReviewNote(grade.name(), GradeProgress.line(grade.remark()));
    }
    for (String name : damaged) {
      printReviewNote(
          name,
          "%s is damaged, so the files above lack this submission; grade it again with --regrade %s"
              .formatted(surroundings.named(results.file(name)), GradeProgress.shown(name)));
    }
    boolean hasOpenDates = warnings.warnAboutUnreadableDates(students);
    return look.isEmpty() && damaged.isEmpty() && !hasOpenDates
        ? ExitStatus.PASSED
        : ExitStatus.FAILED;
  }

  /** Describes the sandboxes that the submissions ran in, or why there was none. */
  static List<String> sandboxes(List<Grade> grades) {
    return grades.stream()
        .flatMap(grade -> Stream.ofNullable(grade.result().sandbox()))
        .distinct()
        .toList();
  }

  private static boolean hasMoreThanAscii(List<Grade> grades) {
    return grades.stream().anyMatch(g -> g.student().name().chars().anyMatch(c -> c > 127));
  }

  private void note(String line) {
    surroundings.out().println("  " + line);
  }

  private void printReviewNote(String name, String why) {
    surroundings.out().println("look at " + GradeProgress.shown(name) + ": " + why);
  }

  /** Instructions for uploading an exported file to its learning platform. */
  static Optional<String> upload(Path file) {
    // A file for several labs is named after the platform and the labs, as in moodle-B+D.csv.
    return Optional.ofNullable(
        switch (file.getFileName()
            .toString()
            .replaceFirst("^moodle-.*\\+.*?(?=-feedback|\\.)", "moodle")) {
          case "moodle.csv" ->
              "in Moodle: Upload grading worksheet; tick \"Allow updating records\"";
          case "moodle-feedback.zip" -> "in Moodle: Upload multiple feedback files in a zip";
          case "canvas.csv" -> "in Canvas: Grades, Import";
          case "canvas-feedback.zip" -> "in Canvas: the assignment, Re-Upload Submissions";
          default -> null;
        });
  }

  /**
   * Lists what the staff should check when uploading a file, if it is this worksheet filled in.
   *
   * @param isTotal true for a course total, which is expected to change with each lab
   */
  static List<String> checks(Worksheet sheet, Path file, boolean isTotal) throws IOException {
    boolean isTable = upload(file).isPresent() && file.toString().endsWith(".csv");
    Worksheet filled = isTable ? Worksheet.read(file).orElse(sheet) : sheet;
    if (filled.platform() != sheet.platform()) {
      return List.of();
    }
    List<String> lines = new ArrayList<>();
    List<String> zeros = sheet.newZeros(filled);
    if (!zeros.isEmpty()) {
      lines.add("Moodle can skip a grade of 0, so check there: " + String.join("; ", zeros));
    }
    List<String> replaced = sheet.replaced(filled);
    if (!replaced.isEmpty() && !isTotal) {
      lines.add("it replaces the grade of " + String.join("; ", replaced));
      lines.add("to keep a grade that a teacher gave, write the difference into changes.csv");
    }
    return lines.stream().map(GradeProgress::line).toList();
  }

  private static String summary(List<Grade> grades) {
    Map<Status, Long> counts =
        grades.stream()
            .collect(
                Collectors.groupingBy(
                    g -> g.result().status(),
                    () -> new EnumMap<>(Status.class),
                    Collectors.counting()));
    String kinds =
        counts.entrySet().stream()
            .map(kind -> kind.getValue() + " " + statusLabel(kind.getKey(), kind.getValue()))
            .collect(Collectors.joining(", "));
    return grades.isEmpty()
        ? "no submissions"
        : "%s: %s%s"
            .formatted(
                Numbers.counted(grades.size(), "submission"),
                kinds,
                Grade.median(grades).map(points -> "; median " + points).orElse(""));
  }

  private static String statusLabel(Status status, long n) {
    return status == Status.NEEDS_A_LOOK && n != 1
        ? "need a look"
        : status.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  /** Mentions the folder's other results, because the exported files include them too. */
  private void printOtherResults(List<GradeResult> graded, List<GradeResult> others) {
    if (others.isEmpty()) {
      return;
    }
    note("the files below also include " + Numbers.counted(others.size(), "earlier result"));
    if (!graded.isEmpty()) {
      ResultInputs now = graded.get(0).basis();
      others.stream()
          .map(result -> String.join(", ", now.differencesTo(result.basis())))
          .filter(way -> !way.isEmpty())
          .collect(Collectors.groupingBy(way -> way, TreeMap::new, Collectors.counting()))
          .forEach((way, n) -> note(n + " of these were graded with " + way));
    }
  }

  private void compare(List<ScoreComparison> changes) {
    surroundings
        .out()
        .println(
            changes.isEmpty()
                ? "\nno score changed"
                : "\n" + Numbers.counted(changes.size(), "score") + " changed:");
    list(changes);
  }

  /**
   * Lists the grades that rose without a new result. {@link LoweredGrades} lists those that fell.
   */
  private void printRaised(List<ScoreChange> changes, List<String> submissions) {
    List<ScoreComparison> raised =
        changes.stream()
            .filter(one -> !one.isLoss())
            .filter(
                one ->
                    one.cause() == ScoreChange.Cause.DATES
                        || one.cause() == ScoreChange.Cause.BY_HAND
                        || (one.cause() == ScoreChange.Cause.VERSION && submissions.isEmpty()))
            .map(
                one ->
                    new ScoreComparison(
                        one.student(), one.before(), one.after(), List.of(one.why())))
            .toList();
    if (!raised.isEmpty()) {
      surroundings
          .out()
          .printf(
              "%n%s changed because of new dates or changes by hand:%n",
              Numbers.counted(raised.size(), "earlier grade"));
      list(raised);
    }
  }

  private void list(List<ScoreComparison> changes) {
    PrintWriter out = surroundings.out();
    for (ScoreComparison change : changes) {
      out.printf(
          "  %-20s %5s → %-5s  %s%n",
          GradeProgress.shown(change.submission()),
          Objects.requireNonNullElse(change.before(), "none"),
          Objects.requireNonNullElse(change.after(), "none"),
          String.join(", ", change.why()));
    }
  }
}
