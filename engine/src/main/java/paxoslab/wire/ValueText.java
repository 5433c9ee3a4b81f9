package paxoslab.wire;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Encodes values as one-line strings and back, for consensus protocols whose commands are strings.
 * The strings appear in diagrams, so they resemble Java code: {@code Operation(2, 1,
 * Operation$Kind.GET, "a", "")}.
 *
 * <p>An instance of this class is the parser for one such string.
 */
public final class ValueText {
  /** The characters that end a name or number. */
  private static final String DELIMITERS = "(), ]";

  private static final Pattern RECORD = Pattern.compile("[\\w.$]+\\(.*\\)");

  /**
   * Matches a quoted string or character as group 1, or else the nested type before an enum
   * constant. Replacing each match by group 1 removes such types outside quotes.
   */
  private static final Pattern QUOTED_OR_ENUM =
      Pattern.compile(
          "(\"(?:[^\"\\\\]++|\\\\.)*+\"|'\\\\?.')"
              + "|(?<=[(\\[ ])[\\w.]++\\$[\\w$]++\\.(?=\\w++[,)\\]])");

  private final String text;

  /** The package of the types that the text names without one, followed by a dot. */
  private final String packagePrefix;

  private int position;

  private ValueText(String text, String packagePrefix) {
    this.text = text;
    this.packagePrefix = packagePrefix;
  }

  /**
   * Encodes a value.
   *
   * @param defaultPackage the package whose types are written without their package name
   */
  public static String encode(Value value, String defaultPackage) {
    StringBuilder out = new StringBuilder();
    write(value, defaultPackage + ".", out);
    return out.toString();
  }

  /** Decodes a string that {@link #encode} has made; the names of record fields are lost. */
  public static Value decode(String text, String defaultPackage) {
    return new ValueText(text, defaultPackage + ".").readValue();
  }

  /**
   * Returns a copy of a request in which each string that encodes a record has {@code GET} instead
   * of {@code Operation$Kind.GET}. The copy is only for display, because its strings can no longer
   * be decoded.
   */
  public static LabRequest forDisplay(LabRequest request) {
    return request.withBody((Value.Struct) request.body().withTexts(ValueText::withoutEnumTypes));
  }

  /** Removes the type names of enum constants from the text of one record. */
  public static String withoutEnumTypes(String text) {
    return RECORD.matcher(text).matches() ? QUOTED_OR_ENUM.matcher(text).replaceAll("$1") : text;
  }

  private static void write(Value value, String packagePrefix, StringBuilder out) {
    if (value instanceof Value.Text string) {
      out.append('"').append(escape(string.text())).append('"');
    } else if (value instanceof Value.Scalar scalar) {
      out.append(
          scalar.boxed() instanceof Character c ? "'" + escape(c.toString()) : scalar.boxed());
      out.append(suffix(scalar.boxed()));
    } else if (value instanceof Value.Constant constant) {
      out.append(stripPackage(constant.type(), packagePrefix))
          .append('.')
          .append(constant.constant());
    } else if (value instanceof Value.Struct record) {
      out.append(stripPackage(record.type(), packagePrefix)).append('(');
      writeAll(record.fields().stream().map(Value.Field::value).toList(), packagePrefix, out);
      out.append(')');
    } else if (value instanceof Value.Sequence list) {
      out.append('[');
      writeAll(list.items(), packagePrefix, out);
      out.append(']');
    } else {
      out.append("null");
    }
  }

  private static void writeAll(List<Value> values, String packagePrefix, StringBuilder out) {
    for (int i = 0; i < values.size(); i++) {
      out.append(i == 0 ? "" : ", ");
      write(values.get(i), packagePrefix, out);
    }
  }

  private static String stripPackage(String type, String packagePrefix) {
    return type.startsWith(packagePrefix) && type.lastIndexOf('.') < packagePrefix.length()
        ? type.substring(packagePrefix.length())
        : type;
  }

  private static String escape(String text) {
    return text.replace("\\", "\\\\")
        .replace("\"", "\\\"")
        .replace("'", "\\'")
        .replace("\n", "\\n")
        .replace("\r", "\\r");
  }

  /**
   * Returns what follows a scalar to identify its type: a character's closing quote, or an initial
   * such as {@code L} for a long.
   */
  private static String suffix(Object boxed) {
    if (boxed instanceof Character) {
      return "'";
    } else if (boxed instanceof Integer || boxed instanceof Boolean) {
      return "";
    }
    return boxed.getClass().getSimpleName().substring(0, 1);
  }

  private Value readValue() {
    char first = text.charAt(position);
    if (first == '"' || first == '\'') {
      String quoted = readQuoted(first);
      return first == '"' ? new Value.Text(quoted) : new Value.Scalar(quoted.charAt(0));
    } else if (first == '[') {
      return new Value.Sequence(readValues(']'));
    }
    int start = position;
    while (position < text.length() && DELIMITERS.indexOf(text.charAt(position)) < 0) {
      position++;
    }
    String word = text.substring(start, position);
    if (position < text.length() && text.charAt(position) == '(') {
      List<Value.Field> fields = new ArrayList<>();
      readValues(')').forEach(value -> fields.add(new Value.Field("", value)));
      return new Value.Struct(qualify(word), fields);
    } else if (word.equals("null")) {
      return new Value.Nil();
    } else if (word.equals("true") || word.equals("false")) {
      return new Value.Scalar(Boolean.valueOf(word));
    }
    boolean isNumber =
        Character.isDigit(first) || first == '-' || word.matches("(NaN|Infinity)[FD]");
    return isNumber
        ? new Value.Scalar(parseNumber(word))
        : new Value.Constant(
            qualify(word.substring(0, word.lastIndexOf('.'))),
            word.substring(word.lastIndexOf('.') + 1));
  }

  /**
   * Reads comma-separated values, from the opening bracket at the current position to the closing
   * one.
   */
  private List<Value> readValues(char closingBracket) {
    List<Value> values = new ArrayList<>();
    position++;
    while (text.charAt(position) != closingBracket) {
      values.add(readValue());
      position += text.charAt(position) == ',' ? ", ".length() : 0;
    }
    position++;
    return values;
  }

  private String readQuoted(char quote) {
    int start = ++position;
    while (text.charAt(position) != quote) {
      position += text.charAt(position) == '\\' ? 2 : 1;
    }
    return text.substring(start, position++).translateEscapes();
  }

  private String qualify(String type) {
    return type.contains(".") ? type : packagePrefix + type;
  }

  private static Object parseNumber(String word) {
    String digits = word.substring(0, word.length() - 1);
    return switch (word.charAt(word.length() - 1)) {
      case 'L' -> Long.valueOf(digits);
      case 'S' -> Short.valueOf(digits);
      case 'B' -> Byte.valueOf(digits);
      case 'F' -> Float.valueOf(digits);
      case 'D' -> Double.valueOf(digits);
      default -> Integer.valueOf(word);
    };
  }
}
