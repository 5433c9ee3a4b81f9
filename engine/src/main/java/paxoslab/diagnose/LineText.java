package paxoslab.diagnose;

import java.util.Objects;
import java.util.Optional;
import paxoslab.rules.HostRules;
import paxoslab.rules.Severity;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Send;

/**
 * Formats a violation's source line with its event, such as {@code Peer.java:41, at event 39}.
 *
 * <p>The text ties a line to an event only if the trace or a replay recorded when the line ran.
 * Many lines come from a search or from a waiting task, and ran long before or after the violation.
 */
record LineText(Finding finding, TraceIndex index) {
  /** How a line relates to an event. */
  private enum Link {
    RAN(" (event %d)"),
    LEADS(" (leading to event %d)"),
    /** The line concerns the event, but it is unknown when it ran. */
    CONCERNS(" (see also event %d)");

    final String words;

    Link(String words) {
      this.words = words;
    }
  }

  private record Anchor(Link link, int event) {}

  /** Returns the text, which is empty if the violation has neither a line nor an event. */
  String text(LineLabel label) {
    String line = finding.line();
    // The trace of a run that hit its limits ends long before the run did.
    boolean cutOff = finding.law() == null && finding.rule().equals(HostRules.RUN_LIMITS.id());
    if (finding.at() == TraceEvent.NONE || cutOff) {
      return Objects.requireNonNullElse(line, "");
    } else if (line == null) {
      String check = Explanation.isAssertion(finding) ? "the test," : "the check";
      if (isEvidence() && isBound()) {
        return check + " after event " + last();
      }
      return (isEvidence() ? "event " : check + " after event ") + finding.at();
    }
    String text = line + anchor(line).map(this::dated).orElseGet(this::undated);
    return label == LineLabel.CAUSE
        ? text + ". In a replay, changing this line avoids the violation."
        : text;
  }

  private Optional<Anchor> anchor(String line) {
    int event = index.eventOfLine(finding);
    if (finding.blamed().isPresent()) {
      return Optional.of(new Anchor(link(finding.blamed().get(), line), event));
    } else if (hasLine(event, line) || isReplayed(event)) {
      return Optional.of(new Anchor(Link.RAN, event));
    }
    // A wrong result appears at the client, but its line is that of a server's reply.
    return finding.evidence().stream()
        .filter(id -> hasLine(id, line))
        .max(Integer::compare)
        .map(id -> new Anchor(Link.RAN, id));
  }

  /**
   * A step has its own line only if a replay ran that line. For a send or a write, the line may
   * have run in an earlier {@linkplain paxoslab.host.Host turn} of the task; a delivery has only
   * one turn.
   */
  private Link link(Finding.Step blamed, String line) {
    if (hasLine(blamed.event(), line)) {
      return Link.RAN;
    } else if (blamed.line() == null) {
      return Link.CONCERNS;
    }
    return isOutput(blamed.event()) ? Link.LEADS : Link.RAN;
  }

  /**
   * True if a replay found this event. A {@code Law}'s violation takes it from its text instead.
   */
  private boolean isReplayed(int event) {
    return finding.law() == null && finding.origin().event() == event;
  }

  private String dated(Anchor anchor) {
    if (anchor.event != finding.at()) {
      return anchor.link.words.formatted(anchor.event) + shows();
    } else if (anchor.link == Link.CONCERNS || !isEvidence() || failsAfterOutput()) {
      return undated();
    }
    return (anchor.link == Link.RAN ? ", at event " : ", leading to event ") + finding.at();
  }

  /** The line may have sent a message in one iteration of a loop, and failed in the next. */
  private boolean failsAfterOutput() {
    return LineLabel.isOfTask(finding) && isOutput(finding.at());
  }

  private String undated() {
    if (LineLabel.isOfTask(finding) && finding.rule().equals(HostRules.TASK_LEAK.id())) {
      // The tasks are counted at the end, whichever event explains them.
      return ", after event " + last();
    } else if (LineLabel.isOfTask(finding)) {
      // A task's failure is not an event, so the violation refers to an earlier one.
      boolean thrown = finding.rule().equals(HostRules.EXCEPTION_ESCAPED.id());
      boolean handling = thrown && isEvidence() && !isElsewhere() && !isOutput(finding.at());
      return (handling ? ", at event " : ", after event ") + finding.at();
    } else if (!isEvidence()) {
      return shows();
    }
    String node = isElsewhere() ? ", in " + index.name(finding.peer()) : "";
    if (isBound()) {
      return node + Link.CONCERNS.words.formatted(finding.at());
    }
    return node + (finding.origin().proved() ? ", leading to event " + finding.at() : shows());
  }

  private String shows() {
    if (!isEvidence()) {
      return "; the violation shows after event " + finding.at(); // It is only the latest event.
    }
    return isBound() ? "" : "; the violation shows at event " + finding.at();
  }

  /** True for a missed deadline or budget, whose event only explains the violation. */
  private boolean isBound() {
    return finding.severity() == Severity.BOUND || finding.facts().waited() > 0;
  }

  /** The id of the run's last event, which may be missing from a truncated trace. */
  private int last() {
    return Math.max(finding.at(), index.lastEvent());
  }

  private boolean isEvidence() {
    return finding.evidence().contains(finding.at());
  }

  /** True if the violation appears at a node other than the blamed one, such as a client. */
  private boolean isElsewhere() {
    int shows = index.event(finding.at()).map(TraceEvent::peer).orElse(TraceEvent.NONE);
    return finding.peer() != TraceEvent.NONE && shows != TraceEvent.NONE && shows != finding.peer();
  }

  private boolean hasLine(int event, String line) {
    return index.event(event).map(TraceEvent::at).filter(line::endsWith).isPresent();
  }

  /** True for an action of the student's code, as opposed to an input that made it run. */
  private boolean isOutput(int event) {
    return index
        .event(event)
        .filter(one -> one.at() != null || one instanceof Send || one instanceof Reply)
        .isPresent();
  }
}
