package paxoslab.history;

import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.wire.Brief;
import paxoslab.wire.Value;

/** Formats operations, values and times for people. */
public final class OperationText {
  private static final int LONGEST = 60;
  private static final int SHOWN_FIRST = 16;
  private static final int SHOWN_LAST = 32;

  private OperationText() {}

  /** A time in whole milliseconds; one within the first millisecond stays as it is. */
  static long rounded(long micros) {
    return micros < 1000 ? micros : Math.round(micros / 1e3) * 1000;
  }

  /** A value in quotes; a long one is shortened to its beginning and end. */
  public static String value(String value) {
    if (value.length() <= LONGEST) {
      return '"' + escaped(value) + '"';
    }
    return String.format(
        Locale.ROOT,
        "\"%s … %s\" (%,d characters)",
        escaped(Brief.whole(value.substring(0, SHOWN_FIRST))),
        escaped(Brief.whole(value.substring(value.length() - SHOWN_LAST))),
        value.length());
  }

  /** True if {@link #value} shows all of it. */
  static boolean isWhole(String value) {
    return value.length() <= LONGEST;
  }

  /** A result or an argument: a string in quotes, any other value abbreviated. */
  public static String value(@Nullable Value value) {
    return value instanceof Value.Text text ? value(text.text()) : Brief.of(value);
  }

  /** As {@link #value(Value)}, with the difference if it would look like the wrong result. */
  static String beside(Value right, @Nullable Value wrong) {
    if (wrong == null || !value(right).equals(value(wrong))) {
      return value(right);
    }
    return "%s%s, unlike the result%s"
        .formatted(
            value(right),
            Brief.difference(right, List.of(wrong)),
            Brief.difference(wrong, List.of(right)));
  }

  /** A call, such as {@code put(x, "a")} or {@code get(x)}. */
  public static String call(Operation operation) {
    return call(operation, OperationText::value);
  }

  /** A call with abbreviated arguments. */
  static String brief(Operation operation) {
    return call(operation, Brief::of);
  }

  private static String call(Operation operation, Function<Value, String> words) {
    Stream<String> key =
        operation.key().isEmpty() ? Stream.of() : Stream.of(escaped(operation.key()));
    return Stream.concat(key, operation.arguments().stream().map(words))
        .collect(Collectors.joining(", ", operation.op() + "(", ")"));
  }

  private static String escaped(String text) {
    return Brief.escaped(text.replace("\\", "\\\\").replace("\"", "\\\""));
  }
}
