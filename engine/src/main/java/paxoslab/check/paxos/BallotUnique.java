package paxoslab.check.paxos;

import paxoslab.check.ballots.Round;
import paxoslab.rules.Rules;
import paxoslab.trace.TraceEvent.Send;

/** No two proposers use one ballot for an instance. Safe if acceptors promise strictly above. */
final class BallotUnique extends Monitor {
  BallotUnique(Run run) {
    super(Rules.BALLOT_UNIQUE, run);
  }

  void sent(Send send, Round round) {
    Round first = round.instance.ballot(round.ballot).rounds().get(0);
    // A played peer can't know which ballots the student's scheme gives to whom.
    if (first != round && !book.isPlayed(first.proposer)) {
      String text =
          "%s uses ballot %d for instance %d, although %s has already used it."
              .formatted(name(send.from()), round.ballot, round.instance.seq, name(first.proposer));
      report(
          round.instance.seq,
          send,
          text,
          step(first.began, first.proposer, "uses ballot %d", round.ballot),
          step(send, "uses ballot %d, too", round.ballot));
    }
  }
}
