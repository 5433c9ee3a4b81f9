package paxoslab.gradebook;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import org.jspecify.annotations.Nullable;
import paxoslab.course.results.GradeResult.Failing;
import paxoslab.course.results.GradeResult.FailureReport;
import paxoslab.course.results.GradedBug;
import paxoslab.course.results.GradedPart;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.scores.Grade;
import paxoslab.diagnose.Hints;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Rules;

/**
 * Renders one bug's full report as a collapsed section: a description, a step-by-step explanation
 * and a trace to download.
 *
 * @param hints how much to reveal
 * @param staff true for readers whose commands must name the submission, because their tree has
 *     another solution
 * @param results the folder with the traces and diagrams
 */
record BugHtml(Hints hints, boolean staff, ResultFolder results) {
  /** A link to a bug's report, which browsers expand when following it. */
  static String link(int number, String text) {
    return "<a href=\"#mistake-%d\">%s</a>".formatted(number, Html.text(text));
  }

  /** Renders the bug with this number on the page. */
  String of(Grade grade, int number, GradedBug bug) throws IOException {
    Failing failure = bug.failure();
    StringBuilder out = new StringBuilder("<details><summary>");
    out.append("Bug ").append(number).append(": ").append(bug.cost());
    out.append("</summary>\n<div class=\"mistake\" id=\"mistake-").append(number).append("\">\n");
    out.append("<p><strong>")
        .append(Html.text(hints.permitted(failure.rule(), failure.text())))
        .append("</strong></p>\n");
    if (hints != Hints.NONE) {
      out.append(violatedRule(failure, grade.result().graded()));
    }
    if (failure.attested()) {
      out.append(Html.note(GradeText.ATTESTED));
    }
    FailureReport report = failure.told();
    if (report != null) {
      out.append(report(grade, failure, report));
    }
    String run = report == null || report.trace() == null ? "" : trace(grade, report.trace());
    out.append(run.isEmpty() ? again(bug.first().lesson(), failure.seed()) : run);
    out.append(Html.note("It failed " + String.join(", ", bug.lessonIds()) + "."));
    return out.append("</div></details>\n").toString();
  }

  private static String violatedRule(Failing failure, @Nullable GradedPart graded) {
    String law = failure.law();
    if (law != null) {
      return "<p class=\"rule\">" + Html.text(law) + "</p>\n";
    }
    boolean hasBase = graded != null && graded.paxos() != null;
    RuleEntry entry = Rules.find(failure.rule(), hasBase).orElse(null);
    if (entry == null) {
      return "";
    }
    return rule(graded != null && graded.isOther() ? entry.inAnotherLab() : entry);
  }

  /**
   * The step-by-step explanation with the diagram and text collapsed below it, or only those two if
   * there is no explanation.
   */
  private String report(Grade grade, Failing failure, FailureReport report) throws IOException {
    boolean full = hints == Hints.FULL;
    String run = full && report.diagram() != null ? diagram(grade, report.diagram()) : "";
    String block = report.blocks().get(hints.toString());
    if (block != null && !block.strip().equals(failure.text().strip())) {
      run += "<pre>" + Html.text(block) + "</pre>\n";
    }
    // This is safe HTML: the grader generated it and escaped all student content.
    String story =
        full && report.story() != null ? new String(bytes(grade, report.story()), UTF_8) : "";
    return story.isEmpty()
        ? run
        : story + "<details><summary>The whole run</summary>\n" + run + "</details>\n";
  }

  private static String rule(RuleEntry rule) {
    return "<p class=\"rule\">%s <small>%s%s</small></p>\n"
        .formatted(
            Html.text(rule.sentence()), Html.text(rule.source()), Html.text(rule.section(" · ")));
  }

  /** Embeds the diagram as an image, so that it can't contain active content. */
  private String diagram(Grade grade, String file) throws IOException {
    String svg = base64(grade, file);
    return svg.isEmpty()
        ? ""
        : ("<figure><img alt=\"The shortest run that violates the rule, as a"
                + " diagram\" src=\"data:image/svg+xml;base64,%s\"></figure>\n")
            .formatted(svg);
  }

  private String trace(Grade grade, String file) throws IOException {
    String trace = hints == Hints.NONE ? "" : base64(grade, file);
    String name = Html.text(file);
    if (trace.isEmpty()) {
      return "";
    }
    return ("<p><a download=\"%s\" href=\"data:application/gzip;base64,%s\">Download this run</a>"
            + " into the lab's directory, then: <code>./lab view %s</code>%s</p>\n")
        .formatted(name, trace, name, staff ? replay(name) : "");
  }

  /** The command that reruns a failed test, for a bug without a trace to download. */
  private String again(String lesson, long seed) {
    return "<p>To run it: <code>%s</code></p>\n".formatted(GradeText.again(staff, lesson, seed));
  }

  /**
   * The replay command for the staff. In their tree, the student's command would run the reference.
   */
  private static String replay(String name) {
    return "; to replay it in the staff's tree: <code>./lab replay %s --solution SUBMISSION</code>"
        .formatted(name);
  }

  private String base64(Grade grade, String file) throws IOException {
    return Base64.getEncoder().encodeToString(bytes(grade, file));
  }

  /**
   * Reads a file in the result's folder, ignoring any directories in its name; empty if it is gone.
   */
  private byte[] bytes(Grade grade, String file) throws IOException {
    Path path = results.of(grade.name()).resolve(Path.of(file).getFileName());
    return Files.isRegularFile(path) ? Files.readAllBytes(path) : new byte[0];
  }
}
