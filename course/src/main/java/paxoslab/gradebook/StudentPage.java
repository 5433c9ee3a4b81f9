package paxoslab.gradebook;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.course.Hold;
import paxoslab.course.Student;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.GradeResult.PartResult;
import paxoslab.course.results.GradeResult.Status;
import paxoslab.course.results.GradedBug;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.course.rubric.SeedKind;
import paxoslab.course.rubric.Visibility;
import paxoslab.course.scores.Grade;
import paxoslab.course.scores.PointChange;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Rules;
import paxoslab.util.Phrases;

/**
 * Renders one submission's grade page, either as its authors may see it or in full for the staff.
 *
 * <p>The page shows the score, a table of how the points add up, a bar for each topic, and
 * collapsed sections on each bug and on all tests. It is built from <i>parts</i>, each the result
 * of one test on either its visible or its secret seeds. Parts that the audience may not see are
 * removed first, so they don't show in any sum. The methods that return HTML return an empty string
 * if they have nothing to show.
 *
 * @param results the folder with the failures' traces and diagrams, which the page embeds
 */
record StudentPage(CourseRubric rubric, Audience audience, ResultFolder results) {
  private static final int MAX_FILE_NOTES = 50;

  /**
   * Renders the page.
   *
   * @param members the grades of the submission's authors
   */
  String render(List<Grade> members) throws IOException {
    return render(
        members, onHoldNotice(members), "points", audience.staff() ? "Points" : "Your points");
  }

  /** Renders a page that a platform gives to a whole group, perhaps with members unknown here. */
  String renderForGroup(List<Grade> members) throws IOException {
    boolean isPersonal =
        members.stream().anyMatch(member -> member.daysLate() > 0 || !member.changes().isEmpty());
    // Each member may have their own copy of the result.
    List<Grade> team =
        members.stream().map(member -> members.getFirst().withStudent(member.student())).toList();
    return isPersonal ? renderTestsOnly(team) : render(team);
  }

  /** Renders what a team has in common, without anybody's late days or manual changes. */
  String renderTestsOnly(List<Grade> members) throws IOException {
    Grade team = Grade.bySubmission(members).getFirst();
    Grade tests =
        Grade.of(
            team.result(),
            Student.of(team.name(), team.student().name(), /* email= */ ""),
            rubric,
            List.of());
    return render(
        List.of(tests),
        "<p><b>This is not a grade: a team shares this page, so it leaves out any late days and changes by the staff.</b></p>\n",
        "points from the tests",
        "Points from the tests");
  }

  private String render(List<Grade> members, String notice, String unit, String sumLabel)
      throws IOException {
    List<Grade> visibleGrades =
        members.stream().map(member -> audience.visibleGrade(member, rubric)).toList();
    Grade teamGrade = Grade.bySubmission(visibleGrades).getFirst();
    GradeResult result = teamGrade.result();
    boolean anyTestRan = result.parts().stream().anyMatch(PartResult::wasRun);
    boolean isExcused = members.stream().allMatch(Grade::isExcused);
    String main =
        notice
            + hiddenResultsNotice(members.getFirst(), result)
            + statusReason(result)
            + (isExcused ? excuseReasons(members) : pointsSection(result, visibleGrades, sumLabel))
            + (anyTestRan ? topicBars(result) : "")
            + (result.status() == Status.NOT_SUBMITTED ? "" : details(teamGrade))
            + footer(teamGrade);
    String name = teamGrade.student().name();
    return GradeHtml.page(
        rubric.assignment() + ": " + name,
        rubric.assignment() + " · " + name + (audience.staff() ? " · for the staff" : ""),
        isExcused
            ? "Excused"
            : "%s of %d %s".formatted(GradeText.scores(visibleGrades), result.points(), unit),
        "<p>" + GradeHtml.escape(summary(visibleGrades)) + "</p>\n",
        main);
  }

  /** Shows why the submission wasn't fully graded, such as the compiler's errors. */
  private String statusReason(GradeResult result) {
    // Only the staff see the details of a grader crash.
    boolean showsReason = audience.staff() || result.status() != Status.CRASHED;
    return showsReason && result.reason() != null
        ? "<pre>" + GradeHtml.escape(result.reason()) + "</pre>\n"
        : "";
  }

  private static String excuseReasons(List<Grade> members) {
    return members.stream()
        .flatMap(member -> member.changes().stream())
        .filter(PointChange::isExcuse)
        .map(excuse -> "<p>Reason: " + GradeHtml.escape(excuse.reason()) + "</p>\n")
        .distinct()
        .collect(Collectors.joining());
  }

  private String pointsSection(GradeResult result, List<Grade> members, String sumLabel) {
    String countingNote =
        result.bugs().isEmpty()
            ? ""
            : " A failed test counts once, under the first bug that it hit.";

    return "<h2>How the points add up</h2>\n"
        + GradeHtml.note(GradeText.describeLab(result) + countingNote)
        + new PointsTable(rubric, audience.hints(rubric)).render(members, sumLabel);
  }

  /**
   * The plain text below the score: the outcome, and the late penalty if all members have the same.
   */
  private static String summary(List<Grade> members) {
    Grade grade = members.getFirst();
    String headline =
        switch (grade.result().status()) {
          case NEEDS_A_LOOK ->
              "This submission could not be read as it was handed in; the staff will look into it.";
          case REFUSED -> "This submission could not be used, so it earns nothing.";
          case NOT_SUBMITTED -> "Nothing was submitted.";
          case CRASHED -> "The grader failed; the staff will look into it.";
          case OUT_OF_TIME -> "This submission ran out of time. " + grade.result().headline();
          case GRADED -> grade.result().headline();
        };
    headline = (headline + " " + grade.safety().describe()).strip();
    if (members.stream().allMatch(Grade::isExcused)) {
      return "This lab doesn't count towards the total. " + headline;
    }
    String late = Phrases.count(grade.daysLate(), "day");
    boolean hasSamePenalty =
        members.stream().map(Grade::pointsAfterPenalty).distinct().count() == 1;
    return grade.hasLatePenalty() && hasSamePenalty
        ? "%s Handing in %s late cost %s.".formatted(headline, late, PointsTable.lateCost(grade))
        : headline;
  }

  private static String onHoldNotice(List<Grade> members) {
    if (members.stream().anyMatch(member -> member.holds().stream().anyMatch(Hold::isAboutDates))) {
      return "<p><b>This is not a grade yet: the staff must first check its dates.</b></p>\n";
    }
    return members.stream().allMatch(member -> member.student().holds().isEmpty())
        ? ""
        : "<p><b>This is not a grade yet: the staff must first review it.</b></p>\n";
  }

  /** Notes that some results are withheld, and when more will follow. */
  private String hiddenResultsNotice(Grade grade, GradeResult shown) {
    Instant closes = audience.closes();
    boolean hasHiddenResults =
        grade.result().parts().stream()
            .map(part -> rubric.visibility(part.lesson(), part.part()))
            .anyMatch(visibility ->
                visibility == Visibility.AFTER_DUE_DATE && !audience.sees(visibility));
    String notice = GradeText.withheldResults(shown, grade.result());
    if (hasHiddenResults && closes != null) {
      notice +=
          " More is shown after " + rubric.zone().format(closes) + ", when submissions close.";
    }
    return notice.isEmpty() ? "" : GradeHtml.note(notice.strip());
  }

  private String details(Grade grade) throws IOException {
    GradeResult result = grade.result();
    StringBuilder out = new StringBuilder("<h2>Details</h2>\n");
    int number = 1;
    BugHtml bugs = new BugHtml(audience.hints(rubric), audience.staff(), this::canRun, results);
    for (GradedBug bug : result.bugs()) {
      out.append(bugs.render(grade, number++, bug));
    }
    Stream<String> noted = GradeText.notedSafetyViolations(grade, audience.hints(rubric)).stream();
    String evidence = bulletList(noted.map(GradeHtml::escape));
    out.append(
        evidence.isEmpty() ? "" : "<h3>Safety violations that failed no test</h3>\n" + evidence);
    out.append(collapsedSection("All tests", testTable(result)));
    out.append(collapsedSection("Warnings, which cost no points", warningList(grade)));
    return out.append(collapsedSection("Notes on the files", fileNoteList(result.leftOut())))
        .toString();
  }

  private boolean canRun(String testId) {
    return audience.staff() || !rubric.isWithheld(testId);
  }

  private static String collapsedSection(String title, String content) {
    return content.isEmpty()
        ? ""
        : "<details><summary>" + title + "</summary>\n" + content + "</details>\n";
  }

  private static String warningList(Grade grade) {
    Stream<String> rules =
        grade.result().parts().stream()
            .flatMap(part -> part.advice().stream())
            .filter(rule -> !grade.safety().violatedRules().contains(rule))
            .distinct()
            .sorted();
    return bulletList(
        rules.map(
            id -> HtmlTable.withSubtitle(Rules.find(id).map(RuleEntry::sentence).orElse(id), id)));
  }

  /** Lists the notes on submitted files that the grader ignored or repaired. */
  private static String fileNoteList(List<String> notes) {
    int omitted = notes.size() - MAX_FILE_NOTES;
    return bulletList(
            notes.stream()
                .limit(MAX_FILE_NOTES)
                .map(note -> "<code>" + GradeHtml.escape(note) + "</code>"))
        + (omitted > 0 ? "<p>and " + omitted + " more</p>\n" : "");
  }

  private static String bulletList(Stream<String> items) {
    String html = items.map(item -> "<li>" + item + "</li>\n").collect(Collectors.joining());
    return html.isEmpty() ? "" : "<ul>\n" + html + "</ul>\n";
  }

  private String footer(Grade grade) {
    StringBuilder out = new StringBuilder("<footer>");
    grade
        .result()
        .leaderboard()
        .forEach(measure ->
            out.append(GradeHtml.escape(measure.name()))
                .append(": ")
                .append(measure.value())
                .append(". "));
    out.append("Submission ")
        .append(GradeHtml.escape(grade.name()))
        .append(", graded by Paxos Lab ");
    String graderVersion = grade.result().inputs().lab();
    out.append(GradeHtml.escape(graderVersion)).append(".");
    String sandbox = grade.result().sandbox();
    // Students must not learn how the grading machine is protected.
    if (sandbox != null && audience.staff()) {
      out.append(" Sandbox: ").append(GradeHtml.escape(sandbox)).append(".");
    }
    return out.append("</footer>\n").toString();
  }

  private static String topicBars(GradeResult result) {
    HtmlTable table = new HtmlTable(/* cssClass= */ "bars topics");
    result
        .byTopic()
        .forEach((_, parts) -> {
          int earned = earned(parts);
          int points = points(parts);
          table.addRow(
              GradeHtml.escape(parts.getFirst().topicTitle()),
              HtmlTable.bar(earned, points),
              earned + " of " + points);
        });
    String testCount = Phrases.count(result.testCount(), "test");
    return "<h2>What works: %d of %s</h2>\n".formatted(result.testsPassed(), testCount)
        + table.html();
  }

  private String testTable(GradeResult result) {
    HtmlTable table = new HtmlTable(/* cssClass= */ "lessons");
    result
        .byTopic()
        .forEach((_, parts) -> {
          table.addGroupHeading(
              parts.getFirst().topicTitle(), earned(parts) + " / " + points(parts));
          parts.forEach(part -> addTestRow(table, result, part));
        });
    String rerunCommand = GradeText.rerunCommand(audience.staff(), "ID", "SEED");
    boolean hasFailure =
        result.parts().stream().anyMatch(part -> part.failure() != null && canRun(part.lesson()));
    String rerunNote =
        hasFailure
            ? "<p class=\"note\">To rerun a failed test: <code>" + rerunCommand + "</code></p>\n"
            : "";
    int attestedPoints = points(result.parts().stream().filter(PartResult::attested).toList());
    String attestedNote =
        "attested: these %d points can't be verified from messages; they rely on reports from the process that runs the submission.";
    return rerunNote
        + table.html()
        + (attestedPoints == 0 ? "" : GradeHtml.note(attestedNote.formatted(attestedPoints)));
  }

  private static void addTestRow(HtmlTable table, GradeResult result, PartResult part) {
    String secret = part.part() == SeedKind.SECRET ? " <em>secret seeds</em>" : "";
    String attested = part.attested() ? " <em>attested</em>" : "";
    table.addRow(
        GradeHtml.escape(part.lesson()),
        GradeHtml.escape(part.title()) + secret + attested + failureNote(result, part),
        part.earned() + " / " + part.points());
  }

  /** Says that a part didn't run, or links to the bug that made it fail. */
  private static String failureNote(GradeResult result, PartResult part) {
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
