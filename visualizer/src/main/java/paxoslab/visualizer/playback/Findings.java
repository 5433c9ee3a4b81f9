package paxoslab.visualizer.playback;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import paxoslab.rules.LabRules;
import paxoslab.rules.RuleEntry;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;

/** Picks a run's main violation, and classifies violations. A {@link Finding} is one violation. */
public final class Findings {
  private static final Set<RuleEntry> WRONG_RESULT_RULES =
      Set.of(LabRules.ONCE, LabRules.LINEARIZABLE);

  private Findings() {}

  /**
   * The main violation: the one that failed the run, or else the first; empty if there is none. A
   * wrong client result takes precedence, because its diagram also shows the cause.
   */
  public static Optional<Finding> mainViolation(Trace trace) {
    Stream<Finding> wrongResults =
        trace.findings().stream().filter(finding -> finding.violatesAny(WRONG_RESULT_RULES));
    return wrongResults
        .findFirst()
        .or(trace::failure)
        .or(() -> trace.findings().stream().findFirst());
  }

  /**
   * True if the run has no violation, or if its main violation may be about a client's result. Only
   * then does it help to draw the values that the clients read and wrote.
   */
  public static boolean concernsResults(Trace trace) {
    return mainViolation(trace).filter(finding -> !isWrongResult(finding)).isEmpty();
  }

  /** False for a violation of a lab's own invariant, of progress, or of a test's expectation. */
  private static boolean isWrongResult(Finding finding) {
    return !finding.isDeclared()
        && finding.kind() != Finding.Kind.PROGRESS
        && finding.kind() != Finding.Kind.EXPECTATION;
  }

  /** True if a violation says that the result which a client gets at an event is wrong. */
  public static boolean blamesResult(Finding finding, int index, Timeline run) {
    boolean concernsResult =
        switch (finding.kind()) {
          case WRONG_ANSWER, REPEATED -> true;
          case PROGRESS, EXPECTATION -> false;
          // A violation inside a server is detected at whichever event comes last.
          case OTHER -> finding.isDeclared() && finding.evidence().contains(index);
        };
    return concernsResult && run.eventOf(finding) == index;
  }

  /** True if, according to the run's main violation, {@code result} is the only correct result. */
  public static boolean expectsOnly(String result, Trace trace) {
    return mainViolation(trace)
        .filter(finding -> finding.facts().expected().equals(List.of(result)))
        .isPresent();
  }

  /**
   * True if the violation explains itself: an invariant supplies steps, or a lab's violation names
   * the step with the bug.
   */
  public static boolean suppliesProofSteps(Finding finding, Timeline run) {
    return finding.isDeclared()
        ? !finding.steps().isEmpty()
        : !run.isPaxos() && finding.blamed().isPresent();
  }
}
