package paxoslab.check.paxos;

import paxoslab.check.ballots.InstanceRecord;
import paxoslab.check.ballots.Round;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding.Step;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Send;

/**
 * Checks that a proposer stops once its peer knows the decision, even if none of its own rounds has
 * won.
 */
final class RoundsAfterDecision extends Monitor {
  /** A proposer may have been about to begin a round when the decision arrived. */
  private static final int MAX_ROUNDS = 2;

  RoundsAfterDecision(Run run) {
    super(Rules.ROUNDS_AFTER_DECISION, run);
  }

  void prepares(Send send, Round round) {
    InstanceRecord instance = round.instance;
    TraceEvent decision = instance.chosen[round.proposer];
    if (decision == null || round.began != send.id() || silenced(instance.seq)) {
      return;
    }
    long rounds =
        instance.rounds(round.proposer).stream()
            .filter(other -> other.began > decision.id())
            .count();
    if (rounds > MAX_ROUNDS) {
      String text =
          "%s has begun %d rounds for instance %d since it reported that instance as CHOSEN."
              .formatted(name(round.proposer), rounds, instance.seq);
      report(
          instance.seq,
          send,
          text,
          new Step(decision.id(), name(round.proposer) + " knows the decision", "decided"),
          new Step(
              send.id(), name(round.proposer) + " begins another round", "still sends prepare"));
    }
  }
}
