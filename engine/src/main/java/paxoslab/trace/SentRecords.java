package paxoslab.trace;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import paxoslab.wire.Decoder;
import paxoslab.wire.LabReply;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Value;

/**
 * Searches the requests or replies of one type that were sent in a run of a lab other than Paxos.
 * Each search first decodes the messages that are new since the previous one.
 */
public final class SentRecords<M extends Record> {
  private final List<TraceEvent> events;
  private final Class<M> type;
  private final Decoder decoder;

  /**
   * The decoded messages, in order. A message that equals the previous one, as heartbeats do, is
   * left out.
   */
  private final List<M> records = new ArrayList<>();

  private Value.@Nullable Struct lastBody;
  private int processedEvents;

  /** Follows a run as it grows. */
  public SentRecords(List<TraceEvent> events, Class<M> type) {
    this.events = events;
    this.type = type;
    this.decoder = new Decoder(type.getClassLoader());
  }

  /** The latest message that matches the predicate. */
  public Optional<M> latest(Predicate<M> predicate) {
    for (; processedEvents < events.size(); processedEvents++) {
      Value.Struct body = body(events.get(processedEvents));
      if (body != null && body.type().equals(type.getName()) && !body.equals(lastBody)) {
        records.add(type.cast(decoder.toRecord(body)));
        lastBody = body;
      }
    }
    for (int i = records.size() - 1; i >= 0; i--) {
      if (predicate.test(records.get(i))) {
        return Optional.of(records.get(i));
      }
    }
    return Optional.empty();
  }

  /** The lab's request or reply that an event sends; null for any other event. */
  public static Value.@Nullable Struct body(TraceEvent event) {
    if (event instanceof TraceEvent.Send send && send.msg() instanceof LabRequest request) {
      return request.body();
    }
    return event instanceof TraceEvent.Reply reply && reply.msg() instanceof LabReply labReply
        ? labReply.body()
        : null;
  }
}
