package paxoslab.trace;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import paxoslab.wire.LabReply;
import paxoslab.wire.LabRequest;

/**
 * Exports a trace for ShiViz, the visualizer of distributed executions by Beschastnikh and others
 * ("Visualizing Distributed System Executions", TOSEM 2020). The first line is the regular
 * expression that ShiViz parses the log with, the second is empty (one execution), then each event
 * is two lines: host and vector clock, and id, virtual time in microseconds and text.
 *
 * <p>Events of the network and the scenario stand at a host of their own, {@value #NETWORK}.
 */
public final class ShivizLog {
  /** The regular expression in the log's first line. */
  public static final String PATTERN =
      "(?<host>\\S+) (?<clock>\\{.*\\})\\n(?<id>\\d+) (?<time>\\d+) (?<event>.*)";

  /** The host of events that are no peer's. */
  public static final String NETWORK = "network";

  private final List<Header.Node> nodes;
  private final Appendable out;
  private final int[][] clocks;
  private final Map<Integer, int[]> messages = new HashMap<>();

  private ShivizLog(List<Header.Node> nodes, Appendable out) {
    this.nodes = nodes;
    this.out = out;
    this.clocks = new int[nodes.size() + 1][nodes.size() + 1];
  }

  public static void write(Trace trace, Appendable out) throws IOException {
    ShivizLog log = new ShivizLog(trace.header().nodes(), out);
    out.append(PATTERN).append("\n\n");
    for (TraceEvent event : trace.events()) {
      log.event(event);
    }
  }

  private void event(TraceEvent event) throws IOException {
    int host = event.peer() == TraceEvent.NONE ? nodes.size() : event.peer();
    int[] clock = clocks[host];
    // A timeout is about a message too, but one that hasn't come.
    int[] seen = event instanceof TraceEvent.Timeout ? null : messages.get(event.send());
    if (seen != null) {
      for (int i = 0; i < clock.length; i++) {
        clock[i] = Math.max(clock[i], seen[i]);
      }
    }
    clock[host]++;
    if (event instanceof TraceEvent.Send || event instanceof TraceEvent.Reply) {
      messages.put(event.id(), clock.clone());
    }
    out.append(hostName(host)).append(' ').append(clockText(clock)).append('\n');
    out.append(event.id() + " " + event.t() + " " + oneLine(text(event))).append('\n');
  }

  private String text(TraceEvent event) {
    if (event instanceof TraceEvent.Call e) {
      String about = String.valueOf(e.isStores() ? e.key() : e.seq());
      String value = e.value() == null ? "" : e.value().toString();
      return e.op() + "(" + about + (about.isEmpty() || value.isEmpty() ? "" : ", ") + value + ")";
    } else if (event instanceof TraceEvent.Result e) {
      return result(e);
    }
    boolean isOver = event instanceof TraceEvent.Deaf deaf && !deaf.deaf();
    return (isOver ? "not " : "") + RecordType.of(event).name() + detail(event);
  }

  private static String result(TraceEvent.Result e) {
    if (e.isStores()) {
      return e.op() + " is complete" + (e.value() == null ? "" : ": " + e.value());
    } else if (!e.op().equals("status")) {
      return e.op() + "() is " + e.number();
    }
    return "status(" + e.seq() + ") is " + e.fate() + (e.value() == null ? "" : " " + e.value());
  }

  private String detail(TraceEvent event) {
    if (event instanceof TraceEvent.Send e) {
      return " to " + hostName(e.to()) + ": " + words(e.msg());
    } else if (event instanceof TraceEvent.Deliver e) {
      return " from " + hostName(e.from());
    } else if (event instanceof TraceEvent.Reply e) {
      return " to " + hostName(e.to()) + ": " + words(e.msg());
    } else if (event instanceof TraceEvent.DeliverReply e) {
      return " from " + hostName(e.from());
    } else if (event instanceof TraceEvent.Drop e) {
      return " of " + e.send() + ": " + JsonValue.jsonName(e.why());
    } else if (event instanceof TraceEvent.Duplicate e) {
      return " of " + e.send();
    } else if (event instanceof TraceEvent.Log e) {
      return ": " + e.text();
    } else if (event instanceof TraceEvent.Note e) {
      return ": " + e.shown();
    } else if (event instanceof TraceEvent.Partition e) {
      return " " + e.groups();
    }
    return "";
  }

  private static String words(Object message) {
    return message instanceof LabRequest request
        ? request.body().toString()
        : message instanceof LabReply reply ? reply.body().toString() : message.toString();
  }

  private String hostName(int host) {
    return host == nodes.size() ? NETWORK : nodes.get(host).name().replaceAll("\\s", "_");
  }

  private String clockText(int[] clock) {
    StringBuilder text = new StringBuilder("{");
    for (int i = 0; i < clock.length; i++) {
      if (clock[i] > 0) {
        JsonText.append(JsonText.next(text), hostName(i)).append(':').append(clock[i]);
      }
    }
    return text.append('}').toString();
  }

  private static String oneLine(String text) {
    return text.replaceAll("\\R", " ");
  }
}
