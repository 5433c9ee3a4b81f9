package paxoslab.scenario;

import java.util.regex.Pattern;
import paxoslab.trace.Finding;

/** Completes the violation for a test's own assertion, of which only its author's text is known. */
final class TestAssertions {
  private static final Pattern QUOTED = Pattern.compile("\"[^\"]*\"");
  private static final Pattern NUMBER = Pattern.compile("-?\\d+([.,]\\d+)*");

  private TestAssertions() {}

  /**
   * The whole text is the headline. One assertion's failures differ in their numbers and values, so
   * the key that groups them is the text without those: {@code got "" after # s}.
   */
  static Finding describe(Finding failed) {
    String withoutValues = QUOTED.matcher(failed.text()).replaceAll("\"\"");
    String key = NUMBER.matcher(withoutValues).replaceAll("#");
    return failed.headed(failed.sentence().text()).with(failed.facts().withKey(key));
  }
}
