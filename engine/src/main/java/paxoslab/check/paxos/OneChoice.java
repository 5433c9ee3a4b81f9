package paxoslab.check.paxos;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import paxoslab.api.AcceptArgs;
import paxoslab.check.ballots.Accepted;
import paxoslab.check.ballots.Handling;
import paxoslab.check.ballots.InstanceRecord;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding.Step;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.wire.Brief;
import paxoslab.wire.Value;

/**
 * No two ballots reach majorities with different values. Only votes that were seen are counted: an
 * unknown vote of a peer that calls its own handler could only accuse.
 */
final class OneChoice extends Monitor {
  OneChoice(Run run) {
    super(Rules.ONE_CHOICE, run);
  }

  void accepted(Handling handling, AcceptArgs args) {
    InstanceRecord instance = handling.known();
    Reply reply = handling.reply();
    Accepted now = new Accepted(args.n(), (Value) args.v(), reply.id());
    Map<Integer, Integer> votes = instance.ballot(now.ballot()).votes(now.value());
    if (votes.size() < book.majority()) {
      return;
    }
    Accepted first = instance.choice(now);
    if (!Objects.equals(now.value(), first.value())) {
      String text =
          "Two values were chosen for instance %d: a majority accepted %s at ballot %d, and a majority accepted %s at ballot %d."
              .formatted(
                  args.seq(),
                  Brief.beside(first.value(), now.value()),
                  first.ballot(),
                  Brief.beside(now.value(), first.value()),
                  now.ballot());
      Map<Integer, Integer> before = instance.ballot(first.ballot()).votes(first.value());
      List<Integer> evidence = new ArrayList<>();
      // First the two votes of an acceptor that is in both majorities.
      votes.keySet().stream()
          .filter(before::containsKey)
          .forEach(both -> evidence.addAll(List.of(before.get(both), votes.get(both))));
      evidence.addAll(votes.values());
      evidence.addAll(before.values());
      int proposer = handling.send.from();
      report(
          args.seq(),
          reply.id(),
          proposer,
          reply.at(),
          text,
          evidence,
          null,
          chosen(first, now),
          chosen(now, first));
    }
  }

  private static Step chosen(Accepted last, Accepted other) {
    return new Step(
        last.at(),
        "A majority accepted %s at ballot %d"
            .formatted(Brief.beside(last.value(), other.value()), last.ballot()));
  }
}
