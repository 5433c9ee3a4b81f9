package paxoslab.diagnose;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import paxoslab.api.ChooseArgs;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Done;
import paxoslab.trace.TraceEvent.PeerCall;
import paxoslab.trace.TraceEvent.Start;

/**
 * What a trace shows of a server's Paxos log. The only sign that the server has applied an instance
 * is its call of {@code done}.
 *
 * @param learned by instance, the event at which its peer first receives or reports the decision
 * @param starts by instance, its first call of start
 * @param dones its calls of done, in order
 */
public record ServerLog(
    NavigableMap<Integer, TraceEvent> learned,
    NavigableMap<Integer, Start> starts,
    List<Done> dones) {
  private static final int MAX_RANGES = 4;
  private static final int MAX_DONES = 3;

  /** Reads the events before {@code end}. Only the calls of the server's own code count. */
  public static ServerLog of(int server, TraceIndex run, int end) {
    ServerLog log = new ServerLog(new TreeMap<>(), new TreeMap<>(), new ArrayList<>());
    for (TraceEvent event :
        run.eventsWithoutTimers(server).takeWhile(next -> next.id() < end).toList()) {
      if (event instanceof TraceEvent.Deliver
          && run.request(event).map(TraceEvent.Send::msg).orElse(null)
              instanceof ChooseArgs choose) {
        log.learned.putIfAbsent(choose.seq(), event);
      } else if (event instanceof TraceEvent.StatusIs status && status.isChosen()) {
        log.learned.putIfAbsent(status.seq(), event);
      } else if (event instanceof PeerCall call && call.seq() >= 0 && call.at() != null) {
        switch (call) {
          case Start start -> log.starts.putIfAbsent(start.seq(), start);
          case Done done -> log.dones.add(done);
        }
      }
    }
    return log;
  }

  /** The lowest instance that no call of done covers. */
  public int firstNotDone() {
    return dones.stream().mapToInt(Done::seq).max().orElse(-1) + 1;
  }

  /** Such as {@code knows instances 0 to 4 and 6, and has called done(3), done(4)}. */
  String describe() {
    List<String> ranges = new ArrayList<>();
    for (Integer first = learned.ceilingKey(0); first != null; ) {
      int last = first;
      while (last < Integer.MAX_VALUE && learned.containsKey(last + 1)) {
        last++;
      }
      ranges.add(first == last ? String.valueOf(first) : first + " to " + last);
      first = learned.higherKey(last);
    }
    if (ranges.size() > MAX_RANGES) {
      ranges.subList(1, ranges.size() - MAX_RANGES + 2).clear();
      ranges.add(1, "…");
    }
    String known =
        ranges.isEmpty()
            ? "knows no decision"
            : "knows instance" + (learned.size() == 1 ? " " : "s ") + String.join(", ", ranges);
    if (dones.isEmpty()) {
      return known + "; has never called done";
    }
    List<String> calls =
        dones.subList(Math.max(0, dones.size() - MAX_DONES), dones.size()).stream()
            .map(call -> "done(" + call.seq() + ")")
            .toList();
    return "%s; called %s%s (event %d)"
        .formatted(
            known,
            dones.size() > MAX_DONES ? "…, " : "",
            String.join(", ", calls),
            dones.getLast().id());
  }
}
