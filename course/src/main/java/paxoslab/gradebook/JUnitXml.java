package paxoslab.gradebook;

import java.util.List;
import java.util.regex.Pattern;
import paxoslab.course.results.GradeResult.PartResult;
import paxoslab.course.scores.Grade;
import paxoslab.diagnose.Hints;
import paxoslab.util.Markup;

/**
 * Formats a grade as JUnit XML for build servers. Each topic is a suite, and each part of a test
 * (its visible or its secret seeds) is a test case. A part that didn't run is an error if the staff
 * must review the submission, and otherwise a failure.
 */
record JUnitXml(Grade grade, Hints hints) {
  private static final Pattern ILLEGAL_IN_XML =
      Pattern.compile("[^\\t\\n\\r\\x20-\\uD7FF\\uE000-\\uFFFD\\x{10000}-\\x{10FFFF}]");

  /**
   * The XML document. Students can read it, so the grade must have only the parts visible to them.
   */
  String document() {
    StringBuilder out = new StringBuilder("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n");
    out.append(openingTag("testsuites", grade.name(), grade.result().parts()));
    grade
        .result()
        .byTopic()
        .forEach((topic, parts) -> {
          out.append(openingTag("testsuite", topic, parts));
          parts.forEach(part -> out.append(testCase(topic, part)));
          out.append("</testsuite>\n");
        });
    return out.append("</testsuites>\n").toString();
  }

  private String openingTag(String element, String name, List<PartResult> parts) {
    boolean notRunIsError = grade.result().status().needsStaff();
    long notRun = parts.stream().filter(part -> !part.wasRun()).count();
    long failed = parts.stream().filter(part -> !part.passed()).count();
    return """
    <%s name="%s" tests="%d" failures="%d" errors="%d" skipped="0" time="0">
    """
        .formatted(
            element,
            escape(name),
            parts.size(),
            notRunIsError ? failed - notRun : failed,
            notRunIsError ? notRun : 0);
  }

  private String testCase(String topic, PartResult part) {
    String name = grade.name() + "." + topic.replace(' ', '_');
    return """
    <testcase classname="%s" name="%s" time="0">%s</testcase>
    """
        .formatted(escape(name), escape(part.label() + " " + part.title()), failureElement(part));
  }

  private String failureElement(PartResult part) {
    if (!part.wasRun()) {
      String element = grade.result().status().needsStaff() ? "error" : "failure";
      return "<%s type=\"not-played\" message=\"%s\"/>".formatted(element, escape(grade.comment()));
    } else if (part.failure() == null) {
      return "";
    }
    return "<failure type=\"%s\" message=\"%s\">%s</failure>"
        .formatted(
            escape(part.failure().rule()),
            escape(GradeText.failureSummary(part, hints)),
            escape(GradeText.failureDetails(part, hints)));
  }

  /** Escapes text and replaces the control characters that XML can't contain. */
  private static String escape(String text) {
    return Markup.escape(ILLEGAL_IN_XML.matcher(text).replaceAll("\ufffd"));
  }
}
