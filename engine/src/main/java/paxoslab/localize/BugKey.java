package paxoslab.localize;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.rules.Cause;
import paxoslab.rules.Severity;
import paxoslab.trace.Finding;
import paxoslab.wire.Place;

/** Computes a key that groups violations caused by the same bug. */
public final class BugKey {
  /** The causes of a store's server not completing an operation. */
  private static final Set<String> SERVER_STALL_CAUSES =
      Stream.of(
              Cause.SERVER_DONE_EARLY,
              Cause.NEEDLESS_PROPOSAL,
              Cause.PROPOSED_IN_MANY,
              Cause.SERVER_FORGOT)
          .map(Cause::id)
          .collect(Collectors.toUnmodifiableSet());

  private static final Set<String> LOW_MIN_CAUSES =
      Stream.of(
              Cause.DONE_UNCALLED,
              Cause.DONE_UNSENT,
              Cause.DONE_LOST,
              Cause.DONE_TOLD_ONCE,
              Cause.DONE_OVERWRITTEN,
              Cause.DONE_UNUSED)
          .map(Cause::id)
          .collect(Collectors.toUnmodifiableSet());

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
    if (Cause.MEMORY_FILLED.id().equals(finding.cause())
        || Cause.NUMBER_REUSED.id().equals(finding.cause())
        || Cause.ANSWERED_EARLY.id().equals(finding.cause())) {
      return List.of(finding.rule(), finding.cause());
    }
    if (Cause.COPIES_COMPARED.id().equals(finding.cause())) {
      // One comparison can violate any rule.
      return List.of(finding.cause(), String.valueOf(finding.where()));
    }
    if (LOW_MIN_CAUSES.contains(String.valueOf(finding.cause()))) {
      // A low min() misses a deadline in one test, and keeps values in memory in another.
      return List.of(finding.cause());
    }
    if (SERVER_STALL_CAUSES.contains(String.valueOf(finding.cause()))) {
      // The same bug misses a deadline in one test, and leaks tasks in another.
      return List.of(finding.cause());
    }
    if (finding.where() != null
        && (Cause.STATE_LOST.id().equals(finding.cause())
            || Cause.VOTE_SWAYED.id().equals(finding.cause())
            || Cause.STATE_UNSTORED.id().equals(finding.cause()))) {
      // One method that clears a peer's state violates several rules, at several of its lines.
      return List.of(finding.cause(), Place.methodOf(String.valueOf(finding.where())));
    }
    if (finding.severity() == Severity.BOUND && finding.cause() != null) {
      return List.of(finding.rule(), finding.cause());
    }
    if (finding.law() != null
        && finding.kind() != Finding.Kind.EXPECTATION
        && !finding.facts().key().equals(finding.rule())) {
      // The lab's invariant supplied a key that identifies the bug more exactly than its rule.
      return List.of(finding.rule(), finding.facts().key());
    }
    if (finding.kind() == Finding.Kind.EXPECTATION) {
      String key = finding.facts().key();
      return List.of(finding.rule(), key.isEmpty() ? finding.text() : key);
    }
    if (finding.where() != null) {
      return List.of(finding.rule(), finding.where());
    }
    return List.of(finding.rule(), Objects.requireNonNullElse(finding.cause(), ""));
  }
}
