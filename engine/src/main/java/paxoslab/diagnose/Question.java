package paxoslab.diagnose;

import paxoslab.check.store.StoreChecks;
import paxoslab.rules.Cause;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Messages;

/** A question that leads from what broke to why, with the names and numbers of one run. */
public final class Question {
  private Question() {}

  /** The question for a finding; empty for a rule that is not in the catalogue. */
  public static String of(Finding finding, TraceIndex index) {
    return of(finding, index, place(finding));
  }

  /** A law's id may also be that of a Paxos rule, so its own question comes first. */
  private static String template(Finding finding, boolean ofStore) {
    String own = finding.law() == null ? "" : finding.law().question();
    return own.isEmpty() ? Cause.question(finding.ruleInWords(ofStore), finding.cause()) : own;
  }

  /** The finding's line, such as {@code MyServer.java:47}; without one, its event. */
  private static String place(Finding finding) {
    String line = finding.line();
    if (line != null) {
      return line.replaceFirst(".*, ", "");
    }
    return finding.at() == TraceEvent.NONE ? "the violation" : "event " + finding.at();
  }

  /** The same with other words for the finding's line, such as {@code step 2}. */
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
