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
public record RequestedOperation(Id id, ClientOperation operation) {

  /** The client and operation that a request or a proposed value names. */
  static Optional<Id> id(Value.Struct record) {
    Value client = Records.part(record, "clientId");
    String name = client instanceof Value.Text text ? text.text() : String.valueOf(client);
    return client != null
            && Records.part(record, "opId") instanceof Value.Scalar scalar
            && scalar.boxed() instanceof Number number
        ? Optional.of(new Id(name, number.longValue()))
        : Optional.empty();
  }

  /**
   * The write that a proposed record states for this operation. A buggy server may propose another
   * kind or text than its client asked for; parts that are ambiguous stay the client's.
   */
  ClientOperation asProposedIn(@Nullable Object value) {
    if (!(value instanceof Value.Struct record)
        || operation.isRead()
        || !operation.label().isEmpty()) {
      return operation;
    }
    List<String> texts = new ArrayList<>(Records.texts(record));
    boolean other = texts.remove(operation.key()) && !texts.contains(operation.written());
    texts.remove(id.clientId());
    List<String> kinds =
        Records.within(record, Value.Constant.class)
            .map(kind -> kind.constant().toLowerCase(Locale.ROOT))
            .filter(List.of("put", "append")::contains)
            .toList();
    return operation.writing(
        kinds.size() == 1 ? kinds.get(0) : operation.op(),
        other && texts.size() == 1 ? texts.get(0) : operation.written());
  }

  /** The key by which servers deduplicate operations: the client's id and its operation number. */
  public record Id(String clientId, long opId) {}
}
