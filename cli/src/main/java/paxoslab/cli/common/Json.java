package paxoslab.cli.common;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.util.List;
import java.util.function.Function;
import paxoslab.report.ResultsFile;

/** Builds the JSON output of commands. */
public final class Json {
  private Json() {}

  public static JsonObject document(String format) {
    JsonObject document = new JsonObject();
    document.addProperty("format", format);
    document.addProperty("version", 1);
    return document;
  }

  public static <T> JsonArray array(List<T> items, Function<T, JsonObject> json) {
    JsonArray array = new JsonArray();
    items.forEach(item -> array.add(json.apply(item)));
    return array;
  }

  /** Pretty-prints an object, without its null fields. */
  public static String text(Object value) {
    return ResultsFile.GSON.toJson(value) + "\n";
  }
}
