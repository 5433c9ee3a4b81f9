package paxoslab.diagnose;

import java.util.Optional;
import paxoslab.check.store.StoreChecks;
import paxoslab.rules.Cause;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Messages;
import paxoslab.wire.Place;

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
    if (finding.law() == null && finding.facts().waited() > 0 && finding.cause() != null) {
      // The rule's question about a missed deadline would lead away from the diagnosis.
      return Cause.question(Optional.empty(), finding.cause());
    }
    String lawQuestion = finding.law() == null ? "" : finding.law().question();
    return lawQuestion.isEmpty()
        ? Cause.question(finding.ruleInWords(isStoreRun), finding.cause())
        : lawQuestion;
  }

  /** Returns the violation's line, such as {@code MyServer.java:47}, or else its event. */
  private static String place(Finding finding) {
    String line = finding.line();
    if (line != null) {
      return Place.withoutMethod(line);
    }
    return finding.at() == TraceEvent.NONE ? "the violation" : "event " + finding.at();
  }

  /** Returns the question with another name for the violation's line, such as {@code step 2}. */
  public static String compose(Finding finding, TraceIndex index, String place) {
    TraceEvent event = index.event(finding.at()).orElse(null);
    String ballot = "n";
    String instance = "it";
    if (event != null && index.request(event).isPresent()) {
      var request = index.request(event).get().msg();
      ballot = Messages.ballot(request) < 0 ? ballot : String.valueOf(Messages.ballot(request));
      instance = String.valueOf(Messages.seq(request));
    } else if (event instanceof TraceEvent.Result result) {
      instance = String.valueOf(result.seq());
    }
    String peer = finding.peer() < 0 ? "the peer" : index.name(finding.peer());
    return template(finding, StoreChecks.hasClients(index.header))
        .replace("{line}", place)
        .replace("{p}", peer)
        .replace("{all}", String.valueOf(index.header.peers()))
        .replace("{n}", ballot)
        .replace("{i}", instance);
  }
}
