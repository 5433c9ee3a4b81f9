package paxoslab.wire;

import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Values in a sentence: readable, and short though the value is long. */
public final class Brief {
  private static final int LONGEST = 24;

  /** More than a brief value shows. A report may shorten a megabyte thousands of times. */
  private static final int ENOUGH = LONGEST + 3;

  /** Three lines of a report. */
  private static final int LONGEST_RECORD = 180;

  private static final int LONGEST_POSITIONAL = 56;

  /** So many parts of a record still make a sentence. */
  private static final int FEW = 4;

  private static final Pattern END_OF_ITEM = Pattern.compile(", |]");
  private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}");

  /** A string that can't be taken for a number or a boolean without its quotes. */
  private static final Pattern QUOTED_NAME = Pattern.compile("^\"(?!\\d|true\"|false\")(\\w+)\"$");

  private Brief() {}

  /**
   * The value as a sentence shows it, on one line, at most some 24 characters; "nothing" for null,
   * and the lab's own {@link RecordLabels} if it has any.
   */
  public static String of(@Nullable Value value) {
    if (value == null) {
      return "nothing";
    }
    if (value instanceof Value.Text t) {
      return '"' + escaped(fit(t.text(), LONGEST)) + '"';
    }
    Optional<String> words =
        value instanceof Value.Struct s ? RecordLabels.label(s) : Optional.empty();
    if (words.isPresent()) {
      return escaped(words.get());
    }
    String all = plain(value, ENOUGH);
    if (value instanceof Value.Struct struct && all.length() > LONGEST + 2) {
      return components(struct);
    }
    return all.length() <= LONGEST + 2 ? all : fit(all, LONGEST + 1);
  }

  /** As {@link #of}, for the value of a record's field, whose type the record declares. */
  public static String ofField(Value value) {
    return value instanceof Value.Scalar ? escaped(value.toString()) : of(value);
  }

  /**
   * As {@link #of}, in a sentence that compares the value with another. If they differ but would
   * look the same, this shows the part where they first differ.
   */
  public static String beside(@Nullable Value value, @Nullable Value other) {
    String usual = of(value);
    if (value == null || other == null || !usual.equals(of(other))) {
      return usual;
    }
    String exact = ValueText.encode(value.unqualified(), "");
    int difference =
        Arrays.mismatch(
            exact.toCharArray(), ValueText.encode(other.unqualified(), "").toCharArray());
    if (difference < 0) {
      return usual;
    }
    int from = difference < 2 * LONGEST ? 0 : difference - LONGEST / 2;
    String part = fit(exact.substring(from), difference - from + LONGEST / 2);
    return (from == 0 ? "" : "…") + escaped(whole(part));
  }

  /**
   * What tells a value apart from others that look the same when shortened, such as {@code "
   * (differs: opId=7)"}; empty if it equals them all.
   */
  public static String difference(Value value, Collection<Value> others) {
    if (others.stream().allMatch(value::equals)) {
      return "";
    }
    String text = plain(value);
    Map<Integer, Integer> ranges = new TreeMap<>();
    for (Value other : others) {
      int first = Arrays.mismatch(text.toCharArray(), plain(other).toCharArray());
      if (first >= 0) {
        // The whole field or item, unless it is long.
        int from = Math.max(text.lastIndexOf(' ', first - 1) + 1, first - LONGEST);
        Matcher end = END_OF_ITEM.matcher(text);
        int to = first < text.length() && end.find(first + 1) ? end.start() : text.length();
        ranges.merge(from, Math.min(to, first + LONGEST / 2), Math::max);
      }
    }
    StringJoiner parts = new StringJoiner(" … ", " (differs: ", ")").setEmptyValue("");
    ranges.forEach((from, to) -> parts.add(whole(text.substring(from, to))));
    return parts.toString();
  }

  /**
   * The whole value on one line, with records named as in the source: {@code Op}, not {@code
   * Peer$Op}.
   */
  public static String plain(Value value) {
    return plain(value, Integer.MAX_VALUE);
  }

  /** The same with at most so many characters of each text, and items of each list. */
  private static String plain(Value value, int most) {
    if (value instanceof Value.Sequence list) {
      return list.items().stream()
          .limit(most)
          .map(item -> plain(item, most))
          .collect(Collectors.joining(", ", "[", "]"));
    } else if (value instanceof Value.Text text && text.text().length() > most) {
      return '"' + escaped(text.text().substring(0, most));
    } else if (value instanceof Value.Scalar scalar) {
      return escaped(scalar.literal());
    }
    return value instanceof Value.Struct struct
        ? struct.fields().stream()
            .map(field -> field.name() + "=" + plain(field, most))
            .collect(Collectors.joining(", ", struct.simpleName() + "[", "]"))
        : escaped(value.toString());
  }

  /** A record declares the types of its fields, so their numbers need no suffix. */
  private static String plain(Value.Field field, int most) {
    return field.value() instanceof Value.Scalar scalar
        ? escaped(scalar.toString())
        : plain(field.value(), most);
  }

  /** A record without the names of its components: as many of these as there is room for. */
  private static String components(Value.Struct struct) {
    StringBuilder text = new StringBuilder(struct.simpleName()).append('[');
    String separator = "";
    for (Value.Field field : struct.fields()) {
      String next = separator + plain(field, ENOUGH);
      if (text.length() + next.length() > LONGEST + 2) {
        return text.append(separator).append("…]").toString();
      }
      text.append(next);
      separator = ", ";
    }
    return text.append(']').toString();
  }

  /**
   * The same, but of a small record its parts in words, such as {@code current term 1, voted for
   * nobody, no log}.
   */
  public static String parts(@Nullable Value value) {
    return value instanceof Value.Struct struct && struct.fields().size() <= FEW
        ? parts(struct, Brief::ofField)
        : of(value);
  }

  /** The same with the lists and records in it spelled out, for a sentence about what it lacks. */
  public static String allParts(@Nullable Value value) {
    return value instanceof Value.Struct struct
        ? fit(parts(struct, Brief::spelledOut), LONGEST_RECORD)
        : of(value);
  }

  /** A value with its nested records and lists, but without field names. */
  public static String withoutFieldNames(@Nullable Value value) {
    return value == null ? of(null) : fit(positional(value), LONGEST_POSITIONAL);
  }

  private static String positional(Value value) {
    if (value instanceof Value.Text text) {
      return '"' + escaped(fit(text.text(), LONGEST_POSITIONAL)) + '"';
    } else if (!(value instanceof Value.Struct || value instanceof Value.Sequence)) {
      return ofField(value);
    }
    String type =
        value instanceof Value.Struct struct
            ? Value.shortType(struct.type()).replaceAll("^.*\\$", "")
            : "";
    return value
        .parts()
        .limit(LONGEST_POSITIONAL)
        .map(Brief::positional)
        .collect(Collectors.joining(", ", type + "[", "]"));
  }

  private static String spelledOut(Value value) {
    if (value instanceof Value.Sequence list) {
      return list.items().stream()
          .map(Brief::spelledOut)
          .collect(Collectors.joining(", ", "[", "]"));
    }
    return value instanceof Value.Struct struct && RecordLabels.label(struct).isEmpty()
        ? "{" + parts(struct, Brief::spelledOut) + "}"
        : ofField(value);
  }

  private static String parts(Value.Struct struct, Function<Value, String> text) {
    return struct.fields().stream().map(it -> part(it, text)).collect(Collectors.joining(", "));
  }

  private static String part(Value.Field part, Function<Value, String> shown) {
    String name =
        part.name().replaceAll("(?<=[a-z])(?=[A-Z])", " ").toLowerCase(java.util.Locale.ROOT);
    boolean empty =
        part.value() instanceof Value.Nil
            || (part.value() instanceof Value.Text text && text.text().isEmpty())
            || (part.value() instanceof Value.Sequence list && list.items().isEmpty());
    String value = QUOTED_NAME.matcher(shown.apply(part.value())).replaceAll("$1");
    // A label such as "snapshot up to 5" already names its field.
    return !empty
        ? (value.startsWith(name + " ") || value.equals("no " + name) ? value : name + " " + value)
        : name.matches(".* (for|by|to|from)") ? name + " nobody" : "no " + name;
  }

  /** The text, or so much of it that it fits with three dots at its end. */
  public static String fit(String text, int length) {
    return text.length() <= length ? text : whole(text.substring(0, length - 1)) + "…";
  }

  /** The same, cut between words unless the first one is too long. */
  public static String fitWords(String text, int length) {
    int end = text.lastIndexOf(' ', length - 2);
    return text.length() <= length || end <= 0 ? fit(text, length) : text.substring(0, end) + " …";
  }

  /** A part of a text without the halves of characters, such as emoji, that were cut in two. */
  public static String whole(String part) {
    return part.replaceAll("\\p{Cs}", "");
  }

  /** A value on one line, with control characters as in Java: spaces would misquote it. */
  public static String escaped(String text) {
    StringBuilder out = new StringBuilder();
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      switch (c) {
        case '\n' -> out.append("\\n");
        case '\r' -> out.append("\\r");
        case '\t' -> out.append("\\t");
        default -> out.append(Character.isISOControl(c) ? "\\u%04x".formatted((int) c) : c);
      }
    }
    return out.toString();
  }

  /** The text without line feeds and other control characters: each is one space. */
  public static String oneLine(String text) {
    return CONTROL.matcher(text).replaceAll(" ");
  }

  /** Writes a ballot and a formatted value, as in {@code 3 "a"} or {@code 6, value 111}. */
  public static String proposal(int ballot, String value) {
    return ballot + (resemblesBallot(value) ? ", " : " ") + asValue(value);
  }

  /** Names a formatted value as such if it could be mistaken for a ballot. */
  public static String asValue(String value) {
    return resemblesBallot(value) ? "value " + value : value;
  }

  /** True for a formatted value that begins like a number. */
  public static boolean resemblesBallot(String value) {
    return !value.isEmpty() && (Character.isDigit(value.charAt(0)) || value.charAt(0) == '-');
  }
}
