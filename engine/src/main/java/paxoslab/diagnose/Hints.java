package paxoslab.diagnose;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import paxoslab.rules.HostRules;
import paxoslab.trace.Finding;

/** How much a failure tells: an instructor may want students to look for themselves. */
public enum Hints {
  /** Only the sentence that says what broke. */
  NONE,
  /** Also the rule with its source, and the line. */
  RULE,
  /** The same; {@code ./lab why} then tells one step more each time: a question, the run, … */
  STEPS,
  /** Also the run, the quorums, and a question that leads on. */
  FULL;

  /** The names of all levels, as a sentence lists them. */
  public static final String NAMES = "none, rule, steps, full";

  /** A place in the student's code, with or without its method. */
  private static final Pattern LINE =
      Pattern.compile(
          "(?:(?:[\\w$]+\\.[\\w$<>]+|the \\w+(?: \\w+)? of [\\w$.]+), )?[\\w$]+\\.java:\\d+");

  /** The level of this name, such as {@code rule}. */
  public static Optional<Hints> named(String name) {
    return Stream.of(values()).filter(level -> level.toString().equals(name)).findFirst();
  }

  /** A violation's sentence as students may see it. */
  public String permitted(Finding finding) {
    return permitted(finding.rule(), finding.text());
  }

  /**
   * {@link #NONE} hides the lines that a sentence names, unless they are unwritten or forbidden.
   */
  public String permitted(String rule, String sentence) {
    boolean puzzle =
        !rule.equals(HostRules.NOT_IMPLEMENTED.id()) && !rule.equals(HostRules.REFUSED.id());
    return this == NONE && puzzle ? LINE.matcher(sentence).replaceAll("[line hidden]") : sentence;
  }

  /** Its name on the command line. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
