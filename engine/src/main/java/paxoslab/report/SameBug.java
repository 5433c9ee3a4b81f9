package paxoslab.report;

import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.localize.BugKey;
import paxoslab.rules.Cause;
import paxoslab.rules.HostRules;
import paxoslab.rules.Rules;
import paxoslab.rules.Severity;
import paxoslab.trace.Finding;
import paxoslab.wire.Place;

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
      haveSameCause(a, b) && (hasCause(a, Cause.STATE_EXPIRED) || hasCause(a, Cause.HALF_COUNTED))),

  /** One line violates several rules for one cause, or one rule in several ways. */
  SAME_LINE((a, b) -> haveSameLine(a, b) && (haveSameCause(a, b) || a.rule().equals(b.rule()))),

  /** A peer that restores a wrong state from its disk goes on to violate many rules. */
  WRONG_RESTORE((a, b) ->
      hasCause(a, Cause.RESTORED_WRONG)
          && (haveSameCause(a, b) || hasCause(b, Cause.WRITTEN_WRONG))),

  /** An endless loop at one line exceeds different limits in different tests. */
  SAME_LOOP((a, b) ->
      haveSameLine(a, b)
          && (a.rule().equals(HostRules.BUSY_LOOP.id()) || hasCause(a, Cause.TOO_MANY_WAIT))
          && b.rule().equals(HostRules.RUN_LIMITS.id())),

  /** The same invariant of a lab, wherever it was violated. */
  SAME_LAW((a, b) ->
      violatesLabInvariant(a)
          && violatesLabInvariant(b)
          && a.facts().key().equals(b.facts().key())),

  /** A wrong reply fails one test directly, and makes another test time out. */
  CAUSE_AND_EFFECT((a, b) -> a.rule().equals(b.cause())),

  /**
   * One line reports a forgotten instance wrongly, which one test sees as a changed decision and
   * another as wrong forgetting.
   */
  HALF_FORGOTTEN((a, b) ->
      haveSameLine(a, b)
          && a.rule().equals(Rules.STABLE.id())
          && b.rule().equals(Rules.FORGOTTEN_STAYS.id())),

  /**
   * A replay proved the cause of one violation. The other violates the same rule without a precise
   * cause, typically because its run was too long to replay.
   */
  PROVEN((a, b) ->
      (b.cause() == null || hasCause(b, Cause.WRITE_LOST))
          && violateRelatedRules(a, b)
          && isProven(a)),

  /**
   * Like {@link #PROVEN}, for a proposer that a replay showed to count a rejection or a timeout as
   * a vote.
   */
  SAME_MISCOUNT((a, b) ->
      hasCause(a, Cause.NO_COUNTED)
          && a.rule().equals(b.rule())
          && (b.cause() == null
              || hasCause(b, Cause.HALF_COUNTED)
              || hasCause(b, Cause.MISCOUNTED)
              || hasCause(b, Cause.NO_COUNTED))),

  /**
   * Both violate the same rule about comparing ballots or values, without a known cause. Their
   * lines may differ, because a replay finds the wrong comparison only in a short run.
   */
  SAME_COMPARISON((a, b) ->
      a.cause() == null && b.cause() == null && a.rule().equals(b.rule()) && isComparison(a)),

  /** A done value that is never sent has no source line, but has several symptoms. */
  DONE_NOT_DELIVERED(
      (a, b) -> a.rule().equals(b.rule()) && a.where() == null && isUnsent(a) && isUnsent(b)),

  /** Without other evidence, a violation that has no line joins another one of the same rule. */
  NO_LINE((a, b) ->
      a.rule().equals(b.rule())
          && !a.rule().equals(Rules.LESSON.id())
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
  private static final Set<String> UNDELIVERED_DONE_CAUSES =
      Set.of(Cause.DONE_UNSENT.id(), Cause.DONE_LOST.id());

  /** The rules that a peer violates by a wrong comparison, even if it has lost no state. */
  private static final Set<String> COMPARISON_RULES =
      Set.of(
          Rules.PROMISE_KEPT.id(),
          Rules.PROMISE_RISES.id(),
          Rules.CHOOSE_BELIEVED.id(),
          Rules.VALUE_ADOPTED.id());

  /** An acceptor that has lost its state breaks any of these. */
  private static final Set<String> PROMISE_RULES =
      Set.of(Rules.PROMISE_RISES.id(), Rules.PROMISE_HONEST.id(), Rules.PROMISE_KEPT.id());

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
    return finding.law() != null && !finding.rule().equals(Rules.LESSON.id());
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

  private static boolean isSamePlace(@Nullable String first, @Nullable String second) {
    return first != null
        && second != null
        && Place.withoutMethod(first).equals(Place.withoutMethod(second));
  }

  private static boolean violateRelatedRules(Finding a, Finding b) {
    return a.rule().equals(b.rule()) || PROMISE_RULES.containsAll(List.of(a.rule(), b.rule()));
  }

  private static boolean hasCause(Finding finding, Cause cause) {
    return cause.id().equals(finding.cause());
  }

  static boolean isProven(Finding finding) {
    return PROVEN_CAUSES.stream().anyMatch(cause -> hasCause(finding, cause));
  }

  private static boolean isComparison(Finding finding) {
    return COMPARISON_RULES.contains(finding.rule());
  }

  private static boolean isUnsent(Finding finding) {
    @Nullable String cause = finding.cause();
    return cause != null && UNDELIVERED_DONE_CAUSES.contains(cause);
  }
}
