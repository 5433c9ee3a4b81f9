package paxoslab.junit;

import java.util.List;
import paxoslab.rules.Cause;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.StoreRules;
import paxoslab.scenario.Supervisor;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.DeliverReply;
import paxoslab.trace.TraceEvent.Invoke;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Return;

/** Reports an operation that completed although its server could not reach a majority. */
final class ReplyWithoutMajority {
  private ReplyWithoutMajority() {}

  /** The violation, with the server and line that replied to the client's latest operation. */
  static Finding finding(Supervisor supervisor, int client) {
    RunIndex index = new RunIndex(supervisor.events());
    Return lastResult = null;
    Reply completingReply = null;
    Reply latestReply = null;
    for (TraceEvent event : supervisor.events()) {
      if (event instanceof Invoke call && call.peer() == client) {
        // A reply to an earlier operation doesn't count for this one.
        latestReply = null;
      } else if (event instanceof DeliverReply arrival && arrival.to() == client) {
        latestReply = index.reply(arrival).orElseThrow();
      } else if (event instanceof Return result && result.peer() == client) {
        lastResult = result;
        completingReply = latestReply;
      }
    }
    RuleEntry rule = StoreRules.KV_LINEARIZABLE;
    if (completingReply == null || lastResult == null) {
      return supervisor.finding(
          rule, "a client's operation completed although it had received no reply.", client);
    }
    String text =
        "%s acknowledged %s's %s, but %1$s could not reach a majority of the servers."
            .formatted(
                supervisor.name(completingReply.from()), supervisor.name(client), lastResult.op());
    return supervisor
        .finding(rule, text)
        .at(lastResult.id(), completingReply.from())
        .shownBy(List.of(completingReply.id(), lastResult.id()), completingReply.at())
        .because(Cause.ANSWERED_EARLY);
  }
}
