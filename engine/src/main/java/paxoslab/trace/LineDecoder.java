package paxoslab.trace;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import paxoslab.api.Fate;
import paxoslab.api.Request;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Severity;
import paxoslab.trace.TraceEvent.Call;
import paxoslab.trace.TraceEvent.Result;
import paxoslab.wire.LabReply;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Value;

/**
 * Reads the lines of a trace, which {@link LineEncoder} writes. Peers must be in the header, and an
 * event refers only to earlier ones.
 */
final class LineDecoder {
  private final int nodes;
  private final boolean isOfLab;

  LineDecoder(Header header) {
    nodes = header.nodes().size();
    isOfLab = !header.lab().isEmpty();
  }

  /** The header; another format or version is reported before any other error. */
  static Header header(JsonValue line) throws TraceFormatException {
    if (!line.isString("format") || !line.string("format").equals(LineEncoder.FORMAT)) {
      throw line.error(
          "format",
          "expected the header of a trace: {\"format\":\"%s\",\"version\":%d,…}"
              .formatted(LineEncoder.FORMAT, Header.SIMULATED));
    }
    long version = line.whole("version");
    if (version < Header.SIMULATED || version > Header.DISKS) {
      String remedy = version > Header.DISKS ? "update Paxos Lab" : "record the run again";
      throw line.error(
          "version",
          "%d; this lab reads versions %d to %d: %s"
              .formatted(version, Header.SIMULATED, Header.DISKS, remedy));
    }
    Map<String, String> params = new LinkedHashMap<>();
    for (JsonValue param : line.get("params").object().parts()) {
      params.put(param.name(), param.string());
    }
    List<Header.Node> nodes = new ArrayList<>();
    for (JsonValue node : line.get("nodes").items()) {
      nodes.add(new Header.Node(node.object().string("name"), node.object().string("role")));
    }
    return new Header(
        line.string("scenario"),
        line.string("title"),
        line.whole("seed"),
        params,
        nodes,
        line.stringOrNull("solution"),
        line.stringOrNull("solutionSha256"),
        line.whole("rpcTimeoutMicros"),
        (int) version,
        line.has("omitted") ? omitted(line.get("omitted").object()) : Header.Omitted.NOTHING);
  }

  private static Header.Omitted omitted(JsonValue omitted) throws TraceFormatException {
    return new Header.Omitted(
        omitted.whole("limit"),
        isSet(omitted, "diskValues"),
        omitted.has("events") ? omitted.get("events").integer() : 0);
  }

  Finding finding(JsonValue line) throws TraceFormatException {
    return new Finding(
        line.string("rule"),
        severity(line),
        line.has("at") ? line.get("at").integer() : TraceEvent.NONE,
        line.has("peer") ? node(line, "peer") : TraceEvent.NONE,
        line.string("text"),
        ids(line, "evidence"),
        line.stringOrNull("where"),
        line.stringOrNull("cause"),
        ids(line, "marks"),
        line.has("law") ? law(line) : null,
        steps(line, "steps"),
        line.has("facts") ? facts(line.get("facts")) : Facts.NONE,
        line.has("summary") ? summary(line.get("summary")) : Summary.NONE,
        line.has("origin") ? origin(line.get("origin")) : Origin.DETECTED);
  }

  private static Facts facts(JsonValue facts) throws TraceFormatException {
    return new Facts(
        stringOrEmpty(facts, "key"),
        ids(facts, "nodes"),
        strings(facts, "values"),
        strings(facts, "expected"),
        strings(facts, "fields"),
        facts.has("logIndex") ? facts.get("logIndex").integer() : 0,
        facts.has("waited") ? facts.whole("waited") : 0,
        isSet(facts, "countsVotes"),
        isSet(facts, "duplicate"),
        Anomaly.withId(stringOrEmpty(facts, "anomaly")),
        strings(facts, "tasks"));
  }

  private static Summary summary(JsonValue summary) throws TraceFormatException {
    return new Summary(
        stringOrEmpty(summary, "headline"),
        stringOrEmpty(summary, "brief"),
        stringOrEmpty(summary, "symptom"),
        strings(summary, "asides"),
        steps(summary, "captions"));
  }

  private static Origin origin(JsonValue origin) throws TraceFormatException {
    return new Origin(
        isSet(origin, "proved"),
        origin.has("event") ? origin.get("event").integer() : TraceEvent.NONE,
        origin.stringOrNull("source"));
  }

  private static String stringOrEmpty(JsonValue object, String field) throws TraceFormatException {
    return object.has(field) ? object.string(field) : "";
  }

  private static boolean isSet(JsonValue object, String field) throws TraceFormatException {
    return object.has(field) && object.get(field).flag();
  }

  private static List<String> strings(JsonValue object, String field) throws TraceFormatException {
    List<String> strings = new ArrayList<>();
    if (object.has(field)) {
      for (JsonValue item : object.get(field).items()) {
        strings.add(item.string());
      }
    }
    return strings;
  }

  private static List<Finding.Step> steps(JsonValue line, String field)
      throws TraceFormatException {
    List<Finding.Step> steps = new ArrayList<>();
    if (line.has(field)) {
      for (JsonValue step : line.get(field).items()) {
        steps.add(
            new Finding.Step(
                step.get("event").integer(),
                step.string("text"),
                stringOrEmpty(step, "label"),
                isSet(step, "blamed"),
                Finding.Clue.NONE,
                step.stringOrNull("line")));
      }
    }
    return steps;
  }

  private static Severity severity(JsonValue line) throws TraceFormatException {
    return line.has("severity") ? line.get("severity").constant(Severity.values()) : Severity.HARD;
  }

  private static RuleEntry law(JsonValue line) throws TraceFormatException {
    return RuleEntry.ofLab(
        severity(line),
        line.string("rule"),
        line.string("law"),
        stringOrEmpty(line, "source"),
        stringOrEmpty(line, "question"));
  }

  private static List<Integer> ids(JsonValue line, String field) throws TraceFormatException {
    List<Integer> ids = new ArrayList<>();
    if (line.has(field)) {
      for (JsonValue id : line.get(field).items()) {
        ids.add(id.integer());
      }
    }
    return ids;
  }

  TraceEvent event(JsonValue line, RecordType kind, int id, long t) throws TraceFormatException {
    if (kind.type() == Call.class) {
      return call(line, id, t);
    } else if (kind.type() == Result.class) {
      return result(line, id, t);
    } else if (kind.type() == TraceEvent.Note.class) {
      return note(line, id, t);
    }
    List<@Nullable Object> values = new ArrayList<>();
    for (RecordComponent component : kind.components()) {
      String name = component.getName();
      values.add(
          switch (name) {
            case "id" -> id;
            case "t" -> t;
            case "peer", "from", "to" -> node(line, name);
            case "send" -> earlier(line.get(name), id);
            case "cause" -> cause(line, id);
            case "at" -> at(line);
            case "msg" -> message(line, component.getType() == Request.class);
            case "name", "value" -> plain(line, component, false);
            default -> plain(line, component, true);
          });
    }
    return (TraceEvent) kind.create(values);
  }

  private TraceEvent note(JsonValue line, int id, long t) throws TraceFormatException {
    if (!line.has("peer")) {
      return new TraceEvent.Note(id, t, line.string("text"));
    }
    boolean timing = !line.has("timing") || isSet(line, "timing");
    return new TraceEvent.Note(id, t, node(line, "peer"), line.string("text"), timing);
  }

  private TraceEvent call(JsonValue line, int id, long t) throws TraceFormatException {
    int peer = node(line, "peer");
    String op = op(line, "start", "done", "get", "put", "append");
    int seq = line.get("seq").integer();
    boolean bare = isOfLab ? !line.has("value") : op.equals("done") || op.equals("get");
    Value value = bare ? null : ValueDecoder.value(line.get("value"));
    boolean toClient = isOfLab ? line.has("key") : !(op.equals("done") || op.equals("start"));
    String key = toClient ? line.string("key") : null;
    return new Call(id, t, peer, op, seq, value, key, cause(line, id), at(line));
  }

  private TraceEvent result(JsonValue line, int id, long t) throws TraceFormatException {
    int peer = node(line, "peer");
    String op = op(line, "status", "min", "max", "get", "put", "append");
    if (isOfLab ? line.has("number") : op.equals("min") || op.equals("max")) {
      return Result.number(id, t, peer, op, line.get("number").integer(), cause(line, id))
          .answeredAt(at(line));
    }
    int seq = line.get("seq").integer();
    if (isOfLab ? line.has("fate") : op.equals("status")) {
      Fate fate = line.get("fate").constant(Fate.values());
      return Result.status(
              id,
              t,
              peer,
              seq,
              fate,
              line.has("value") ? ValueDecoder.value(line.get("value")) : null,
              cause(line, id))
          .answeredAt(at(line));
    }
    boolean answers = isOfLab ? line.has("value") : op.equals("get");
    Value value = answers ? ValueDecoder.value(line.get("value")) : null;
    return Result.ofStore(id, t, peer, op, seq, value, cause(line, id));
  }

  private static Object message(JsonValue line, boolean request) throws TraceFormatException {
    Map<String, RecordType> known = request ? RecordType.REQUESTS : RecordType.REPLIES;
    JsonValue name = line.get("msg");
    if (!line.isString("msg")) {
      if (ValueDecoder.value(name) instanceof Value.Struct body) {
        boolean own = isSet(line, "own");
        return request ? new LabRequest(body, own) : new LabReply(body, own);
      }
      throw name.error("expected a message, which is a record");
    }
    RecordType type = known.get(name.string());
    if (type == null) {
      throw name.noneOf(known.keySet());
    }
    List<@Nullable Object> values = new ArrayList<>();
    for (RecordComponent component : type.components()) {
      values.add(plain(line, component, request));
    }
    return type.create(values);
  }

  /** A component by its type; only replies leave out values that are absent. */
  private static @Nullable Object plain(JsonValue line, RecordComponent component, boolean required)
      throws TraceFormatException {
    String name = component.getName();
    Class<?> type = component.getType();
    if (type == int.class) {
      return line.get(name).integer();
    } else if (type == long.class) {
      return line.whole(name);
    } else if (type == boolean.class) {
      return line.get(name).flag();
    } else if (type.isEnum()) {
      return line.get(name).constant((Enum<?>[]) type.getEnumConstants());
    } else if (!required && !line.has(name)) {
      return null;
    }
    return type == String.class ? line.string(name) : ValueDecoder.value(line.get(name));
  }

  private int node(JsonValue line, String name) throws TraceFormatException {
    JsonValue field = line.get(name);
    int node = field.integer();
    if (node < 0 || node >= nodes) {
      throw field.error("the header has " + nodes + " nodes, counted from 0; found " + node);
    }
    return node;
  }

  private static int cause(JsonValue line, int id) throws TraceFormatException {
    JsonValue cause = line.find("cause");
    return cause == null ? TraceEvent.NONE : earlier(cause, id);
  }

  private static int earlier(JsonValue field, int id) throws TraceFormatException {
    int earlier = field.integer();
    if (earlier < 0 || earlier >= id) {
      throw field.error("expected the id of an earlier event, found " + earlier);
    }
    return earlier;
  }

  /** The student's line, or null; interned, because most events share a few lines. */
  private static @Nullable String at(JsonValue line) throws TraceFormatException {
    String at = line.stringOrNull("at");
    return at == null ? null : at.intern();
  }

  /** An operation; other labs have their own. */
  private String op(JsonValue line, String... known) throws TraceFormatException {
    JsonValue op = line.get("op");
    if (!isOfLab && !List.of(known).contains(op.string())) {
      throw op.noneOf(List.of(known));
    }
    return op.string().intern();
  }
}
