package paxoslab.trace;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import paxoslab.trace.Header.ScenarioSpan;

/**
 * Rewrites the lines of a trace file whose ids have gaps, so that each id is a position. A
 * reference to an event that the file lacks is removed. The lines must have been checked by their
 * decoders, and are changed in place.
 */
final class Renumbering {
  private static final Pattern ID_IN_TEXT = Pattern.compile("(?<=\\bevent )\\d{1,9}\\b");

  private final StoredIds ids;

  Renumbering(StoredIds ids) {
    this.ids = ids;
  }

  /** Renumbers the earlier events to which an event refers. */
  void rewriteEvent(JsonValue line) throws TraceFormatException {
    rewriteId(line, "cause");
    rewriteId(line, "send");
  }

  /** Renumbers all events that a violation or warning names. */
  void rewriteFinding(JsonValue line) throws TraceFormatException {
    rewriteId(line, "at");
    rewriteIds(line, "evidence");
    rewriteIds(line, "marks");
    rewriteSteps(line, "steps");
    rewriteText(line, "text");
    if (line.has("origin")) {
      rewriteId(line.get("origin"), "event");
    }
    if (line.has("facts")) {
      rewriteId(line.get("facts"), "restart");
    }
    if (line.has("summary")) {
      JsonValue summary = line.get("summary");
      rewriteSteps(summary, "captions");
      for (String field : List.of("headline", "brief", "symptom")) {
        rewriteText(summary, field);
      }
      replaceItems(summary, "asides", aside -> List.of(renumberedText(aside)));
    }
  }

  /** Returns the header with its scenarios renumbered. */
  Header renumbered(Header header) {
    return header.withScenarios(header.scenarioSpans().stream().map(this::renumbered).toList());
  }

  private ScenarioSpan renumbered(ScenarioSpan span) {
    int to = span.to() == ScenarioSpan.UNFINISHED ? span.to() : ids.idAtOrAfter(span.to());
    return new ScenarioSpan(span.title(), ids.idAtOrAfter(span.from()), to);
  }

  private void rewriteId(JsonValue object, String field) throws TraceFormatException {
    if (object.has(field)) {
      OptionalInt id = ids.id(object.get(field).intValue());
      JsonObject json = object.json().getAsJsonObject();
      id.ifPresentOrElse(found -> json.addProperty(field, found), () -> json.remove(field));
    }
  }

  private void rewriteIds(JsonValue object, String field) throws TraceFormatException {
    replaceItems(
        object,
        field,
        item -> ids.id(item.intValue()).stream().mapToObj(JsonPrimitive::new).toList());
  }

  private void rewriteSteps(JsonValue object, String field) throws TraceFormatException {
    replaceItems(
        object,
        field,
        step -> {
          rewriteId(step, "event");
          rewriteText(step, "text");
          return step.has("event") ? List.of(step.json()) : List.of();
        });
  }

  private void rewriteText(JsonValue object, String field) throws TraceFormatException {
    if (object.has(field)) {
      object.json().getAsJsonObject().add(field, renumberedText(object.get(field)));
    }
  }

  /** A sentence may cite an event as "event 12". One that the file lacks becomes "event ?". */
  private JsonElement renumberedText(JsonValue text) throws TraceFormatException {
    return new JsonPrimitive(
        ID_IN_TEXT
            .matcher(text.string())
            .replaceAll(digits -> {
              OptionalInt id = ids.id(Integer.parseInt(digits.group()));
              return id.isPresent() ? String.valueOf(id.getAsInt()) : "?";
            }));
  }

  /** Replaces each item of an array by zero or more others. */
  private static void replaceItems(
      JsonValue object, String field, JsonValue.Converter<List<? extends JsonElement>> replacement)
      throws TraceFormatException {
    if (object.has(field)) {
      JsonArray replaced = new JsonArray();
      object.list(field, replacement).forEach(items -> items.forEach(replaced::add));
      object.json().getAsJsonObject().add(field, replaced);
    }
  }
}
