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

/**
 * Heuristics for deciding that two violations come from the same bug. If any of them matches, the
 * report shows one entry and adds up the points.
 */
enum SameBug {
  /** The same bug key, which usually means the same rule and cause. */
  SAME_KEY((a, b) -> a.cause() != null && BugKey.of(a).equals(BugKey.of(b))),

  /** One cause leads to several timeouts: of a decision in one test, of min() in another. */
  LATE((a, b) -> isLate(a) && isLate(b) && haveOneCause(a, b)),

  /** Expired state shows up in many places, and a wrong majority in both phases. */
  EVERYWHERE(
      (a, b) -> haveOneCause(a, b) && (is(a, Cause.STATE_EXPIRED) || is(a, Cause.HALF_COUNTED))),

  /** One line violates several rules for one cause, or one rule in several ways. */
  SAME_LINE((a, b) -> haveOneLine(a, b) && (haveOneCause(a, b) || a.rule().equals(b.rule()))),

  /** One loop reaches one limit or another, depending on the nodes that run and answer it. */
  SAME_LOOP(
      (a, b) ->
          haveOneLine(a, b)
              && (a.rule().equals(HostRules.BUSY_LOOP.id()) || is(a, Cause.TOO_MANY_WAIT))
              && b.rule().equals(HostRules.RUN_LIMITS.id())),

  /** The same invariant of a lab, wherever it was violated. */
  SAME_LAW((a, b) -> isOfLaw(a) && isOfLaw(b) && a.facts().key().equals(b.facts().key())),

  /** A wrong reply fails one test directly, and makes another test time out. */
  CAUSE_AND_EFFECT((a, b) -> a.rule().equals(b.cause())),

  /** An instance is forgotten by one method and not by another. */
  HALF_FORGOTTEN(
      (a, b) ->
          haveOneLine(a, b)
              && a.rule().equals(Rules.STABLE.id())
              && b.rule().equals(Rules.FORGOTTEN_STAYS.id())),

  /** A long run shows only the rule, or a server's lost write; a shorter run proves the cause. */
  PROVEN(
      (a, b) ->
          (b.cause() == null || is(b, Cause.WRITE_LOST)) && breakOneRule(a, b) && isProven(a)),

  /** Like {@link #PROVEN}, for a proposer: a shorter run identifies its wrong condition. */
  MISCOUNTS(
      (a, b) ->
          is(a, Cause.NO_COUNTED)
              && a.rule().equals(b.rule())
              && (b.cause() == null
                  || is(b, Cause.HALF_COUNTED)
                  || is(b, Cause.MISCOUNTED)
                  || is(b, Cause.NO_COUNTED))),

  /**
   * Like {@link #PROVEN}, for a wrong comparison, which a long run shows only by the next reply or
   * request.
   */
  COMPARES(
      (a, b) ->
          a.cause() == null && b.cause() == null && a.rule().equals(b.rule()) && isComparison(a)),

  /** A done value that is never sent has no source line, but has several symptoms. */
  UNSENT((a, b) -> a.rule().equals(b.rule()) && a.where() == null && isUnsent(a) && isUnsent(b)),

  /** Without other evidence, a violation that has no line joins another one of the same rule. */
  NO_LINE(
      (a, b) ->
          a.rule().equals(b.rule())
              && !a.rule().equals(Rules.LESSON.id())
              && a.where() == null
              && (a.cause() == null || b.where() == null));

  /** Causes in a peer's or server's state that a replay has confirmed. */
  private static final List<Cause> PROVEN_CAUSES =
      List.of(
          Cause.STATE_LOST,
          Cause.STATE_UNSTORED,
          Cause.APPLIED_AGAIN,
          Cause.WRITE_LEFT_OUT,
          Cause.WRITE_MISAPPLIED);

  /** The reasons why a peer's done doesn't reach the others, so that their min() doesn't rise. */
  private static final Set<String> DONE_UNSENT =
      Set.of(Cause.DONE_UNSENT.id(), Cause.DONE_LOST.id());

  /** The rules that a peer violates by a wrong comparison, even if it has lost no state. */
  private static final Set<String> COMPARISONS =
      Set.of(
          Rules.PROMISE_KEPT.id(),
          Rules.PROMISE_RISES.id(),
          Rules.CHOOSE_BELIEVED.id(),
          Rules.VALUE_ADOPTED.id());

  /** An acceptor that has lost its state breaks any of these. */
  private static final Set<String> PROMISES =
      Set.of(Rules.PROMISE_RISES.id(), Rules.PROMISE_HONEST.id(), Rules.PROMISE_KEPT.id());

  private final BiPredicate<Finding, Finding> fits;

  SameBug(BiPredicate<Finding, Finding> fits) {
    this.fits = fits;
  }

  /** True if any heuristic matches the two violations, in either order. */
  static boolean of(Finding a, Finding b) {
    return Stream.of(values()).anyMatch(why -> why.fits.test(a, b) || why.fits.test(b, a));
  }

  private static boolean isOfLaw(Finding finding) {
    return finding.law() != null && !finding.rule().equals(Rules.LESSON.id());
  }

  private static boolean isLate(Finding finding) {
    return finding.severity() == Severity.BOUND;
  }

  private static boolean haveOneCause(Finding a, Finding b) {
    return a.cause() != null && a.cause().equals(b.cause());
  }

  /** Excludes expectations, because many different ones may check the replies of one line. */
  private static boolean haveOneLine(Finding a, Finding b) {
    return a.kind() != Finding.Kind.EXPECTATION && a.where() != null && a.where().equals(b.where());
  }

  private static boolean breakOneRule(Finding a, Finding b) {
    return a.rule().equals(b.rule()) || PROMISES.containsAll(List.of(a.rule(), b.rule()));
  }

  private static boolean is(Finding finding, Cause cause) {
    return cause.id().equals(finding.cause());
  }

  private static boolean isProven(Finding finding) {
    return PROVEN_CAUSES.stream().anyMatch(cause -> is(finding, cause));
  }

  private static boolean isComparison(Finding finding) {
    return COMPARISONS.contains(finding.rule());
  }

  private static boolean isUnsent(Finding finding) {
    @Nullable String cause = finding.cause();
    return cause != null && DONE_UNSENT.contains(cause);
  }
}
