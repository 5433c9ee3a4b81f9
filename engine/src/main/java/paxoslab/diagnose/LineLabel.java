package paxoslab.diagnose;

import java.util.stream.Stream;
import paxoslab.rules.Cause;
import paxoslab.rules.HostRules;
import paxoslab.rules.Rules;
import paxoslab.rules.Severity;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Location;

/**
 * The label that a report prints before a line of the student's code. It says how certain it is
 * that the line caused the violation.
 */
public enum LineLabel {
  /** A replay that changed this line avoided the violation, and the line is unedited since. */
  CAUSE("Cause"),
  /** The violating event happened at this line, or a task failed there. */
  DETECTED("Detected at"),
  /** Any other line: that of an earlier event, or one that a search suggests. */
  RELATED("Related code");

  final String text;

  LineLabel(String words) {
    this.text = words;
  }

  /** Chooses the label for a violation in a run of the current code. */
  public static LineLabel choose(Finding finding, RunIndex run) {
    Location line = finding.line();
    if (line == null) {
      return DETECTED;
    } else if (finding.origin().proved()) {
      return CAUSE;
    } else if (finding.violates(HostRules.TASK_LEAK)) {
      return RELATED; // Tasks are counted, which happens at no line.
    }
    return isTaskViolation(finding) || violationHappenedAt(line, finding, run) ? DETECTED : RELATED;
  }

  /** True if the violating event, or the reply to it, was produced by this line. */
  private static boolean violationHappenedAt(Location line, Finding finding, RunIndex run) {
    boolean missedLimit =
        finding.facts().waited() != 0
            || (!finding.isDeclared() && finding.severity() == Severity.BOUND);
    if (missedLimit) {
      return false; // A deadline or budget isn't missed at any particular line.
    }
    if (finding.violates(Rules.VALUES_RELEASED)) {
      return false; // The line stored a value, which was correct until the instance was forgotten.
    }
    if (run.event(finding.at()).orElse(null) instanceof TraceEvent.Deliver) {
      return false; // The line is where the handler returned, which is after the delivery.
    }
    return finding.evidence().contains(finding.at())
        && run.eventOfBlamedLine(finding) == finding.at()
        && Stream.concat(
                run.event(finding.at()).stream(), run.replyToDelivery(finding.at()).stream())
            .flatMap(event -> Stream.ofNullable(event.at()))
            .anyMatch(line::isSameLineAs);
  }

  /**
   * True if the violation is about how a task of the student's code ran, such as an exception or an
   * endless wait.
   */
  public static boolean isTaskViolation(Finding finding) {
    // With a reused opId, the line is the client's, and not that of the failed handler.
    return !finding.isDeclared()
        && !finding.hasCause(Cause.NUMBER_REUSED)
        && finding.violatesAny(HostRules.ALL);
  }

  /** Puts this label before a line, as in {@code Detected at PaxosPeer.java:41}. */
  public String prependTo(Location line) {
    return text + (this == DETECTED ? " " : ": ") + line;
  }
}
