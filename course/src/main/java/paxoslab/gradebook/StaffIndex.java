package paxoslab.gradebook;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import paxoslab.course.results.GradeResult.PartFailure;
import paxoslab.course.results.GradeResult.PartResult;
import paxoslab.course.results.GradeResult.Status;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.course.scores.Grade;
import paxoslab.util.Phrases;

/**
 * Renders the staff's overview page for one lab: the distribution of scores, the hardest tests, the
 * violated rules, and a link to each submission's page.
 *
 * @param studentGrades one grade per student
 * @param grades one grade per submission, so that a team counts once in the statistics
 */
record StaffIndex(CourseRubric rubric, List<Grade> studentGrades, List<Grade> grades) {
  private static final int HISTOGRAM_BARS = 10;
  private static final int MAX_HARDEST_TESTS = 20;

  /** Creates the page from one grade per student; students may share submissions. */
  StaffIndex(CourseRubric rubric, List<Grade> students) {
    this(rubric, students, Grade.bySubmission(students));
  }

  String page() {
    String main =
        gradedLabNotes()
            + sandboxWarning()
            + incompleteGradings()
            + section("Distribution", distribution())
            + "<div class=\"pair\">"
            + section("Hardest tests", hardestTests())
            + section("Violated rules", violatedRules())
            + "</div>\n"
            + section("Submissions", submissions());
    String assignment = rubric.assignment();
    return GradeHtml.page(
        assignment + ": results", "for the staff", assignment, keyFigures(), main);
  }

  private static String section(String title, String content) {
    return "<section><h2>" + GradeHtml.escape(title) + "</h2>\n" + content + "</section>\n";
  }

  private String keyFigures() {
    long passedAll =
        grades.stream()
            .filter(grade -> grade.partsPassed() == grade.result().parts().size())
            .count();
    String median = Grade.median(studentGrades).map(points -> " · median " + points).orElse("");
    long unsafe = grades.stream().filter(grade -> grade.safety().isUnsafe()).count();
    return "<p>%s%s · %d passed everything%s</p>\n"
        .formatted(
            Phrases.count(grades.size(), "submission"),
            median,
            passedAll,
            unsafe == 0 ? "" : " · " + unsafe + " unsafe");
  }

  private String gradedLabNotes() {
    return grades.stream()
        .map(grade -> GradeText.describeLab(grade.result()))
        .distinct()
        .map(GradeHtml::note)
        .collect(Collectors.joining());
  }

  /** A prominent warning if submissions ran without a full sandbox. */
  private String sandboxWarning() {
    String reasons =
        grades.stream()
            .flatMap(grade -> grade.result().sandboxWarning().stream())
            .distinct()
            .collect(Collectors.joining("; "));
    return reasons.isEmpty()
        ? ""
        : alertSection("Sandbox warning", "<p>" + GradeHtml.escape(reasons) + ".</p>");
  }

  private String incompleteGradings() {
    String items =
        grades.stream()
            .filter(grade -> grade.result().status() != Status.GRADED)
            .map(grade ->
                "<li>" + link(grade.name()) + ": " + GradeHtml.escape(grade.comment()) + "</li>\n")
            .collect(Collectors.joining());
    return items.isEmpty() ? "" : alertSection("Not graded in full", "<ul>\n" + items + "</ul>");
  }

  private static String alertSection(String title, String content) {
    return "<section class=\"state\"><h2>" + title + "</h2>\n" + content + "</section>\n";
  }

  private String distribution() {
    int[] counts = new int[HISTOGRAM_BARS];
    for (Grade grade : Grade.distinctFinal(studentGrades)) {
      int points = Math.max(1, grade.result().points());
      int bar = (int) (grade.score().doubleValue() * HISTOGRAM_BARS / points);
      counts[Math.max(0, Math.min(HISTOGRAM_BARS - 1, bar))]++;
    }
    int maxCount = Arrays.stream(counts).max().orElse(0);
    HtmlTable table =
        new HtmlTable(/* cssClass= */ "bars", "share of the points", "", "submissions");
    for (int bar = HISTOGRAM_BARS - 1; bar >= 0; bar--) {
      String from = bar * 100 / HISTOGRAM_BARS + " % to ";
      String to =
          bar == HISTOGRAM_BARS - 1 ? "100 %" : "below " + (bar + 1) * 100 / HISTOGRAM_BARS + " %";
      table.addRow(from + to, HtmlTable.bar(counts[bar], maxCount), String.valueOf(counts[bar]));
    }
    return table.html();
  }

  /** The names of the submissions that ran a test, and of those that failed it on any seed. */
  private record TestTally(String id, String title, Set<String> ran, Set<String> failed) {
    double failureRate() {
      return (double) failed.size() / ran.size();
    }
  }

  private Collection<TestTally> tallyTests() {
    Map<String, TestTally> tests = new LinkedHashMap<>();
    for (Grade grade : grades) {
      for (PartResult part : grade.result().parts()) {
        if (part.wasRun()) {
          TestTally test =
              tests.computeIfAbsent(
                  part.lesson(),
                  id -> new TestTally(id, part.title(), new HashSet<>(), new HashSet<>()));
          test.ran.add(grade.name());
          if (!part.passed()) {
            test.failed.add(grade.name());
          }
        }
      }
    }
    return tests.values();
  }

  private String hardestTests() {
    List<TestTally> hardest =
        tallyTests().stream()
            .filter(test -> !test.failed.isEmpty())
            .sorted(Comparator.comparingDouble(TestTally::failureRate).reversed())
            .limit(MAX_HARDEST_TESTS)
            .toList();
    HtmlTable table = new HtmlTable(/* cssClass= */ "bars", "test", "failed by", "of those run");
    for (TestTally test : hardest) {
      table.addRow(
          HtmlTable.withSubtitle(test.id, test.title),
          HtmlTable.bar(test.failed.size(), test.ran.size()),
          test.failed.size() + " of " + test.ran.size());
    }
    return table.html();
  }

  /**
   * Lists the rules (invariants and API requirements) by how many submissions violated them. A rule
   * is marked "attested" if the submission's process reported a violation that the grader can't
   * verify.
   */
  private String violatedRules() {
    Map<String, Set<String>> violatorsByRule = new TreeMap<>();
    Map<String, String> descriptions = new HashMap<>();
    Set<String> attested = new HashSet<>();
    for (Grade grade : grades) {
      for (PartResult part : grade.result().parts()) {
        PartFailure failure = part.failure();
        if (failure != null) {
          violatorsByRule.computeIfAbsent(failure.rule(), _ -> new TreeSet<>()).add(grade.name());
          descriptions.put(failure.rule(), failure.sentence());
          if (failure.attested()) {
            attested.add(failure.rule());
          }
        }
      }
    }
    var mostViolatedFirst = new ArrayList<>(violatorsByRule.entrySet());
    mostViolatedFirst.sort(Comparator.comparingInt(rule -> -rule.getValue().size()));
    HtmlTable table = new HtmlTable(/* cssClass= */ "bars", "rule", "violated by", "submissions");
    for (var rule : mostViolatedFirst) {
      String id = rule.getKey();
      Set<String> violators = rule.getValue();
      String links =
          violators.stream()
              .map(StaffIndex::link)
              .collect(Collectors.joining(", ", "<small>", "</small>"));
      table.addRow(
          HtmlTable.withSubtitle(id, descriptions.getOrDefault(id, ""))
              + (rubric.unsafe().safetyRules().contains(id) ? " <em>safety</em>" : "")
              + (attested.contains(id) ? " <em>attested</em>" : ""),
          HtmlTable.bar(violators.size(), grades.size()) + links,
          String.valueOf(violators.size()));
    }
    return table.html();
  }

  private String submissions() {
    HtmlTable table = new HtmlTable(/* cssClass= */ "submissions", "submission", "result", "score");
    for (Grade grade : grades) {
      String name = grade.student().name().equals(grade.name()) ? "" : grade.student().name();
      String scores =
          grade.teamIn(studentGrades).stream()
              .map(member -> member.scoreOr(CourseTotal.OPEN))
              .distinct()
              .collect(Collectors.joining(" or "));
      table.addRow(
          link(grade.name())
              + (name.isEmpty() ? "" : "<small>" + GradeHtml.escape(name) + "</small>"),
          grade.safety().isUnsafe()
              ? HtmlTable.withSubtitle(grade.comment(), grade.safety().describe())
              : GradeHtml.escape(grade.comment()),
          scores + " / " + grade.result().points());
    }
    return table.html();
  }

  private static String link(String submission) {
    return "<a href=\"staff/%s.html\">%s</a>"
        .formatted(GradeHtml.urlEncode(submission), GradeHtml.escape(submission));
  }
}
