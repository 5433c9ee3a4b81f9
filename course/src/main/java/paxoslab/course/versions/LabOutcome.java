package paxoslab.course.versions;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import paxoslab.course.Student;
import paxoslab.course.people.Roster;
import paxoslab.course.scores.Grade;
import paxoslab.course.scores.PointChange;

/**
 * One lab's grades, and the decisions behind them.
 *
 * @param roster the class list, followed by all others who have a result or a hold
 * @param grades sorted by the names of their results
 * @param counting the files that count for somebody, by the name of their result
 * @param changesWithoutFiles the manual changes of the students who have no result
 */
public record LabOutcome(
    Roster roster,
    List<Grade> grades,
    Map<String, SubmissionId> counting,
    List<VersionDecision> decisions,
    Map<Student, List<PointChange>> changesWithoutFiles) {
  public LabOutcome withGrades(List<Grade> newGrades) {
    return new LabOutcome(roster, newGrades, counting, decisions, changesWithoutFiles);
  }

  public List<VersionDecision> decisions(VersionVerdict verdict) {
    return decisions.stream().filter(decision -> decision.verdict() == verdict).toList();
  }

  /** The people whose files from Canvas count, and aren't known to be punctual there. */
  public Set<Integer> peopleMarkedLate() {
    return decisions(VersionVerdict.COUNTS).stream()
        .filter(
            decision -> decision.version().uploadNumber != null && !decision.version().isPunctual)
        .map(decision -> decision.student().person())
        .collect(Collectors.toSet());
  }

  /** Canvas's numbers of the files that it has for several students, who are therefore a group. */
  public Set<String> sharedUploadNumbers() {
    Map<String, Set<Integer>> owners =
        decisions.stream()
            .filter(decision -> decision.version().uploadNumber != null)
            .collect(
                Collectors.groupingBy(
                    decision -> String.valueOf(decision.version().uploadNumber),
                    Collectors.mapping(
                        decision -> decision.student().person(), Collectors.toSet())));
    owners.values().removeIf(people -> people.size() == 1);
    return owners.keySet();
  }

  /** The files that count, or that a corrected time could make count. */
  public Set<SubmissionId> relevantFiles() {
    return decisions.stream()
        .filter(decision -> decision.verdict() != VersionVerdict.SET_ASIDE)
        .map(VersionDecision::files)
        .collect(Collectors.toSet());
  }

  /** The students who have no grade in this lab, but may yet get one. */
  public List<Student> heldWithoutGrade() {
    return roster.students().stream()
        .filter(student -> student.submission().isEmpty() && !student.holds().isEmpty())
        .filter(student ->
            grades.stream().noneMatch(grade -> grade.student().person() == student.person()))
        .toList();
  }
}
