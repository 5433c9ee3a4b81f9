package paxoslab.diagnose;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import paxoslab.rules.HostRules;
import paxoslab.trace.Finding;
import paxoslab.wire.Place;

/** How much a failure report reveals. An instructor may want students to find bugs themselves. */
public enum Hints {
  /** Only the sentence that describes the violation. */
  NONE,
  /** The sentence, the violated rule with its citation, and the line of the student's code. */
  RULE,
  /**
   * Starts like {@link #RULE}. Each {@code ./lab why} then reveals one more hint: a guiding
   * question, the run's events, and how to replay the run.
   */
  STEPS,
  /** Everything: the rule, the line, the run's events, the quorums and a guiding question. */
  FULL;

  /** The names of all levels, for use in messages. */
  public static final String NAMES = "none, rule, steps, full";

  /** Returns the level with this name, such as {@code rule}. */
  public static Optional<Hints> fromName(String name) {
    return Stream.of(values()).filter(level -> level.toString().equals(name)).findFirst();
  }

  /** Returns the violation's sentence as students may see it at this level. */
  public String redact(Finding finding) {
    return redact(finding.ruleId(), finding.text());
  }

  /**
   * At level {@link #NONE}, hides the source locations in a sentence, unless the violation is about
   * unimplemented or forbidden code.
   */
  public String redact(String rule, String sentence) {
    boolean mayHideLines =
        !rule.equals(HostRules.NOT_IMPLEMENTED.id()) && !rule.equals(HostRules.REFUSED.id());
    return this == NONE && mayHideLines ? Place.replaceAll(sentence, "[line hidden]") : sentence;
  }

  /** Returns the name used on the command line. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
