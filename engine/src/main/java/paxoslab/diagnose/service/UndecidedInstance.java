package paxoslab.diagnose.service;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import paxoslab.api.ChooseArgs;
import paxoslab.diagnose.TraceIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Call;
import paxoslab.trace.TraceEvent.Result;
import paxoslab.trace.VirtualTime;
import paxoslab.wire.Messages;

/**
 * The Paxos instance that blocks a store's server. It is the first instance above the server's
 * highest {@code done} call whose decision the server's peer doesn't know. The server can't apply
 * any later instance either.
 *
 * @param text a description for the report, without a final full stop
 * @param evidence the start of the instance, and the first later instance that the server knows
 */
public record UndecidedInstance(int seq, String text, List<TraceEvent> evidence) {
  /**
   * Finds the instance that a server has long been waiting for: it started that instance, or knows
   * later decisions. Empty for a server whose own code doesn't call a Paxos peer.
   */
  public static Optional<UndecidedInstance> awaitedBy(int server, TraceIndex run, long nowMicros) {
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
      } else if (event instanceof Call call
          && call.peer() == server
          && call.seq() >= 0
          && call.at() != null) {
        (call.op().equals("done") ? dones : starts).putIfAbsent(call.seq(), call);
      }
    }
    int seq = dones.isEmpty() ? 0 : dones.lastKey() + 1;
    while (learned.containsKey(seq)) {
      seq++;
    }
    TraceEvent start = starts.get(seq);
    Map.Entry<Integer, TraceEvent> later = learned.higherEntry(seq);
    List<TraceEvent> evidence = new ArrayList<>();
    String name = run.name(server);
    String text;
    if (start != null) {
      evidence.add(start);
      text =
          "%s started instance %d at %s, and still lacks its decision"
              .formatted(name, seq, VirtualTime.format(start.t()));
    } else {
      text = "%s lacks the decision of instance %d, and has not started it".formatted(name, seq);
    }
    if (later != null) {
      evidence.add(later.getValue());
      text += ". That is a hole, because it knows instance " + later.getKey();
    }
    if (otherPeerThatKnows.containsKey(seq)) {
      text +=
          ". %s had learned the missing decision".formatted(run.name(otherPeerThatKnows.get(seq)));
    }
    boolean callsPaxos = !starts.isEmpty() || !dones.isEmpty();
    boolean isAwaited =
        evidence.stream().anyMatch(event -> VirtualTime.isLongAgo(event.t(), nowMicros));
    return callsPaxos && isAwaited
        ? Optional.of(new UndecidedInstance(seq, text, evidence))
        : Optional.empty();
  }

  /** True for a prepare or accept for this instance from the student's code. */
  public boolean isProposal(TraceEvent.Send send) {
    return send.at() != null && Messages.ballot(send.msg()) >= 0 && Messages.seq(send.msg()) == seq;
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
