package paxoslab.localize;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import paxoslab.host.WaitingTask;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.TraceEvent.Timer;
import paxoslab.trace.VirtualTime;

/** The action that the busiest node of a run repeats: sending, or just waking up. */
final class BusiestNode {
  final int node;
  private int sent;

  private int woken;
  private @Nullable String sentAt;
  private int lastSend = TraceEvent.NONE;
  private int lastTimer = TraceEvent.NONE;

  private BusiestNode(int node) {
    this.node = node;
  }

  /** The node of these events that did most; node 0 if none did anything. */
  static BusiestNode in(List<TraceEvent> events) {
    Map<Integer, BusiestNode> nodes = new TreeMap<>();
    for (TraceEvent event : events) {
      if (event instanceof Send send) {
        BusiestNode sender = nodes.computeIfAbsent(send.from(), BusiestNode::new);
        sender.sent++;
        sender.sentAt = send.at();
        sender.lastSend = send.id();
      } else if (event instanceof Timer timer) {
        BusiestNode sleeper = nodes.computeIfAbsent(timer.peer(), BusiestNode::new);
        sleeper.woken++;
        sleeper.lastTimer = timer.id();
      }
    }
    return nodes.values().stream()
        .max(Comparator.<BusiestNode>comparingInt(BusiestNode::deeds).thenComparing(c -> -c.node))
        .orElseGet(() -> new BusiestNode(0));
  }

  /** The same node with its actions in these events. */
  BusiestNode over(List<TraceEvent> events) {
    return in(events.stream().filter(event -> event.peer() == node).toList());
  }

  private int deeds() {
    return sent + woken;
  }

  /** True if messages fill the run: a node that sleeps between them wakes as often. */
  boolean sends() {
    return 4 * sent >= woken;
  }

  /** The event of the latest such action; the given one if the node did neither. */
  int latestOr(int event) {
    return deeds() == 0 ? event : sends() ? lastSend : lastTimer;
  }

  /**
   * The line of the latest such action; null if it isn't known.
   *
   * @param waiting the node's tasks that wait: waking up has no line, but going to sleep has
   */
  @Nullable String at(List<WaitingTask> waiting) {
    return sends()
        ? sentAt
        : waiting.stream()
            .filter(task -> !task.plain() && task.at() != null)
            .max(Comparator.comparingLong(WaitingTask::sinceMicros))
            .map(WaitingTask::at)
            .orElse(null);
  }

  /** The repeated action, as a clause. */
  String action(String name) {
    return sends()
        ? String.format(Locale.ROOT, "%s sent %,d requests", name, sent)
        : String.format(Locale.ROOT, "%s's timers fired %,d times", name, woken);
  }

  /** The fault, in one sentence. */
  String text(String name, int events, long micros) {
    String limit = "%s, and the simulator ended the run at its limit, after %,d events in %s";
    return String.format(Locale.ROOT, limit, action(name), events, VirtualTime.of(micros));
  }
}
