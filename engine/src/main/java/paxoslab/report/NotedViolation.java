package paxoslab.report;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import paxoslab.diagnose.Hints;
import paxoslab.runner.LessonResult;
import paxoslab.runner.SeedRun;
import paxoslab.trace.Finding;
import paxoslab.wire.Location;

/**
 * The violation of a hard rule in a test that only notes that rule. It doesn't fail the test, but
 * it makes the solution unsafe if the rule protects safety.
 *
 * @param rule the rule's id
 * @param text the description of the violation
 * @param where the location in the student's code; null if unknown
 * @param seed the seed of the run that shows it
 */
public record NotedViolation(String rule, String text, @Nullable String where, long seed) {
  /** The first violation of each noted rule in a test's runs. */
  public static List<NotedViolation> in(LessonResult result) {
    Map<String, NotedViolation> byRule = new LinkedHashMap<>();
    for (SeedRun run : result.runs()) {
      for (Finding noted : run.notedViolations()) {
        byRule.putIfAbsent(
            noted.ruleId(),
            new NotedViolation(
                noted.ruleId(), noted.text(), Objects.toString(noted.line(), null), run.seed()));
      }
    }
    return List.copyOf(byRule.values());
  }

  /**
   * Says what happened, as far as the hints allow.
   *
   * @param test the name of the test or run that shows it
   */
  public String describe(String test, Hints hints) {
    return "%s only notes \"%s\", but violates it: %s"
        .formatted(
            test,
            rule,
            CodeLines.appendLocation(
                hints.redact(rule, text), where == null ? null : Location.parse(where), hints));
  }
}
