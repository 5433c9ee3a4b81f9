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
 * A violation's line with its event, such as {@code Peer.java:41, at event 39}.
 *
 * <p>A line is dated only if the trace or a replay has recorded when it ran. Many lines come from a
 * search or from a waiting task, and ran long before the violation, or after it.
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

  /** Empty if the violation has neither a line nor an event. */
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
    // A client's wrong result shows at the client, but has the line of a server's reply.
    return finding.evidence().stream()
        .filter(id -> hasLine(id, line))
        .max(Integer::compare)
        .map(id -> new Anchor(Link.RAN, id));
  }

  /**
   * A step has its own line only if a replay ran that line. For a message or a write, that may have
   * been in an earlier turn of its task; an arrival has just one turn.
   */
  private Link link(Finding.Step blamed, String line) {
    if (hasLine(blamed.event(), line)) {
      return Link.RAN;
    } else if (blamed.line() == null) {
      return Link.CONCERNS;
    }
    return isOutput(blamed.event()) ? Link.LEADS : Link.RAN;
  }

  /** A lab's violation takes that event from its text, so only the others have it from a replay. */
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

  /** The line may have sent a message in one round of a loop, and failed in the next. */
  private boolean failsAfterOutput() {
    return LineLabel.isOfTask(finding) && isOutput(finding.at());
  }

  private String undated() {
    if (LineLabel.isOfTask(finding) && finding.rule().equals(HostRules.TASK_LEAK.id())) {
      // The tasks are counted at the end, whichever event explains them.
      return ", after event " + last();
    } else if (LineLabel.isOfTask(finding)) {
      // A task fails at no event of its own, so the violation has an earlier one.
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
      return "; the violation shows after event " + finding.at(); // That is merely the latest one.
    }
    return isBound() ? "" : "; the violation shows at event " + finding.at();
  }

  /** A deadline or a budget is missed at no event: the violation has one that explains it. */
  private boolean isBound() {
    return finding.severity() == Severity.BOUND || finding.facts().waited() > 0;
  }

  /** The run's last event, which a trace that was cut short lacks. */
  private int last() {
    return Math.max(finding.at(), index.lastEvent());
  }

  private boolean isEvidence() {
    return finding.evidence().contains(finding.at());
  }

  /** True if the violation shows at another node than the accused one, such as a client. */
  private boolean isElsewhere() {
    int shows = index.event(finding.at()).map(TraceEvent::peer).orElse(TraceEvent.NONE);
    return finding.peer() != TraceEvent.NONE && shows != TraceEvent.NONE && shows != finding.peer();
  }

  private boolean hasLine(int event, String line) {
    return index.event(event).map(TraceEvent::at).filter(line::endsWith).isPresent();
  }

  /** True for what the student's code did, as opposed to what made it run. */
  private boolean isOutput(int event) {
    return index
        .event(event)
        .filter(one -> one.at() != null || one instanceof Send || one instanceof Reply)
        .isPresent();
  }
}
