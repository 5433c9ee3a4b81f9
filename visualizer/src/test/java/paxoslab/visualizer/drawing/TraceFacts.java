package paxoslab.visualizer.drawing;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Value;

/** What a trace says, read from its raw events without any of the visualizer's analyses. */
final class TraceFacts {
  private static final Pattern ENUM_TYPE = Pattern.compile("\\b\\w++\\$\\w++\\.");

  private final List<TraceEvent> events;

  /** By node, each text that it has handled, with the index at which it first did. */
  private final Map<Integer, Map<String, Integer>> texts = new HashMap<>();

  TraceFacts(Trace trace) {
    events = trace.events();
    for (int i = 0; i < events.size(); i++) {
      Map<String, Integer> known =
          texts.computeIfAbsent(events.get(i).peer(), _ -> new HashMap<>());
      for (String text : texts(i)) {
        known.putIfAbsent(text, i);
      }
    }
  }

  /** The message that an event sends or delivers, or the value that it has. */
  private Stream<Object> content(int index) {
    TraceEvent event = events.get(index);
    if (event instanceof TraceEvent.Deliver || event instanceof TraceEvent.DeliverReply) {
      return content(event.send());
    } else if (event instanceof TraceEvent.Send send) {
      return parts(send.msg());
    } else if (event instanceof TraceEvent.Reply reply) {
      return parts(reply.msg());
    } else if (event instanceof TraceEvent.Start start) {
      return parts(start.value());
    } else if (event instanceof TraceEvent.Invoke call) {
      return Stream.concat(parts(call.key()), parts(call.value()));
    } else if (event instanceof TraceEvent.StatusIs status) {
      return parts(status.value());
    } else if (event instanceof TraceEvent.Return result) {
      return parts(result.value());
    } else if (event instanceof TraceEvent.Disk disk) {
      return Stream.concat(parts(disk.name()), parts(disk.value()));
    }
    return event instanceof TraceEvent.Log log ? Stream.of(log.text()) : Stream.empty();
  }

  /** A value and all that is nested in it, without the names of types and fields. */
  private static Stream<Object> parts(@Nullable Object value) {
    Stream<?> nested = Stream.empty();
    if (value instanceof Value.Struct struct) {
      nested = struct.fields().stream().map(Value.Field::value);
    } else if (value instanceof List<?> list) {
      nested = list.stream();
    } else if (value instanceof Record record) {
      nested = Stream.of(record.getClass().getRecordComponents()).map(part -> read(part, record));
    }
    return Stream.concat(Stream.ofNullable(value), nested.flatMap(TraceFacts::parts));
  }

  private static Object read(RecordComponent part, Record record) {
    try {
      return part.getAccessor().invoke(record);
    } catch (ReflectiveOperationException e) {
      throw new AssertionError(e);
    }
  }

  /** The strings and numbers in an event; an encoded command also without its enums' types. */
  List<String> texts(int index) {
    return content(index)
        .filter(part -> part instanceof String || part instanceof Number)
        .map(Object::toString)
        .flatMap(text -> Stream.of(text, ENUM_TYPE.matcher(text).replaceAll("")).distinct())
        .toList();
  }

  /** Those that a node has sent, received, stored or been given, up to an event. */
  List<String> knownTo(int node, int index) {
    return texts.getOrDefault(node, Map.of()).entrySet().stream()
        .filter(first -> first.getValue() <= index)
        .map(Map.Entry::getKey)
        .toList();
  }

  List<String> knownToAny(int index) {
    return texts.keySet().stream()
        .flatMap(node -> knownTo(node, index).stream())
        .distinct()
        .toList();
  }

  /**
   * True if a drawn value is one of some texts, is encoded in one, or consists of some that were
   * appended to each other. An ellipsis stands for anything.
   */
  static boolean isMadeOf(String drawn, List<String> texts) {
    String[] pieces = drawn.split("…", -1);
    return IntStream.range(0, pieces.length)
        .allMatch(i -> isMadeOf(pieces[i].strip(), i > 0, i < pieces.length - 1, texts));
  }

  private static boolean isMadeOf(
      String piece, boolean cutLeft, boolean cutRight, List<String> texts) {
    if (piece.isEmpty() || texts.stream().anyMatch(text -> text.contains(piece))) {
      return true;
    }
    for (int end = 1; end < piece.length(); end++) {
      String head = piece.substring(0, end).strip();
      Predicate<String> begins =
          text -> cutLeft ? text.strip().endsWith(head) : text.strip().equals(head);
      if (texts.stream().anyMatch(begins)
          && isMadeOf(piece.substring(end).strip(), false, cutRight, texts)) {
        return true;
      }
    }
    return false;
  }

  /** True if a client names this key in any operation. */
  boolean isKey(String drawn) {
    return IntStream.range(0, events.size())
        .filter(i -> events.get(i) instanceof TraceEvent.Invoke)
        .anyMatch(i ->
            isMadeOf(drawn, texts(i).stream().map(text -> text.replaceAll("\\s", " ")).toList()));
  }

  /** Why the copies of the message that leaves at an event were dropped, up to another event. */
  List<TraceEvent.Why> drops(int sent, int until) {
    return events.subList(sent, Math.min(events.size(), Math.max(sent, until + 1))).stream()
        .filter(event -> event instanceof TraceEvent.Drop && event.send() == events.get(sent).id())
        .map(drop -> ((TraceEvent.Drop) drop).why())
        .toList();
  }

  /** True if a copy of the message that leaves at an event has no end by another event. */
  boolean isInFlight(int sent, int until) {
    List<TraceEvent> fates =
        events.stream()
            .filter(e -> e.send() == events.get(sent).id() && !(e instanceof TraceEvent.Timeout))
            .toList();
    long copies = 1 + fates.stream().filter(TraceEvent.Duplicate.class::isInstance).count();
    return copies
        > fates.stream()
            .filter(e -> !(e instanceof TraceEvent.Duplicate) && e.id() <= until)
            .count();
  }

  /** The index of the request that the reply at an event answers; -1 if the trace lacks it. */
  int request(int reply) {
    int delivered = events.get(reply).cause();
    int rpc = ((TraceEvent.Reply) events.get(reply)).rpc();
    return IntStream.range(0, Math.max(delivered, reply))
        .filter(i -> events.get(i) instanceof TraceEvent.Send send && send.rpc() == rpc)
        .max()
        .orElse(-1);
  }

  /**
   * The entries in the last value that a node has written by the time of an event, and not lost in
   * a crash; they follow its snapshot.
   */
  List<String> savedLog(int node, int index) {
    List<TraceEvent.Disk> writes = new ArrayList<>();
    for (TraceEvent event : events) {
      if (event instanceof TraceEvent.Disk disk
          && disk.peer() == node
          && disk.t() <= events.get(index).t()) {
        if (disk.op() == TraceEvent.DiskOp.WRITE && disk.cause() <= index) {
          writes.add(disk);
        }
        writes.removeIf(write -> disk.op() == TraceEvent.DiskOp.LOST && write.id() == disk.cause());
      }
    }
    return writes.stream()
        .skip(Math.max(0, writes.size() - 1))
        .flatMap(write -> parts(write.value()))
        .filter(part -> part instanceof Value.Struct s && s.type().endsWith("Entry"))
        .map(Object::toString)
        .toList();
  }

  /** True if a node sends or writes a number, in whichever field, or the run has no disks. */
  boolean confirms(int node, int number) {
    return events.stream().noneMatch(TraceEvent.Disk.class::isInstance)
        || IntStream.range(0, events.size())
            .filter(i -> events.get(i).peer() == node)
            .filter(i -> !(events.get(i) instanceof TraceEvent.Deliver))
            .filter(i -> !(events.get(i) instanceof TraceEvent.DeliverReply))
            .anyMatch(i -> texts(i).contains(String.valueOf(number)));
  }

  /** True for a heal, and for a partition that replaces all cuts; a one-way cut only adds one. */
  boolean endsCuts(int index) {
    return events.get(index) instanceof TraceEvent.Heal
        || (events.get(index) instanceof TraceEvent.Partition cut && !cut.groups().contains(">"));
  }

  /**
   * The terms or views for which the message of an event names a server as the leader, or which its
   * sender claims to lead.
   *
   * @param declared the lab's template for each type of record that names one
   */
  List<Integer> termsLedBy(
      String server, int index, Map<Class<? extends Record>, String> declared) {
    List<Integer> terms = new ArrayList<>();
    for (Object part : content(index).toList()) {
      declared.forEach((type, template) -> {
        if (part instanceof Value.Struct struct && struct.type().endsWith(type.getSimpleName())) {
          List<Value> named =
              struct.fields().stream()
                  .filter(field -> template.contains("{" + field.name() + "}"))
                  .map(Value.Field::value)
                  .toList();
          boolean sends = events.get(index) instanceof TraceEvent.Send;
          if (named.contains(new Value.Text(server)) || (sends && template.startsWith("leads "))) {
            named.stream()
                .filter(Value.Scalar.class::isInstance)
                .forEach(term -> terms.add(Integer.valueOf(term.toString())));
          }
        }
      });
    }
    return terms;
  }
}
