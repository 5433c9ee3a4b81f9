package paxoslab.history;

import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;
import org.jspecify.annotations.Nullable;
import paxoslab.wire.Brief;
import paxoslab.wire.Value;

/** Formats operations, values and times for people. */
public final class OperationText {
  private static final int MAX_LENGTH = 60;
  private static final int PREFIX_LENGTH = 16;
  private static final int SUFFIX_LENGTH = 32;

  private OperationText() {}

  /** Rounds microseconds to a multiple of 1,000, except for times within the first millisecond. */
  static long roundToMillis(long micros) {
    return micros < 1000 ? micros : Math.round(micros / 1e3) * 1000;
  }

  /** A value in quotes; a long one is shortened to its beginning and end. */
  public static String value(String value) {
    return isShownInFull(value)
        ? quoted(value)
        : String.format(Locale.ROOT, "%s (%,d characters)", quoted(value), value.length());
  }

  private static String quoted(String value) {
    return isShownInFull(value)
        ? '"' + escaped(value) + '"'
        : "\"%s … %s\""
            .formatted(
                escaped(Brief.whole(value.substring(0, PREFIX_LENGTH))),
                escaped(Brief.whole(value.substring(value.length() - SUFFIX_LENGTH))));
  }

  /** True if the string is short enough to be shown in full. */
  static boolean isShownInFull(String value) {
    return value.length() <= MAX_LENGTH;
  }

  /** A result or an argument: a string in quotes, any other value abbreviated. */
  public static String value(@Nullable Value value) {
    return value instanceof Value.Text text ? value(text.text()) : Brief.of(value);
  }

  /**
   * Formats a correct result. If it would look like the wrong one when shortened, adds how they
   * differ.
   */
  public static String contrastedWith(Value correct, @Nullable Value wrong) {
    if (wrong == null || !shownPart(correct).equals(shownPart(wrong))) {
      return value(correct);
    }
    if (correct instanceof Value.Text expected && wrong instanceof Value.Text actual) {
      int first = StringUtils.indexOfDifference(expected.text(), actual.text());
      return "%s, which has %s where the result has %s"
          .formatted(value(correct), around(first, expected), around(first, actual));
    }
    return "%s%s, unlike the result%s"
        .formatted(
            value(correct),
            Brief.difference(correct, List.of(wrong)),
            Brief.difference(wrong, List.of(correct)));
  }

  private static String around(int position, Value.Text value) {
    int from = Math.max(0, position - PREFIX_LENGTH / 2);
    return quoted(Brief.whole(StringUtils.mid(value.text(), from, PREFIX_LENGTH)));
  }

  private static String shownPart(Value value) {
    return value instanceof Value.Text text ? quoted(text.text()) : Brief.of(value);
  }

  /** A call, such as {@code put(x, "a")} or {@code get(x)}. */
  public static String call(Operation operation) {
    return call(operation, OperationText::value);
  }

  /** A call with abbreviated arguments. */
  public static String brief(Operation operation) {
    return call(operation, Brief::of);
  }

  private static String call(Operation operation, Function<Value, String> formatter) {
    Stream<String> key =
        operation.key().isEmpty() ? Stream.of() : Stream.of(escaped(operation.key()));
    return Stream.concat(key, operation.arguments().stream().map(formatter))
        .collect(Collectors.joining(", ", operation.op() + "(", ")"));
  }

  private static String escaped(String text) {
    return Brief.escaped(text.replace("\\", "\\\\").replace("\"", "\\\""));
  }
}
