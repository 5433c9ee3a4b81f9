package paxoslab.diagnose;

import java.util.stream.Stream;
import paxoslab.rules.HostRules;
import paxoslab.rules.Rules;
import paxoslab.rules.Severity;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;

/** The words before a violation's line, which say how certain it is. */
public enum LineLabel {
  /** A replay that changed this line avoided the violation, and nobody has edited it since. */
  CAUSE("Cause"),
  /** The violating event happened at this line, or a task failed there. */
  DETECTED("Detected at"),
  /** Any other line: that of an earlier event, or one that a search suggests. */
  RELATED("Related code");

  final String words;

  LineLabel(String words) {
    this.words = words;
  }

  /** The label for a run of the present code. */
  public static LineLabel of(Finding finding, RunIndex run) {
    String line = finding.line();
    if (line == null) {
      return DETECTED;
    } else if (finding.origin().proved()) {
      return CAUSE;
    }
    // A deadline or a budget is missed at no line, a write was right until its instance was
    // forgotten, and an arrival is not where its handler later returns.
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
