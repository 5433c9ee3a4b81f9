package paxoslab.diagnose;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Brief;
import paxoslab.wire.Messages;
import paxoslab.wire.Value;

/**
 * Keeps different values distinguishable in a report. Reports shorten long values with an ellipsis,
 * so two values may look equal. This class finds such values in a table, and appends their
 * difference to each text that shows one.
 */
final class LookalikeValues {
  private final Map<String, Set<Value>> byShortForm = new HashMap<>();

  /** Indexes the values of one table, and the values nested in them. */
  LookalikeValues(Stream<Value> values) {
    for (Value value : values.flatMap(Value::withAllParts).toList()) {
      shortForm(value)
          .ifPresent(
              text -> byShortForm.computeIfAbsent(text, _ -> new LinkedHashSet<>()).add(value));
    }
  }

  /** Returns the rows with the differences between lookalike values appended. */
  static List<Step> distinguish(List<Step> rows, TraceIndex index) {
    LookalikeValues lookalikes =
        new LookalikeValues(rows.stream().flatMap(row -> valuesOf(row, index)));
    return rows.stream()
        .map(row ->
            new Step(
                row.id(),
                row.who(),
                lookalikes.distinguish(row.what(), valuesOf(row, index)),
                lookalikes.distinguish(row.outcome(), valuesOf(row, index)),
                row.line(),
                row.proves()))
        .toList();
  }

  /**
   * Appends to the text, for each of these values that it shows shortened, how that value differs
   * from its lookalikes.
   */
  String distinguish(String text, Stream<Value> values) {
    StringBuilder result = new StringBuilder(text);
    for (Value value : values.flatMap(Value::withAllParts).distinct().toList()) {
      shortForm(value)
          .filter(text::contains)
          .map(shortened -> Brief.difference(value, byShortForm.getOrDefault(shortened, Set.of())))
          .ifPresent(result::append);
    }
    return result.toString();
  }

  /**
   * The shortened text of a value; empty if reports show it in full. A string loses its quotes,
   * because keys are printed without them.
   */
  private static Optional<String> shortForm(Value value) {
    String text = Brief.of(value);
    if (!text.contains("…")) {
      return Optional.empty();
    }
    return Optional.of(value instanceof Value.Text ? text.substring(1, text.length() - 1) : text);
  }

  private static Stream<Value> valuesOf(Step row, TraceIndex index) {
    TraceEvent event = index.event(row.id()).orElse(null);
    if (event == null) {
      return Stream.empty();
    } else if (event instanceof TraceEvent.Invoke call) {
      return call.arguments().stream();
    } else if (event instanceof TraceEvent.Start start) {
      return Stream.of(start.value());
    } else if (event instanceof TraceEvent.StatusIs status) {
      return Stream.ofNullable(status.value());
    } else if (event instanceof TraceEvent.Return result) {
      return Stream.ofNullable(result.value());
    } else if (event instanceof TraceEvent.Disk write) {
      return Stream.ofNullable(write.value());
    }
    return Stream.concat(
            index.request(event).map(TraceEvent.Send::msg).stream(),
            index.reply(event).map(TraceEvent.Reply::msg).stream())
        .flatMap(Messages::values);
  }
}
