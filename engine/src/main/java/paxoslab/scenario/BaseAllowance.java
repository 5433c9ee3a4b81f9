package paxoslab.scenario;

import java.util.Arrays;
import java.util.List;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent;

/**
 * Counts the events that replication costs in a lab on a base, so that they don't count against the
 * student's limits. The provided code and the base need about a hundred events for each command.
 *
 * <p>A trace doesn't say whose code set a timer, and the base may be the student's own and flood
 * the run. So this excuses the events within a group only up to a rate, which is well above what
 * groups need when they decide entries without a pause.
 */
final class BaseAllowance {
  static final int EVENTS_PER_SERVER_SECOND = 2_000;

  /** The most events of one run, which must all fit into memory. */
  static final int MAX_EVENTS = 1_000_000;

  private static final long SECOND_MICROS = 1_000_000;

  /** By node: its group, or NONE. */
  private final int[] groupOf;

  private final long perSecond;
  private long second;
  private int inSecond;
  private int excused;

  BaseAllowance(Header header) {
    List<Header.Group> groups = header.groups();
    groupOf = new int[header.nodes().size()];
    Arrays.fill(groupOf, TraceEvent.NONE);
    long servers = 0;
    for (int group = 0; group < groups.size(); group++) {
      for (int node : groups.get(group).nodes()) {
        groupOf[node] = group;
        servers++;
      }
    }
    perSecond = servers * EVENTS_PER_SERVER_SECOND;
  }

  /** The excused events so far. */
  int excused() {
    return excused;
  }

  void on(TraceEvent event) {
    if (event.t() / SECOND_MICROS > second) {
      second = event.t() / SECOND_MICROS;
      inSecond = 0;
    }
    if (inSecond < perSecond && excused < MAX_EVENTS && isWithinGroup(event)) {
      inSecond++;
      excused++;
    }
  }

  private boolean isWithinGroup(TraceEvent event) {
    if (event instanceof TraceEvent.Send send) {
      return together(send.from(), send.to());
    } else if (event instanceof TraceEvent.Deliver arrival) {
      return together(arrival.from(), arrival.to());
    } else if (event instanceof TraceEvent.Reply reply) {
      return together(reply.from(), reply.to());
    } else if (event instanceof TraceEvent.DeliverReply arrival) {
      return together(arrival.from(), arrival.to());
    } else if (event instanceof TraceEvent.Log) {
      return false; // No limit on events counts output.
    }
    // A dropped or duplicated message names no node, and most messages are the base's.
    return event.peer() == TraceEvent.NONE || groupOf[event.peer()] != TraceEvent.NONE;
  }

  private boolean together(int node, int other) {
    return groupOf[node] != TraceEvent.NONE && groupOf[node] == groupOf[other];
  }
}
