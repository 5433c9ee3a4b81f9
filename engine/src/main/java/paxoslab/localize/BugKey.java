package paxoslab.localize;

import java.util.List;
import java.util.Set;
import paxoslab.rules.Cause;
import paxoslab.rules.Severity;
import paxoslab.trace.Finding;

/** Computes a key that groups violations caused by the same bug. */
public final class BugKey {
  /** The causes of a store's server not completing an operation. */
  private static final Set<Cause> SERVER_STALL_CAUSES =
      Set.of(
          Cause.SERVER_DONE_EARLY,
          Cause.NEEDLESS_PROPOSAL,
          Cause.PROPOSED_IN_MANY,
          Cause.SERVER_FORGOT);

  private static final Set<Cause> LOW_MIN_CAUSES =
      Set.of(
          Cause.DONE_UNCALLED,
          Cause.DONE_UNSENT,
          Cause.DONE_LOST,
          Cause.DONE_TOLD_ONCE,
          Cause.DONE_OVERWRITTEN,
          Cause.DONE_UNUSED);

  private BugKey() {}

  /**
   * Returns equal keys for violations of the same rule at the same line or, if no line is known,
   * with the same cause.
   *
   * <p>The line is ignored where it varies: a missed deadline is grouped by its cause, and a test's
   * own expectation by its text. Memory can run out at any line, and any request can be the one
   * that reuses an opId.
   */
  public static List<String> compute(Finding finding) {
    String cause = finding.cause() == null ? "" : finding.cause().id();
    if (finding.hasCause(Cause.MEMORY_FILLED)
        || finding.hasCause(Cause.NUMBER_REUSED)
        || finding.hasCause(Cause.ANSWERED_EARLY)) {
      return List.of(finding.ruleId(), cause);
    }
    if (finding.hasCause(Cause.COPIES_COMPARED)) {
      // One comparison can violate any rule.
      return List.of(cause, String.valueOf(finding.where()));
    }
    if (finding.hasAnyCause(LOW_MIN_CAUSES)) {
      // A low min() misses a deadline in one test, and keeps values in memory in another.
      return List.of(cause);
    }
    if (finding.hasAnyCause(SERVER_STALL_CAUSES)) {
      // The same bug misses a deadline in one test, and leaks tasks in another.
      return List.of(cause);
    }
    if (finding.where() != null
        && (finding.hasCause(Cause.STATE_LOST)
            || finding.hasCause(Cause.VOTE_SWAYED)
            || finding.hasCause(Cause.STATE_UNSTORED))) {
      // One method that clears a peer's state violates several rules, at several of its lines.
      return List.of(cause, finding.where().methodOrLine());
    }
    if (finding.severity() == Severity.BOUND && finding.cause() != null) {
      return List.of(finding.ruleId(), cause);
    }
    if (finding.isDeclared()
        && finding.kind() != Finding.Kind.EXPECTATION
        && !finding.facts().key().equals(finding.ruleId())) {
      // The lab's invariant supplied a key that identifies the bug more exactly than its rule.
      return List.of(finding.ruleId(), finding.facts().key());
    }
    if (finding.kind() == Finding.Kind.EXPECTATION) {
      String key = finding.facts().key();
      return List.of(finding.ruleId(), key.isEmpty() ? finding.text() : key);
    }
    if (finding.where() != null) {
      return List.of(finding.ruleId(), finding.where().toString());
    }
    return List.of(finding.ruleId(), cause);
  }
}
