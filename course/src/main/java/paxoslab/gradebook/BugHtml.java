package paxoslab.gradebook;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import paxoslab.course.results.GradeResult.FailureReport;
import paxoslab.course.results.GradeResult.PartFailure;
import paxoslab.course.results.GradedBug;
import paxoslab.course.results.GradedPart;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.scores.Grade;
import paxoslab.diagnose.Hints;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Rules;

/**
 * Renders the report on one bug for a grade page, as a collapsed section with a description, a
 * step-by-step explanation and a trace to download. The private methods return HTML fragments,
 * which are empty if there is nothing to show.
 *
 * @param hints how much the course reveals about a failure
 * @param staff true if the readers are staff, whose commands must name the submission because they
 *     would otherwise run another solution
 * @param canRun true for the id of a test that the readers have
 * @param results the folder with the traces and diagrams
 */
record BugHtml(Hints hints, boolean staff, Predicate<String> canRun, ResultFolder results) {
  /** A link to a bug's report, which browsers expand when following it. */
  static String link(int number, String text) {
    return "<a href=\"#mistake-%d\">%s</a>".formatted(number, GradeHtml.escape(text));
  }

  /** Renders the bug with this number on the page. */
  String render(Grade grade, int number, GradedBug bug) throws IOException {
    PartFailure failure = bug.failure();
    StringBuilder out = new StringBuilder("<details><summary>");
    out.append("Bug ").append(number).append(": ").append(bug.cost());
    out.append("</summary>\n<div class=\"mistake\" id=\"mistake-").append(number).append("\">\n");
    out.append("<p><strong>")
        .append(GradeHtml.escape(hints.redact(failure.rule(), failure.text())))
        .append("</strong></p>\n");
    if (hints != Hints.NONE) {
      out.append(violatedRule(failure, grade.result().graded()));
    }
    if (failure.attested()) {
      out.append(GradeHtml.note(GradeText.ATTESTED_NOTE));
    }
    FailureReport report = failure.report();
    if (report != null) {
      out.append(explanation(grade, failure, report));
    }
    String download =
        report == null || report.trace() == null ? "" : traceDownload(grade, report.trace());
    out.append(download);
    String test = bug.first().lesson();
    GradedPart graded = grade.result().graded();
    boolean isOnOtherBase = graded != null && graded.isOnOtherPeers();
    if (!canRun.test(test)) {
      out.append(GradeHtml.note("Only the staff have this test, so only they can run it again."));
    } else if (report == null
        || report.trace() == null
        || download.isEmpty()
        || (isOnOtherBase && !staff)) {
      out.append(rerunCommand(test, failure.seed()));
    } else {
      out.append(replayCommands(GradeHtml.escape(report.trace()), isOnOtherBase));
    }
    out.append(GradeHtml.note("It failed " + String.join(", ", bug.lessonIds()) + "."));
    return out.append("</div></details>\n").toString();
  }

  /** States the violated rule: an invariant that the lab declares, or else a built-in rule. */
  private static String violatedRule(PartFailure failure, @Nullable GradedPart graded) {
    String labInvariant = failure.law();
    if (labInvariant != null) {
      return "<p class=\"rule\">" + GradeHtml.escape(labInvariant) + "</p>\n";
    }
    boolean hasBase = graded != null && graded.paxos() != null;
    RuleEntry entry = Rules.find(failure.rule(), hasBase).orElse(null);
    if (entry == null) {
      return "";
    }
    boolean isOutsidePaxosLab = graded != null && graded.isNonPaxosLab();
    return ruleParagraph(isOutsidePaxosLab ? entry.inAnotherLab() : entry);
  }

  /**
   * The step-by-step explanation with the diagram and text collapsed below it, or only those two if
   * there is no explanation.
   */
  private String explanation(Grade grade, PartFailure failure, FailureReport report)
      throws IOException {
    boolean hasFullHints = hints == Hints.FULL;
    String wholeRun =
        hasFullHints && report.diagram() != null ? diagram(grade, report.diagram()) : "";
    String reportText = report.blocks().get(hints.toString());
    if (reportText != null && !reportText.strip().equals(failure.text().strip())) {
      wholeRun += "<pre>" + GradeHtml.escape(reportText) + "</pre>\n";
    }
    // This is safe HTML: the grader generated it and escaped all student content.
    String steps =
        hasFullHints && report.story() != null
            ? new String(readFile(grade, report.story()), UTF_8)
            : "";
    return steps.isEmpty()
        ? wholeRun
        : steps + "<details><summary>The whole run</summary>\n" + wholeRun + "</details>\n";
  }

  private static String ruleParagraph(RuleEntry rule) {
    return "<p class=\"rule\">%s <small>%s%s</small></p>\n"
        .formatted(
            GradeHtml.escape(rule.sentence()),
            GradeHtml.escape(rule.source()),
            GradeHtml.escape(rule.section(" · ")));
  }

  /** Embeds the diagram as an image, so that it can't contain active content. */
  private String diagram(Grade grade, String file) throws IOException {
    String svg = readAsBase64(grade, file);
    return svg.isEmpty()
        ? ""
        : ("<figure><img alt=\"The shortest run that violates the rule, as a"
                + " diagram\" src=\"data:image/svg+xml;base64,%s\"></figure>\n")
            .formatted(svg);
  }

  private String traceDownload(Grade grade, String file) throws IOException {
    String trace = hints == Hints.NONE ? "" : readAsBase64(grade, file);
    String name = GradeHtml.escape(file);
    if (trace.isEmpty()) {
      return "";
    }
    return ("<p><a download=\"%s\" href=\"data:application/gzip;base64,%s\">Download this run</a>"
            + " into the lab's directory, then: <code>./lab view %s</code></p>\n")
        .formatted(name, trace, name);
  }

  /** The command that reruns a failed test, for a bug whose trace the readers can't replay. */
  private String rerunCommand(String testId, long seed) {
    return "<p>To run it: <code>%s</code></p>\n"
        .formatted(GradeText.rerunCommand(staff, testId, seed));
  }

  /** Without {@code --solution}, the staff's commands would run another solution. */
  private String replayCommands(String trace, boolean isOnOtherBase) {
    String arguments =
        trace
            + (staff ? " --solution SUBMISSION" : "")
            + (isOnOtherBase ? " --base reference" : "");
    return "<p>To replay it: <code>./lab replay %s</code>; for its variables: <code>./lab vars %1$s</code></p>\n"
        .formatted(arguments);
  }

  private String readAsBase64(Grade grade, String file) throws IOException {
    return Base64.getEncoder().encodeToString(readFile(grade, file));
  }

  /**
   * Reads a file in the result's folder, ignoring any directories in its name; empty if it is gone.
   */
  private byte[] readFile(Grade grade, String file) throws IOException {
    Path path = results.folderOf(grade.name()).resolve(Path.of(file).getFileName());
    return Files.isRegularFile(path) ? Files.readAllBytes(path) : new byte[0];
  }
}
