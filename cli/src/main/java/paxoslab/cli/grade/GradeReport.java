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
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.Surroundings;
import paxoslab.course.people.Worksheet;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.GradeResult.Status;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.scores.Grade;
import paxoslab.course.scores.ScoreChange;
import paxoslab.course.scores.ScoreComparison;
import paxoslab.gradebook.ExportFormat;
import paxoslab.gradebook.Gradebook;
import paxoslab.pipeline.LabGrades;
import paxoslab.util.Phrases;

/**
 * Prints the summary of one lab after its grades were exported: changed scores, a line such as
 * {@code 12 submissions: 11 graded, 1 refused; median 520 of 760 points}, warnings, the exported
 * files, and the submissions that the staff must review.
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
      printRaised(lab.scoreChanges(), submissions);
    } else {
      printComparison(ScoreComparison.between(oldScores, lab.grades()));
    }
    Set<String> newNames = new HashSet<>(submissions);
    List<Grade> allGrades = Grade.bySubmission(lab.grades());
    List<Grade> newGrades =
        allGrades.stream().filter(grade -> newNames.contains(grade.name())).toList();
    printCounts(newGrades, newNames);

    Gradebook book = lab.book();
    GradeWarnings warnings = new GradeWarnings(surroundings, book.rubric(), lab.formats());
    if (!inCourse) {
      sandboxes(newGrades).forEach(this::note);
      if (!isShard) {
        warnings.warnAboutMissingSubmissions(lab.outcome(), allGrades);
      }
      warnings.print(lab.grades(), book.worksheets());
      printExportedFiles();
    } else if (!newGrades.isEmpty()) {
      // Don't repeat this lab's warnings when only other labs were graded.
      warnings.print(lab.grades(), book.worksheets());
    }
    warnings.warnAboutWithheldRows(book, lab.grades());
    for (ResultFolder backup : lab.backups()) {
      String folder = surroundings.named(backup.root());
      if (!backup.names().isEmpty()) {
        note(folder + "  the replaced results; --compare " + folder);
      }
    }

    for (String name : damagedResults()) {
      note(
          "%s is damaged; grade it again with --regrade %s"
              .formatted(
                  surroundings.named(book.results().resultFile(name)),
                  PrintableNames.shorten(name)));
    }
  }

  /** Prints how many submissions this command graded, and how many results were already there. */
  private void printCounts(List<Grade> newGrades, Set<String> newNames) {
    // A result stays in its folder when all its authors get a submission with another name.
    List<GradeResult> allResults =
        lab.results().stream()
            .filter(result -> lab.outcome().counting().containsKey(result.submission()))
            .toList();
    List<GradeResult> newResults = newGrades.stream().map(Grade::result).toList();
    if (newGrades.isEmpty() && (inCourse || !allResults.isEmpty())) {
      note("nothing new; " + Phrases.count(allResults.size(), "earlier result"));
    } else {
      surroundings.out().println("\n" + summary(newGrades));
      long others =
          allResults.stream().filter(result -> !newNames.contains(result.submission())).count();
      if (others > 0) {
        note("the files below also include " + Phrases.count(others, "earlier result"));
      }
    }
    if (newResults.size() == 1 && newResults.get(0).status() == Status.NEEDS_A_LOOK) {
      note("Does it hold several submissions? Name it with --in to grade each.");
    }
  }

  /** The names of the results whose files can't be read. */
  private List<String> damagedResults() throws IOException {
    ResultFolder folder = lab.book().results();
    boolean allWereRead = lab.results().size() == folder.names().size();
    return allWereRead ? List.of() : folder.damagedSubmissions();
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

  private static String summary(List<Grade> grades) {
    if (grades.isEmpty()) {
      return "no submissions";
    }
    Map<Status, Long> counts = new EnumMap<>(Status.class);
    grades.forEach(grade -> counts.merge(grade.result().status(), 1L, Long::sum));
    String countsText =
        counts.entrySet().stream()
            .map(entry -> entry.getValue() + " " + statusLabel(entry.getKey(), entry.getValue()))
            .collect(Collectors.joining(", "));
    String median = Grade.median(grades).map(points -> "; median " + points).orElse("");
    return "%s: %s%s".formatted(Phrases.count(grades.size(), "submission"), countsText, median);
  }

  private static String statusLabel(Status status, long count) {
    return status == Status.NEEDS_A_LOOK && count != 1
        ? "need a look"
        : status.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  private void printComparison(List<ScoreComparison> changes) {
    surroundings
        .out()
        .println(
            changes.isEmpty()
                ? "\nno score changed"
                : "\n" + Phrases.count(changes.size(), "score") + " changed:");
    printChanges(changes);
  }

  private void printNewMaximum() {
    lab.scoreChanges().stream()
        .flatMap(change -> Stream.ofNullable(change.maximums()))
        .distinct()
        .forEach(
            maximums ->
                note(
                    "the maximum is now %d points, not %d; check it on your platform"
                        .formatted(maximums.after(), maximums.before())));
  }

  /**
   * Lists the grades that rose without a new result. {@link LoweredGrades} lists those that fell.
   */
  private void printRaised(List<ScoreChange> changes, List<String> submissions) {
    List<ScoreComparison> raised = new ArrayList<>();
    for (ScoreChange change : changes) {
      boolean isWithoutNewResult =
          switch (change.cause()) {
            case DATES, BY_HAND, RUBRIC -> true;
            // Without new submissions, a version that was graded earlier now counts.
            case VERSION -> submissions.isEmpty();
            default -> false;
          };
      if (isWithoutNewResult && change.isGain()) {
        raised.add(
            new ScoreComparison(
                change.student(), change.beforeText(), change.afterText(), List.of(change.why())));
      }
    }
    if (!raised.isEmpty()) {
      surroundings
          .out()
          .printf(
              "%n%s rose because of new dates, points or changes by hand:%n",
              Phrases.count(raised.size(), "earlier grade"));
      printChanges(raised);
    }
  }

  private void printChanges(List<ScoreComparison> changes) {
    PrintWriter out = surroundings.out();
    for (ScoreComparison change : changes) {
      out.printf(
          "  %-20s %5s → %-5s  %s%n",
          PrintableNames.shorten(change.submission(), MAX_NAME_WITH_ID),
          Objects.requireNonNullElse(change.before(), "none"),
          Objects.requireNonNullElse(change.after(), "none"),
          String.join(", ", change.why()));
    }
  }
}
