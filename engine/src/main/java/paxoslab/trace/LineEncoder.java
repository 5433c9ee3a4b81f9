package paxoslab.trace;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.ViolatedRule;
import paxoslab.rules.ViolationCause;
import paxoslab.trace.Facts.Budget;
import paxoslab.trace.Header.ScenarioSpan;
import paxoslab.trace.TraceEvent.Deaf;
import paxoslab.trace.TraceEvent.Deliver;
import paxoslab.trace.TraceEvent.DeliverReply;
import paxoslab.trace.TraceEvent.Disk;
import paxoslab.trace.TraceEvent.Done;
import paxoslab.trace.TraceEvent.Drop;
import paxoslab.trace.TraceEvent.Duplicate;
import paxoslab.trace.TraceEvent.Heal;
import paxoslab.trace.TraceEvent.Invoke;
import paxoslab.trace.TraceEvent.Kill;
import paxoslab.trace.TraceEvent.Log;
import paxoslab.trace.TraceEvent.MaxIs;
import paxoslab.trace.TraceEvent.MinIs;
import paxoslab.trace.TraceEvent.Partition;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Restart;
import paxoslab.trace.TraceEvent.Return;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.TraceEvent.Start;
import paxoslab.trace.TraceEvent.StatusIs;
import paxoslab.trace.TraceEvent.Timeout;
import paxoslab.trace.TraceEvent.Timer;
import paxoslab.wire.LabReply;
import paxoslab.wire.LabRequest;
import paxoslab.wire.LineNote;
import paxoslab.wire.Location;
import paxoslab.wire.Value;

/**
 * Writes the lines of a trace, without their line ends. Two forms: the full one is the file's; the
 * comparable one leaves out what hashes and comparisons leave out (the solution, the student's
 * lines, log events) and numbers events as if there had been no log events.
 */
final class LineEncoder {
  static final String FORMAT = "paxoslab-trace";

  private final StringBuilder out = new StringBuilder(256);
  private final boolean comparable;

  /** The ids of the log events so far, if they are left out. */
  private final List<Integer> logs = new ArrayList<>();

  private LineEncoder(boolean comparable) {
    this.comparable = comparable;
  }

  static LineEncoder full() {
    return new LineEncoder(false);
  }

  static LineEncoder comparable() {
    return new LineEncoder(true);
  }

  // ---- lines: each result is this encoder's buffer, valid until its next line ----

  StringBuilder header(Header header) {
    begin().text("format", FORMAT).number("version", header.version());
    text("scenario", header.scenario()).text("title", header.title());
    number("seed", header.seed()).key("params").append('{');
    header.params().forEach(this::text);
    out.append('}');
    key("nodes").append('[');
    for (Header.Node node : header.nodes()) {
      JsonText.next(out).append('{');
      text("name", node.name()).text("role", node.role()).end();
    }
    out.append(']');
    if (!comparable) {
      textOrNothing("solution", header.solution());
      textOrNothing("solutionSha256", header.solutionSha256());
    }
    number("rpcTimeoutMicros", header.rpcTimeoutMicros());
    Header.Omitted omitted = header.omitted();
    if (!comparable && !omitted.equals(Header.Omitted.NOTHING)) {
      key("omitted").append('{');
      number("limit", omitted.limit()).flag("diskValues", omitted.diskValues());
      numberUnlessZero("events", omitted.events()).end();
    }
    if (!comparable && !header.scenarioSpans().isEmpty()) {
      scenarioSpans(header.scenarioSpans());
    }
    return end();
  }

  private void scenarioSpans(List<ScenarioSpan> spans) {
    key("scenarioSpans").append('[');
    for (ScenarioSpan span : spans) {
      JsonText.next(out).append('{');
      text("title", span.title()).number("from", span.from());
      if (span.to() != ScenarioSpan.UNFINISHED) {
        number("to", span.to());
      }
      end();
    }
    out.append(']');
  }

  StringBuilder choice(Choice choice) {
    return begin()
        .text("kind", "choice")
        .text("key", choice.key())
        .number("value", choice.value())
        .end();
  }

  StringBuilder finding(Finding finding) {
    begin().text("kind", "finding").text("rule", finding.ruleId());
    constant("severity", finding.severity()).reference("at", finding.at());
    if (finding.peer() != TraceEvent.NONE) {
      number("peer", finding.peer());
    }
    text("text", finding.text());
    key("evidence").append(finding.evidence().toString().replace(" ", ""));
    location("where", finding.where());
    ViolationCause cause = finding.cause();
    if (cause != null) {
      text("cause", cause.id());
    }
    ids("marks", finding.marks()).steps("steps", finding.steps());
    if (finding.rule() instanceof ViolatedRule.Declared(RuleEntry law)) {
      text("law", law.sentence()).text("source", law.source()).text("question", law.question());
    }
    facts(finding.facts());
    summary(finding.summary());
    origin(finding.origin());
    return end();
  }

  /** Written even if empty: a reader takes a finding without facts for one of an old version. */
  private void facts(Facts facts) {
    key("facts").append('{');
    textUnlessEmpty("key", facts.key()).ids("nodes", facts.nodes()).texts("values", facts.values());
    texts("expected", facts.expected()).texts("fields", facts.fields());
    numberUnlessZero("logIndex", facts.logIndex()).numberUnlessZero("waited", facts.waited());
    flag("countsVotes", facts.countsVotes()).flag("duplicate", facts.duplicate());
    textUnlessEmpty("anomaly", facts.anomaly().id()).texts("tasks", facts.tasks());
    if (!facts.budget().equals(Budget.NONE)) {
      budget(facts.budget());
    }
    Facts.Recovery recovery = facts.recovery();
    if (recovery != null) {
      reference("restart", recovery.restart()).texts("reads", recovery.reads());
    }
    if (facts.seen() != null) {
      seenValues(facts.seen());
    }
    end();
  }

  private void seenValues(SeenValues seen) {
    key("seen").append('{');
    number("node", seen.node()).text("scene", JsonValue.jsonName(seen.scene()));
    reference("event", seen.event())
        .location("waitsAt", seen.waitsAt())
        .key("readings")
        .append('[');
    for (SeenValues.Reading row : seen.readings()) {
      JsonText.next(out).append('{');
      location("line", row.line()).text("text", row.text()).flag("key", row.isKey()).end();
    }
    out.append(']');
    key("changes").append('[');
    for (SeenValues.FieldChange row : seen.changes()) {
      JsonText.next(out).append('{');
      number("event", row.event()).text("text", row.text()).location("line", row.line()).end();
    }
    out.append(']');
    end();
  }

  private void budget(Budget budget) {
    key("budget").append('{');
    text("resource", budget.resource()).text("unit", budget.unit()).number("units", budget.units());
    number("limit", budget.limit()).number("limitUnits", budget.limitUnits());
    key("rows").append('[');
    for (Budget.Row row : budget.rows()) {
      JsonText.next(out).append('{');
      text("type", row.type()).location("line", row.line());
      number("amount", row.amount()).number("repeats", row.repeats()).end();
    }
    out.append(']');
    end();
  }

  private void summary(Summary summary) {
    if (!summary.equals(Summary.NONE)) {
      key("summary").append('{');
      textUnlessEmpty("headline", summary.headline()).textUnlessEmpty("brief", summary.brief());
      textUnlessEmpty("symptom", summary.symptom()).texts("asides", summary.asides());
      steps("captions", summary.captions()).end();
    }
  }

  private void origin(Origin origin) {
    if (!origin.equals(Origin.DETECTED)) {
      key("origin").append('{');
      flag("proved", origin.proved()).reference("event", origin.event());
      textOrNothing("source", origin.source());
      if (!origin.notes().isEmpty()) {
        key("notes").append('[');
        for (LineNote note : origin.notes()) {
          JsonText.next(out).append('{');
          location("line", note.line()).text("text", note.text()).end();
        }
        out.append(']');
      }
      end();
    }
  }

  private LineEncoder steps(String key, List<Finding.Step> steps) {
    if (!steps.isEmpty()) {
      key(key).append('[');
      for (Finding.Step step : steps) {
        JsonText.next(out).append('{');
        number("event", step.event()).text("text", step.text());
        textUnlessEmpty("label", step.label()).location("line", step.line());
        flag("blamed", step.blamed()).end();
      }
      out.append(']');
    }
    return this;
  }

  /** An event's line, or null for a log event in the comparable form. */
  @Nullable StringBuilder event(TraceEvent event) {
    if (comparable && event instanceof TraceEvent.Log) {
      logs.add(event.id());
      return null;
    }
    begin().reference("id", event.id()).number("t", event.t());
    text("kind", RecordType.of(event).name());
    switch (event) {
      case TraceEvent.Call call -> call(call);
      case TraceEvent.Result result -> result(result);
      case TraceEvent.Note note -> note(note);
      case Send _,
          Reply _,
          Deliver _,
          DeliverReply _,
          Drop _,
          Duplicate _,
          Timeout _,
          Timer _,
          Partition _,
          Heal _,
          Deaf _,
          Kill _,
          Restart _,
          Disk _,
          Log _ ->
          components(event);
    }
    reference("cause", event.cause());
    // The student's line is not part of the comparable form.
    return comparable ? end() : location("at", event.at()).end();
  }

  private void note(TraceEvent.Note note) {
    if (note.peer() == TraceEvent.NONE) {
      text("text", NoteCodec.text(note));
      return;
    }
    number("peer", note.peer()).text("text", NoteCodec.text(note));
    // True is the default, because all such notes of earlier versions were about timing.
    if (!note.affectsTiming()) {
      key("timing").append(false);
    }
  }

  private void call(TraceEvent.Call call) {
    number("peer", call.peer());
    switch (call) {
      case Start start ->
          text("op", "start").number("seq", start.seq()).value("value", start.value());
      case Done done -> text("op", "done").number("seq", done.seq());
      case Invoke invoke -> {
        text("op", invoke.op()).number("seq", invoke.seq());
        text("key", invoke.key()).value("value", invoke.value());
      }
    }
  }

  private void result(TraceEvent.Result result) {
    number("peer", result.peer());
    switch (result) {
      case StatusIs status -> {
        text("op", "status").number("seq", status.seq());
        constant("fate", status.fate()).value("value", status.value());
      }
      case MinIs min -> text("op", "min").number("number", min.number());
      case MaxIs max -> text("op", "max").number("number", max.number());
      case Return end -> text("op", end.op()).number("seq", end.seq()).value("value", end.value());
    }
  }

  /** The components of an event or a message, except those that every event has. */
  private void components(Object record) {
    RecordType type = RecordType.of(record);
    for (int i = 0; i < type.components().size(); i++) {
      RecordComponent component = type.components().get(i);
      String name = component.getName();
      Object value = type.value(record, i);
      switch (name) {
        case "id", "t", "cause", "at" -> {}
        case "send" -> reference(name, (int) Objects.requireNonNull(value));
        case "msg" -> {
          Object message = Objects.requireNonNull(value);
          if (message instanceof LabRequest request) {
            value(name, request.body());
            flag("own", request.own());
          } else if (message instanceof LabReply reply) {
            value(name, reply.body());
            flag("own", reply.own());
          } else {
            text(name, RecordType.of(message).name());
            components(message);
          }
        }
        default -> component(name, component.getType(), value);
      }
    }
  }

  private void component(String name, Class<?> type, @Nullable Object value) {
    if (type == Object.class || type == Value.class) {
      value(name, value);
    } else if (value instanceof Number number) {
      number(name, number.longValue());
    } else if (value instanceof Boolean flag) {
      key(name).append(flag);
    } else if (value instanceof Enum<?> constant) {
      constant(name, constant);
    } else {
      textOrNothing(name, (String) value);
    }
  }

  private LineEncoder location(String key, @Nullable Location location) {
    return location == null ? this : text(key, location.toString());
  }

  private LineEncoder begin() {
    out.setLength(0);
    out.append('{');
    return this;
  }

  private StringBuilder end() {
    return out.append('}');
  }

  // ---- fields ----

  private StringBuilder key(String key) {
    return JsonText.append(JsonText.next(out), key).append(':');
  }

  LineEncoder number(String key, long number) {
    key(key).append(number);
    return this;
  }

  LineEncoder text(String key, String text) {
    JsonText.append(key(key), text);
    return this;
  }

  LineEncoder textOrNothing(String key, @Nullable String text) {
    return text == null ? this : text(key, text);
  }

  private LineEncoder textUnlessEmpty(String key, String text) {
    return text.isEmpty() ? this : text(key, text);
  }

  private LineEncoder numberUnlessZero(String key, long number) {
    return number == 0 ? this : number(key, number);
  }

  private LineEncoder flag(String key, boolean isSet) {
    if (isSet) {
      key(key).append(true);
    }
    return this;
  }

  private LineEncoder ids(String key, List<Integer> ids) {
    if (!ids.isEmpty()) {
      key(key).append(ids.toString().replace(" ", ""));
    }
    return this;
  }

  private LineEncoder texts(String key, List<String> texts) {
    if (!texts.isEmpty()) {
      key(key).append('[');
      texts.forEach(text -> JsonText.append(JsonText.next(out), text));
      out.append(']');
    }
    return this;
  }

  LineEncoder constant(String key, Enum<?> constant) {
    return text(key, JsonValue.jsonName(constant));
  }

  /** An event's id, as if the log events that are left out had taken none; nothing for NONE. */
  LineEncoder reference(String key, int id) {
    int place = Collections.binarySearch(logs, id);
    int before = place >= 0 ? place : -place - 1;
    return id == TraceEvent.NONE ? this : number(key, id - before);
  }

  /**
   * A neutral value. A whole value that is absent is left out; null inside a record or a list is
   * written.
   */
  LineEncoder value(String key, @Nullable Object value) {
    if (value instanceof Value neutral) {
      if (!(neutral instanceof Value.Nil)) {
        ValueEncoder.append(key(key), neutral);
      }
    } else if (value != null) {
      throw new IllegalArgumentException(
          key + " holds a " + value.getClass().getName() + "; a trace takes neutral values");
    }
    return this;
  }
}
