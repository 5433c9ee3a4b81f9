package paxoslab.cli.grade;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.Surroundings;
import paxoslab.course.people.Worksheet;
import paxoslab.course.results.GradeResult.Status;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.scores.Grade;
import paxoslab.course.scores.ScoreComparison;
import paxoslab.gradebook.ExportFormat;
import paxoslab.gradebook.Gradebook;
import paxoslab.pipeline.LabGrades;
import paxoslab.util.Phrases;

/**
 * Prints the summary of one lab after its grades were exported: the scores that {@code --compare}
 * asks for, a line such as {@code 12 submissions: 11 graded, 1 refused; median 520 of 760 points},
 * warnings, and the exported files.
 *
 * @param inCourse true if the lab is one of several in the results folder; the course's report then
 *     lists the files and sandboxes
 * @param isShard true if this machine graded only a share of the class, so that missing students
 *     are expected
 */
record GradeReport(Surroundings surroundings, LabGrades lab, boolean inCourse, boolean isShard) {

  private static final int MAX_NAME_WITH_ID = 72;

  /**
   * Prints the summary.
   *
   * @param submissions the names of the results that belong to this command's submissions; the
   *     folder may also have results from earlier commands
   * @param oldScores the scores to compare with, or null without {@code --compare}
   */
  void print(List<String> submissions, ScoreComparison.@Nullable Baseline oldScores)
      throws IOException {
    if (oldScores == null) {
      printNewMaximum();
    } else {
      printComparison(ScoreComparison.between(oldScores, lab.grades()));
    }
    Set<String> newNames = new HashSet<>(submissions);
    List<Grade> newGrades =
        Grade.bySubmission(lab.grades()).stream()
            .filter(grade -> newNames.contains(grade.name()))
            .toList();
    printCounts(newGrades, newNames);
    GradeWarnings warnings = new GradeWarnings(surroundings, lab);
    if (!inCourse) {
      sandboxes(newGrades).forEach(this::note);
      if (!isShard) {
        warnings.warnAboutMissingSubmissions();
      }
      warnings.print();
      printExportedFiles();
    } else if (!newGrades.isEmpty()) {
      // Don't repeat this lab's warnings when only other labs were graded.
      warnings.print();
    }
    warnings.warnAboutWithheldRows();
    if (lab.lab().isChosen()) {
      warnings.warnAboutExcuses();
    }
    for (ResultFolder backup : lab.backups()) {
      String folder = surroundings.named(backup.root());
      if (!backup.names().isEmpty()) {
        note(folder + "  the replaced results; --compare " + folder);
      }
    }
  }

  /** Prints how many submissions this command graded, and how many results were already there. */
  private void printCounts(List<Grade> newGrades, Set<String> newNames) {
    Set<String> allNames = lab.outcome().counting().keySet();
    if (newGrades.isEmpty() && (inCourse || !allNames.isEmpty())) {
      note("nothing new; " + Phrases.count(allNames.size(), "earlier result"));
    } else {
      surroundings.out().println("\n" + summary(newGrades));
      long others = allNames.stream().filter(name -> !newNames.contains(name)).count();
      if (others > 0) {
        note("the files below also include " + Phrases.count(others, "earlier result"));
      }
    }
    if (newGrades.size() == 1 && newGrades.getFirst().result().status() == Status.NEEDS_A_LOOK) {
      note("Does it hold several submissions? Name it with --in to grade each.");
    }
  }

  /** Lists the exported files, each with advice on using it. */
  private void printExportedFiles() throws IOException {
    for (Path path : lab.files()) {
      note(surroundings.named(path));
      UploadAdvice.menuFor(path).ifPresent(menu -> note("  " + menu));
      for (Worksheet sheet : lab.book().worksheets()) {
        UploadAdvice.thingsToCheck(sheet, path).forEach(line -> note("  " + line));
      }
      if (path.endsWith("grades.csv")
          && !lab.formats().contains(ExportFormat.EXCEL)
          && hasNonAsciiNames(lab.grades())) {
        note("  Excel garbles names such as Zo\u00eb in it; --format excel writes a table for it");
      }
      if (path.toString().endsWith(Gradebook.EDITED_COPY_SUFFIX)) {
        note("  with your changes; to change points permanently, write rows into changes.csv");
      }
    }
  }

  /** Describes the sandboxes that the submissions ran in, or why there was none. */
  static List<String> sandboxes(List<Grade> grades) {
    return grades.stream()
        .flatMap(grade -> Stream.ofNullable(grade.result().sandbox()))
        .distinct()
        .toList();
  }

  private static boolean hasNonAsciiNames(List<Grade> grades) {
    return grades.stream().anyMatch(grade -> grade.student().name().chars().anyMatch(c -> c > 127));
  }

  private void note(String line) {
    surroundings.out().println("  " + line);
  }

  private String summary(List<Grade> grades) {
    if (grades.isEmpty()) {
      return "no submissions";
    }
    Map<Status, Long> counts = new EnumMap<>(Status.class);
    grades.forEach(grade -> counts.merge(grade.result().status(), 1L, Long::sum));
    String countsText =
        counts.entrySet().stream()
            .map(entry -> entry.getValue() + " " + statusLabel(entry.getKey(), entry.getValue()))
            .collect(Collectors.joining(", "));
    List<Grade> members =
        grades.stream().flatMap(team -> team.teamIn(lab.grades()).stream()).toList();
    String median = Grade.median(members).map(points -> "; median " + points).orElse("");
    return "%s: %s%s".formatted(Phrases.count(grades.size(), "submission"), countsText, median);
  }

  private static String statusLabel(Status status, long count) {
    return status == Status.NEEDS_A_LOOK && count != 1
        ? "need a look"
        : status.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  private void printComparison(List<ScoreComparison> changes) {
    PrintWriter out = surroundings.out();
    out.println(
        changes.isEmpty()
            ? "\nno score changed"
            : "\n" + Phrases.count(changes.size(), "score") + " changed:");
    for (ScoreComparison change : changes) {
      out.printf(
          "  %-20s %5s → %-5s  %s%n",
          PrintableNames.shorten(change.submission(), MAX_NAME_WITH_ID),
          Objects.requireNonNullElse(change.before(), "none"),
          Objects.requireNonNullElse(change.after(), "none"),
          String.join(", ", change.why()));
    }
  }

  private void printNewMaximum() {
    lab.scoreChanges().stream()
        .flatMap(change -> Stream.ofNullable(change.maximums()))
        .distinct()
        .forEach(maximums ->
            note(
                "the maximum is now %d points, not %d; check it on your platform"
                    .formatted(maximums.after(), maximums.before())));
  }
}
