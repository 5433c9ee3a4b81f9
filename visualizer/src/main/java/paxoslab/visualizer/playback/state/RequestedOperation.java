package paxoslab.visualizer.playback.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import paxoslab.wire.Value;

/**
 * A client operation with the id in its requests. Servers treat two requests with the same id as
 * the same operation, whatever the application called.
 *
 * @param operation the operation that the application called
 */
public record RequestedOperation(Id id, TimelineOperation operation) {

  /** The id in a record's fields {@code clientId} and {@code opId}; empty if it lacks them. */
  public static Optional<Id> id(Value.Struct record) {
    Value client = record.field("clientId").orElse(null);
    String name = client instanceof Value.Text text ? text.text() : String.valueOf(client);
    return client != null
            && record.field("opId").orElse(null) instanceof Value.Scalar(Number number)
        ? Optional.of(new Id(name, number.longValue()))
        : Optional.empty();
  }

  /**
   * This operation as it appears in a proposed value. A buggy server may turn a put into an append,
   * or propose a different string. Where the value is ambiguous, the result keeps what the client
   * requested.
   */
  public TimelineOperation asProposedIn(@Nullable Object value) {
    if (!(value instanceof Value.Struct record)
        || operation.isRead()
        || !operation.label().isEmpty()) {
      return operation;
    }
    List<String> texts = new ArrayList<>(Records.stringFields(record));
    boolean writesOtherValue =
        texts.remove(operation.key()) && !texts.contains(operation.written());
    texts.remove(id.clientId());
    List<String> kinds =
        Records.findNested(record, Value.Constant.class)
            .map(kind -> kind.constant().toLowerCase(Locale.ROOT))
            .filter(List.of("put", "append")::contains)
            .toList();
    return operation.withWrite(
        kinds.size() == 1 ? kinds.getFirst() : operation.op(),
        writesOtherValue && texts.size() == 1 ? texts.getFirst() : operation.written());
  }

  /** The key by which servers deduplicate operations: the client's id and its operation number. */
  public record Id(String clientId, long opId) {}
}
