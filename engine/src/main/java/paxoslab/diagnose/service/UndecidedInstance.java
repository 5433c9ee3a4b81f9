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
 * The first instance after a server's last call of done whose decision its Paxos peer lacks. The
 * server can apply nothing from there on.
 *
 * @param text a sentence without a full stop
 * @param evidence the calls that the text names, and the next decision that it has
 */
public record UndecidedInstance(int seq, String text, List<TraceEvent> evidence) {
  public static UndecidedInstance at(int server, TraceIndex run) {
    TreeMap<Integer, TraceEvent> learned = new TreeMap<>();
    TreeMap<Integer, TraceEvent> dones = new TreeMap<>();
    TreeMap<Integer, TraceEvent> starts = new TreeMap<>();
    Map<Integer, Integer> deciders = new HashMap<>();
    for (TraceEvent event : run.before(Integer.MAX_VALUE, TraceEvent.class).toList()) {
      int decided = decidedAt(event, run);
      if (decided != TraceEvent.NONE && event.peer() == server) {
        learned.putIfAbsent(decided, event);
      } else if (decided != TraceEvent.NONE) {
        deciders.putIfAbsent(decided, event.peer());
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
      text += "started at " + VirtualTime.of(start.t());
      evidence.add(start);
    }
    if (deciders.containsKey(seq)) {
      text += " and %s knows as chosen".formatted(run.name(deciders.get(seq)));
    }
    if (learned.higherKey(seq) != null) {
      text += "; that is a hole, because it knows later ones up to " + learned.lastKey();
      evidence.add(learned.higherEntry(seq).getValue());
    }
    List<String> highest = new ArrayList<>();
    for (TreeMap<Integer, TraceEvent> calls : List.of(starts, dones)) {
      if (!calls.isEmpty() && calls.lastEntry().getValue() instanceof Call call) {
        highest.add("%s(%d) at %s".formatted(call.op(), call.seq(), VirtualTime.of(call.t())));
        evidence.add(call);
      }
    }
    text += highest.isEmpty() ? "" : ". It got as far as " + Names.listed(highest);
    return new UndecidedInstance(seq, text, evidence);
  }

  /** The instance whose decision the event's node has from then on, or NONE. */
  private static int decidedAt(TraceEvent event, TraceIndex run) {
    if (event instanceof TraceEvent.Deliver
        && run.request(event).orElseThrow().msg() instanceof ChooseArgs choose) {
      return choose.seq();
    }
    return event instanceof Result status && status.isChosen() ? status.seq() : TraceEvent.NONE;
  }
}
