package paxoslab.diagnose;

import java.util.Objects;
import java.util.Optional;
import paxoslab.rules.HostRules;
import paxoslab.rules.Severity;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Location;

/**
 * Formats the location of a violation for a report: a line of the student's code and an event of
 * the run, such as {@code Peer.java:41, at event 39}.
 *
 * <p>The text ties a line to an event only if the trace or a replay recorded when the line ran.
 * Many lines come from a search or from a waiting task, and ran long before or after the violation.
 */
record ViolationLocationText(Finding finding, TraceIndex index) {
  /** How a line relates to an event. */
  private enum Link {
    /** The line ran at the event. */
    RAN(" (event %d)"),
    /** The line ran at or before the event, and led to it. */
    LEADS(" (leading to event %d)"),
    /** The line concerns the event, but it is unknown when it ran. */
    CONCERNS(" (see also event %d)");

    final String template;

    Link(String template) {
      this.template = template;
    }
  }

  /** The id of the event to which the line is tied, and how they relate. */
  private record Anchor(Link link, int event) {}

  /** Returns the text, which is empty if the violation has neither a line nor an event. */
  String text() {
    Location line = finding.line();
    // The trace of a run that hit its limits ends long before the run did.
    boolean cutOff = !finding.isDeclared() && finding.violates(HostRules.RUN_LIMITS);
    if (finding.at() == TraceEvent.NONE || cutOff) {
      return Objects.toString(line, "");
    } else if (line == null) {
      String check = Explanation.isAssertion(finding) ? "the test," : "the check";
      if (violationEventIsEvidence() && isMissedLimit()) {
        return check + " after event " + lastEventId();
      }
      return (violationEventIsEvidence() ? "event " : check + " after event ") + finding.at();
    }
    return line + findAnchor(line).map(this::suffixWithAnchor).orElseGet(this::suffixWithoutAnchor);
  }

  private Optional<Anchor> findAnchor(Location line) {
    int event = index.eventOfBlamedLine(finding);
    if (finding.blamed().isPresent()) {
      return Optional.of(new Anchor(link(finding.blamed().get(), line), event));
    } else if (hasLine(event, line) || wasFoundByReplay(event)) {
      return Optional.of(new Anchor(Link.RAN, event));
    }
    // A wrong result appears at the client, but its line is that of a server's reply.
    return finding.evidence().stream()
        .filter(id -> hasLine(id, line))
        .max(Integer::compare)
        .map(id -> new Anchor(Link.RAN, id));
  }

  /**
   * Relates the line to the step of the explanation that is blamed for the violation. The step has
   * a line only if a replay saw that line run. If the step is a send or a write, the task may have
   * run the line earlier and then waited.
   */
  private Link link(Finding.Step blamed, Location line) {
    if (hasLine(blamed.event(), line)) {
      return Link.RAN;
    } else if (blamed.line() == null) {
      return Link.CONCERNS;
    }
    return isOutput(blamed.event()) ? Link.LEADS : Link.RAN;
  }

  /**
   * True if a replay found that the line ran at this event. For a lab's own invariant ({@code
   * Law}), the event comes from the violation's text instead.
   */
  private boolean wasFoundByReplay(int event) {
    return !finding.isDeclared() && finding.origin().event() == event;
  }

  private String suffixWithAnchor(Anchor anchor) {
    if (anchor.event != finding.at()) {
      return anchor.link.template.formatted(anchor.event) + violationEventSuffix();
    } else if (anchor.link == Link.CONCERNS || !violationEventIsEvidence() || failsAfterOutput()) {
      return suffixWithoutAnchor();
    }
    return (anchor.link == Link.RAN ? ", at event " : ", leading to event ") + finding.at();
  }

  /** The line may have sent a message in one iteration of a loop, and failed in the next. */
  private boolean failsAfterOutput() {
    return LineLabel.isTaskViolation(finding) && isOutput(finding.at());
  }

  private String suffixWithoutAnchor() {
    if (LineLabel.isTaskViolation(finding) && finding.violates(HostRules.TASK_LEAK)) {
      // The tasks are counted at the end, whichever event explains them.
      return ", after event " + lastEventId();
    } else if (LineLabel.isTaskViolation(finding)) {
      // A task's failure is not an event, so the violation refers to an earlier one.
      boolean thrown = finding.violates(HostRules.EXCEPTION_ESCAPED);
      boolean handling =
          thrown && violationEventIsEvidence() && !appearsAtOtherNode() && !isOutput(finding.at());
      return (handling ? ", at event " : ", after event ") + finding.at();
    } else if (!violationEventIsEvidence()) {
      return violationEventSuffix();
    }
    String node = appearsAtOtherNode() ? ", in " + index.name(finding.peer()) : "";
    if (isMissedLimit()) {
      return node + Link.CONCERNS.template.formatted(finding.at());
    }
    return node
        + (finding.origin().proved()
            ? ", leading to event " + finding.at()
            : violationEventSuffix());
  }

  private String violationEventSuffix() {
    if (!violationEventIsEvidence()) {
      return "; the violation shows after event " + finding.at(); // It is only the latest event.
    }
    return isMissedLimit() ? "" : "; the violation shows at event " + finding.at();
  }

  /** True for a missed deadline or budget, whose event only explains the violation. */
  private boolean isMissedLimit() {
    return finding.severity() == Severity.BOUND || finding.facts().waited() > 0;
  }

  /** The id of the run's last event, which may be missing from a truncated trace. */
  private int lastEventId() {
    return Math.max(finding.at(), index.lastEvent());
  }

  /**
   * True if the violation's event helps to prove it, and isn't merely the latest event of the run.
   */
  private boolean violationEventIsEvidence() {
    return finding.evidence().contains(finding.at());
  }

  /** True if the violation appears at a node other than the blamed one, such as a client. */
  private boolean appearsAtOtherNode() {
    int eventNode = index.event(finding.at()).map(TraceEvent::peer).orElse(TraceEvent.NONE);
    return finding.peer() != TraceEvent.NONE
        && eventNode != TraceEvent.NONE
        && eventNode != finding.peer();
  }

  private boolean hasLine(int event, Location line) {
    return index.event(event).map(TraceEvent::at).filter(line::isSameLineAs).isPresent();
  }

  /** True for an action of the student's code, as opposed to an input that made it run. */
  private boolean isOutput(int eventId) {
    return index
        .event(eventId)
        .filter(event -> event.at() != null || event instanceof Send || event instanceof Reply)
        .isPresent();
  }
}
