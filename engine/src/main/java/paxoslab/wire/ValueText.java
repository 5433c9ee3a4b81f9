package paxoslab.wire;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Encodes values as one-line strings and back, for consensus protocols whose commands are strings.
 * The strings appear in diagrams, so they resemble Java code: {@code Operation(2, 1,
 * Operation$Kind.GET, "a", "")}.
 */
public final class ValueText {
  /** The characters that end a name or number. */
  private static final String ENDS = "(), ]";

  private static final Pattern RECORD = Pattern.compile("[\\w.$]+\\(.*\\)");

  /** A quoted text or character, which stays as it is, or the type before an enum constant. */
  private static final Pattern QUOTED_OR_ENUM =
      Pattern.compile(
          "(\"(?:[^\"\\\\]++|\\\\.)*+\"|'\\\\?.')"
              + "|(?<=[(\\[ ])[\\w.]++\\$[\\w$]++\\.(?=\\w++[,)\\]])");

  private final String text;
  private final String usual;
  private int at;

  private ValueText(String text, String usual) {
    this.text = text;
    this.usual = usual;
  }

  /**
   * Encodes a value.
   *
   * @param usual the package whose types are written without their package name
   */
  public static String of(Value value, String usual) {
    StringBuilder out = new StringBuilder();
    write(value, usual + ".", out);
    return out.toString();
  }

  /** Decodes a string that {@link #of} has made; the names of record fields are lost. */
  public static Value read(String text, String usual) {
    return new ValueText(text, usual + ".").next();
  }

  /**
   * A message for display only: in the texts of records that {@link #of} has made, {@code
   * Operation$Kind.GET} reads {@code GET}. Such a text can't be {@link #read} any more.
   */
  public static LabRequest forDisplay(LabRequest request) {
    return request.with((Value.Struct) request.body().withTexts(ValueText::withoutEnumTypes));
  }

  /** Removes the type names of enum constants from the text of one record. */
  public static String withoutEnumTypes(String text) {
    return RECORD.matcher(text).matches() ? QUOTED_OR_ENUM.matcher(text).replaceAll("$1") : text;
  }

  private static void write(Value value, String usual, StringBuilder out) {
    if (value instanceof Value.Text its) {
      out.append('"').append(escaped(its.text())).append('"');
    } else if (value instanceof Value.Scalar its) {
      out.append(its.boxed() instanceof Character c ? "'" + escaped(c.toString()) : its.boxed());
      out.append(suffix(its.boxed()));
    } else if (value instanceof Value.Constant its) {
      out.append(shortened(its.type(), usual)).append('.').append(its.constant());
    } else if (value instanceof Value.Struct its) {
      out.append(shortened(its.type(), usual)).append('(');
      writeAll(its.fields().stream().map(Value.Field::value).toList(), usual, out);
      out.append(')');
    } else if (value instanceof Value.Sequence its) {
      out.append('[');
      writeAll(its.items(), usual, out);
      out.append(']');
    } else {
      out.append("null");
    }
  }

  private static void writeAll(List<Value> values, String usual, StringBuilder out) {
    for (int i = 0; i < values.size(); i++) {
      out.append(i == 0 ? "" : ", ");
      write(values.get(i), usual, out);
    }
  }

  private static String shortened(String type, String usual) {
    return type.startsWith(usual) && type.lastIndexOf('.') < usual.length()
        ? type.substring(usual.length())
        : type;
  }

  private static String escaped(String text) {
    return text.replace("\\", "\\\\")
        .replace("\"", "\\\"")
        .replace("'", "\\'")
        .replace("\n", "\\n")
        .replace("\r", "\\r");
  }

  /** The suffix that identifies a scalar's type, as in Java literals where they have one. */
  private static String suffix(Object boxed) {
    if (boxed instanceof Character) {
      return "'";
    } else if (boxed instanceof Integer || boxed instanceof Boolean) {
      return "";
    }
    return boxed.getClass().getSimpleName().substring(0, 1);
  }

  private Value next() {
    char first = text.charAt(at);
    if (first == '"' || first == '\'') {
      String quoted = quoted(first);
      return first == '"' ? new Value.Text(quoted) : new Value.Scalar(quoted.charAt(0));
    } else if (first == '[') {
      return new Value.Sequence(all(']'));
    }
    int begin = at;
    while (at < text.length() && ENDS.indexOf(text.charAt(at)) < 0) {
      at++;
    }
    String word = text.substring(begin, at);
    if (at < text.length() && text.charAt(at) == '(') {
      List<Value.Field> fields = new ArrayList<>();
      all(')').forEach(value -> fields.add(new Value.Field("", value)));
      return new Value.Struct(full(word), fields);
    } else if (word.equals("null")) {
      return new Value.Nil();
    } else if (word.equals("true") || word.equals("false")) {
      return new Value.Scalar(Boolean.valueOf(word));
    }
    boolean isNumber =
        Character.isDigit(first) || first == '-' || word.matches("(NaN|Infinity)[FD]");
    return isNumber
        ? new Value.Scalar(number(word))
        : new Value.Constant(
            full(word.substring(0, word.lastIndexOf('.'))),
            word.substring(word.lastIndexOf('.') + 1));
  }

  /** The values between brackets; {@code end} is the second one. */
  private List<Value> all(char end) {
    List<Value> values = new ArrayList<>();
    at++;
    while (text.charAt(at) != end) {
      values.add(next());
      at += text.charAt(at) == ',' ? 2 : 0;
    }
    at++;
    return values;
  }

  private String quoted(char quote) {
    int begin = ++at;
    while (text.charAt(at) != quote) {
      at += text.charAt(at) == '\\' ? 2 : 1;
    }
    return text.substring(begin, at++).translateEscapes();
  }

  private String full(String type) {
    return type.contains(".") ? type : usual + type;
  }

  private static Object number(String word) {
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
