package paxoslab.trace;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Severity;
import paxoslab.rules.ViolatedRule;
import paxoslab.rules.ViolationCause;
import paxoslab.trace.Facts.Budget;
import paxoslab.wire.LineNote;
import paxoslab.wire.Location;

/**
 * Converts a line of a trace file into a violation or warning ({@link Finding}). It is the inverse
 * of {@link LineEncoder#finding}, and {@code docs/formats/trace.md} specifies the format.
 */
final class FindingDecoder {
  private FindingDecoder() {}

  /** Decodes a violation or warning. Only its rule and its text are required. */
  static Finding readFinding(JsonValue line, Header header) throws TraceFormatException {
    return new Finding(
        readRule(line),
        readSeverity(line),
        line.intOrDefault("at", TraceEvent.NONE),
        line.has("peer") ? HeaderDecoder.readNodeIndex(line.get("peer"), header) : TraceEvent.NONE,
        line.string("text"),
        line.list("evidence", JsonValue::intValue),
        readLocation(line, "where"),
        line.has("cause") ? ViolationCause.withId(line.string("cause")) : null,
        line.list("marks", JsonValue::intValue),
        line.objects("steps", FindingDecoder::readStep),
        line.has("facts") ? readFacts(line.get("facts").requireObject()) : Facts.NONE,
        line.has("summary") ? readSummary(line.get("summary").requireObject()) : Summary.NONE,
        line.has("origin") ? readOrigin(line.get("origin").requireObject()) : Origin.DETECTED);
  }

  private static ViolatedRule readRule(JsonValue line) throws TraceFormatException {
    return line.has("law")
        ? new ViolatedRule.Declared(readLabInvariant(line))
        : ViolatedRule.withId(line.string("rule"));
  }

  /**
   * Reads the description of an invariant that a lab declared, which the trace carries because the
   * engine doesn't know it.
   */
  private static RuleEntry readLabInvariant(JsonValue line) throws TraceFormatException {
    return RuleEntry.ofLab(
        readSeverity(line),
        line.string("rule"),
        line.string("law"),
        line.stringOrEmpty("source"),
        line.stringOrEmpty("question"));
  }

  private static Severity readSeverity(JsonValue line) throws TraceFormatException {
    return line.has("severity") ? line.get("severity").enumValue(Severity.values()) : Severity.HARD;
  }

  private static Facts readFacts(JsonValue facts) throws TraceFormatException {
    return new Facts(
        facts.stringOrEmpty("key"),
        facts.list("nodes", JsonValue::intValue),
        facts.list("values", JsonValue::string),
        facts.list("expected", JsonValue::string),
        facts.list("fields", JsonValue::string),
        facts.intOrDefault("logIndex", 0),
        facts.has("waited") ? facts.longValue("waited") : 0,
        facts.isTrue("countsVotes"),
        facts.isTrue("duplicate"),
        Anomaly.fromId(facts.stringOrEmpty("anomaly")),
        facts.list("tasks", JsonValue::string),
        facts.has("budget") ? readBudget(facts.get("budget").requireObject()) : Budget.NONE,
        facts.has("restart")
            ? new Facts.Recovery(
                facts.intOrDefault("restart", 0), facts.list("reads", JsonValue::string))
            : null,
        facts.has("seen") ? readSeenValues(facts.get("seen").requireObject()) : null);
  }

  private static SeenValues readSeenValues(JsonValue seen) throws TraceFormatException {
    return new SeenValues(
        seen.get("node").intValue(),
        seen.get("scene").enumValue(SeenValues.Scene.values()),
        seen.intOrDefault("event", TraceEvent.NONE),
        readLocation(seen, "waitsAt"),
        seen.objects(
            "readings",
            row ->
                new SeenValues.Reading(
                    Location.parse(row.string("line")), row.string("text"), row.isTrue("key"))),
        seen.objects(
            "changes",
            row ->
                new SeenValues.FieldChange(
                    row.get("event").intValue(), row.string("text"), readLocation(row, "line"))));
  }

  private static Budget readBudget(JsonValue budget) throws TraceFormatException {
    List<Budget.Row> rows = new ArrayList<>();
    for (JsonValue item : budget.get("rows").items()) {
      JsonValue row = item.requireObject();
      rows.add(
          new Budget.Row(
              row.string("type"),
              readLocation(row, "line"),
              row.longValue("amount"),
              row.longValue("repeats")));
    }
    return new Budget(
        budget.string("resource"),
        budget.string("unit"),
        budget.intOrDefault("units", 0),
        budget.longValue("limit"),
        budget.intOrDefault("limitUnits", 0),
        rows);
  }

  private static Summary readSummary(JsonValue summary) throws TraceFormatException {
    return new Summary(
        summary.stringOrEmpty("headline"),
        summary.stringOrEmpty("brief"),
        summary.stringOrEmpty("symptom"),
        summary.list("asides", JsonValue::string),
        summary.objects("captions", FindingDecoder::readStep));
  }

  private static Origin readOrigin(JsonValue origin) throws TraceFormatException {
    List<LineNote> notes =
        origin.objects(
            "notes",
            note -> new LineNote(Location.parse(note.string("line")), note.string("text")));
    return new Origin(
        origin.isTrue("proved"),
        origin.intOrDefault("event", TraceEvent.NONE),
        origin.stringOrNull("source"),
        List.copyOf(notes));
  }

  /** Reads a step of a violation's explanation, which describes one event. */
  private static Finding.Step readStep(JsonValue step) throws TraceFormatException {
    return new Finding.Step(
        step.get("event").intValue(),
        step.string("text"),
        step.stringOrEmpty("label"),
        step.isTrue("blamed"),
        Finding.Clue.NONE,
        readLocation(step, "line"));
  }

  private static @Nullable Location readLocation(JsonValue object, String field)
      throws TraceFormatException {
    String text = object.stringOrNull(field);
    return text == null ? null : Location.parse(text);
  }
}
