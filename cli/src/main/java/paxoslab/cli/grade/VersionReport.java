package paxoslab.cli.grade;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import paxoslab.cli.common.Numbers;
import paxoslab.cli.common.Surroundings;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.results.ResultInputs;
import paxoslab.course.versions.SubmissionId;
import paxoslab.course.versions.VersionDecision;
import paxoslab.course.versions.VersionVerdict;
import paxoslab.pipeline.LabGrades;

/**
 * Reports which resubmissions of a lab count and which don't.
 *
 * @param delivered the submissions that this command brought
 */
record VersionReport(Surroundings surroundings, LabGrades grades, Set<SubmissionId> delivered) {
  void print() throws IOException {
    boolean lacksDueDate = !grades.lab().key().isEmpty() && grades.lab().rubric().due() == null;
    print(
        newlyCounting(),
        lacksDueDate
            ? "%s changed since the last grading. The new version counts, because this lab%nhas no due date in course.json"
            : "Another version now counts for %s");
    print(
        withOutdatedResult(), "The new result of %s is from other tests; grade those files again");
    if (print(
        delivered(VersionVerdict.NOT_BETTER),
        "%s would raise no grade of this lab, so nothing changes")) {
      surroundings
          .out()
          .println(
              "  their results are in "
                  + surroundings.named(grades.lab().results().otherVersions().root()));
    }
    print(
        delivered(VersionVerdict.FOR_LATER_LAB),
        "%s for a later lab changed this lab after its due date; earlier grades stay");
    if (print(
        delivered(VersionVerdict.LATE),
        "%s arrived again after the due date, so earlier grades stay")) {
      surroundings
          .out()
          .println("  --regrade NAME accepts a late version; --roster supplies a missing time");
    }
    if (print(delivered(VersionVerdict.REPLACED), "A newer version counts instead of %s")) {
      String option =
          grades.lab().key().isEmpty() ? "--regrade NAME" : "--lab " + grades.lab().key();
      surroundings
          .out()
          .println("  to make an older version count, grade just its files with " + option);
    }
    if (print(
        grades.outcome().decisions(VersionVerdict.SET_ASIDE),
        "You have set aside a version of %s")) {
      surroundings.out().println("  to change that, grade the files again with --regrade NAME");
    }
  }

  /** The names of the results that count and belong to this command's submissions. */
  List<String> deliveredResults() {
    return delivered(VersionVerdict.COUNTS).stream().map(version -> version.resultName).toList();
  }

  private List<VersionDecision> delivered(VersionVerdict verdict) {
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

  /** The stored versions that now count, but weren't graded like the results that they replace. */
  private List<VersionDecision> withOutdatedResult() throws IOException {
    List<VersionDecision> outdated = new ArrayList<>();
    for (VersionDecision version : newlyCounting()) {
      String name = Objects.requireNonNull(version.resultName);
      ResultInputs inputs = grades.lab().results().read(name).orElseThrow().basis();
      for (ResultFolder replaced : grades.replaced()) {
        boolean differs =
            replaced
                .read(name)
                .filter(old -> !old.basis().differencesTo(inputs).isEmpty())
                .isPresent();
        if (differs && !delivered.contains(version.files())) {
          outdated.add(version);
        }
      }
    }
    return outdated;
  }

  /** Prints a sentence and the submissions' names; returns false if there are none. */
  private boolean print(List<VersionDecision> versions, String sentence) {
    List<String> names =
        versions.stream().map(version -> version.files().name()).distinct().sorted().toList();
    if (!names.isEmpty()) {
      surroundings
          .out()
          .println(sentence.formatted(Numbers.counted(names.size(), "submission")) + ":");
      surroundings.out().println("  " + GradeProgress.some(names));
    }
    return !names.isEmpty();
  }
}
