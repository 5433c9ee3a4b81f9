package paxoslab.rules;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The sentences with which a report may state a rule instead of its own. The pages of rules list
 * them, so that a student can look up whatever a report says.
 */
public final class RuleWordings {
  public static final RuleEntry MANY_MESSAGES =
      warning(LabRules.MESSAGE_BUDGET, "Servers should send no more requests than they need.");

  public static final RuleEntry MEMORY_KEPT =
      warning(
          LabRules.MEMORY_RELEASED,
          "A server should release values that it no longer needs, or its memory grows forever.");

  /** The warning for a wait that ended only once the network was reliable. */
  public static final String SLOW_PROGRESS = "Lost messages should not delay progress for long.";

  /** By cause, what was required where a bug counts as an exception, but none was thrown. */
  static final Map<Cause, String> NOT_THROWN =
      Map.of(
          Cause.MACHINE_UNFIT,
          "A state machine's save returns all of its state, as a value that can be sent, and restore"
              + " brings all of it back.",
          Cause.NO_HANDLER,
          "A request is sent only to a node that has a handler for its type.",
          Cause.NULL_REPLY,
          "A handler returns a reply, never null.",
          Cause.NULL_STATUS,
          "status returns a Status with a fate, never null.",
          Cause.UNKNOWN_ADDRESS,
          "A request is sent only to a node that exists.",
          Cause.NEGATIVE_BALLOT,
          "The ballot of a prepare or accept request is at least 0.");

  private static final List<RuleEntry> PROGRESS_RULES =
      List.of(
          Rules.DECIDES_AFTER_HEAL, Rules.MIN_PROGRESS, StoreRules.KV_PROGRESS, LabRules.PROGRESS);

  private RuleWordings() {}

  /** A rule's other sentences in the reports of Paxos. {@link StoreRules#inPartB} has more. */
  public static List<String> inPaxos(RuleEntry rule) {
    return of(rule, List.of(Cause.MACHINE_UNFIT));
  }

  /** A rule's other sentences in the reports of any other lab. */
  public static List<String> inLabs(RuleEntry rule) {
    return of(rule, List.of(Cause.NULL_STATUS, Cause.NEGATIVE_BALLOT));
  }

  private static List<String> of(RuleEntry rule, List<Cause> impossibleCauses) {
    if (rule.equals(HostRules.EXCEPTION_ESCAPED)) {
      return NOT_THROWN.keySet().stream()
          .filter(cause -> !impossibleCauses.contains(cause))
          .map(NOT_THROWN::get)
          .sorted()
          .toList();
    } else if (PROGRESS_RULES.contains(rule)) {
      return List.of(SLOW_PROGRESS);
    }
    return Stream.of(MANY_MESSAGES, MEMORY_KEPT)
        .filter(warning -> warning.id().equals(rule.id()))
        .map(RuleEntry::sentence)
        .toList();
  }

  private static RuleEntry warning(RuleEntry rule, String sentence) {
    return new RuleEntry(
        rule.id(), rule.title(), Severity.ADVICE, sentence, rule.source(), "", rule.question());
  }
}
