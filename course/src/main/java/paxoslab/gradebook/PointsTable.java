package paxoslab.gradebook;

import static paxoslab.report.ScoredBug.counted;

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

/** Renders how a grade adds up: the points of all tests, minus each bug and the late penalty. */
final class PointsTable {
  private final CourseRubric rubric;
  private final Hints hints;
  private final StringBuilder rows = new StringBuilder();

  PointsTable(CourseRubric rubric, Hints hints) {
    this.rubric = rubric;
    this.hints = hints;
  }

  private String time(@Nullable Instant time) {
    return time == null ? "unknown" : rubric.zone().text(time);
  }

  /**
   * Renders the table.
   *
   * @param members the grades of the submission's authors; each gets a sum if they differ
   * @param last the label of the sum
   */
  String of(List<Grade> members, String last) {
    GradeResult result = members.get(0).result();
    int all = result.lessons();
    row("", all == 1 ? "The test" : "All " + all + " tests", result.points());
    int number = 1;
    for (GradedBug bug : result.bugs()) {
      bug(number++, bug);
    }
    List<PartResult> open = result.parts().stream().filter(part -> !part.wasRun()).toList();
    if (!open.isEmpty()) {
      long lessons = open.stream().map(PartResult::lesson).distinct().count();
      int points = open.stream().mapToInt(PartResult::points).sum();
      row("", counted(lessons, "test") + " not run", minus(points));
    }
    if (members.stream().map(one -> List.of(one.scoreText(), one.changes())).distinct().count()
        == 1) {
      sum(members.get(0), last);
    } else {
      members.forEach(member -> sum(member, Html.text(member.student().name())));
    }
    return "<table class=\"adds\">\n" + rows + "</table>\n";
  }

  private void sum(Grade grade, String last) {
    if (grade.daysLate() > 0) {
      row("sum", "Points from the tests", grade.result().earned());
      late(grade);
    }
    for (PointChange change : grade.changes()) {
      row("", HtmlTable.two("Changed by the staff", change.reason()), change.signed());
    }
    row("sum", last, grade.scoreText());
  }

  private void bug(int number, GradedBug bug) {
    String where = bug.line(hints);
    String lessons = counted(bug.lessonIds().size(), "test");
    String more = bug.isUnwritten() ? "See the tests" : "See how it happened";
    row(
        "cause",
        "<span class=\"no\">%d</span><span class=\"short\">%s</span><small>%s. %s</small>"
            .formatted(
                number,
                Html.text(bug.failure().text()),
                lessons + (where.isEmpty() ? "" : ", " + Html.text(where)),
                BugHtml.link(number, more)),
        minus(bug.lost()));
  }

  static String lateCost(Grade grade) {
    return BigDecimal.valueOf(grade.result().earned())
        .subtract(grade.inTime())
        .stripTrailingZeros()
        .toPlainString();
  }

  private void late(Grade grade) {
    String cost = lateCost(grade);
    row(
        "",
        "%s late<small>Due %s; handed in %s.</small><small>%s</small>"
            .formatted(
                counted(grade.daysLate(), "day"),
                time(grade.due()),
                time(grade.student().submitted()),
                price(grade, cost)),
        minus(cost));
  }

  /**
   * Explains the penalty, as in {@code 2 days − 1 free day = 1 day, at 10% a day: 10% of 570 is
   * 57.}
   */
  private String price(Grade grade, String cost) {
    LatePolicy late = rubric.late();
    int days = grade.daysLate();
    if (days > late.mostDays()) {
      return "More than %s late earns nothing.".formatted(counted(late.mostDays(), "day"));
    }
    int free = Math.min(days, late.freeDaysOf(grade.student()));
    String paid = counted(days - free, "day");
    String sum =
        free == 0
            ? paid
            : "%s − %s = %s".formatted(counted(days, "day"), counted(free, "free day"), paid);
    int percent = Math.min(100, (days - free) * late.percentPerDay());
    return "%s, at %d%% a day: %d%% of %d is %s."
        .formatted(sum, late.percentPerDay(), percent, grade.result().earned(), cost);
  }

  private static String minus(Object points) {
    return "−&nbsp;" + points;
  }

  /** Adds a row. The name is HTML, so the caller must escape its text. */
  private void row(String kind, String name, Object points) {
    rows.append(
        "<tr class=\"%s\"><th scope=\"row\">%s</th><td class=\"points\">%s</td></tr>\n"
            .formatted(kind, name, points));
  }
}
