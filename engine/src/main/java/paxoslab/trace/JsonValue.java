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
 * A parsed JSON value that remembers its position in a {@link JsonLines} file. Its accessors check
 * the type that the caller expects, and throw a {@link TraceFormatException} with the file, line
 * and column if the value has another type or a required field is missing.
 *
 * <p>Methods that take a field name are for objects. If an object repeats a name, the last field
 * counts, and a field whose value is null counts as absent.
 *
 * @param line the line that contains the value
 * @param name the name of the field that holds the value, or holds the array that it is in; empty
 *     for the line's top-level value
 * @param offset the number of the line's characters that the parser had consumed before the value
 * @param type the value's first token, such as {@code BEGIN_OBJECT}
 * @param content a list of JsonValues for an object or array, a String for a string or number, a
 *     Boolean for a boolean, and null for null
 */
public record JsonValue(
    TextLine line, String name, int offset, JsonToken type, @Nullable Object content) {

  static JsonValue emptyObject(TextLine line) {
    return new JsonValue(line, /* name= */ "", /* offset= */ 0, JsonToken.BEGIN_OBJECT, List.of());
  }

  /** Parses the top-level value of a line. */
  static JsonValue readLine(TextLine line, JsonReader in) throws IOException {
    return read(line, /* name= */ "", /* offset= */ 0, in);
  }

  private static JsonValue read(TextLine line, String name, int offset, JsonReader in)
      throws IOException {
    JsonToken type = in.peek();
    Object content =
        switch (type) {
          case BEGIN_OBJECT -> readFields(line, in);
          case BEGIN_ARRAY -> readItems(line, name, in);
          case STRING, NUMBER -> in.nextString();
          case BOOLEAN -> in.nextBoolean();
          default -> {
            in.nextNull();
            yield null;
          }
        };
    return new JsonValue(line, name, offset, type, content);
  }

  private static List<JsonValue> readFields(TextLine line, JsonReader in) throws IOException {
    List<JsonValue> fields = new ArrayList<>();
    in.beginObject();
    while (in.hasNext()) {
      String name = in.nextName();
      fields.add(read(line, name, offset(in), in));
    }
    in.endObject();
    return fields;
  }

  private static List<JsonValue> readItems(TextLine line, String name, JsonReader in)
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

  /** Checks that this value is an object, and returns it. */
  JsonValue requireObject() throws TraceFormatException {
    requireType(JsonToken.BEGIN_OBJECT);
    return this;
  }

  /** Returns the items of this value, which must be an array. */
  public List<JsonValue> items() throws TraceFormatException {
    requireType(JsonToken.BEGIN_ARRAY);
    return children();
  }

  /** Returns the fields of an object or the items of an array, in order. */
  @SuppressWarnings("unchecked") // read() stores such a list for every object and array.
  List<JsonValue> children() {
    return (List<JsonValue>) Objects.requireNonNull(content);
  }

  /** Returns the field with this name, or null if it is absent. */
  @Nullable JsonValue find(String field) {
    List<JsonValue> fields = children();
    for (int i = fields.size() - 1; i >= 0; i--) {
      JsonValue found = fields.get(i);
      if (found.name.equals(field)) {
        return found.type == JsonToken.NULL ? null : found;
      }
    }
    return null;
  }

  /** Returns the field with this name, and throws if it is absent. */
  public JsonValue get(String field) throws TraceFormatException {
    JsonValue found = find(field);
    if (found == null) {
      throw missingField(field);
    }
    return found;
  }

  private TraceFormatException missingField(String field) {
    String problem = "needs \"" + field + '"' + describeKind();
    return isTopLevel()
        ? line.error(line.lastColumn(), "the line " + problem)
        : line.error(line.column(offset), "the object " + problem);
  }

  private boolean isTopLevel() {
    return name.isEmpty();
  }

  /**
   * Converts this JSON to the simulator's {@link Value}. An {@code int}, {@code long}, {@code
   * boolean} or {@code String} must be plain JSON. Any other type must be encoded as in a trace,
   * such as {@code {"type":"char","value":"a"}}.
   */
  public Value toValue(Class<?> expectedType) throws TraceFormatException {
    if (expectedType == int.class) {
      return new Value.Scalar(intValue());
    } else if (expectedType == long.class) {
      return new Value.Scalar(longValue());
    } else if (expectedType == boolean.class) {
      return new Value.Scalar(booleanValue());
    }
    return expectedType == String.class ? new Value.Text(string()) : ValueDecoder.value(this);
  }

  /**
   * Returns a suffix for errors that identifies a trace's line, such as {@code " (kind call, op
   * start)"}. The suffix is empty if this object has no {@code kind}.
   */
  private String describeKind() {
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

  String stringOrEmpty(String field) throws TraceFormatException {
    return has(field) ? string(field) : "";
  }

  int intOrDefault(String field, int defaultValue) throws TraceFormatException {
    return has(field) ? get(field).intValue() : defaultValue;
  }

  /** Returns a boolean field, or false if it is absent. */
  boolean isTrue(String field) throws TraceFormatException {
    return has(field) && get(field).booleanValue();
  }

  /** Returns an array of strings, or an empty list if the field is absent. */
  List<String> strings(String field) throws TraceFormatException {
    List<String> strings = new ArrayList<>();
    if (has(field)) {
      for (JsonValue item : get(field).items()) {
        strings.add(item.string());
      }
    }
    return strings;
  }

  /** Returns an array of integers, or an empty list if the field is absent. */
  List<Integer> integers(String field) throws TraceFormatException {
    List<Integer> integers = new ArrayList<>();
    if (has(field)) {
      for (JsonValue item : get(field).items()) {
        integers.add(item.intValue());
      }
    }
    return integers;
  }

  /** Returns a required field that is an integer of at most 64 bits. */
  public long longValue(String field) throws TraceFormatException {
    return get(field).longValue();
  }

  String string() throws TraceFormatException {
    return (String) requireType(JsonToken.STRING);
  }

  /** Returns the content of a string, or the text of a number exactly as it is written. */
  String digitsOrString() throws TraceFormatException {
    return type == JsonToken.NUMBER ? (String) requireType(JsonToken.NUMBER) : string();
  }

  boolean booleanValue() throws TraceFormatException {
    return (Boolean) requireType(JsonToken.BOOLEAN);
  }

  long longValue() throws TraceFormatException {
    if (type != JsonToken.NUMBER || content == null) {
      throw error("expected a whole number, found " + describeType(type));
    }
    try {
      return Long.parseLong((String) content);
    } catch (NumberFormatException e) {
      throw error("expected a whole number, found one that is not whole, or too large");
    }
  }

  int intValue() throws TraceFormatException {
    long number = longValue();
    if (number != (int) number) {
      throw error("expected a whole number of 32 bits, found " + number);
    }
    return (int) number;
  }

  /** Returns the enum constant that this string names, in the spelling of {@link #jsonName}. */
  <E extends Enum<?>> E enumValue(E[] constants) throws TraceFormatException {
    String found = string();
    for (E constant : constants) {
      if (jsonName(constant).equals(found)) {
        return constant;
      }
    }
    throw notOneOfError(Stream.of(constants).map(JsonValue::jsonName).toList());
  }

  /**
   * Returns the spelling of an enum constant in a file, such as {@code stale-read} for {@code
   * STALE_READ}.
   */
  static String jsonName(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Creates the error for a string that isn't among the allowed ones. */
  TraceFormatException notOneOfError(Collection<String> allowed) {
    return error("expected " + String.join(", ", allowed) + ", found \"" + content + '"');
  }

  /** Checks this value's type, and returns its content. */
  private Object requireType(JsonToken expected) throws TraceFormatException {
    if (type != expected || content == null) {
      throw error("expected " + describeType(expected) + ", found " + describeType(type));
    }
    return content;
  }

  /** Creates an error located at a field, or at this object if the field is missing. */
  public TraceFormatException error(String field, String problem) {
    JsonValue found = find(field);
    return (found == null ? this : found).error(problem);
  }

  /** Creates an error located at this value. */
  public TraceFormatException error(String problem) {
    String prefix = isTopLevel() ? "" : '"' + name + "\": ";
    return line.error(line.column(offset), prefix + problem);
  }

  static String describeType(JsonToken type) {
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
