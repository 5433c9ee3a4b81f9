package paxoslab.localize;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.rules.Cause;
import paxoslab.rules.Severity;
import paxoslab.trace.Finding;

/** Tells which findings come from the same bug. */
public final class BugKey {
  /** Why a store's server doesn't complete an operation. */
  private static final Set<String> OF_SERVERS =
      Stream.of(
              Cause.SERVER_DONE_EARLY,
              Cause.NEEDLESS_PROPOSAL,
              Cause.PROPOSED_IN_MANY,
              Cause.SERVER_FORGOT)
          .map(Cause::id)
          .collect(Collectors.toUnmodifiableSet());

  private BugKey() {}

  /**
   * The mistake behind a finding: two findings are one mistake if they break the same rule at the
   * same line or, where no line is known, for the same cause. What comes too late has one cause or
   * another, at whichever line. A lesson's own expectation is told by its words alone, memory runs
   * out at any line, and any request may be the one that repeats an opId.
   */
  public static List<String> of(Finding finding) {
    if (Cause.MEMORY_FILLED.id().equals(finding.cause())
        || Cause.NUMBER_REUSED.id().equals(finding.cause())
        || Cause.ANSWERED_EARLY.id().equals(finding.cause())) {
      return List.of(finding.rule(), finding.cause());
    }
    if (OF_SERVERS.contains(String.valueOf(finding.cause()))) {
      return List.of(finding.cause()); // It is late in one lesson, and leaves tasks in another.
    }
    if (finding.where() != null
        && (Cause.STATE_LOST.id().equals(finding.cause())
            || Cause.VOTE_SWAYED.id().equals(finding.cause())
            || Cause.STATE_UNSTORED.id().equals(finding.cause()))) {
      // One method that clears a peer's state breaks several rules, by several of its lines.
      return List.of(finding.cause(), PeerReplay.methodOf(finding.where()));
    }
    if (finding.severity() == Severity.BOUND && finding.cause() != null) {
      return List.of(finding.rule(), finding.cause());
    }
    if (finding.law() != null
        && finding.kind() != Finding.Kind.EXPECTATION
        && !finding.facts().key().equals(finding.rule())) {
      // The law has named the bug, and a shorter run must still show that one.
      return List.of(finding.rule(), finding.facts().key());
    }
    if (finding.kind() == Finding.Kind.EXPECTATION) {
      String key = finding.facts().key();
      return List.of(finding.rule(), key.isEmpty() ? finding.text() : key);
    }
    return Stream.of(finding.where(), finding.cause(), "")
        .filter(Objects::nonNull)
        .findFirst()
        .map(what -> List.of(finding.rule(), what))
        .orElseThrow();
  }
}
