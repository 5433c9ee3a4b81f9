package paxoslab.net;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Builds a register with compare-and-set from a store that can only append and get. A key's value
 * lists all writes and attempts, each as a line of JSON. The store orders them, so whoever reads
 * the list can tell which attempts succeeded. A put would erase an attempt before its outcome is
 * read.
 */
record RegisterLog(String lines) {
  /** What became of a compare-and-set. */
  enum Outcome {
    SET,
    NO_VALUE,
    OTHER_VALUE,
    /** The store has lost the attempt. */
    MISSING
  }

  static String write(JsonElement value) {
    JsonObject entry = new JsonObject();
    entry.add("to", value);
    return entry + "\n";
  }

  /** The line of an attempt, whose {@code id} no other may have. */
  static String compareAndSet(String id, JsonElement from, JsonElement to) {
    JsonObject entry = new JsonObject();
    entry.addProperty("id", id);
    entry.add("from", from);
    entry.add("to", to);
    return entry + "\n";
  }

  /** The register's value; empty if nobody has written it. */
  Optional<JsonElement> value() {
    JsonElement value = null;
    for (JsonObject entry : entries()) {
      value = apply(entry, value);
    }
    return Optional.ofNullable(value);
  }

  Outcome outcomeOf(String id) {
    JsonElement value = null;
    for (JsonObject entry : entries()) {
      if (entry.has("id") && entry.get("id").getAsString().equals(id)) {
        if (value == null) {
          return Outcome.NO_VALUE;
        }
        return value.equals(entry.get("from")) ? Outcome.SET : Outcome.OTHER_VALUE;
      }
      value = apply(entry, value);
    }
    return Outcome.MISSING;
  }

  private static @Nullable JsonElement apply(JsonObject entry, @Nullable JsonElement value) {
    return !entry.has("from") || entry.get("from").equals(value) ? entry.get("to") : value;
  }

  private Iterable<JsonObject> entries() {
    return lines.lines().map(line -> JsonParser.parseString(line).getAsJsonObject()).toList();
  }
}
