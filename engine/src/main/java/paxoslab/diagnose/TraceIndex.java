package paxoslab.diagnose;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import paxoslab.topology.FaultHistory;
import paxoslab.trace.Header;
import paxoslab.trace.NetworkCut;
import paxoslab.trace.RunIndex;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.util.Phrases;

/** The account of a run with the names of those who take part. */
public final class TraceIndex extends RunIndex {
  private static final int MAX_LISTED_CLIENTS = 4;

  final Header header;
  private final Trace trace;
  private @Nullable ReplicatedCommands commands;
  private @Nullable FaultHistory faults;

  /** Looks into this trace, whose events' ids rise. */
  public TraceIndex(Trace trace) {
    super(trace.events());
    header = trace.header();
    this.trace = trace;
  }

  /** The number of nodes that aren't clients. */
  public int servers() {
    return header.peers();
  }

  /** The id of the last event, or NONE. */
  int lastEvent() {
    List<TraceEvent> events = trace.events();
    return events.isEmpty() ? TraceEvent.NONE : events.get(events.size() - 1).id();
  }

  ReplicatedCommands commands() {
    if (commands == null) {
      commands = new ReplicatedCommands(trace);
    }
    return commands;
  }

  /** The faults of the events that the trace has when this is first called. */
  public FaultHistory faults() {
    if (faults == null) {
      faults = new FaultHistory(trace.events(), header.peers());
    }
    return faults;
  }

  /** A node's name; its number where the trace names none. */
  public String name(int node) {
    return node >= 0 && node < header.nodes().size() ? header.nodes().get(node).name() : "p" + node;
  }

  /** The nodes of a cut by name, such as {@code p0 p2 | p1} or {@code p0 > p1}. */
  public String groups(NetworkCut cut) {
    if (cut instanceof NetworkCut.OneWay link) {
      return name(link.from()) + " > " + name(link.to());
    } else if (cut instanceof NetworkCut.Unknown unknown) {
      return unknown.text();
    }
    return cut.groups().stream()
        .map(group -> group.stream().map(this::name).collect(Collectors.joining(" ")))
        .collect(Collectors.joining(" | "));
  }

  /** A partition in words, with the nodes that it doesn't name: the network has rules for them. */
  String partition(NetworkCut cut) {
    if (cut instanceof NetworkCut.OneWay link) {
      return name(link.from()) + " can no longer reach " + name(link.to());
    }
    List<Integer> servers = new ArrayList<>();
    List<String> free = new ArrayList<>();
    for (int node = 0; node < header.nodes().size(); node++) {
      if (header.nodes().get(node).isPeer()) {
        servers.add(node);
      } else if (cut.groupOf(node) < 0) {
        free.add(name(node));
      }
    }
    String unaffected =
        free.size() > MAX_LISTED_CLIENTS
            ? "the other " + free.size() + " clients"
            : Phrases.joinWithAnd(free);
    String except = free.isEmpty() ? "" : ", except for " + unaffected;
    NetworkCut all =
        cut instanceof NetworkCut.Sides sides ? sides.withIsolatedServers(servers) : cut;
    return "the network is partitioned: " + groups(all) + except;
  }
}
