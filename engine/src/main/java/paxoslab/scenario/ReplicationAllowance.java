package paxoslab.scenario;

import java.util.Arrays;
import java.util.List;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent;

/**
 * Counts the events that are exempt from a run's limits because replication caused them. Some labs
 * replicate their servers with the consensus protocol of another lab, their <em>base</em>, which
 * takes about a hundred events for each command.
 *
 * <p>Events within a replica group are exempt only up to a rate, because a trace doesn't say whose
 * code set a timer, and a student's own base may flood the run. The rate is well above what a group
 * needs when it decides entries continuously.
 */
final class ReplicationAllowance {
  static final int EVENTS_PER_SERVER_SECOND = 2_000;

  /** The most exempt events in one run, because all events must fit into memory. */
  static final int MAX_EVENTS = 1_000_000;

  private static final long SECOND_MICROS = 1_000_000;

  /** By node: its group, or NONE. */
  private final int[] groupOf;

  private final long maxPerSecond;
  private long currentSecond;
  private int exemptThisSecond;
  private int exemptEvents;

  ReplicationAllowance(Header header) {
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
    maxPerSecond = servers * EVENTS_PER_SERVER_SECOND;
  }

  /** The number of exempt events so far. */
  int exemptEvents() {
    return exemptEvents;
  }

  void on(TraceEvent event) {
    if (event.t() / SECOND_MICROS > currentSecond) {
      currentSecond = event.t() / SECOND_MICROS;
      exemptThisSecond = 0;
    }
    if (exemptThisSecond < maxPerSecond && exemptEvents < MAX_EVENTS && isWithinGroup(event)) {
      exemptThisSecond++;
      exemptEvents++;
    }
  }

  private boolean isWithinGroup(TraceEvent event) {
    if (event instanceof TraceEvent.Send send) {
      return inSameGroup(send.from(), send.to());
    } else if (event instanceof TraceEvent.Deliver arrival) {
      return inSameGroup(arrival.from(), arrival.to());
    } else if (event instanceof TraceEvent.Reply reply) {
      return inSameGroup(reply.from(), reply.to());
    } else if (event instanceof TraceEvent.DeliverReply arrival) {
      return inSameGroup(arrival.from(), arrival.to());
    } else if (event instanceof TraceEvent.Log) {
      return false; // No limit on events counts output.
    }
    // A dropped or duplicated message names no node, and most messages are the base's.
    return event.peer() == TraceEvent.NONE || groupOf[event.peer()] != TraceEvent.NONE;
  }

  private boolean inSameGroup(int node, int other) {
    return groupOf[node] != TraceEvent.NONE && groupOf[node] == groupOf[other];
  }
}
