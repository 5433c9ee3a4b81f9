package paxoslab.gradebook;

import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import paxoslab.course.results.GradeResult.Failing;
import paxoslab.course.results.GradeResult.PartResult;
import paxoslab.course.results.GradeResult.Status;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.course.scores.Grade;
import paxoslab.report.ScoredBug;

/** Renders the staff's overview page: the class's results, hardest tests and violated rules. */
record StaffIndex(CourseRubric rubric, List<Grade> students, List<Grade> grades) {
  private static final int BARS = 10;
  private static final int HARDEST = 20;

  /** Creates the page from one grade per student; students may share submissions. */
  StaffIndex(CourseRubric rubric, List<Grade> students) {
    this(rubric, students, Grade.bySubmission(students));
  }

  String page() {
    String main =
        graded()
            + notSandboxed()
            + attention()
            + section("Distribution", distribution())
            + "<div class=\"pair\">"
            + section("Hardest tests", hardest())
            + section("Violated rules", rules())
            + "</div>\n"
            + section("Submissions", submissions());
    String assignment = rubric.assignment();
    return Html.page(assignment + ": results", "for the staff", assignment, figures(), main);
  }

  private static String section(String title, String content) {
    return "<section><h2>" + Html.text(title) + "</h2>\n" + content + "</section>\n";
  }

  private String figures() {
    long all = grades.stream().filter(g -> g.passed() == g.result().parts().size()).count();
    String median = Grade.median(grades).map(points -> " · median " + points).orElse("");
    return "<p>%s%s · %d passed everything</p>\n"
        .formatted(ScoredBug.counted(grades.size(), "submission"), median, all);
  }

  private String graded() {
    return grades.stream()
        .map(grade -> GradeText.graded(grade.result()))
        .distinct()
        .map(Html::note)
        .collect(Collectors.joining());
  }

  /** A prominent warning if submissions ran without a full sandbox. */
  private String notSandboxed() {
    String reasons =
        grades.stream()
            .flatMap(grade -> grade.result().sandboxWarning().stream())
            .distinct()
            .collect(Collectors.joining("; "));
    return reasons.isEmpty() ? "" : state("Sandbox warning", "<p>" + Html.text(reasons) + ".</p>");
  }

  private String attention() {
    String items =
        grades.stream()
            .filter(grade -> grade.result().status() != Status.GRADED)
            .map(g -> "<li>" + link(g) + ": " + Html.text(g.comment()) + "</li>\n")
            .collect(Collectors.joining());
    return items.isEmpty() ? "" : state("Not graded in full", "<ul>\n" + items + "</ul>");
  }

  private static String state(String title, String content) {
    return "<section class=\"state\"><h2>" + title + "</h2>\n" + content + "</section>\n";
  }

  private String distribution() {
    int[] counts = new int[BARS];
    for (Grade grade : grades.stream().filter(Grade::isFinal).toList()) {
      int points = Math.max(1, grade.result().points());
      int bar = (int) (grade.score().doubleValue() * BARS / points);
      counts[Math.max(0, Math.min(BARS - 1, bar))]++;
    }
    int most = Arrays.stream(counts).max().orElse(0);
    HtmlTable table = new HtmlTable("bars", "share of the points", "", "submissions");
    for (int bar = BARS - 1; bar >= 0; bar--) {
      String from = bar * 100 / BARS + " % to ";
      String to = bar == BARS - 1 ? "100 %" : "below " + (bar + 1) * 100 / BARS + " %";
      table.row(from + to, HtmlTable.bar(counts[bar], most), String.valueOf(counts[bar]));
    }
    return table.html();
  }

  private record Tally(String title, Map<String, Boolean> failed) {
    int count() {
      return Collections.frequency(failed.values(), true);
    }

    double share() {
      return (double) count() / failed.size();
    }
  }

  private String hardest() {
    Map<String, Tally> lessons = new LinkedHashMap<>();
    for (Grade grade : grades) {
      for (PartResult part : grade.result().parts()) {
        if (part.wasRun()) {
          lessons
              .computeIfAbsent(part.lesson(), l -> new Tally(part.title(), new HashMap<>()))
              .failed
              .merge(grade.name(), !part.passed(), Boolean::logicalOr);
        }
      }
    }
    HtmlTable table = new HtmlTable("bars", "test", "failed by", "of those run");
    lessons.entrySet().stream()
        .filter(lesson -> lesson.getValue().count() > 0)
        .sorted(Comparator.comparingDouble(lesson -> -lesson.getValue().share()))
        .limit(HARDEST)
        .forEach(
            lesson -> {
              Tally tally = lesson.getValue();
              int played = tally.failed.size();
              table.row(
                  HtmlTable.two(lesson.getKey(), tally.title),
                  HtmlTable.bar(tally.count(), played),
                  tally.count() + " of " + played);
            });
    return table.html();
  }

  private String rules() {
    Map<String, Map<String, Grade>> broken = new TreeMap<>();
    Map<String, String> sentences = new HashMap<>();
    Set<String> attested = new HashSet<>();
    for (Grade grade : grades) {
      for (PartResult part : grade.result().parts()) {
        Failing failure = part.failure();
        if (failure != null) {
          broken.computeIfAbsent(failure.rule(), r -> new TreeMap<>()).put(grade.name(), grade);
          sentences.put(failure.rule(), failure.sentence());
          if (failure.attested()) {
            attested.add(failure.rule());
          }
        }
      }
    }
    HtmlTable table = new HtmlTable("bars", "rule", "violated by", "submissions");
    broken.entrySet().stream()
        .sorted(Comparator.comparingInt(rule -> -rule.getValue().size()))
        .forEach(
            rule -> {
              String id = rule.getKey();
              Collection<Grade> by = rule.getValue().values();
              table.row(
                  HtmlTable.two(id, sentences.getOrDefault(id, ""))
                      + (attested.contains(id) ? " <em>attested</em>" : ""),
                  HtmlTable.bar(by.size(), grades.size())
                      + by.stream()
                          .map(StaffIndex::link)
                          .collect(Collectors.joining(", ", "<small>", "</small>")),
                  String.valueOf(by.size()));
            });
    return table.html();
  }

  private String submissions() {
    HtmlTable table = new HtmlTable("submissions", "submission", "result", "score");
    for (Grade grade : grades) {
      String name = grade.student().name().equals(grade.name()) ? "" : grade.student().name();
      List<Grade> members =
          students.stream().filter(one -> one.name().equals(grade.name())).toList();
      table.row(
          link(grade) + (name.isEmpty() ? "" : "<small>" + Html.text(name) + "</small>"),
          Html.text(grade.comment()),
          (grade.isFinal() ? GradeText.scores(members) : "open") + " / " + grade.result().points());
    }
    return table.html();
  }

  private static String link(Grade grade) {
    return "<a href=\"staff/%s.html\">%s</a>"
        .formatted(Html.link(grade.name()), Html.text(grade.name()));
  }
}
