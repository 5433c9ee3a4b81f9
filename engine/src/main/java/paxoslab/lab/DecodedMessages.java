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

/**
 * Decodes a run's messages into the lab's own records, for its invariants. A trace holds them as
 * generic {@link Value}s, except for Paxos messages, which need no decoding.
 *
 * <p>A <i>link</i> is a pair of sender and receiver, numbered {@code sender * nodeCount +
 * receiver}.
 */
final class DecodedMessages {
  private record Decoded(Value.Struct body, Object record) {}

  private final RunIndex run;
  private final Decoder decoder;
  private final Set<String> checkedTypes;
  private final int nodeCount;

  /** By a request's type name in the trace: whether any invariant checks that type. */
  private final Map<String, Boolean> isCheckedByType = new HashMap<>();

  /** The decoded messages, by the id of their Send or Reply event. */
  private final List<@Nullable Object> records = new ArrayList<>();

  /** A cache by link, because most messages are heartbeats or replies that equal the last one. */
  private final @Nullable Decoded[] lastDecoded;

  /** By link: the latest request since the sender's last restart. */
  private final @Nullable Object[] lastRequests;

  /**
   * Creates the decoder for one run.
   *
   * @param checkedTypes the simple names of the request types that invariants check
   */
  DecodedMessages(RunIndex run, Decoder decoder, Set<String> checkedTypes, int nodeCount) {
    this.checkedTypes = checkedTypes;
    this.lastRequests = new Object[nodeCount * nodeCount];
    this.run = run;
    this.decoder = decoder;
    this.nodeCount = nodeCount;
    this.lastDecoded = new Decoded[nodeCount * nodeCount];
  }

  private static String typeName(Send send) {
    return send.msg() instanceof LabRequest lab
        ? lab.body().type()
        : send.msg().getClass().getName();
  }

  /**
   * Whether an invariant checks this request's type. None checks a type that a student declared.
   */
  boolean isChecked(Send send) {
    if (send.msg() instanceof LabRequest lab && lab.own()) {
      return false;
    }
    String type = typeName(send);
    Boolean cached = isCheckedByType.get(type);
    if (cached == null) {
      cached = checkedTypes.contains(Value.shortType(type));
      isCheckedByType.put(type, cached);
    }
    return cached;
  }

  /** True if a message of another protocol woke the node that sends this one. */
  boolean reactsToBase(TraceEvent message) {
    for (int id = message.id(); id >= 0; id--) {
      TraceEvent event =
          run.event(id).filter(candidate -> candidate.peer() == message.peer()).orElse(null);
      if (event instanceof Deliver || event instanceof DeliverReply) {
        return event.t() == message.t() && !requestPackage(event).equals(requestPackage(message));
      } else if (event instanceof Timer || event instanceof Timeout) {
        return false;
      }
    }
    return false;
  }

  /** The package of a message's request. */
  private String requestPackage(TraceEvent message) {
    String type = typeName(run.request(message).orElseThrow());
    return type.substring(0, type.lastIndexOf('.') + 1);
  }

  /** Whether a request equals the previous one on its link. Call once per request, in order. */
  boolean repeatsPrevious(Send send, Object request) {
    int link = send.from() * nodeCount + send.to();
    Object previous = lastRequests[link];
    lastRequests[link] = request;
    return request == previous || request.equals(previous);
  }

  void onRestart(int node) {
    Arrays.fill(lastRequests, node * nodeCount, (node + 1) * nodeCount, null);
  }

  Object decode(Send send) {
    return send.msg() instanceof LabRequest request
        ? decodeBody(send, request.body(), send.from() * nodeCount + send.to())
        : send.msg();
  }

  Object decode(Reply reply) {
    return reply.msg() instanceof LabReply labReply
        ? decodeBody(reply, labReply.body(), reply.from() * nodeCount + reply.to())
        : reply.msg();
  }

  private Object decodeBody(TraceEvent sent, Value.Struct body, int link) {
    int id = sent.id();
    while (records.size() <= id) {
      records.add(null);
    }
    Object cached = records.get(id);
    if (cached != null) {
      return cached;
    }
    Decoded decoded = lastDecoded[link];
    if (decoded == null || !decoded.body.equals(body)) {
      decoded = new Decoded(body, decoder.toRecord(body));
      lastDecoded[link] = decoded;
    }
    records.set(id, decoded.record);
    return decoded.record;
  }
}
