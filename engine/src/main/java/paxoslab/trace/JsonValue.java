package paxoslab.trace;

import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.wire.Value;

/**
 * A JSON value with its position in the file, for error messages. An object may have unknown
 * fields. If a name repeats, the last field counts, and a null field counts as absent.
 *
 * @param name the field that holds it; empty for the whole line
 * @param offset how many characters were read before it
 * @param content a list of JsonValues (the fields or items), a String (of a number its digits), a
 *     Boolean or null
 */
public record JsonValue(
    TextLine line, String name, int offset, JsonToken type, @Nullable Object content) {

  static JsonValue read(TextLine line, String name, int offset, JsonReader in) throws IOException {
    JsonToken type = in.peek();
    Object content =
        switch (type) {
          case BEGIN_OBJECT -> fields(line, in);
          case BEGIN_ARRAY -> items(line, name, in);
          case STRING, NUMBER -> in.nextString();
          case BOOLEAN -> in.nextBoolean();
          default -> {
            in.nextNull();
            yield null;
          }
        };
    return new JsonValue(line, name, offset, type, content);
  }

  private static List<JsonValue> fields(TextLine line, JsonReader in) throws IOException {
    List<JsonValue> fields = new ArrayList<>();
    in.beginObject();
    while (in.hasNext()) {
      String name = in.nextName();
      fields.add(read(line, name, offset(in), in));
    }
    in.endObject();
    return fields;
  }

  private static List<JsonValue> items(TextLine line, String name, JsonReader in)
      throws IOException {
    List<JsonValue> items = new ArrayList<>();
    in.beginArray();
    int offset = offset(in);
    while (in.hasNext()) {
      items.add(read(line, name, offset, in));
      offset = offset(in);
    }
    in.endArray();
    return items;
  }

  private static int offset(JsonReader in) {
    return Math.toIntExact(in.getCharacterOffset());
  }

  /** This value, which must be an object. */
  JsonValue object() throws TraceFormatException {
    content(JsonToken.BEGIN_OBJECT);
    return this;
  }

  public List<JsonValue> items() throws TraceFormatException {
    content(JsonToken.BEGIN_ARRAY);
    return parts();
  }

  /** The fields of an object or the items of a list, in their order. */
  @SuppressWarnings("unchecked") // as it was read
  List<JsonValue> parts() {
    return (List<JsonValue>) Objects.requireNonNull(content);
  }

  /** An object's field with this name, or null. */
  @Nullable JsonValue find(String field) {
    List<JsonValue> fields = parts();
    for (int i = fields.size() - 1; i >= 0; i--) {
      JsonValue found = fields.get(i);
      if (found.name.equals(field)) {
        return found.type == JsonToken.NULL ? null : found;
      }
    }
    return null;
  }

  /** An object's field with this name, which must be there. */
  public JsonValue get(String field) throws TraceFormatException {
    JsonValue found = find(field);
    if (found == null) {
      boolean whole = name.isEmpty();
      throw line.error(
          whole ? line.lastColumn() : line.column(offset),
          (whole ? "the line needs \"" : "the object needs \"") + field + '"' + about());
    }
    return found;
  }

  /**
   * A value of a type: a string, whole number or boolean as JSON has it, any other as in a trace.
   *
   * @param wanted {@code int}, {@code String} and so on
   */
  public Value value(Class<?> wanted) throws TraceFormatException {
    if (wanted == int.class) {
      return new Value.Scalar(integer());
    } else if (wanted == long.class) {
      return new Value.Scalar(whole());
    } else if (wanted == boolean.class) {
      return new Value.Scalar(flag());
    }
    return wanted == String.class ? new Value.Text(string()) : ValueDecoder.value(this);
  }

  /** The kind of a trace's line, as far as the line names it. */
  private String about() {
    if (!isString("kind")) {
      return "";
    }
    return Stream.of("kind", "op", "msg")
        .filter(this::isString)
        .map(field -> field + " " + Objects.requireNonNull(find(field)).content)
        .collect(Collectors.joining(", ", " (", ")"));
  }

  /** True if there is such a field, and it isn't null. */
  public boolean has(String field) {
    return find(field) != null;
  }

  /** True if there is such a field, and it is a string. */
  public boolean isString(String field) {
    JsonValue found = find(field);
    return found != null && found.type == JsonToken.STRING;
  }

  public String string(String field) throws TraceFormatException {
    return get(field).string();
  }

  @Nullable String stringOrNull(String field) throws TraceFormatException {
    return has(field) ? string(field) : null;
  }

  public long whole(String field) throws TraceFormatException {
    return get(field).whole();
  }

  String string() throws TraceFormatException {
    return (String) content(JsonToken.STRING);
  }

  /** A string, or a number exactly as it is written. */
  String digitsOrString() throws TraceFormatException {
    return type == JsonToken.NUMBER ? (String) content(JsonToken.NUMBER) : string();
  }

  boolean flag() throws TraceFormatException {
    return (Boolean) content(JsonToken.BOOLEAN);
  }

  long whole() throws TraceFormatException {
    if (type != JsonToken.NUMBER || content == null) {
      throw error("expected a whole number, found " + words(type));
    }
    try {
      return Long.parseLong((String) content);
    } catch (NumberFormatException e) {
      throw error("expected a whole number, found one that is not whole, or too large");
    }
  }

  /** A whole number of 32 bits. */
  int integer() throws TraceFormatException {
    long number = whole();
    if (number != (int) number) {
      throw error("expected a whole number of 32 bits, found " + number);
    }
    return (int) number;
  }

  /** One of these constants, in lower case. */
  <E extends Enum<?>> E constant(E[] constants) throws TraceFormatException {
    String found = string();
    for (E constant : constants) {
      if (key(constant).equals(found)) {
        return constant;
      }
    }
    throw noneOf(Stream.of(constants).map(JsonValue::key).toList());
  }

  /** The spelling of an enum constant in a file. */
  static String key(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  TraceFormatException noneOf(Collection<String> known) {
    return error("expected " + String.join(", ", known) + ", found \"" + content + '"');
  }

  private Object content(JsonToken expected) throws TraceFormatException {
    if (type != expected || content == null) {
      throw error("expected " + words(expected) + ", found " + words(type));
    }
    return content;
  }

  /** Creates an error located at a field, or at this object if the field is missing. */
  public TraceFormatException error(String field, String problem) {
    JsonValue found = find(field);
    return (found == null ? this : found).error(problem);
  }

  public TraceFormatException error(String problem) {
    String where = name.isEmpty() ? "" : '"' + name + "\": ";
    return line.error(line.column(offset), where + problem);
  }

  static String words(JsonToken type) {
    return switch (type) {
      case BEGIN_OBJECT -> "an object";
      case BEGIN_ARRAY -> "a list in brackets";
      case STRING -> "a string";
      case NUMBER -> "a number";
      case BOOLEAN -> "true or false";
      default -> "null";
    };
  }
}
