package paxoslab.visualizer.playback.state;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.wire.Brief;
import paxoslab.wire.LabReply;
import paxoslab.wire.LabRequest;
import paxoslab.wire.RecordLabels;
import paxoslab.wire.Value;

/**
 * Reads labs' and students' records from a trace, which has their type names and fields but not
 * their classes.
 */
final class Records {
  private Records() {}

  /**
   * The body of a {@link LabRequest} or {@link LabReply}; null for other messages, such as Paxos's.
   */
  static Value.@Nullable Struct body(@Nullable Record message) {
    if (message instanceof LabRequest request) {
      return request.body();
    }
    return message instanceof LabReply reply ? reply.body() : null;
  }

  /** All values of one type nested in a value at any depth, including the value itself. */
  static <T extends Value> Stream<T> findNested(@Nullable Value value, Class<T> type) {
    Stream.Builder<T> found = Stream.builder();
    collect(value, type, found);
    return found.build();
  }

  /**
   * Passes each match to {@code found}. It uses loops, because it visits every message of a run.
   */
  private static <T> void collect(@Nullable Value value, Class<T> type, Consumer<T> found) {
    if (type.isInstance(value)) {
      found.accept(type.cast(value));
    }
    if (value instanceof Value.Struct record) {
      for (Value.Field field : record.fields()) {
        collect(field.value(), type, found);
      }
    } else if (value instanceof Value.Sequence list) {
      for (Value item : list.items()) {
        collect(item, type, found);
      }
    }
  }

  /** The value of a numeric field; empty if the field is missing or isn't a number. */
  static Optional<Integer> intField(Value.Struct record, String name) {
    return record.field(name).orElse(null) instanceof Value.Scalar(Number number)
        ? Optional.of(number.intValue())
        : Optional.empty();
  }

  /** A short label for a log entry or command. A batch's labels are joined with "+". */
  static String label(Value value) {
    if (value instanceof Value.Sequence batch) {
      return batch.items().stream().map(Records::label).collect(Collectors.joining("+"));
    } else if (value instanceof Value.Struct record) {
      return RecordLabels.label(record)
          .map(label -> Brief.escaped(label).replaceFirst("^\"([^\"]+)\"$", "$1"))
          .or(() ->
              stringFields(record).stream().findFirst().map(text -> text.isEmpty() ? "\"\"" : text))
          .orElseGet(() -> Brief.of(record));
    }
    return value instanceof Value.Text string && !string.text().isEmpty()
        ? string.text()
        : Brief.ofField(value);
  }

  /** The string fields of a record, such as a key and a value. */
  static List<String> stringFields(Value.Struct record) {
    return record.fields().stream()
        .filter(field -> field.value() instanceof Value.Text)
        .map(field -> ((Value.Text) field.value()).text())
        .toList();
  }
}
