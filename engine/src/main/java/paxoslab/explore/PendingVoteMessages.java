package paxoslab.explore;

import java.util.List;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Messages;

/** Tracks a run's voting messages in flight: prepares, accepts and their replies. */
final class PendingVoteMessages {
  private final List<TraceEvent> events;
  private final RunIndex run;
  private int seen;

  /** Requests that have neither arrived nor been lost. */
  private int requests;

  /** Calls whose callers wait. */
  private int calls;

  /** Follows a growing list of events. */
  PendingVoteMessages(List<TraceEvent> events) {
    this.events = events;
    this.run = new RunIndex(events);
  }

  /** True if a message in flight may still change an acceptor, or a proposer's count. */
  boolean anyInFlight() {
    while (seen < events.size()) {
      see(events.get(seen++));
    }
    return requests > 0 || calls > 0;
  }

  private void see(TraceEvent event) {
    Send request = run.request(event).orElse(null);
    if (request == null || Messages.ballot(request.msg()) < 0) {
      return;
    }
    if (event instanceof Send) {
      requests++;
      calls++;
    } else if (event instanceof TraceEvent.Timeout || event instanceof TraceEvent.DeliverReply) {
      calls--;
    } else if ((event instanceof TraceEvent.Deliver || event instanceof TraceEvent.Drop)
        && run.reply(event).isEmpty()) {
      requests--;
    }
  }
}
