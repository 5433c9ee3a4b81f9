package paxoslab.trace;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import paxoslab.trace.TraceEvent.Deaf;
import paxoslab.trace.TraceEvent.Deliver;
import paxoslab.trace.TraceEvent.DeliverReply;
import paxoslab.trace.TraceEvent.Disk;
import paxoslab.trace.TraceEvent.Done;
import paxoslab.trace.TraceEvent.Drop;
import paxoslab.trace.TraceEvent.Duplicate;
import paxoslab.trace.TraceEvent.Heal;
import paxoslab.trace.TraceEvent.Invoke;
import paxoslab.trace.TraceEvent.Kill;
import paxoslab.trace.TraceEvent.Log;
import paxoslab.trace.TraceEvent.MaxIs;
import paxoslab.trace.TraceEvent.MinIs;
import paxoslab.trace.TraceEvent.Note;
import paxoslab.trace.TraceEvent.Partition;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Restart;
import paxoslab.trace.TraceEvent.Return;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.TraceEvent.Start;
import paxoslab.trace.TraceEvent.StatusIs;
import paxoslab.trace.TraceEvent.Timeout;
import paxoslab.trace.TraceEvent.Timer;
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
    String kind = RecordType.of(event).name();
    return switch (event) {
      case Start e -> "start(" + e.seq() + ", " + e.value() + ")";
      case Done e -> "done(" + e.seq() + ")";
      case Invoke e -> e.op() + "(" + arguments(e) + ")";
      case StatusIs e ->
          "status(" + e.seq() + ") is " + e.fate() + (e.value() == null ? "" : " " + e.value());
      case MinIs e -> "min() is " + e.number();
      case MaxIs e -> "max() is " + e.number();
      case Return e -> e.op() + " is complete" + (e.value() == null ? "" : ": " + e.value());
      case Send e -> kind + " to " + hostName(e.to()) + ": " + words(e.msg());
      case Reply e -> kind + " to " + hostName(e.to()) + ": " + words(e.msg());
      case Deliver e -> kind + " from " + hostName(e.from());
      case DeliverReply e -> kind + " from " + hostName(e.from());
      case Drop e -> kind + " of " + e.send() + ": " + JsonValue.jsonName(e.why());
      case Duplicate e -> kind + " of " + e.send();
      case Log e -> kind + ": " + e.text();
      case Note e -> kind + ": " + e.shown(this::hostName);
      case Partition e -> kind + " " + e.groups();
      case Deaf e -> e.deaf() ? kind : "not " + kind;
      case Timeout _, Timer _, Heal _, Kill _, Restart _, Disk _ -> kind;
    };
  }

  private static String arguments(Invoke call) {
    String value = call.value() == null ? "" : call.value().toString();
    return call.key() + (call.key().isEmpty() || value.isEmpty() ? "" : ", ") + value;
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
