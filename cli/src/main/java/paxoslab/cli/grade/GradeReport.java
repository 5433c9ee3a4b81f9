package paxoslab.cli.grade;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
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
import paxoslab.course.Student;
import paxoslab.course.Submission;
import paxoslab.course.grading.GradingSettings;
import paxoslab.course.people.Roster;
import paxoslab.course.people.Worksheet;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.GradeResult.Status;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.results.ResultInputs;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.course.scores.Grade;
import paxoslab.course.scores.PointChange;
import paxoslab.course.scores.ScoreChange;
import paxoslab.course.scores.ScoreComparison;
import paxoslab.course.scores.ScoreHistory;
import paxoslab.gradebook.ExportFormat;
import paxoslab.gradebook.Gradebook;

/**
 * Finishes a grading run by exporting the grades in every format and printing a summary.
 *
 * @param inCourse true for one lab of a course; the course's report then lists the files
 */
record GradeReport(
    Surroundings surroundings,
    ResultFolder results,
    CourseRubric rubric,
    Set<ExportFormat> formats,
    Instant now,
    boolean publish,
    List<Worksheet> worksheets,
    boolean inCourse) {

  /** Prints why submissions that already have a result are being regraded. */
  void printRegradeReasons(ResultFolder folder, List<Submission> open, GradingSettings job)
      throws IOException {
    Map<String, Integer> reasons = new TreeMap<>();
    for (Submission submission : open) {
      GradeResult old = folder.read(submission.name()).orElse(null);
      if (old != null && old.status() != Status.CRASHED) {
        ResultInputs now = job.basis(submission);
        List<String> why = old.basis().differencesTo(now);
        if (!old.basis().submission().equals(now.submission())) {
          why.add("a new version was submitted");
        }
        if (!why.isEmpty()) {
          reasons.merge(String.join(", ", why), 1, Integer::sum);
        }
      }
    }
    reasons.forEach((why, n) -> surroundings.out().println(n + " to be graded again: " + why));
  }

  /**
   * The outcome of the export.
   *
   * @param status the exit status
   * @param grades one per student with a result in the folder
   * @param later the grades that have parts still hidden from students
   * @param changed the scores that differ from the previous export
   */
  record Written(int status, List<Grade> grades, List<Grade> later, List<ScoreChange> changed) {}

  /** Exports every result in the folder, not only this run's, and prints the summary. */
  Written write(
      List<String> submissions,
      Roster roster,
      Map<Student, List<PointChange>> changes,
      ScoreComparison.@Nullable Before old,
      Optional<ResultFolder> replaced)
      throws IOException {
    List<GradeResult> all = results.all();
    List<Grade> students =
        all.stream()
            .flatMap(
                result ->
                    roster.students(result.submission()).stream()
                        .map(
                            student ->
                                Grade.of(
                                    result,
                                    student,
                                    rubric,
                                    changes.getOrDefault(student, List.of()))))
            .toList();
    Instant closes =
        rubric.closes(
            Stream.concat(roster.students().stream(), students.stream().map(Grade::student))
                .toList());
    ScoreHistory history = ScoreHistory.of(results, replaced.orElse(null));
    Gradebook book = new Gradebook(results, rubric, now, publish, closes, worksheets);
    List<Path> written = book.write(formats, students);
    List<ScoreChange> changed =
        history.add(students, rubric.zone().at(now), System.getProperty("user.name"));
    if (old == null) {
      printRaisedByDates(changed);
    } else {
      compare(ScoreComparison.between(old, students));
    }
    Set<String> asked = new HashSet<>(submissions);
    List<Grade> every = Grade.bySubmission(students);
    List<Grade> grades = every.stream().filter(grade -> asked.contains(grade.name())).toList();
    List<GradeResult> graded = grades.stream().map(Grade::result).toList();
    if (inCourse && grades.isEmpty()) {
      note("nothing new; " + Numbers.counted(all.size(), "earlier result"));
    } else {
      surroundings.out().println("\n" + summary(grades));
      printOtherResults(graded, all.stream().filter(r -> !asked.contains(r.submission())).toList());
    }
    if (graded.size() == 1 && graded.get(0).status() == Status.NEEDS_A_LOOK) {
      note("Does it hold several submissions? Name it with --in to grade each.");
    }
    List<String> damaged = results.damaged();
    GradeWarnings warnings = new GradeWarnings(surroundings, rubric, formats, now, publish);
    if (!inCourse) {
      sandboxes(grades).forEach(this::note);
      warnings.warnAboutMissing(roster, every, damaged);
    }
    // In a course, don't repeat a lab's warnings when only other labs were graded.
    if (!inCourse || !grades.isEmpty()) {
      warnings.print(students, worksheets, closes);
    }
    for (Path path : inCourse ? List.<Path>of() : written) {
      note(surroundings.named(path));
      upload(path).ifPresent(menu -> note("  " + menu));
      for (Worksheet sheet : worksheets) {
        checks(sheet, path, false).forEach(line -> note("  " + line));
      }
      if (path.endsWith("grades.csv")
          && !formats.contains(ExportFormat.EXCEL)
          && hasMoreThanAscii(students)) {
        note("  Excel garbles names such as Zo\u00eb in it; --format excel writes a table for it");
      }
      if (path.toString().endsWith(Gradebook.CHANGED)) {
        note("  with your changes; to change points permanently, write rows into changes.csv");
      }
    }
    replaced
        .map(folder -> surroundings.named(folder.root()))
        .ifPresent(folder -> note(folder + "  the replaced results; --compare " + folder));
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
    return new Written(
        look.isEmpty() && damaged.isEmpty() && !hasOpenDates
            ? ExitStatus.PASSED
            : ExitStatus.FAILED,
        students,
        students.stream().filter(grade -> !book.isWhole(grade)).toList(),
        changed);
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
   * Lists the grades that rose because dates changed. {@link LoweredGrades} lists those that fell.
   */
  private void printRaisedByDates(List<ScoreChange> changes) {
    List<ScoreComparison> late =
        changes.stream()
            .filter(one -> one.cause() == ScoreChange.Cause.DATES && !one.isLoss())
            .map(
                one ->
                    new ScoreComparison(
                        one.student(), one.before(), one.after(), List.of(one.why())))
            .toList();
    if (!late.isEmpty()) {
      surroundings
          .out()
          .printf(
              "%n%s changed because of new submission times or due dates:%n",
              Numbers.counted(late.size(), "earlier grade"));
      list(late);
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
