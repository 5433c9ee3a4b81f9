package paxoslab.cli.grade;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import paxoslab.cli.common.Surroundings;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.results.ResultInputs;
import paxoslab.course.scores.Grade;
import paxoslab.course.scores.PointChange;
import paxoslab.course.scores.ScoreChange;
import paxoslab.course.versions.SubmissionId;
import paxoslab.course.versions.VersionDecision;
import paxoslab.course.versions.VersionVerdict;
import paxoslab.pipeline.LabGrades;
import paxoslab.util.Phrases;

/**
 * Reports what became of resubmissions. A student may submit several versions of a lab, of which
 * one counts for the grade. This class names the versions that newly count and those that don't,
 * with the reason and the way to override it.
 *
 * @param delivered the submissions that were given to this command
 */
record VersionReport(Surroundings surroundings, LabGrades grades, Set<SubmissionId> delivered) {
  void print() throws IOException {
    boolean lacksDueDate = !grades.lab().isGradedAlone() && grades.lab().rubric().due() == null;
    printIfAny(
        newlyCounting(),
        lacksDueDate
            ? "%s changed since the last grading. The new version counts, because this lab%nhas no due date in course.json"
            : "Another version now counts for %s");
    printKeptChanges();
    printIfAny(
        withOutdatedResult(), "The new result of %s is from other tests; grade those files again");
    if (printIfAny(
        deliveredWith(VersionVerdict.NOT_BETTER),
        "%s would raise no grade of this lab, so nothing changes")) {
      surroundings
          .out()
          .println(
              "  their results are in "
                  + surroundings.named(grades.lab().results().otherVersions().root()));
    }
    printIfAny(
        deliveredWith(VersionVerdict.FOR_LATER_LAB),
        "%s for a later lab changed this lab after its due date; earlier grades stay");
    if (printIfAny(
        deliveredWith(VersionVerdict.LATE),
        "%s arrived again after the due date, so earlier grades stay")) {
      surroundings
          .out()
          .println("  --regrade NAME accepts a late version; --roster supplies a missing time");
    }
    if (printIfAny(
        deliveredWith(VersionVerdict.REPLACED), "A newer version counts instead of %s")) {
      String option =
          grades.lab().isGradedAlone() ? "--regrade NAME" : "--lab " + grades.lab().key();
      surroundings
          .out()
          .println("  to make an older version count, grade just its files with " + option);
    }
    List<VersionDecision> setAside =
        grades.outcome().decisions(VersionVerdict.SET_ASIDE).stream()
            .filter(version -> !delivered.isEmpty() || version.previousVerdict != version.verdict)
            .toList();
    if (printIfAny(setAside, "You have set aside a version of %s")) {
      surroundings.out().println("  to change that, grade the files again with --regrade NAME");
    }
  }

  /**
   * Lists the manual changes that now apply to another version, or to a result with other points.
   */
  private void printKeptChanges() {
    Set<Integer> withNewVersion =
        newlyCounting().stream()
            .map(version -> version.student.person())
            .collect(Collectors.toSet());
    Set<String> regraded =
        grades.scoreChanges().stream()
            .filter(
                change ->
                    change.cause() == ScoreChange.Cause.REGRADED
                        || change.cause() == ScoreChange.Cause.RUBRIC)
            .map(ScoreChange::submission)
            .collect(Collectors.toSet());
    List<Grade> affected =
        grades.grades().stream()
            .filter(grade -> !grade.changes().isEmpty())
            .filter(
                grade ->
                    withNewVersion.contains(grade.student().person())
                        || regraded.contains(grade.name()))
            .toList();
    if (!affected.isEmpty()) {
      surroundings
          .out()
          .printf(
              "These changes by hand now apply to a new result; check them in%n%s:%n",
              surroundings.named(grades.lab().results().root().resolve(ResultFolder.CHANGES)));
    }
    for (Grade grade : affected) {
      String changes =
          grade.changes().stream().map(PointChange::signedPoints).collect(Collectors.joining(" "));
      surroundings
          .out()
          .printf(
              "  %s: %s, so %s of %d%n",
              PrintableNames.sanitize(grade.student().distinguishingName()),
              changes,
              grade.scoreText(),
              grade.result().points());
    }
  }

  /** The names of the results that count and belong to this command's submissions. */
  List<String> deliveredResults() {
    return deliveredWith(VersionVerdict.COUNTS).stream()
        .map(version -> version.resultName)
        .toList();
  }

  private List<VersionDecision> deliveredWith(VersionVerdict verdict) {
    return grades.outcome().decisions(verdict).stream()
        .filter(version -> delivered.contains(version.files()))
        .toList();
  }

  /** The versions that have taken the place of another since the last command. */
  private List<VersionDecision> newlyCounting() {
    Set<Integer> hadGrade =
        grades.outcome().decisions().stream()
            .filter(version -> version.previousVerdict == VersionVerdict.COUNTS)
            .map(version -> version.student.person())
            .collect(Collectors.toSet());
    return grades.outcome().decisions(VersionVerdict.COUNTS).stream()
        .filter(
            version ->
                version.previousVerdict != VersionVerdict.COUNTS
                    && hadGrade.contains(version.student.person()))
        .toList();
  }

  /**
   * The versions from earlier commands that now count, but were graded with other settings than the
   * results that they replace.
   */
  private List<VersionDecision> withOutdatedResult() throws IOException {
    List<VersionDecision> outdated = new ArrayList<>();
    for (VersionDecision version : newlyCounting()) {
      String name = Objects.requireNonNull(version.resultName);
      ResultInputs inputs = grades.lab().results().read(name).orElseThrow().inputs();
      for (ResultFolder replaced : grades.backups()) {
        boolean differs =
            replaced
                .read(name)
                .filter(old -> !old.inputs().differencesTo(inputs).isEmpty())
                .isPresent();
        if (differs && !delivered.contains(version.files())) {
          outdated.add(version);
        }
      }
    }
    return outdated;
  }

  /**
   * Prints a sentence, whose {@code %s} becomes the number of submissions, and then their names.
   * Returns false without printing if there are none.
   */
  private boolean printIfAny(List<VersionDecision> versions, String sentence) {
    List<String> names =
        versions.stream().map(version -> version.files().name()).distinct().sorted().toList();
    if (!names.isEmpty()) {
      surroundings
          .out()
          .println(sentence.formatted(Phrases.count(names.size(), "submission")) + ":");
      surroundings.out().println("  " + PrintableNames.firstFew(names));
    }
    return !names.isEmpty();
  }
}
