package paxoslab.explore;

import java.util.List;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Messages;

/** Tracks a run's voting messages in flight: prepares, accepts and their replies. */
final class PendingVoteMessages {
  private final List<TraceEvent> events;
  private final RunIndex index;
  private int nextEvent;

  /** Requests that have neither arrived nor been lost. */
  private int requestsInFlight;

  /** Calls whose callers wait. */
  private int openCalls;

  /** Follows a growing list of events. */
  PendingVoteMessages(List<TraceEvent> events) {
    this.events = events;
    this.index = new RunIndex(events);
  }

  /** True if a message in flight may still change an acceptor, or a proposer's count. */
  boolean anyInFlight() {
    while (nextEvent < events.size()) {
      observe(events.get(nextEvent++));
    }
    return requestsInFlight > 0 || openCalls > 0;
  }

  private void observe(TraceEvent event) {
    Send request = index.request(event).orElse(null);
    if (request == null || Messages.ballot(request.msg()) < 0) {
      return;
    }
    if (event instanceof Send) {
      requestsInFlight++;
      openCalls++;
    } else if (event instanceof TraceEvent.Timeout || event instanceof TraceEvent.DeliverReply) {
      openCalls--;
    } else if ((event instanceof TraceEvent.Deliver || event instanceof TraceEvent.Drop)
        && index.reply(event).isEmpty()) {
      requestsInFlight--;
    }
  }
}
