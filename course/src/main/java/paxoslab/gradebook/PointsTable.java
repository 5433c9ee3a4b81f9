package paxoslab.gradebook;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.GradeResult.PartResult;
import paxoslab.course.results.GradedBug;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.course.rubric.LatePolicy;
import paxoslab.course.scores.Grade;
import paxoslab.course.scores.PointChange;
import paxoslab.diagnose.Hints;
import paxoslab.report.SafetyVerdict;
import paxoslab.util.Phrases;
import paxoslab.wire.Location;

/**
 * Renders the table on a grade page that shows how the score adds up: the points of all tests,
 * minus each bug's cost, the limit for an unsafe solution and the late penalty, plus manual
 * changes. An instance renders one table.
 */
final class PointsTable {
  private final CourseRubric rubric;
  private final Hints hints;
  private final StringBuilder rows = new StringBuilder();

  PointsTable(CourseRubric rubric, Hints hints) {
    this.rubric = rubric;
    this.hints = hints;
  }

  private String formatTime(@Nullable Instant time) {
    return time == null ? "unknown" : rubric.zone().format(time);
  }

  /**
   * Renders the table.
   *
   * @param members the grades of the submission's authors; each gets a sum if they differ
   * @param sumLabel the label of the sum
   */
  String render(List<Grade> members, String sumLabel) {
    GradeResult result = members.getFirst().result();
    int testCount = result.testCount();
    addRow("", testCount == 1 ? "The test" : "All " + testCount + " tests", result.points());
    int number = 1;
    for (GradedBug bug : result.bugs()) {
      addBugRow(number++, bug);
    }
    List<PartResult> notRun = result.parts().stream().filter(part -> !part.wasRun()).toList();
    if (!notRun.isEmpty()) {
      long testsNotRun = notRun.stream().map(PartResult::lesson).distinct().count();
      int points = notRun.stream().mapToInt(PartResult::points).sum();
      addRow("", Phrases.count(testsNotRun, "test") + " not run", minus(points));
    }
    SafetyVerdict safety = members.getFirst().safety();
    if (safety.cost() > 0) {
      addRow(
          "",
          HtmlTable.withSubtitle(
              GradeText.UNSAFE_LIMIT,
              "%d%% of %d is %d."
                  .formatted(
                      safety.share(), members.getFirst().result().points(), safety.earned())),
          minus(safety.cost()));
    }
    boolean membersAgree =
        members.stream()
                .map(member -> List.of(member.scoreText(), member.changes()))
                .distinct()
                .count()
            == 1;
    if (membersAgree) {
      addSumRows(members.getFirst(), sumLabel);
    } else {
      members.forEach(member -> addSumRows(member, GradeHtml.escape(member.student().name())));
    }
    return "<table class=\"adds\">\n" + rows + "</table>\n";
  }

  private void addSumRows(Grade grade, String sumLabel) {
    if (grade.daysLate() > 0) {
      addRow("sum", "Points from the tests", grade.safety().earned());
      addLateRow(grade);
    }
    for (PointChange change : grade.changes()) {
      addRow(
          "",
          HtmlTable.withSubtitle("Changed by the staff", change.reason()),
          change.signedPoints());
    }
    addRow("sum", sumLabel, grade.isExcused() ? PointChange.EXCUSED : grade.scoreText());
  }

  private void addBugRow(int number, GradedBug bug) {
    String location = bug.line(hints).map(Location::toString).orElse("");
    String failedTests = Phrases.count(bug.lessonIds().size(), "test");
    String linkText = bug.isUnwritten() ? "See the tests" : "See how it happened";
    addRow(
        "cause",
        "<span class=\"no\">%d</span><span class=\"short\">%s</span><small>%s. %s</small>"
            .formatted(
                number,
                GradeHtml.escape(bug.failure().text()),
                failedTests + (location.isEmpty() ? "" : ", " + GradeHtml.escape(location)),
                BugHtml.link(number, linkText)),
        minus(bug.lost()));
  }

  static String lateCost(Grade grade) {
    return BigDecimal.valueOf(grade.safety().earned())
        .subtract(grade.pointsAfterPenalty())
        .stripTrailingZeros()
        .toPlainString();
  }

  private void addLateRow(Grade grade) {
    String cost = lateCost(grade);
    addRow(
        "",
        "%s late<small>Due %s; handed in %s.</small><small>%s</small>"
            .formatted(
                Phrases.count(grade.daysLate(), "day"),
                formatTime(grade.due()),
                formatTime(grade.student().submitted()),
                explainPenalty(grade, cost)),
        minus(cost));
  }

  /**
   * Explains the penalty, as in {@code 2 days − 1 free day = 1 day, at 10% a day: 10% of 570 is
   * 57.}
   */
  private String explainPenalty(Grade grade, String cost) {
    LatePolicy late = rubric.late();
    int days = grade.daysLate();
    if (days > late.maxDays()) {
      return "More than %s late earns nothing.".formatted(Phrases.count(late.maxDays(), "day"));
    }
    int freeDays = Math.min(days, late.freeDaysOf(grade.student()));
    String penalizedDays = Phrases.count(days - freeDays, "day");
    String calculation =
        freeDays == 0
            ? penalizedDays
            : "%s − %s = %s"
                .formatted(
                    Phrases.count(days, "day"), Phrases.count(freeDays, "free day"), penalizedDays);
    String percent = late.percentLost(days - freeDays).toPlainString();
    return "%s, at %s%% a day: %s%% of %d is %s."
        .formatted(
            calculation,
            late.percentPerDay().toPlainString(),
            percent,
            grade.safety().earned(),
            cost);
  }

  private static String minus(Object points) {
    return "−&nbsp;" + points;
  }

  /** Adds a row. The name is HTML, so the caller must escape its text. */
  private void addRow(String cssClass, String name, Object points) {
    rows.append(
        "<tr class=\"%s\"><th scope=\"row\">%s</th><td class=\"points\">%s</td></tr>\n"
            .formatted(cssClass, name, points));
  }
}
