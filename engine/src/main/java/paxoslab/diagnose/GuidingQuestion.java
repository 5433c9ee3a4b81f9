package paxoslab.diagnose;

import java.util.Optional;
import paxoslab.api.Request;
import paxoslab.check.restart.CrashExplainer;
import paxoslab.check.store.StoreChecks;
import paxoslab.rules.Cause;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.ViolatedRule;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Location;
import paxoslab.wire.Messages;

/**
 * Builds the question that guides a student from a violation to its cause, using the run's names
 * and numbers.
 */
public final class GuidingQuestion {
  private GuidingQuestion() {}

  /** Returns the question for a violation, or "" if none fits. */
  public static String compose(Finding finding, TraceIndex index) {
    return compose(finding, index, place(finding));
  }

  /**
   * The question with its placeholders. A lab's own invariant ({@code Law}) may have the id of a
   * Paxos rule, so its question takes precedence.
   */
  private static String template(Finding finding, boolean isStoreRun) {
    if (!finding.isDeclared() && finding.facts().waited() > 0 && finding.cause() != null) {
      // The rule's question about a missed deadline would lead away from the diagnosis.
      return Cause.question(Optional.empty(), finding.cause());
    }
    if (CrashExplainer.hasPersistenceCause(finding)) {
      // An invariant's question is about the running server, and would lead away from the disk.
      return Cause.question(finding.ruleInWords(isStoreRun), finding.cause());
    }
    String lawQuestion =
        finding.rule() instanceof ViolatedRule.Declared(RuleEntry law) ? law.question() : "";
    return lawQuestion.isEmpty()
        ? Cause.question(finding.ruleInWords(isStoreRun), finding.cause())
        : lawQuestion;
  }

  /** Returns the violation's line, such as {@code MyServer.java:47}, or else its event. */
  private static String place(Finding finding) {
    Location line = finding.line();
    if (line != null) {
      return line.withoutMethod().toString();
    }
    return finding.at() == TraceEvent.NONE ? "the violation" : "event " + finding.at();
  }

  /** Returns the question with another name for the violation's line, such as {@code step 2}. */
  public static String compose(Finding finding, TraceIndex index, String place) {
    TraceEvent event = index.event(finding.at()).orElse(null);
    Request<?> request =
        Optional.ofNullable(event).flatMap(index::request).map(TraceEvent.Send::msg).orElse(null);
    int ballot = request == null ? TraceEvent.NONE : Messages.ballot(request);
    int instanceOfResult =
        event instanceof TraceEvent.StatusIs status ? status.seq() : TraceEvent.NONE;
    int instance = request == null ? instanceOfResult : Messages.seq(request);
    String peer = finding.peer() < 0 ? "the peer" : index.name(finding.peer());
    return template(finding, StoreChecks.hasClients(index.header))
        .replace("{line}", place)
        .replace("{p}", peer)
        .replace("{all}", String.valueOf(index.header.peers()))
        .transform(text -> withNumber(text, "ballot", "{n}", ballot))
        .transform(text -> withNumber(text, "instance", "{i}", instance));
  }

  /** Fills in a number, or refers to the thing in words if the number is negative. */
  private static String withNumber(String text, String noun, String placeholder, int number) {
    return number >= 0
        ? text.replace(placeholder, String.valueOf(number))
        : text.replace(noun + " " + placeholder, placeholder).replace(placeholder, "that " + noun);
  }
}
