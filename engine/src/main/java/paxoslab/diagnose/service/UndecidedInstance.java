package paxoslab.diagnose.service;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import paxoslab.api.ChooseArgs;
import paxoslab.diagnose.Names;
import paxoslab.diagnose.TraceIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Call;
import paxoslab.trace.TraceEvent.Result;
import paxoslab.trace.VirtualTime;

/**
 * The Paxos instance that blocks a store's server. It is the first instance above the server's
 * highest {@code done} call whose decision the server's peer doesn't know. The server can't apply
 * any later instance either.
 *
 * @param text a description for the report, without a final full stop
 * @param evidence the calls that the text names, and the event at which the server learned the next
 *     higher instance
 */
public record UndecidedInstance(int seq, String text, List<TraceEvent> evidence) {
  /** Finds and describes the instance that blocks this server at the end of a run. */
  public static UndecidedInstance find(int server, TraceIndex run) {
    // All four maps are keyed by instance.
    TreeMap<Integer, TraceEvent> learned = new TreeMap<>();
    TreeMap<Integer, TraceEvent> dones = new TreeMap<>();
    TreeMap<Integer, TraceEvent> starts = new TreeMap<>();
    Map<Integer, Integer> otherPeerThatKnows = new HashMap<>();
    for (TraceEvent event : run.eventsBefore(Integer.MAX_VALUE, TraceEvent.class).toList()) {
      int decided = instanceLearnedAt(event, run);
      if (decided != TraceEvent.NONE && event.peer() == server) {
        learned.putIfAbsent(decided, event);
      } else if (decided != TraceEvent.NONE) {
        otherPeerThatKnows.putIfAbsent(decided, event.peer());
      } else if (event instanceof Call call && call.peer() == server && call.seq() >= 0) {
        (call.op().equals("done") ? dones : starts).putIfAbsent(call.seq(), call);
      }
    }
    int seq = dones.isEmpty() ? 0 : dones.lastKey() + 1;
    while (learned.containsKey(seq)) {
      seq++;
    }
    List<TraceEvent> evidence = new ArrayList<>();
    String text = "%s's first undecided instance is %d, which it ".formatted(run.name(server), seq);
    TraceEvent start = starts.get(seq);
    if (start == null) {
      text += "has not started";
    } else {
      text += "started at " + VirtualTime.format(start.t());
      evidence.add(start);
    }
    if (otherPeerThatKnows.containsKey(seq)) {
      text += " and %s knows as chosen".formatted(run.name(otherPeerThatKnows.get(seq)));
    }
    if (learned.higherKey(seq) != null) {
      text += "; that is a hole, because it knows later ones up to " + learned.lastKey();
      evidence.add(learned.higherEntry(seq).getValue());
    }
    List<String> highestCalls = new ArrayList<>();
    for (TreeMap<Integer, TraceEvent> calls : List.of(starts, dones)) {
      if (!calls.isEmpty() && calls.lastEntry().getValue() instanceof Call call) {
        highestCalls.add(
            "%s(%d) at %s".formatted(call.op(), call.seq(), VirtualTime.format(call.t())));
        evidence.add(call);
      }
    }
    text += highestCalls.isEmpty() ? "" : ". It got as far as " + Names.joinWithAnd(highestCalls);
    return new UndecidedInstance(seq, text, evidence);
  }

  /** The instance whose decision a node receives or reports at this event, or NONE. */
  private static int instanceLearnedAt(TraceEvent event, TraceIndex run) {
    if (event instanceof TraceEvent.Deliver
        && run.request(event).orElseThrow().msg() instanceof ChooseArgs choose) {
      return choose.seq();
    }
    return event instanceof Result status && status.isChosen() ? status.seq() : TraceEvent.NONE;
  }
}
