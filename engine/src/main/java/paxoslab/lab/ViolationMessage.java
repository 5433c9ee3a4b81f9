package paxoslab.lab;

import java.util.function.UnaryOperator;
import paxoslab.trace.Sentence;
import paxoslab.trace.Summary;

/**
 * What an invariant says about a violation: a headline, and optionally its explanation. A report
 * prints the whole text, and a slide has the headline as its title.
 *
 * <pre>{@code
 * headline("{p} voted for %s", candidate)
 *     .clause("although it had voted for %s", first)
 *     .detail("both votes are for term %d", term)
 *     .sentence("It had crashed in between")
 * }</pre>
 *
 * <p>This reads "s0 voted for s1, although it had voted for s2: both votes are for term 3. It had
 * crashed in between." Each part is a {@linkplain String#format format} without the punctuation
 * around it. Instances are immutable.
 */
public final class ViolationMessage {
  /** The headline without its further clauses. */
  private final String mainClause;

  private final String headline;

  /** All parts, without the {@link #ending}. */
  private final String body;

  private final String ending;

  private ViolationMessage(String mainClause, String headline, String body, String ending) {
    this.mainClause = mainClause;
    this.headline = headline;
    this.body = body;
    this.ending = ending;
  }

  /** Begins a message with what went wrong, preferably in at most 60 characters. */
  public static ViolationMessage headline(String format, Object... values) {
    String text = format.formatted(values);
    return new ViolationMessage(text, text, text, ".");
  }

  /** A finished text, which is its own headline. */
  static ViolationMessage whole(String text) {
    String headline = Sentence.of(text).text();
    return new ViolationMessage(headline, headline, text, "");
  }

  /**
   * Continues the headline after a comma. Narrow places omit such clauses of a long headline.
   *
   * @throws IllegalStateException if the message already has a detail or a further sentence
   */
  public ViolationMessage clause(String format, Object... values) {
    if (!body.equals(headline)) {
      throw new IllegalStateException("a clause must come before detail and sentence");
    }
    String longer = append(", ", format.formatted(values)).body;
    return new ViolationMessage(mainClause, longer, longer, ending);
  }

  /** Adds an explanation after a colon. */
  public ViolationMessage detail(String format, Object... values) {
    return append(": ", format.formatted(values));
  }

  /** Adds another sentence, unless it is empty. */
  public ViolationMessage sentence(String format, Object... values) {
    return append(". ", format.formatted(values));
  }

  private ViolationMessage append(String separator, String part) {
    return part.isEmpty()
        ? this
        : new ViolationMessage(mainClause, headline, body + separator + part, ending);
  }

  /** Returns this message with placeholders such as <code>{p}</code> replaced by the function. */
  ViolationMessage filled(UnaryOperator<String> fill) {
    return new ViolationMessage(
        fill.apply(mainClause), fill.apply(headline), fill.apply(body), ending);
  }

  String text() {
    return body + ending;
  }

  String fullHeadline() {
    return headline;
  }

  String briefHeadline() {
    return headline.length() <= Summary.MAX_BRIEF_LENGTH ? headline : mainClause;
  }
}
