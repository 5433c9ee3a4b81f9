package paxoslab.course.scores;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.course.Hold;
import paxoslab.course.Student;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.GradeResult.PartResult;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.course.rubric.LatePolicy;
import paxoslab.report.SafetyVerdict;
import paxoslab.trace.Sentence;
import paxoslab.util.Phrases;

/**
 * One student's grade: a result after the limit for unsafe solutions, late penalties and manual
 * point changes, in that order.
 *
 * @param due the student's due date, or null
 * @param daysLate the days late, rounded up
 * @param pointsAfterPenalty the points after the late penalty, with at most two decimals
 * @param changes the staff's manual point changes
 */
public record Grade(
    GradeResult result,
    SafetyVerdict safety,
    Student student,
    @Nullable Instant due,
    int daysLate,
    BigDecimal pointsAfterPenalty,
    List<PointChange> changes) {
  public Grade {
    // Points that don't count need no decision.
    if (changes.stream().anyMatch(PointChange::isExcuse)) {
      student = student.withOnlyHoldsAboutIdentity();
    }
  }

  public static Grade of(
      GradeResult result, Student student, CourseRubric rubric, List<PointChange> changes) {
    Instant due = student.effectiveDue(rubric.due());
    LatePolicy late = rubric.late();
    int days = late.daysLate(student.submitted(), due);

    if (!student.dateNotes().unreadableDue().isEmpty()) {
      days = 0;
    }
    SafetyVerdict safety = result.safety(rubric);
    BigDecimal score = late.pointsAfterPenalty(safety.earned(), days, late.freeDaysOf(student));
    return new Grade(result, safety, student, due, days, score, changes);
  }

  /** The grade from only the parts that a reader may see. */
  public Grade restrictedTo(Predicate<PartResult> isShown, CourseRubric rubric) {
    return of(result.restrictedTo(isShown), student, rubric, changes);
  }

  public Grade withStudent(Student other) {
    return new Grade(result, safety, other, due, daysLate, pointsAfterPenalty, changes);
  }

  public Grade withHolds(List<Hold> added) {
    return withStudent(student.withHolds(added));
  }

  public Grade withChange(PointChange added) {
    List<PointChange> all = Stream.concat(changes.stream(), Stream.of(added)).toList();
    return new Grade(result, safety, student, due, daysLate, pointsAfterPenalty, all);
  }

  /** True if the lab doesn't count for the student, so that no upload or total has the score. */
  public boolean isExcused() {
    return changes.stream().anyMatch(PointChange::isExcuse);
  }

  /** Those of the grades that share this one's result. */
  public List<Grade> teamIn(List<Grade> grades) {
    return grades.stream().filter(grade -> grade.name().equals(name())).toList();
  }

  /** One grade per submission, with the names of a group's members joined. */
  public static List<Grade> bySubmission(List<Grade> grades) {
    Map<String, List<Grade>> byResult =
        grades.stream()
            .collect(Collectors.groupingBy(Grade::name, LinkedHashMap::new, Collectors.toList()));
    return byResult.values().stream().map(Grade::withJoinedNames).toList();
  }

  private static Grade withJoinedNames(List<Grade> grades) {
    Grade first = grades.getFirst();
    String names =
        grades.stream().map(grade -> grade.student().name()).collect(Collectors.joining(" and "));
    return first.withStudent(
        first.student.withSubmissionAndName(first.student.submission(), names));
  }

  public String name() {
    return result.submission();
  }

  /** A string that is equal for two grades only if the same files have earned the same. */
  public String resultKey() {
    return "%s %s %d/%d"
        .formatted(
            result.inputs().submission(), result.status().name(), result.earned(), result.points());
  }

  /** The final score, which is never negative. */
  public BigDecimal score() {
    return changes.stream()
        .map(PointChange::points)
        .reduce(pointsAfterPenalty, BigDecimal::add)
        .max(BigDecimal.ZERO)
        .stripTrailingZeros();
  }

  public boolean hasLatePenalty() {
    return pointsAfterPenalty.compareTo(BigDecimal.valueOf(safety.earned())) != 0;
  }

  /**
   * False while the grade is on hold because the staff must review the submission, identify the
   * student or correct a date. A gradebook should never get points that may be wrong.
   */
  public boolean isFinal() {
    return holds().isEmpty();
  }

  public List<Hold> holds() {
    Hold.Reason reason =
        result.status() == GradeResult.Status.OUT_OF_TIME
            ? Hold.Reason.OUT_OF_TIME
            : Hold.Reason.UNUSABLE_RESULT;
    return isDecided()
        ? student.holds()
        : student.withHolds(List.of(new Hold(reason, result.shortReason()))).holds();
  }

  /** False if the result needs a review. A manual point change counts as that review. */
  private boolean isDecided() {
    return !result.status().needsStaff() || !changes.isEmpty();
  }

  public String scoreText() {
    return score().toPlainString();
  }

  /** The score, or this text while the grade is open. An excuse without files has no score. */
  public String scoreOr(String open) {
    if (!isFinal()) {
      return open;
    }
    return isExcused() && result.status() == GradeResult.Status.NOT_SUBMITTED
        ? PointChange.EXCUSED
        : scoreText();
  }

  public int partsPassed() {
    return (int) result.parts().stream().filter(PartResult::passed).count();
  }

  /** The final grades for statistics. A team counts once for each score that its members have. */
  public static List<Grade> distinctFinal(List<Grade> all) {
    Set<List<String>> seen = new HashSet<>();
    return all.stream()
        .filter(grade ->
            grade.isFinal()
                && !grade.isExcused()
                && seen.add(List.of(grade.name(), grade.scoreText())))
        .toList();
  }

  /**
   * The median score, such as {@code 520 of 760 points}. It is a percentage if the submissions have
   * different maximums, because their points aren't comparable then.
   *
   * @param all the grade of each student, of which the {@link #distinctFinal} count
   * @return empty if all are on hold
   */
  public static Optional<String> median(List<Grade> all) {
    List<Grade> grades = distinctFinal(all);
    if (grades.isEmpty()) {
      return Optional.empty();
    }
    List<Integer> points =
        grades.stream().map(grade -> grade.result().points()).distinct().toList();
    if (points.size() == 1) {
      String median = formatTenths(medianOf(grades, grade -> grade.score().doubleValue()));
      return Optional.of("%s of %d points".formatted(median, points.getFirst()));
    }
    double percent =
        medianOf(
            grades,
            grade -> 100 * grade.score().doubleValue() / Math.max(1, grade.result().points()));
    return Optional.of("%s %% of the possible points".formatted(formatTenths(percent)));
  }

  private static double medianOf(List<Grade> grades, ToDoubleFunction<Grade> value) {
    double[] sorted = grades.stream().mapToDouble(value).sorted().toArray();
    return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
  }

  /** Formats a number with one decimal, omitting ".0". */
  private static String formatTenths(double value) {
    return BigDecimal.valueOf(Math.round(value * 10), 1).stripTrailingZeros().toPlainString();
  }

  public String comment() {

    String reason = result.shortReason();
    String lateness = daysLate == 0 ? "" : "; " + Phrases.count(daysLate, "day") + " late";
    String limit =
        safety.cost() == 0 ? "" : "; unsafe, so limited to %d %%".formatted(safety.share());
    String suffix =
        limit
            + (student.holds().stream().noneMatch(Hold::isAboutDates)
                ? lateness
                : "; open until the staff have checked its dates")
            + changes.stream()
                .map(change -> "; " + change.signedPoints() + " by the staff")
                .collect(Collectors.joining());
    return switch (result.status()) {
      case NEEDS_A_LOOK -> "needs a look: " + reason + suffix;
      case REFUSED -> "could not be used: " + reason + suffix;
      case NOT_SUBMITTED -> "nothing was submitted" + suffix;
      case CRASHED -> "the grading failed; ask the staff" + suffix;
      case OUT_OF_TIME -> "ran out of time: " + reason + suffix;
      case GRADED -> Sentence.of(result.headline()).text() + suffix;
    };
  }
}
