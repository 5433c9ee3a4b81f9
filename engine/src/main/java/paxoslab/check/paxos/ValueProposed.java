package paxoslab.check.paxos;

import paxoslab.api.AcceptArgs;
import paxoslab.check.ballots.InstanceRecord;
import paxoslab.rules.Rules;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.TraceEvent.StatusIs;
import paxoslab.wire.Brief;
import paxoslab.wire.Value;

/** Only what the application passed to start for this instance is asked for or chosen. */
final class ValueProposed extends Monitor {
  ValueProposed(Run run) {
    super(Rules.VALUE_PROPOSED, run);
  }

  void accepts(Send send, AcceptArgs args, InstanceRecord instance) {
    if (!instance.started.contains((Value) args.v())) {
      String accept = "sends accept %d with %s".formatted(args.n(), Brief.of((Value) args.v()));
      report(instance.seq, send, text(send, accept, instance));
    }
  }

  void chosen(StatusIs result, InstanceRecord instance) {
    if (!instance.started.contains(result.value())) {
      String chosen = "reports %s as chosen".formatted(Brief.of(result.value()));
      report(instance.seq, result, text(result, chosen, instance));
    }
  }

  private String text(TraceEvent event, String does, InstanceRecord instance) {
    return "%s %s for instance %d, but nobody passed that value to start for that instance."
        .formatted(name(event.peer()), does, instance.seq);
  }
}
