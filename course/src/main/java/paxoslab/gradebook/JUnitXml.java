package paxoslab.gradebook;

import java.util.List;
import java.util.regex.Pattern;
import paxoslab.course.results.GradeResult.PartResult;
import paxoslab.course.scores.Grade;
import paxoslab.diagnose.Hints;
import paxoslab.trace.Markup;

/**
 * Formats a grade as JUnit XML for build servers: a suite per topic and a test case per test part.
 */
record JUnitXml(Grade grade, Hints hints) {
  private static final Pattern ILLEGAL =
      Pattern.compile("[^\\t\\n\\r\\x20-\\uD7FF\\uE000-\\uFFFD\\x{10000}-\\x{10FFFF}]");

  /**
   * The XML document. Students can read it, so the grade must have only the parts visible to them.
   */
  String document() {
    StringBuilder out = new StringBuilder("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n");
    out.append(head("testsuites", grade.name(), grade.result().parts()));
    grade
        .result()
        .byTopic()
        .forEach(
            (topic, parts) -> {
              out.append(head("testsuite", topic, parts));
              parts.forEach(part -> out.append(testCase(topic, part)));
              out.append("</testsuite>\n");
            });
    return out.append("</testsuites>\n").toString();
  }

  private String head(String element, String name, List<PartResult> parts) {
    boolean staff = grade.result().status().needsStaff();
    long notRun = parts.stream().filter(part -> !part.wasRun()).count();
    long failed = parts.stream().filter(part -> !part.passed()).count();
    return """
    <%s name="%s" tests="%d" failures="%d" errors="%d" skipped="0" time="0">
    """
        .formatted(
            element,
            text(name),
            parts.size(),
            staff ? failed - notRun : failed,
            staff ? notRun : 0);
  }

  private String testCase(String topic, PartResult part) {
    String name = grade.name() + "." + topic.replace(' ', '_');
    return """
    <testcase classname="%s" name="%s" time="0">%s</testcase>
    """
        .formatted(text(name), text(part.label() + " " + part.title()), trouble(part));
  }

  private String trouble(PartResult part) {
    if (!part.wasRun()) {
      String element = grade.result().status().needsStaff() ? "error" : "failure";
      return "<%s type=\"not-played\" message=\"%s\"/>".formatted(element, text(grade.comment()));
    } else if (part.failure() == null) {
      return "";
    }
    return "<failure type=\"%s\" message=\"%s\">%s</failure>"
        .formatted(
            text(part.failure().rule()),
            text(GradeText.why(part, hints)),
            text(GradeText.inFull(part, hints)));
  }

  /** Escapes text and replaces the control characters that XML can't contain. */
  private static String text(String text) {
    return Markup.escape(ILLEGAL.matcher(text).replaceAll("\ufffd"));
  }
}
