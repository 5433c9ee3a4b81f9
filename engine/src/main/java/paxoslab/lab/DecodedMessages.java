package paxoslab.lab;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Deliver;
import paxoslab.trace.TraceEvent.DeliverReply;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.TraceEvent.Timeout;
import paxoslab.trace.TraceEvent.Timer;
import paxoslab.wire.Decoder;
import paxoslab.wire.LabReply;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Value;

/** Decodes a run's messages into the lab's own records. Paxos messages need no decoding. */
final class DecodedMessages {
  private record Decoded(Value.Struct body, Object record) {}

  private final RunIndex run;
  private final Decoder decoder;
  private final Set<String> types;
  private final int nodes;

  /** By a request's type name in the trace: whether any invariant checks that type. */
  private final Map<String, Boolean> wanted = new HashMap<>();

  /** By the position of its Send or Reply in the run. */
  private final List<@Nullable Object> records = new ArrayList<>();

  /** A cache by link, because most messages are heartbeats or replies that equal the last one. */
  private final @Nullable Decoded[] latest;

  /** By link: the latest request since the sender's last restart. */
  private final @Nullable Object[] requests;

  /**
   * Creates the decoder for one run.
   *
   * @param types the simple names of the request types that invariants check
   */
  DecodedMessages(RunIndex run, Decoder decoder, Set<String> types, int nodes) {
    this.types = types;
    this.requests = new Object[nodes * nodes];
    this.run = run;
    this.decoder = decoder;
    this.nodes = nodes;
    this.latest = new Decoded[nodes * nodes];
  }

  private static String type(Send send) {
    return send.msg() instanceof LabRequest lab
        ? lab.body().type()
        : send.msg().getClass().getName();
  }

  boolean isWanted(Send send) {
    if (send.msg() instanceof LabRequest lab && lab.own()) {
      return false;
    }
    String type = type(send);
    Boolean known = wanted.get(type);
    if (known == null) {
      known = types.contains(Value.shortType(type));
      wanted.put(type, known);
    }
    return known;
  }

  /** True if a message of another protocol woke the node that sends this one. */
  boolean reactsToBase(TraceEvent message) {
    for (int id = message.id(); id >= 0; id--) {
      TraceEvent event = run.event(id).filter(it -> it.peer() == message.peer()).orElse(null);
      if (event instanceof Deliver || event instanceof DeliverReply) {
        return event.t() == message.t() && !api(event).equals(api(message));
      } else if (event instanceof Timer || event instanceof Timeout) {
        return false;
      }
    }
    return false;
  }

  /** The package of a message's request. */
  private String api(TraceEvent message) {
    String type = type(run.request(message).orElseThrow());
    return type.substring(0, type.lastIndexOf('.') + 1);
  }

  /** Whether a request equals the previous one on its link. Call once per request, in order. */
  boolean repeats(Send send, Object request) {
    int link = send.from() * nodes + send.to();
    Object before = requests[link];
    requests[link] = request;
    return request == before || request.equals(before);
  }

  void restarted(int node) {
    Arrays.fill(requests, node * nodes, (node + 1) * nodes, null);
  }

  Object of(Send send) {
    return send.msg() instanceof LabRequest request
        ? record(send, request.body(), send.from() * nodes + send.to())
        : send.msg();
  }

  Object of(Reply reply) {
    return reply.msg() instanceof LabReply answer
        ? record(reply, answer.body(), reply.from() * nodes + reply.to())
        : reply.msg();
  }

  private Object record(TraceEvent sent, Value.Struct body, int link) {
    int place = run.atOrBefore(sent.id());
    while (records.size() <= place) {
      records.add(null);
    }
    Object known = records.get(place);
    if (known != null) {
      return known;
    }
    Decoded decoded = latest[link];
    if (decoded == null || !decoded.body.equals(body)) {
      decoded = new Decoded(body, decoder.record(body));
      latest[link] = decoded;
    }
    records.set(place, decoded.record);
    return decoded.record;
  }
}
