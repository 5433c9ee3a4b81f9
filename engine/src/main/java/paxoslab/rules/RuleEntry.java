package paxoslab.rules;

import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A rule of correct Paxos.
 *
 * @param id its stable id, such as {@code promise-kept}
 * @param title what it demands, in a few words: "An acceptor keeps its promise"
 * @param severity what breaking it costs
 * @param sentence the rule in one sentence, for the student
 * @param source where it comes from, such as "Paxos Made Simple, P1a"
 * @param handout the section of the handout that explains it, such as {@code §4.2}, or {@link
 *     #LIMITS_PAGE}
 * @param question leads a student from what broke to why, and does not give the answer away; {@code
 *     {p}} is the peer that broke the rule, {@code {n}} the ballot, {@code {i}} the instance and
 *     {@code {all}} the number of peers
 */
public record RuleEntry(
    String id,
    String title,
    Severity severity,
    String sentence,
    String source,
    String handout,
    String question) {
  /** The students' page on static fields and the simulator's limits, which every course has. */
  public static final String LIMITS_PAGE = "docs/student/limits.md";

  /** The causes that are limits of the simulator, whichever rule reports them. */
  private static final Set<Cause> LIMIT_CAUSES =
      Set.of(Cause.VALUE_TOO_LONG, Cause.RECORD_TOO_LONG, Cause.TOO_MANY_WAIT);

  private static final String API = "the API";

  /** The sections of the handout that state some of {@link RuleWordings#NOT_THROWN}. */
  private static final Map<Cause, String> NOT_THROWN_SECTIONS =
      Map.of(Cause.NEGATIVE_BALLOT, "§4.1", Cause.NULL_STATUS, "§3", Cause.NULL_REPLY, "§3");

  /** Begins an entry, whose source is the lab's API unless it is {@link #from} another. */
  static RuleEntry rule(Severity severity, String handout, String id, String title) {
    return new RuleEntry(id, title, severity, "", API, handout, "");
  }

  /** True if it has no source but the lab's own API. */
  public boolean isOfApi() {
    return source.equals(API);
  }

  /** A law that a lab of one's own declares; its handout has no numbered sections. */
  public static RuleEntry ofLab(
      Severity severity, String id, String sentence, String source, String question) {
    String title = sentence.endsWith(".") ? sentence.substring(0, sentence.length() - 1) : sentence;
    return new RuleEntry(id, title, severity, sentence, source, "", question);
  }

  /** Where it is explained: {@code "; handout §4.2"}; "" for a rule that no handout has. */
  public String section(String separator) {
    return handout.isEmpty() ? "" : separator + (citesLimitsPage() ? "" : "handout ") + handout;
  }

  /** True if {@link #LIMITS_PAGE} explains it, instead of a section of the handout. */
  public boolean citesLimitsPage() {
    return handout.equals(LIMITS_PAGE);
  }

  /** The same in a lab that is not about Paxos, whose handout has other sections. */
  public RuleEntry inAnotherLab() {
    return citesLimitsPage()
        ? this
        : new RuleEntry(id, title, severity, sentence, source, "", question);
  }

  /** The rule as it applies to a violation with this cause. */
  public RuleEntry asBrokenBy(@Nullable ViolationCause why) {
    if (!(why instanceof Cause cause)) {
      return this;
    } else if (LIMIT_CAUSES.contains(cause)) {
      return new RuleEntry(id, title, severity, sentence, source, LIMITS_PAGE, question);
    }
    String requirement = RuleWordings.NOT_THROWN.get(cause);
    return requirement == null
        ? this
        : new RuleEntry(
            id,
            title,
            severity,
            requirement,
            source,
            NOT_THROWN_SECTIONS.getOrDefault(cause, ""),
            question);
  }

  RuleEntry says(String text) {
    return new RuleEntry(id, title, severity, text, source, handout, question);
  }

  RuleEntry from(String text) {
    return new RuleEntry(id, title, severity, sentence, text, handout, question);
  }

  /** The same with a closer question. */
  public RuleEntry asks(String text) {
    return new RuleEntry(id, title, severity, sentence, source, handout, text);
  }
}
