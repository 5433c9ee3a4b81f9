package paxoslab.diagnose;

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
public final class Question {
  private Question() {}

  /** Returns the question for a violation, or "" if its rule is not in the catalogue. */
  public static String of(Finding finding, TraceIndex index) {
    return of(finding, index, place(finding));
  }

  /** A {@code Law} may share its id with a Paxos rule, so its own question takes precedence. */
  private static String template(Finding finding, boolean ofStore) {
    if (Cause.SERVER_SILENT.id().equals(finding.cause())) {
      return "What does the server's handler wait for, and which code should end that wait?";
    }
    String own = finding.law() == null ? "" : finding.law().question();
    return own.isEmpty() ? Cause.question(finding.ruleInWords(ofStore), finding.cause()) : own;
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
  public static String of(Finding finding, TraceIndex index, String place) {
    TraceEvent at = index.event(finding.at()).orElse(null);
    String ballot = "n";
    String instance = "it";
    if (at != null && index.request(at).isPresent()) {
      var request = index.request(at).get().msg();
      ballot = Messages.ballot(request) < 0 ? ballot : String.valueOf(Messages.ballot(request));
      instance = String.valueOf(Messages.seq(request));
    } else if (at instanceof TraceEvent.Result r) {
      instance = String.valueOf(r.seq());
    }
    String peer = finding.peer() < 0 ? "the peer" : index.name(finding.peer());
    return template(finding, StoreChecks.isFor(index.header))
        .replace("{line}", place)
        .replace("{p}", peer)
        .replace("{all}", String.valueOf(index.header.peers()))
        .replace("{n}", ballot)
        .replace("{i}", instance);
  }
}
