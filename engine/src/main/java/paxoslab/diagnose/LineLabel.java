package paxoslab.diagnose;

import java.util.stream.Stream;
import paxoslab.rules.HostRules;
import paxoslab.rules.Rules;
import paxoslab.rules.Severity;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;

/** The label before a violation's source line, which says how certain the attribution is. */
public enum LineLabel {
  /** A replay that changed this line avoided the violation, and the line is unedited since. */
  CAUSE("Cause"),
  /** The violating event happened at this line, or a task failed there. */
  DETECTED("Detected at"),
  /** Any other line: that of an earlier event, or one that a search suggests. */
  RELATED("Related code");

  final String words;

  LineLabel(String words) {
    this.words = words;
  }

  /** Chooses the label for a violation in a run of the current code. */
  public static LineLabel of(Finding finding, RunIndex run) {
    String line = finding.line();
    if (line == null) {
      return DETECTED;
    } else if (finding.origin().proved()) {
      return CAUSE;
    }
    // A missed deadline or budget has no line of its own, a write was correct until its instance
    // was forgotten, and a delivery doesn't happen at the line where its handler later returns.
    boolean ofEvent =
        finding.facts().waited() == 0
            && !finding.rule().equals(Rules.VALUES_RELEASED.id())
            && (finding.law() != null || finding.severity() != Severity.BOUND)
            && !(run.event(finding.at()).orElse(null) instanceof TraceEvent.Deliver)
            && finding.evidence().contains(finding.at())
            && run.eventOfLine(finding) == finding.at()
            && Stream.concat(run.event(finding.at()).stream(), run.answer(finding.at()).stream())
                .flatMap(event -> Stream.ofNullable(event.at()))
                .anyMatch(line::endsWith);
    return isOfTask(finding) || ofEvent ? DETECTED : RELATED;
  }

  /** True if a task failed or waits at the line. */
  public static boolean isOfTask(Finding finding) {
    return finding.law() == null
        && HostRules.ALL.stream().anyMatch(rule -> rule.id().equals(finding.rule()));
  }

  /** Such as {@code Detected at PaxosPeer.java:41}. */
  public String before(String line) {
    return words + (this == DETECTED ? " " : ": ") + line;
  }
}
