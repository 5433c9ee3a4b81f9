package paxoslab.diagnose;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Brief;
import paxoslab.wire.Messages;
import paxoslab.wire.Value;

/** Adds to a report's rows what tells apart the values that look equal once they are shortened. */
final class LookalikeValues {
  private final Map<String, Set<Value>> byShortForm = new HashMap<>();

  /** Collects the values of one table. */
  LookalikeValues(Stream<Value> values) {
    values
        .flatMap(LookalikeValues::withParts)
        .forEach(
            value ->
                byShortForm
                    .computeIfAbsent(shortForm(value), text -> new LinkedHashSet<>())
                    .add(value));
  }

  static List<Step> distinguish(List<Step> rows, TraceIndex index) {
    LookalikeValues all = new LookalikeValues(rows.stream().flatMap(row -> valuesOf(row, index)));
    return rows.stream()
        .map(
            row ->
                new Step(
                    row.id(),
                    row.who(),
                    all.distinguish(row.what(), valuesOf(row, index)),
                    all.distinguish(row.outcome(), valuesOf(row, index)),
                    row.line(),
                    row.proves()))
        .toList();
  }

  /** The text, followed by the differences of those of its values that it shows shortened. */
  String distinguish(String text, Stream<Value> values) {
    return values
        .flatMap(LookalikeValues::withParts)
        .distinct()
        .filter(value -> !shortForm(value).isEmpty() && text.contains(shortForm(value)))
        .map(value -> Brief.difference(value, byShortForm.getOrDefault(shortForm(value), Set.of())))
        .reduce(text, String::concat);
  }

  /** Without quotes, because keys have none; empty for a value that isn't shortened. */
  private static String shortForm(Value value) {
    String text = Brief.of(value);
    if (!text.contains("…")) {
      return "";
    }
    return value instanceof Value.Text ? text.substring(1, text.length() - 1) : text;
  }

  private static Stream<Value> withParts(Value value) {
    Stream<Value> parts = Stream.empty();
    if (value instanceof Value.Struct record) {
      parts = record.fields().stream().map(Value.Field::value);
    } else if (value instanceof Value.Sequence list) {
      parts = list.items().stream();
    }
    return Stream.concat(Stream.of(value), parts.flatMap(LookalikeValues::withParts));
  }

  private static Stream<Value> valuesOf(Step row, TraceIndex index) {
    TraceEvent event = index.event(row.id()).orElse(null);
    if (event == null) {
      return Stream.empty();
    } else if (event instanceof TraceEvent.Call call) {
      return call.isStores() ? call.arguments().stream() : Stream.ofNullable(call.value());
    } else if (event instanceof TraceEvent.Result result) {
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
