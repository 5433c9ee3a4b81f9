package paxoslab.trace;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import paxoslab.api.Fate;
import paxoslab.api.Request;
import paxoslab.trace.TraceEvent.Call;
import paxoslab.trace.TraceEvent.Done;
import paxoslab.trace.TraceEvent.Invoke;
import paxoslab.trace.TraceEvent.MaxIs;
import paxoslab.trace.TraceEvent.MinIs;
import paxoslab.trace.TraceEvent.Result;
import paxoslab.trace.TraceEvent.Return;
import paxoslab.trace.TraceEvent.Start;
import paxoslab.trace.TraceEvent.StatusIs;
import paxoslab.wire.LabReply;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Location;
import paxoslab.wire.Value;

/**
 * Converts a line of a trace file into an event. It is the inverse of {@link LineEncoder}, and
 * {@code docs/formats/trace.md} specifies the format. An event looks like this:
 *
 * <pre>{@code
 * {"id":2,"t":2100,"kind":"deliver","rpc":7,"from":0,"to":1,"send":1}
 * }</pre>
 *
 * <p>Most events are built by reflection, because their JSON fields have the names of their
 * record's components. Calls, results and notes have their own methods, because the fields that
 * they need vary. The decoder checks that each event's nodes are in the header, and that it refers
 * only to earlier events.
 */
final class EventDecoder {
  private final Header header;

  /** By their texts, because most events share a few lines. */
  private final Map<String, Location> sourceLines = new HashMap<>();

  /**
   * True for a trace of Paxos or its key-value store. Their operations are known, so an operation's
   * name determines which fields are required. Other labs define their own operations, so the
   * decoder reads whichever fields are present.
   */
  private final boolean isPaxos;

  EventDecoder(Header header) {
    this.header = header;
    isPaxos = header.lab().isEmpty();
  }

  /** Decodes an event, whose kind, id and time the caller has already read. */
  TraceEvent readEvent(JsonValue line, RecordType kind, int id, long time)
      throws TraceFormatException {
    if (kind.type() == Call.class) {
      return readCall(line, id, time);
    } else if (kind.type() == Result.class) {
      return readResult(line, id, time);
    } else if (kind.type() == TraceEvent.Note.class) {
      return readNote(line, id, time);
    }
    List<@Nullable Object> values = new ArrayList<>();
    for (RecordComponent component : kind.components()) {
      String name = component.getName();
      values.add(
          switch (name) {
            case "id" -> id;
            case "t" -> time;
            case "peer", "from", "to" -> readNodeIndex(line, name);
            case "send" -> readEarlierId(line.get(name), id);
            case "cause" -> readCause(line, id);
            case "at" -> readSourceLine(line);
            case "msg" ->
                component.getType() == Request.class ? readRequest(line) : readReply(line);
            case "name", "value" -> readNullableComponent(line, component);
            default -> readComponent(line, component);
          });
    }
    return (TraceEvent) kind.create(values);
  }

  private TraceEvent readNote(JsonValue line, int id, long time) throws TraceFormatException {
    if (!line.has("peer")) {
      return NoteCodec.aboutRun(id, time, line.string("text"));
    }
    boolean affectsTiming = !line.has("timing") || line.isTrue("timing");
    return NoteCodec.aboutNode(
        id, time, readNodeIndex(line, "peer"), line.string("text"), affectsTiming);
  }

  /** Reads the application's call of a client, which has a key, or else of a Paxos peer. */
  private TraceEvent readCall(JsonValue line, int id, long time) throws TraceFormatException {
    int peer = readNodeIndex(line, "peer");
    String op = readOperation(line, "start", "done", "get", "put", "append");
    int seq = line.get("seq").intValue();
    int cause = readCause(line, id);
    if (!expectsField(line, "key", List.of("get", "put", "append"))) {
      if (op.equals("start")) {
        return new Start(id, time, peer, seq, readValue(line), cause, readSourceLine(line));
      } else if (op.equals("done")) {
        return new Done(id, time, peer, seq, cause, readSourceLine(line));
      }
    }
    Value value = expectsField(line, "value", List.of("put", "append")) ? readValue(line) : null;
    return new Invoke(id, time, peer, op, seq, line.string("key"), value);
  }

  /**
   * Reads the result of a Paxos peer's {@code min()} or {@code max()} (a number), of its {@code
   * status()} (a fate), or else of a client's operation.
   */
  private TraceEvent readResult(JsonValue line, int id, long time) throws TraceFormatException {
    int peer = readNodeIndex(line, "peer");
    String op = readOperation(line, "status", "min", "max", "get", "put", "append");
    int cause = readCause(line, id);
    if (expectsField(line, "number", List.of("min", "max"))) {
      int number = line.get("number").intValue();
      return switch (op) {
        case "min" -> new MinIs(id, time, peer, number, cause, readSourceLine(line));
        case "max" -> new MaxIs(id, time, peer, number, cause, readSourceLine(line));
        default -> throw line.get("op").notOneOfError(List.of("min", "max"));
      };
    }
    int seq = line.get("seq").intValue();
    if (expectsField(line, "fate", List.of("status"))) {
      Fate fate = line.get("fate").enumValue(Fate.values());
      Value chosen = line.has("value") ? readValue(line) : null;
      return new StatusIs(id, time, peer, seq, fate, chosen, cause, readSourceLine(line));
    }
    Value value = expectsField(line, "value", List.of("get")) ? readValue(line) : null;
    return new Return(id, time, peer, op, seq, value, cause);
  }

  /**
   * Decides whether to read a field of a call or result. In a Paxos trace, exactly the given
   * operations have it. In other traces, it is read if it is present.
   */
  private boolean expectsField(JsonValue line, String field, List<String> paxosOperations)
      throws TraceFormatException {
    return isPaxos ? paxosOperations.contains(line.string("op")) : line.has(field);
  }

  private static Value readValue(JsonValue line) throws TraceFormatException {
    return ValueDecoder.value(line.get("value"));
  }

  /**
   * Reads a request. For Paxos and its store, {@code msg} names the type, and the components are
   * further fields of the line. For other labs, {@code msg} is the whole message, and {@code own}
   * is true if the student declared its type.
   */
  private static Object readRequest(JsonValue line) throws TraceFormatException {
    if (!line.isString("msg")) {
      return new LabRequest(readLabMessage(line), line.isTrue("own"));
    }
    RecordType type = readMessageType(line, RecordType.REQUESTS);
    List<@Nullable Object> values = new ArrayList<>();
    for (RecordComponent component : type.components()) {
      values.add(readComponent(line, component));
    }
    return type.create(values);
  }

  /** Reads a reply, which is stored like a request, but may have null components. */
  private static Object readReply(JsonValue line) throws TraceFormatException {
    if (!line.isString("msg")) {
      return new LabReply(readLabMessage(line), line.isTrue("own"));
    }
    RecordType type = readMessageType(line, RecordType.REPLIES);
    List<@Nullable Object> values = new ArrayList<>();
    for (RecordComponent component : type.components()) {
      values.add(readNullableComponent(line, component));
    }
    return type.create(values);
  }

  private static Value.Struct readLabMessage(JsonValue line) throws TraceFormatException {
    JsonValue message = line.get("msg");
    if (ValueDecoder.value(message) instanceof Value.Struct body) {
      return body;
    }
    throw message.error("expected a message, which is a record");
  }

  private static RecordType readMessageType(JsonValue line, Map<String, RecordType> typesByName)
      throws TraceFormatException {
    JsonValue name = line.get("msg");
    RecordType type = typesByName.get(name.string());
    if (type == null) {
      throw name.notOneOfError(typesByName.keySet());
    }
    return type;
  }

  /**
   * Like {@link #readComponent}, but returns null for a missing field, unless its type is a
   * primitive or an enum.
   */
  private static @Nullable Object readNullableComponent(JsonValue line, RecordComponent component)
      throws TraceFormatException {
    boolean isRequired = component.getType().isPrimitive() || component.getType().isEnum();
    return isRequired || line.has(component.getName()) ? readComponent(line, component) : null;
  }

  /**
   * Reads the field that has a record component's name, and converts it to the component's type.
   */
  private static Object readComponent(JsonValue line, RecordComponent component)
      throws TraceFormatException {
    String name = component.getName();
    Class<?> type = component.getType();
    if (type == int.class) {
      return line.get(name).intValue();
    } else if (type == long.class) {
      return line.longValue(name);
    } else if (type == boolean.class) {
      return line.get(name).booleanValue();
    } else if (type.isEnum()) {
      return line.get(name).enumValue((Enum<?>[]) type.getEnumConstants());
    }
    return type == String.class ? line.string(name) : ValueDecoder.value(line.get(name));
  }

  private int readNodeIndex(JsonValue line, String name) throws TraceFormatException {
    return HeaderDecoder.readNodeIndex(line.get(name), header);
  }

  private static int readCause(JsonValue line, int id) throws TraceFormatException {
    JsonValue cause = line.find("cause");
    return cause == null ? TraceEvent.NONE : readEarlierId(cause, id);
  }

  private static int readEarlierId(JsonValue field, int id) throws TraceFormatException {
    int earlierId = field.intValue();
    if (earlierId < 0 || earlierId >= id) {
      throw field.error("expected the id of an earlier event, found " + earlierId);
    }
    return earlierId;
  }

  /** Reads the name of an operation. In a Paxos trace, it must be one of the given names. */
  private String readOperation(JsonValue line, String... paxosOperations)
      throws TraceFormatException {
    JsonValue op = line.get("op");
    if (isPaxos && !List.of(paxosOperations).contains(op.string())) {
      throw op.notOneOfError(List.of(paxosOperations));
    }
    return op.string().intern();
  }

  /** Reads the event's line in the student's code, or returns null. */
  private @Nullable Location readSourceLine(JsonValue line) throws TraceFormatException {
    String text = line.stringOrNull("at");
    return text == null ? null : sourceLines.computeIfAbsent(text, Location::parse);
  }
}
