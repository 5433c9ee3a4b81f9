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

/** Decodes a run's requests or replies of one lab message type, as the run's events arrive. */
public final class SentRecords<M extends Record> {
  private final List<TraceEvent> run;
  private final Class<M> type;
  private final Decoder decoder;

  /** A message that repeats the one before, as heartbeats do, is left out. */
  private final List<M> records = new ArrayList<>();

  private Value.@Nullable Struct last;
  private int read;

  /** Follows a run as it grows. */
  public SentRecords(List<TraceEvent> run, Class<M> type) {
    this.run = run;
    this.type = type;
    this.decoder = new Decoder(type.getClassLoader());
  }

  /** The latest message that matches the predicate. */
  public Optional<M> latest(Predicate<M> test) {
    for (; read < run.size(); read++) {
      Value.Struct body = body(run.get(read));
      if (body != null && body.type().equals(type.getName()) && !body.equals(last)) {
        records.add(type.cast(decoder.record(body)));
        last = body;
      }
    }
    for (int i = records.size() - 1; i >= 0; i--) {
      if (test.test(records.get(i))) {
        return Optional.of(records.get(i));
      }
    }
    return Optional.empty();
  }

  private static Value.@Nullable Struct body(TraceEvent event) {
    if (event instanceof TraceEvent.Send send && send.msg() instanceof LabRequest request) {
      return request.body();
    }
    return event instanceof TraceEvent.Reply reply && reply.msg() instanceof LabReply answer
        ? answer.body()
        : null;
  }
}
