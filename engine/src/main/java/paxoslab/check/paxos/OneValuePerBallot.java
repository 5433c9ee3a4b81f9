package paxoslab.check.paxos;

import java.util.ArrayList;
import java.util.List;
import paxoslab.api.AcceptArgs;
import paxoslab.check.ballots.InstanceRecord;
import paxoslab.check.ballots.Round;
import paxoslab.rules.Cause;
import paxoslab.rules.Rules;
import paxoslab.trace.Sentence;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Brief;
import paxoslab.wire.Value;

/** All accept requests of one ballot in one instance carry one value. */
final class OneValuePerBallot extends Monitor {
  OneValuePerBallot(Run run) {
    super(Rules.ONE_VALUE_PER_BALLOT, run);
  }

  void accepts(Send send, AcceptArgs args, InstanceRecord instance) {
    for (Round round : instance.ballot(args.n()).rounds()) {
      if (round.value() != null && !round.value().equals(args.v())) {
        boolean own = round.proposer == send.from();
        String tasks = own ? twoTasks(round) : "";
        String text =
            "%s sends accept %d with %s for instance %d, but %s had sent ballot %d with %s"
                .formatted(
                    name(send.from()),
                    args.n(),
                    Brief.beside((Value) args.v(), round.value()),
                    args.seq(),
                    own ? "it" : name(round.proposer),
                    args.n(),
                    Brief.beside(round.value(), (Value) args.v()));
        Cause cause = tasks.isEmpty() ? null : Cause.SHARED_PROPOSAL;
        report(
            args.seq(),
            send,
            new Sentence(text).followedBy(tasks).withFullStop(),
            evidence(round),
            cause,
            step(
                round.firstAccept,
                round.proposer,
                "sent ballot %d with %s",
                args.n(),
                Brief.beside(round.value(), (Value) args.v())),
            step(
                    send,
                    "sends accept %d with %s",
                    args.n(),
                    Brief.beside((Value) args.v(), round.value()))
                .followedBy(tasks));
        return;
      }
    }
  }

  /** Where a ballot was begun more than once, its second round may be why it has two values. */
  private static List<Integer> evidence(Round round) {
    List<Integer> evidence = new ArrayList<>(List.of(round.firstAccept));
    if (round.prepares.size() > 1) {
      evidence.add(round.prepares.get(0));
      evidence.add(round.prepares.get(round.prepares.size() - 1));
    }
    return evidence;
  }
}
