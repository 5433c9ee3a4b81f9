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

/** Counts the action that a run's busiest node repeats: sending requests, or waking from timers. */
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

  /** The node with the most actions in these events; node 0 if there are none. */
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
        .max(Comparator.<BusiestNode>comparingInt(BusiestNode::actions).thenComparing(c -> -c.node))
        .orElseGet(() -> new BusiestNode(0));
  }

  /** Counts the same node's actions in other events. */
  BusiestNode over(List<TraceEvent> events) {
    return in(events.stream().filter(event -> event.peer() == node).toList());
  }

  private int actions() {
    return sent + woken;
  }

  /** True if sends dominate, allowing for a node that also sleeps between them. */
  boolean sends() {
    return 4 * sent >= woken;
  }

  /** The event of the latest such action, or the given event if the node did neither. */
  int latestOr(int event) {
    if (actions() == 0) {
      return event;
    }
    return sends() ? lastSend : lastTimer;
  }

  /**
   * The line of the latest such action; null if it isn't known.
   *
   * @param waiting the node's waiting tasks; a timer has no line, but the sleep that set it does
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

  /** The violation's sentence. */
  String text(String name, int events, long micros) {
    String limit = "%s, and the simulator ended the run at its limit, after %,d events in %s";
    return String.format(Locale.ROOT, limit, action(name), events, VirtualTime.of(micros));
  }
}
