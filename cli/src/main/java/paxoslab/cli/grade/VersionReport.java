package paxoslab.cli.grade;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import paxoslab.cli.common.Surroundings;
import paxoslab.course.versions.SubmissionId;
import paxoslab.course.versions.VersionDecision;
import paxoslab.course.versions.VersionVerdict;
import paxoslab.pipeline.LabGrades;
import paxoslab.util.Phrases;

/**
 * Reports what became of resubmissions: the versions that newly count, and the given ones that
 * don't.
 *
 * @param delivered the submissions that were given to this command
 */
record VersionReport(Surroundings surroundings, LabGrades grades, Set<SubmissionId> delivered) {
  void print() {
    printIfAny(newlyCounting(), "Another version now counts for %s");
    List<String> tooLate =
        grades.outcome().decisions(VersionVerdict.TOO_LATE).stream()
            .filter(_ -> grades.lab().isChosen())
            .map(version -> "%s (%s)".formatted(version.files().name(), version.student().name()))
            .distinct()
            .toList();
    if (!tooLate.isEmpty()) {
      surroundings
          .out()
          .println(
              "These came too late to earn points, so an earlier version counts; an extension changes that:");
      tooLate.forEach(name -> surroundings.out().println("  " + PrintableNames.sanitize(name)));
    }
    boolean isAnyOlder =
        printIfAny(deliveredWith(VersionVerdict.REPLACED), "A newer version counts instead of %s");
    if (printIfAny(
            deliveredWith(VersionVerdict.SET_ASIDE), "You chose another version instead of %s")
        || isAnyOlder) {
      surroundings.out().println("  to make these files count, grade them with --regrade NAME");
    }
  }

  /** The names of the results that count and belong to this command's submissions. */
  List<String> deliveredResults() {
    return deliveredWith(VersionVerdict.COUNTS).stream()
        .map(version -> version.resultName())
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
            .filter(version -> version.previousVerdict() == VersionVerdict.COUNTS)
            .map(version -> version.student().person())
            .collect(Collectors.toSet());
    return grades.outcome().decisions(VersionVerdict.COUNTS).stream()
        .filter(version ->
            version.previousVerdict() != VersionVerdict.COUNTS
                && hadGrade.contains(version.student().person()))
        .toList();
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
