package paxoslab.course.scores;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import paxoslab.course.DateNotes;
import paxoslab.course.Student;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.GradeResult.PartResult;
import paxoslab.course.results.GradeResult.Status;
import paxoslab.course.results.GradedPart;
import paxoslab.course.results.ResultInputs;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.course.rubric.LatePolicy;
import paxoslab.course.rubric.RubricReader;
import paxoslab.course.rubric.SeedKind;

class ScoreComparisonTest {
  private static GradeResult result(String name, int first, int second) {
    List<PartResult> parts = List.of(part("A01", first), part("B05", second));
    return new GradeResult(
        name,
        new ResultInputs("lab", "rubric", "", "A01 B05", name, null),
        GradedPart.A,
        Status.GRADED,
        null,
        "abc",
        List.of(),
        null,
        0,
        parts,
        List.of(),
        /* leftOutTests= */ null);
  }

  private static PartResult part(String id, int earned) {
    return new PartResult(
        id,
        id,
        "Topic",
        SeedKind.VISIBLE,
        10,
        earned,
        earned > 0,
        List.of(1L),
        List.of(),
        null,
        List.of(),
        false,
        "Topic",
        /* hardViolations= */ null,
        /* notedViolations= */ null);
  }

  private static Grade grade(GradeResult result, LatePolicy late, String submitted) {
    CourseRubric rubric =
        new RubricReader("rubric.json", List.of(), List.of(), List.of())
            .read(
                "{\"due\": \"2026-10-01T00:00:00Z\", \"late\": {\"percentPerDay\": %d}}"
                    .formatted(late.percentPerDay().intValueExact()),
                "");
    Student student =
        Student.of(result.submission()).withSubmissionAndName(result.submission(), "A student");
    Student dated =
        Student.undated(student.submission(), student.name(), "", "", "", "", "")
            .withDates(Instant.parse(submitted), null, DateNotes.NONE);
    return Grade.of(result, dated, rubric, List.of());
  }

  private static Grade grade(GradeResult result) {
    return grade(result, LatePolicy.NONE, "2026-09-30T00:00:00Z");
  }

  private static ScoreComparison.Baseline before(GradeResult... results) {
    return new ScoreComparison.Baseline(List.of(results), List.of());
  }

  @Test
  void onlyChangedScoresAreListed() {
    assertThat(
            ScoreComparison.between(
                before(result("ada", 5, 10), result("bob", 5, 0)),
                List.of(grade(result("ada", 5, 10)), grade(result("bob", 0, 10)))))
        .containsExactly(new ScoreComparison("bob", "5", "10", List.of("A01 5 → 0", "B05 0 → 10")));
  }

  @Test
  void testsThatSwapPointsAreListedThoughTheSumIsTheSame() {
    assertThat(
            ScoreComparison.between(
                before(result("ada", 5, 0)), List.of(grade(result("ada", 0, 5)))))
        .hasSize(1);
  }

  @Test
  void submissionInOnlyOneGradingIsListed() {
    assertThat(
            ScoreComparison.between(
                before(result("ada", 5, 0)), List.of(grade(result("bob", 0, 5)))))
        .containsExactly(
            new ScoreComparison("ada", "5", null, List.of()),
            new ScoreComparison("bob", null, "5", List.of()));
  }

  @Test
  void latenessChangesAScoreToo() {
    GradeResult same = result("ada", 5, 5);
    Grade inTime = grade(same);
    Grade late =
        grade(
            same,
            new LatePolicy(0, BigDecimal.valueOf(20), 9, 0, ZoneOffset.UTC, List.of()),
            "2026-10-01T12:00:00Z");

    assertThat(
            ScoreComparison.between(
                new ScoreComparison.Baseline(List.of(same), List.of(WrittenScore.of(inTime))),
                List.of(late)))
        .containsExactly(new ScoreComparison("ada", "10", "8", List.of("1 day late, before: 0")));
  }
}
