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
import paxoslab.wire.Location;

/**
 * The node that contributes most to a run with too many events. It counts the node's two kinds of
 * action, sent requests and fired timers, so that the report can name the dominant one.
 */
final class BusiestNode {
  /** A node with up to this many timers per request is mainly sending, and sleeps in between. */
  private static final int MAX_TIMERS_PER_SEND = 4;

  final int node;
  private int sendCount;
  private int timerCount;
  private @Nullable Location lastSendLine;
  private int lastSend = TraceEvent.NONE;
  private int lastTimer = TraceEvent.NONE;

  private BusiestNode(int node) {
    this.node = node;
  }

  /** The node with the most actions in these events; node 0 if there are none. */
  static BusiestNode find(List<TraceEvent> events) {
    Map<Integer, BusiestNode> nodes = new TreeMap<>();
    for (TraceEvent event : events) {
      if (event instanceof Send send) {
        BusiestNode sender = nodes.computeIfAbsent(send.from(), BusiestNode::new);
        sender.sendCount++;
        sender.lastSendLine = send.at();
        sender.lastSend = send.id();
      } else if (event instanceof Timer timer) {
        BusiestNode sleeper = nodes.computeIfAbsent(timer.peer(), BusiestNode::new);
        sleeper.timerCount++;
        sleeper.lastTimer = timer.id();
      }
    }
    return nodes.values().stream()
        .max(
            Comparator.<BusiestNode>comparingInt(BusiestNode::actions)
                .thenComparing(candidate -> -candidate.node))
        .orElseGet(() -> new BusiestNode(0));
  }

  /** Counts the same node's actions in other events. */
  BusiestNode recountIn(List<TraceEvent> events) {
    return find(events.stream().filter(event -> event.peer() == node).toList());
  }

  private int actions() {
    return sendCount + timerCount;
  }

  /** True if the dominant action is sending, and false if it is waking from timers. */
  boolean mostlySends() {
    return MAX_TIMERS_PER_SEND * sendCount >= timerCount;
  }

  /**
   * The id of the latest event of the dominant action, or the given id if the node had no action.
   */
  int latestActionOr(int event) {
    if (actions() == 0) {
      return event;
    }
    return mostlySends() ? lastSend : lastTimer;
  }

  /**
   * The line of the student's code that last took the dominant action; null if it isn't known.
   *
   * @param waiting the node's waiting tasks; a timer has no line, but the sleep that set it does
   */
  @Nullable Location latestActionLine(List<WaitingTask> waiting) {
    return mostlySends()
        ? lastSendLine
        : waiting.stream()
            .filter(task -> !task.plain() && task.at() != null)
            .max(Comparator.comparingLong(WaitingTask::sinceMicros))
            .map(WaitingTask::at)
            .orElse(null);
  }

  /** The repeated action, as a clause. */
  String describeAction(String name) {
    return mostlySends()
        ? String.format(Locale.ROOT, "%s sent %,d requests", name, sendCount)
        : String.format(Locale.ROOT, "%s's timers fired %,d times", name, timerCount);
  }

  /** The violation's sentence. */
  String text(String name, int events, long micros) {
    String template = "%s, and the simulator ended the run at its limit, after %,d events in %s";
    return String.format(
        Locale.ROOT, template, describeAction(name), events, VirtualTime.format(micros));
  }
}
