package paxoslab.junit;

import java.util.List;
import paxoslab.rules.Cause;
import paxoslab.rules.StoreRules;
import paxoslab.scenario.Supervisor;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Call;
import paxoslab.trace.TraceEvent.DeliverReply;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Result;

/** Reports an operation that completed although its server could not reach a majority. */
final class ReplyWithoutMajority {
  private ReplyWithoutMajority() {}

  /** The violation, with the server and line that replied to the client's latest operation. */
  static Finding finding(Supervisor run, int client) {
    RunIndex index = new RunIndex(run.events());
    Result last = null;
    Reply answer = null;
    Reply latest = null;
    for (TraceEvent event : run.events()) {
      if (event instanceof Call call && call.isStores() && call.peer() == client) {
        // A reply to an earlier operation doesn't count for this one.
        latest = null;
      } else if (event instanceof DeliverReply arrival && arrival.to() == client) {
        latest = index.reply(arrival).orElseThrow();
      } else if (event instanceof Result result && result.isStores() && result.peer() == client) {
        last = result;
        answer = latest;
      }
    }
    String rule = StoreRules.KV_LINEARIZABLE.id();
    if (answer == null || last == null) {
      return run.finding(
          rule, "a client's operation completed although it had received no reply.", client);
    }
    String text =
        "%s acknowledged %s's %s, but %1$s could not reach a majority of the servers."
            .formatted(run.name(answer.from()), run.name(client), last.op());
    return run.finding(rule, text)
        .at(last.id(), answer.from())
        .shownBy(List.of(answer.id(), last.id()), answer.at())
        .because(Cause.ANSWERED_EARLY.id());
  }
}
