package paxoslab.diagnose.service;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import paxoslab.diagnose.CallOutcome;
import paxoslab.diagnose.CallOutcome.Kind;
import paxoslab.trace.Header;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Call;
import paxoslab.trace.TraceEvent.Invoke;
import paxoslab.trace.TraceEvent.Result;
import paxoslab.trace.TraceEvent.Send;

/**
 * A client's operation that hasn't completed when the test stops waiting.
 *
 * @param call the event at which the operation began
 * @param requests the remote calls that the client has made since then
 * @param nowMicros when the test stopped waiting
 */
public record StalledOperation(Invoke call, List<CallOutcome> requests, long nowMicros) {
  /** Returns a node's unfinished operation; empty if it has none, or isn't a client. */
  public static Optional<StalledOperation> find(
      List<TraceEvent> events, int node, Header header, long nowMicros) {
    TraceEvent latest = null;
    for (TraceEvent event : events) {
      if (event.peer() == node && (event instanceof Call || event instanceof Result)) {
        latest = event;
      }
    }
    if (node < header.peers() || !(latest instanceof Invoke call)) {
      return Optional.empty();
    }
    RunIndex run = new RunIndex(events);
    List<CallOutcome> requests =
        RunIndex.eventsOfType(events, Send.class)
            .filter(send -> send.from() == node && send.id() > call.id())
            .map(send -> CallOutcome.of(send, run))
            .toList();
    return Optional.of(new StalledOperation(call, requests, nowMicros));
  }

  /** True in the second half of the wait. Earlier calls may have met faults that have ended. */
  boolean isRecent(TraceEvent event) {
    return 2 * event.t() >= call.t() + nowMicros;
  }

  /** The finished requests that are recent, or among the last {@code atLeast}. */
  List<CallOutcome> latestRequests(int atLeast) {
    List<CallOutcome> finished = requests.stream().filter(sent -> sent.end() != null).toList();
    int first = Math.max(0, finished.size() - atLeast);
    while (first > 0 && isRecent(finished.get(first - 1).request())) {
      first--;
    }
    return finished.subList(first, finished.size());
  }

  /** The outcomes of the recent calls, such as {@code 3 rejected; 2 lost, timed out}. */
  public String outcomes() {
    List<CallOutcome> recent = latestRequests(0);
    return recent.isEmpty() ? "none" : CallOutcome.summarize(recent);
  }

  /** True if the client keeps asking, although it gets a reply each time. */
  public boolean isServed() {
    List<CallOutcome> recent = latestRequests(0);
    return !recent.isEmpty() && recent.stream().allMatch(sent -> sent.kind() == Kind.ANSWERED);
  }

  /**
   * The operation's beginning, and the last reply or request between the client and each server.
   */
  public List<Integer> evidence() {
    Map<Integer, Integer> lastByNode = new HashMap<>(Map.of(call.peer(), call.id()));
    for (CallOutcome sent : requests) {
      TraceEvent last = sent.reply() == null ? sent.request() : sent.reply();
      lastByNode.put(sent.request().to(), last.id());
    }
    return lastByNode.values().stream().sorted().toList();
  }
}
