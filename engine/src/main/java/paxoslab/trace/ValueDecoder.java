package paxoslab.trace;

import java.util.ArrayList;
import java.util.List;
import paxoslab.wire.Value;

/** Reads values; {@link ValueEncoder} writes them. */
final class ValueDecoder {
  private ValueDecoder() {}

  /** Any value; null is one within a record or a list. */
  static Value value(JsonValue json) throws TraceFormatException {
    if (json.isString()) {
      return new Value.Text(json.string());
    } else if (json.isBoolean()) {
      return new Value.Scalar(json.booleanValue());
    } else if (json.json().isJsonObject()) {
      return typed(json);
    } else if (json.json().isJsonNull()) {
      return new Value.Nil();
    }
    throw json.error("expected a value with its type, such as {\"type\":\"int\",\"value\":3}");
  }

  private static Value typed(JsonValue json) throws TraceFormatException {
    JsonValue parts = json.requireObject();
    String type = parts.string("type");
    if (parts.has("constant")) {
      return new Value.Constant(type, parts.string("constant"));
    } else if (parts.has("fields")) {
      List<Value.Field> fields = new ArrayList<>();
      for (JsonValue field : parts.get("fields").fields()) {
        fields.add(new Value.Field(field.name(), value(field)));
      }
      return new Value.Struct(type, fields);
    } else if (parts.has("items")) {
      List<Value> items = new ArrayList<>();
      for (JsonValue item : parts.get("items").items()) {
        items.add(value(item));
      }
      return new Value.Sequence(items);
    } else if (parts.has("value")) {
      return new Value.Scalar(scalar(parts.get("type"), parts.get("value")));
    }
    throw json.error("expected \"value\", \"constant\", \"fields\" or \"items\" beside \"type\"");
  }

  private static Object scalar(JsonValue type, JsonValue json) throws TraceFormatException {
    String text = json.digitsOrString();
    try {
      return switch (type.string()) {
        case "int" -> Integer.valueOf(text);
        case "long" -> Long.valueOf(text);
        case "short" -> Short.valueOf(text);
        case "byte" -> Byte.valueOf(text);
        case "float" -> Float.valueOf(text);
        case "double" -> Double.valueOf(text);
        case "char" -> {
          if (text.length() != 1) {
            throw new NumberFormatException(text);
          }
          yield text.charAt(0);
        }
        default ->
            throw type.notOneOfError(
                List.of("int", "long", "short", "byte", "float", "double", "char"));
      };
    } catch (NumberFormatException e) {
      throw json.error("expected one " + type.string() + ", found \"" + text + '"');
    }
  }
}
