package paxoslab.lab;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import paxoslab.rules.LabRules;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Rules;
import paxoslab.rules.Severity;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Deliver;
import paxoslab.wire.Decoder;

/**
 * Finds the invariant violation behind a run that has failed with only a symptom, such as a wrong
 * result or an operation that never completes. It passes the finished run through fresh {@link
 * LawChecks}, and then consults their {@link CandidateCauses} and the invariants' stall checks.
 */
final class FailureCauses {
  /** The rules of a stalled run: an operation didn't complete, or a test's expectation failed. */
  private static final Set<RuleEntry> STALL_RULES = Set.of(LabRules.PROGRESS, Rules.LESSON);

  private final RunIndex index;
  private final LawChecks checks;

  /** The violations that the checks have reported since this list was last cleared. */
  private final List<Finding> reported = new ArrayList<>();

  /** Checks a finished run. The parameters are those of {@link LawChecks}. */
  FailureCauses(
      Header header, List<Law> laws, Decoder decoder, boolean isReplicated, List<TraceEvent> run) {
    this.index = new RunIndex(run);
    List<TraceEvent> eventsSoFar = new ArrayList<>();
    this.checks = new LawChecks(header, laws, decoder, isReplicated, eventsSoFar, reported::add);
    for (TraceEvent event : run) {
      eventsSoFar.add(event);
      checks.on(event);
    }
  }

  /** Returns the invariant violation that caused a failure, or else the failure itself. */
  Finding causeOf(Finding failure) {
    // Warnings need no cause, and the optional checks that a test enables report their own.
    if (failure.severity() == Severity.ADVICE || LabRules.isOptIn(failure.ruleId())) {
      return failure;
    }
    boolean isInvariantViolation = failure.isDeclared();
    Finding cause = isInvariantViolation ? failure : checks.candidateCauses.causeOf(failure);
    boolean isUnexplainedStall = cause.equals(failure) && failure.violatesAny(STALL_RULES);
    return isUnexplainedStall ? firstStallViolation().map(this::asStall).orElse(cause) : cause;
  }

  private Optional<Finding> firstStallViolation() {
    reported.clear();
    checks.checkStalls();
    return reported.stream().findFirst();
  }

  /**
   * A stall has the severity of a missed time limit. Its cause is set to the invariant's id, so
   * that reports group all stalls of one invariant as one bug.
   */
  private Finding asStall(Finding found) {
    Finding violation = hasIrrelevantLine(found) ? found.withoutLines() : found;
    return violation.asBound().causedBy(violation);
  }

  /**
   * Whether a stall's source line is that of a handler that merely happened to run. This is so if
   * the violation is reported at a request's arrival, and the invariant has marked no step as the
   * cause.
   */
  private boolean hasIrrelevantLine(Finding stall) {
    return stall.blamed().isEmpty() && index.event(stall.at()).orElse(null) instanceof Deliver;
  }
}
