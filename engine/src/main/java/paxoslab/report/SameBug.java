package paxoslab.report;

import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.localize.BugKey;
import paxoslab.rules.Cause;
import paxoslab.rules.HostRules;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Rules;
import paxoslab.rules.Severity;
import paxoslab.trace.Finding;
import paxoslab.wire.Location;

/**
 * Heuristics for deciding that two violations come from the same bug. If any of them matches, the
 * report shows one entry and adds up the points.
 */
enum SameBug {
  /** The same bug key, which usually means the same rule and cause. */
  SAME_KEY((a, b) -> a.cause() != null && BugKey.compute(a).equals(BugKey.compute(b))),

  /** One cause leads to several timeouts: of a decision in one test, of min() in another. */
  SAME_TIMEOUT_CAUSE((a, b) -> isMissedLimit(a) && isMissedLimit(b) && haveSameCause(a, b)),

  /**
   * Two causes show at many different lines: state that expires, and taking half of the peers for a
   * majority.
   */
  WIDESPREAD_CAUSE((a, b) ->
      haveSameCause(a, b) && (a.hasCause(Cause.STATE_EXPIRED) || a.hasCause(Cause.HALF_COUNTED))),

  /** One line violates several rules for one cause, or one rule in several ways. */
  SAME_LINE((a, b) -> haveSameLine(a, b) && (haveSameCause(a, b) || a.hasSameRuleAs(b))),

  /** A peer that restores a wrong state from its disk goes on to violate many rules. */
  WRONG_RESTORE((a, b) ->
      a.hasCause(Cause.RESTORED_WRONG) && (haveSameCause(a, b) || b.hasCause(Cause.WRITTEN_WRONG))),

  /** An endless loop at one line exceeds different limits in different tests. */
  SAME_LOOP((a, b) ->
      haveSameLine(a, b)
          && (a.violates(HostRules.BUSY_LOOP) || a.hasCause(Cause.TOO_MANY_WAIT))
          && b.violates(HostRules.RUN_LIMITS)),

  /** The same invariant of a lab, wherever it was violated. */
  SAME_LAW((a, b) ->
      violatesLabInvariant(a)
          && violatesLabInvariant(b)
          && a.facts().key().equals(b.facts().key())),

  /** A wrong reply fails one test directly, and makes another test time out. */
  CAUSE_AND_EFFECT((a, b) -> b.isCausedBy(a)),

  /**
   * One line reports a forgotten instance wrongly, which one test sees as a changed decision and
   * another as wrong forgetting.
   */
  HALF_FORGOTTEN((a, b) ->
      haveSameLine(a, b) && a.violates(Rules.STABLE) && b.violates(Rules.FORGOTTEN_STAYS)),

  /**
   * A replay proved the cause of one violation. The other violates the same rule without a precise
   * cause, typically because its run was too long to replay.
   */
  PROVEN((a, b) ->
      (b.cause() == null || b.hasCause(Cause.WRITE_LOST))
          && violateRelatedRules(a, b)
          && isProven(a)),

  /**
   * Like {@link #PROVEN}, for a proposer that a replay showed to count a rejection or a timeout as
   * a vote.
   */
  SAME_MISCOUNT((a, b) ->
      a.hasCause(Cause.NO_COUNTED)
          && a.hasSameRuleAs(b)
          && (b.cause() == null
              || b.hasCause(Cause.HALF_COUNTED)
              || b.hasCause(Cause.MISCOUNTED)
              || b.hasCause(Cause.NO_COUNTED))),

  /**
   * Both violate the same rule about comparing ballots or values, without a known cause. Their
   * lines may differ, because a replay finds the wrong comparison only in a short run.
   */
  SAME_COMPARISON(
      (a, b) -> a.cause() == null && b.cause() == null && a.hasSameRuleAs(b) && isComparison(a)),

  /** A done value that is never sent has no source line, but has several symptoms. */
  DONE_NOT_DELIVERED(
      (a, b) -> a.hasSameRuleAs(b) && a.where() == null && isUnsent(a) && isUnsent(b)),

  /** Without other evidence, a violation that has no line joins another one of the same rule. */
  NO_LINE((a, b) ->
      a.hasSameRuleAs(b)
          && !a.violates(Rules.LESSON)
          && a.where() == null
          && (a.cause() == null || b.where() == null));

  /** Causes in a peer's or server's state that a replay has confirmed. */
  private static final List<Cause> PROVEN_CAUSES =
      List.of(
          Cause.STATE_LOST,
          Cause.STATE_UNSTORED,
          Cause.RESTORED_WRONG,
          Cause.APPLIED_AGAIN,
          Cause.WRITE_LEFT_OUT,
          Cause.WRITE_MISAPPLIED);

  /** The reasons why a peer's done doesn't reach the others, so that their min() doesn't rise. */
  private static final Set<Cause> UNDELIVERED_DONE_CAUSES =
      Set.of(Cause.DONE_UNSENT, Cause.DONE_LOST);

  /** The rules that a peer violates by a wrong comparison, even if it has lost no state. */
  private static final Set<RuleEntry> COMPARISON_RULES =
      Set.of(Rules.PROMISE_KEPT, Rules.PROMISE_RISES, Rules.CHOOSE_BELIEVED, Rules.VALUE_ADOPTED);

  /** An acceptor that has lost its state breaks any of these. */
  private static final Set<RuleEntry> PROMISE_RULES =
      Set.of(Rules.PROMISE_RISES, Rules.PROMISE_HONEST, Rules.PROMISE_KEPT);

  private final BiPredicate<Finding, Finding> heuristic;

  SameBug(BiPredicate<Finding, Finding> heuristic) {
    this.heuristic = heuristic;
  }

  /** True if any heuristic matches the two violations, in either order. */
  static boolean matches(Finding a, Finding b) {
    return Stream.of(values())
        .anyMatch(kind -> kind.heuristic.test(a, b) || kind.heuristic.test(b, a));
  }

  /** A violation without a cause is grouped like one of the same rule whose cause is proved. */
  static Finding provenCounterpart(Finding finding, List<Finding> all) {
    return all.stream()
        .filter(other -> PROVEN.heuristic.test(other, finding))
        .findFirst()
        .orElse(finding);
  }

  private static boolean violatesLabInvariant(Finding finding) {
    return finding.isDeclared() && !finding.violates(Rules.LESSON);
  }

  private static boolean isMissedLimit(Finding finding) {
    return finding.severity() == Severity.BOUND;
  }

  private static boolean haveSameCause(Finding a, Finding b) {
    return a.cause() != null && a.cause().equals(b.cause());
  }

  /** Excludes expectations, because many different ones may check the replies of one line. */
  private static boolean haveSameLine(Finding a, Finding b) {
    return a.kind() != Finding.Kind.EXPECTATION
        && (isSamePlace(a.where(), b.where()) || isSamePlace(a.line(), b.line()));
  }

  private static boolean isSamePlace(@Nullable Location first, @Nullable Location second) {
    return first != null && second != null && first.isSameLineAs(second);
  }

  private static boolean violateRelatedRules(Finding a, Finding b) {
    return a.hasSameRuleAs(b) || (a.violatesAny(PROMISE_RULES) && b.violatesAny(PROMISE_RULES));
  }

  static boolean isProven(Finding finding) {
    return finding.hasAnyCause(PROVEN_CAUSES);
  }

  private static boolean isComparison(Finding finding) {
    return finding.violatesAny(COMPARISON_RULES);
  }

  private static boolean isUnsent(Finding finding) {
    return finding.hasAnyCause(UNDELIVERED_DONE_CAUSES);
  }
}
