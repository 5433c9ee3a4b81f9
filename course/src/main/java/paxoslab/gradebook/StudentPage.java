package paxoslab.gradebook;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.GradeResult.PartResult;
import paxoslab.course.results.GradeResult.Status;
import paxoslab.course.results.GradedBug;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.course.rubric.SeedKind;
import paxoslab.course.rubric.Visibility;
import paxoslab.course.scores.Grade;
import paxoslab.report.ScoredBug;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Rules;

/**
 * Renders one submission's grade page, either as the student may see it or in full for the staff.
 */
record StudentPage(CourseRubric rubric, Audience audience, ResultFolder results) {
  private static final int MAX_FILES = 50;

  /**
   * Renders the page.
   *
   * @param members the grades of the submission's authors
   */
  String of(List<Grade> members) throws IOException {
    List<Grade> each = members.stream().map(one -> audience.view(one, rubric)).toList();
    Grade seen = Grade.bySubmission(each).get(0);
    GradeResult result = seen.result();
    boolean played = result.parts().stream().anyMatch(PartResult::wasRun);
    String once =
        result.bugs().isEmpty()
            ? ""
            : " A failed test counts once, under the first bug that it hit.";
    String last = audience.staff() ? "Points" : "Your points";
    // Only the staff see the details of a grader crash.
    boolean showsReason = audience.staff() || result.status() != Status.CRASHED;
    String reason =
        showsReason && result.reason() != null
            ? "<pre>" + Html.text(result.reason()) + "</pre>\n"
            : "";
    String main =
        open(members)
            + later(members.get(0))
            + reason
            + "<h2>How the points add up</h2>\n"
            + Html.note(GradeText.graded(result) + once)
            + new PointsTable(rubric, audience.hints(rubric)).of(each, last)
            + (played ? topics(result) : "")
            + details(seen)
            + foot(seen);
    String name = seen.student().name();
    return Html.page(
        rubric.assignment() + ": " + name,
        rubric.assignment() + " · " + name + (audience.staff() ? " · for the staff" : ""),
        "%s of %d points".formatted(GradeText.scores(each), result.points()),
        "<p>" + Html.text(story(each)) + "</p>\n",
        main);
  }

  private static String story(List<Grade> members) {
    Grade grade = members.get(0);
    String state =
        switch (grade.result().status()) {
          case NEEDS_A_LOOK ->
              "This submission could not be read as it was handed in; the staff will look into it.";
          case REFUSED -> "This submission could not be used, so it earns nothing.";
          case CRASHED -> "The grader failed; the staff will look into it.";
          case OUT_OF_TIME -> "This submission ran out of time. " + grade.result().headline();
          case GRADED -> grade.result().headline();
        };
    String late = ScoredBug.counted(grade.daysLate(), "day");
    boolean isShared = members.stream().map(Grade::inTime).distinct().count() == 1;
    return grade.reduced() && isShared
        ? "%s Handing in %s late cost %s.".formatted(state, late, PointsTable.lateCost(grade))
        : state;
  }

  private static String open(List<Grade> members) {
    if (members.stream().anyMatch(member -> !member.unreadDates().isEmpty())) {
      return "<p><b>This is not a grade yet: the staff must first check its dates.</b></p>\n";
    }
    return members.stream().allMatch(member -> member.student().doubt().isEmpty())
        ? ""
        : "<p><b>This is not a grade yet: the staff must first confirm whose submission it is.</b></p>\n";
  }

  /** Notes that more results will follow, without revealing how many points they are worth. */
  private String later(Grade grade) {
    Instant closes = audience.closes();
    boolean more =
        grade.result().parts().stream()
            .map(part -> rubric.visibility(part.lesson(), part.part()))
            .anyMatch(when -> when == Visibility.AFTER_DUE_DATE && !audience.sees(when));
    return more && closes != null
        ? Html.note(
            "More is shown after " + rubric.zone().text(closes) + ", when submissions close.")
        : "";
  }

  private String details(Grade grade) throws IOException {
    GradeResult result = grade.result();
    StringBuilder out = new StringBuilder("<h2>Details</h2>\n");
    int number = 1;
    BugHtml bugs = new BugHtml(audience.hints(rubric), audience.staff(), results);
    for (GradedBug bug : result.bugs()) {
      out.append(bugs.of(grade, number++, bug));
    }
    out.append(folded("All tests", lessons(result)));
    out.append(folded("Warnings, which cost no points", advice(result)));
    return out.append(folded("Notes on the files", leftOut(result.leftOut()))).toString();
  }

  private static String folded(String title, String content) {
    return content.isEmpty()
        ? ""
        : "<details><summary>" + title + "</summary>\n" + content + "</details>\n";
  }

  private static String advice(GradeResult result) {
    Stream<String> rules =
        result.parts().stream().flatMap(part -> part.advice().stream()).distinct().sorted();
    return list(
        rules.map(id -> HtmlTable.two(Rules.find(id).map(RuleEntry::sentence).orElse(id), id)));
  }

  private static String leftOut(List<String> files) {
    int more = files.size() - MAX_FILES;
    return list(files.stream().limit(MAX_FILES).map(f -> "<code>" + Html.text(f) + "</code>"))
        + (more > 0 ? "<p>and " + more + " more</p>\n" : "");
  }

  private static String list(Stream<String> items) {
    String all = items.map(item -> "<li>" + item + "</li>\n").collect(Collectors.joining());
    return all.isEmpty() ? "" : "<ul>\n" + all + "</ul>\n";
  }

  private String foot(Grade grade) {
    StringBuilder out = new StringBuilder("<footer>");
    grade
        .result()
        .leaderboard()
        .forEach(m -> out.append(Html.text(m.name())).append(": ").append(m.value()).append(". "));
    out.append("Submission ").append(Html.text(grade.name())).append(", graded by Paxos Lab ");
    out.append(Html.text(grade.result().basis().lab())).append(".");
    String sandbox = grade.result().sandbox();
    // Students must not learn how the grading machine is protected.
    if (sandbox != null && audience.staff()) {
      out.append(" Sandbox: ").append(Html.text(sandbox)).append(".");
    }
    return out.append("</footer>\n").toString();
  }

  private static String topics(GradeResult result) {
    HtmlTable table = new HtmlTable("bars topics");
    result
        .byTopic()
        .forEach(
            (topic, parts) -> {
              int earned = earned(parts);
              int points = points(parts);
              table.row(
                  Html.text(parts.get(0).heading()),
                  HtmlTable.bar(earned, points),
                  earned + " of " + points);
            });
    String lessons = ScoredBug.counted(result.lessons(), "test");
    return "<h2>What works: %d of %s</h2>\n".formatted(result.testsPassed(), lessons)
        + table.html();
  }

  private String lessons(GradeResult result) {
    HtmlTable table = new HtmlTable("lessons");
    result
        .byTopic()
        .forEach(
            (topic, parts) -> {
              table.head(parts.get(0).heading(), earned(parts) + " / " + points(parts));
              parts.forEach(part -> row(table, result, part));
            });
    String again = GradeText.again(audience.staff(), "ID", "SEED");
    boolean failed = result.parts().stream().anyMatch(part -> part.failure() != null);
    String rerun =
        failed ? "<p class=\"note\">To rerun a failed test: <code>" + again + "</code></p>\n" : "";
    int attested = points(result.parts().stream().filter(PartResult::attested).toList());
    String note =
        "attested: these %d points can't be verified from messages; they rely on reports from the process that runs the submission.";
    return rerun + table.html() + (attested == 0 ? "" : Html.note(note.formatted(attested)));
  }

  private static void row(HtmlTable table, GradeResult result, PartResult part) {
    String secret = part.part() == SeedKind.SECRET ? " <em>secret seeds</em>" : "";
    String attested = part.attested() ? " <em>attested</em>" : "";
    table.row(
        Html.text(part.lesson()),
        Html.text(part.title()) + secret + attested + state(result, part),
        part.earned() + " / " + part.points());
  }

  private static String state(GradeResult result, PartResult part) {
    if (part.failure() == null) {
      return part.passed() ? "" : "<small>not run</small>";
    }
    List<GradedBug> bugs = result.bugs();
    int number =
        IntStream.rangeClosed(1, bugs.size())
            .filter(n -> bugs.get(n - 1).parts().contains(part))
            .findFirst()
            .orElseThrow();
    String link = BugHtml.link(number, "bug " + number);
    return "<small>failed: %s, seed %d</small>".formatted(link, part.failure().seed());
  }

  private static int points(List<PartResult> parts) {
    return parts.stream().mapToInt(PartResult::points).sum();
  }

  private static int earned(List<PartResult> parts) {
    return parts.stream().mapToInt(PartResult::earned).sum();
  }
}
