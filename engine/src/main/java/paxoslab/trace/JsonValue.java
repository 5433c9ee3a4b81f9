package paxoslab.trace;

import com.google.gson.JsonElement;
import com.google.gson.JsonPrimitive;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;
import org.jspecify.annotations.Nullable;
import paxoslab.wire.Value;

/**
 * A value in a {@link JsonLines} file. Its accessors check the type that the caller expects, and
 * throw a {@link TraceFormatException} with the file, line and field if the value has another type
 * or a required field is missing.
 *
 * <p>Methods that take a field name are for objects. If an object repeats a name, the last field
 * counts, and a field whose value is null counts as absent.
 *
 * @param name the name of the field that holds the value, or holds the array that it is in; empty
 *     for the line's top-level value
 */
public record JsonValue(String file, int line, String name, JsonElement json) {
  private static final int MAX_QUOTED_LENGTH = 40;

  /** Checks that this value is an object, and returns it. */
  JsonValue requireObject() throws TraceFormatException {
    require(json.isJsonObject(), "an object");
    return this;
  }

  /** Returns the items of this value, which must be an array. */
  public List<JsonValue> items() throws TraceFormatException {
    require(json.isJsonArray(), "a list in brackets");
    return json.getAsJsonArray().asList().stream().map(item -> child(name, item)).toList();
  }

  /** Returns the fields of this value, which must be an object, in order. */
  List<JsonValue> fields() throws TraceFormatException {
    return requireObject().json.getAsJsonObject().entrySet().stream()
        .map(field -> child(field.getKey(), field.getValue()))
        .toList();
  }

  private JsonValue child(String field, JsonElement value) {
    return new JsonValue(file, line, field, value);
  }

  /** Returns the field with this name, or null if it is absent. */
  @Nullable JsonValue find(String field) {
    JsonElement found = json.getAsJsonObject().get(field);
    return found == null || found.isJsonNull() ? null : child(field, found);
  }

  /** Returns the field with this name, and throws if it is absent. */
  public JsonValue get(String field) throws TraceFormatException {
    JsonValue found = find(field);
    if (found == null) {
      String subject = name.isEmpty() ? "the line" : "the object";
      throw error(subject + " needs \"" + field + '"' + describeKind());
    }
    return found;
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
        .map(field -> field + " " + Objects.requireNonNull(find(field)).json.getAsString())
        .collect(Collectors.joining(", ", " (", ")"));
  }

  /** True if there is such a field, and it isn't null. */
  public boolean has(String field) {
    return find(field) != null;
  }

  /** True if there is such a field, and it is a string. */
  public boolean isString(String field) {
    JsonValue found = find(field);
    return found != null && found.isString();
  }

  boolean isString() {
    return json instanceof JsonPrimitive value && value.isString();
  }

  boolean isBoolean() {
    return json instanceof JsonPrimitive value && value.isBoolean();
  }

  private boolean isNumber() {
    return json instanceof JsonPrimitive value && value.isNumber();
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

  /** Converts a value, or throws if it has another form. */
  interface Converter<T> {
    T convert(JsonValue value) throws TraceFormatException;
  }

  /** Converts the items of an array, or returns an empty list if the field is absent. */
  <T> List<T> list(String field, Converter<T> converter) throws TraceFormatException {
    List<T> list = new ArrayList<>();
    if (has(field)) {
      for (JsonValue item : get(field).items()) {
        list.add(converter.convert(item));
      }
    }
    return list;
  }

  /** As {@link #list}, for an array of objects. */
  <T> List<T> objects(String field, Converter<T> converter) throws TraceFormatException {
    return list(field, item -> converter.convert(item.requireObject()));
  }

  /** Returns a required field that is an integer of at most 64 bits. */
  public long longValue(String field) throws TraceFormatException {
    return get(field).longValue();
  }

  String string() throws TraceFormatException {
    require(isString(), "a string");
    return json.getAsString();
  }

  /** Returns the content of a string, or the text of a number exactly as it is written. */
  String digitsOrString() throws TraceFormatException {
    return isNumber() ? json.getAsString() : string();
  }

  boolean booleanValue() throws TraceFormatException {
    require(isBoolean(), "true or false");
    return json.getAsBoolean();
  }

  long longValue() throws TraceFormatException {
    require(isNumber(), "a whole number");
    try {
      return Long.parseLong(json.getAsString());
    } catch (NumberFormatException _) {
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
    return error("expected " + String.join(", ", allowed) + ", found " + json);
  }

  private void require(boolean hasType, String expected) throws TraceFormatException {
    if (!hasType) {
      throw error(
          "expected "
              + expected
              + ", found "
              + StringUtils.abbreviate(json.toString(), MAX_QUOTED_LENGTH));
    }
  }

  /** Creates an error located at a field, or at this object if the field is missing. */
  public TraceFormatException error(String field, String problem) {
    JsonValue found = find(field);
    return (found == null ? this : found).error(problem);
  }

  /** Creates an error located at this value. */
  public TraceFormatException error(String problem) {
    String prefix = name.isEmpty() ? "" : '"' + name + "\": ";
    return new TraceFormatException(file, line, prefix + problem);
  }
}
