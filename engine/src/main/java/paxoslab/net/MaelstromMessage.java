package paxoslab.net;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A message of Maelstrom's protocol. The fields of its body are checked when they are read. */
record MaelstromMessage(String src, @Nullable String dest, JsonObject body) {
  private static final String IN_REPLY_TO = "in_reply_to";

  /** A field of the body is missing or invalid. */
  static final class MalformedException extends Exception {
    private static final long serialVersionUID = 1L;

    MalformedException(String message) {
      super(message);
    }
  }

  /** Parses a line; empty if it names no sender, so that nobody can get an error. */
  static Optional<MaelstromMessage> parse(String line) {
    try {
      if (JsonParser.parseString(line) instanceof JsonObject json
          && json.get("src") instanceof JsonPrimitive src) {
        String dest = json.get("dest") instanceof JsonPrimitive id ? id.getAsString() : null;
        JsonObject body = json.get("body") instanceof JsonObject given ? given : new JsonObject();
        return Optional.of(new MaelstromMessage(src.getAsString(), dest, body));
      }
      return Optional.empty();
    } catch (JsonParseException _) {
      return Optional.empty();
    }
  }

  static JsonObject newBody(String type) {
    JsonObject body = new JsonObject();
    body.addProperty("type", type);
    return body;
  }

  boolean isReply() {
    return body.get(IN_REPLY_TO) instanceof JsonPrimitive
        || new JsonPrimitive("error").equals(body.get("type"));
  }

  JsonElement field(String name) throws MalformedException {
    if (!body.has(name)) {
      throw new MalformedException("the body needs the field " + name);
    }
    return body.get(name);
  }

  String string(String name) throws MalformedException {
    return asString(field(name), name);
  }

  List<String> strings(String name) throws MalformedException {
    if (!(field(name) instanceof JsonArray array)) {
      throw new MalformedException(name + " must be an array");
    }
    List<String> strings = new ArrayList<>();
    for (JsonElement element : array) {
      strings.add(asString(element, "each element of " + name));
    }
    return strings;
  }

  private static String asString(JsonElement value, String name) throws MalformedException {
    if (!(value instanceof JsonPrimitive primitive && primitive.isString())) {
      throw new MalformedException(name + " must be a string");
    }
    return value.getAsString();
  }

  MaelstromMessage reply(String from, JsonObject replyBody) {
    replyBody.add(IN_REPLY_TO, body.get("msg_id"));
    return new MaelstromMessage(from, src, replyBody);
  }

  MaelstromMessage error(String from, int code, @Nullable String text) {
    JsonObject error = newBody("error");
    error.addProperty("code", code);
    error.addProperty("text", text);
    return reply(from, error);
  }

  String toJson() {
    JsonObject json = new JsonObject();
    json.addProperty("src", src);
    json.addProperty("dest", dest);
    json.add("body", body);
    return json.toString();
  }
}
