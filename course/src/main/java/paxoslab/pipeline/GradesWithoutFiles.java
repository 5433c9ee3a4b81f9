package paxoslab.pipeline;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import paxoslab.course.Hold;
import paxoslab.course.Student;
import paxoslab.course.grading.GradingSettings;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.GradeResult.Status;
import paxoslab.course.scores.Grade;
import paxoslab.course.scores.PointChange;
import paxoslab.course.versions.LabOutcome;
import paxoslab.intake.Intake;

/**
 * Grades the students who have a row in {@code changes.csv}, but no files. Each gets a result in
 * which no test ran. It is never stored, so it goes when the row is deleted or files come.
 */
final class GradesWithoutFiles {
  private GradesWithoutFiles() {}

  static LabOutcome addTo(LabOutcome outcome, CourseLab lab) throws IOException {
    List<Grade> grades = new ArrayList<>(outcome.grades());
    Set<String> taken = new TreeSet<>(Comparator.comparing(Intake::foldCase));
    taken.addAll(outcome.counting().keySet());
    for (Map.Entry<Student, List<PointChange>> changes : outcome.changesWithoutFiles().entrySet()) {
      Student student = changes.getKey();
      // The name becomes that of a page's file.
      String preferred = student.name().replaceAll("^\\.|[\\\\/:*?\"<>|\\p{Cntrl}]", "_");
      String name = preferred;
      for (int number = 2; !taken.add(name); number++) {
        name = preferred + PointChange.SPLIT_TEAM_SEPARATOR + number;
      }
      grades.add(
          Grade.of(
              emptyResult(name, outcome, lab),
              student.withSubmissionAndName(name, student.name()),
              lab.rubric(),
              changes.getValue()));
    }
    return outcome.withGrades(grades);
  }

  /** The other results show which tests the folder has, also after {@code --only}. */
  private static GradeResult emptyResult(String name, LabOutcome outcome, CourseLab lab)
      throws IOException {
    GradingSettings settings = lab.options().settings();
    List<GradeResult.PartResult> parts =
        outcome.grades().stream()
            .filter(grade -> !grade.student().isHeldFor(Hold.Reason.OTHER_TESTS))
            .findFirst()
            .map(grade -> grade.result().parts())
            .orElseGet(settings::partsNotRun);
    return new GradeResult(
        name,
        settings.inputs(""),
        settings.gradedPart(),
        Status.NOT_SUBMITTED,
        /* reason= */ null,
        /* solutionSha256= */ null,
        /* leftOut= */ List.of(),
        /* sandbox= */ null,
        /* soloReplays= */ 0,
        parts.stream().map(GradeResult.PartResult::notRun).toList(),
        /* leaderboard= */ List.of(),
        /* leftOutTests= */ null);
  }
}
