package paxoslab.debug;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.api.Request;
import paxoslab.recorder.Tape;
import paxoslab.recorder.Tape.Shape;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Encoder;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Value;

/**
 * Finds where a server applied a client's operation, by the values of the client's request.
 *
 * <p>That is the first call of {@code StateMachine.apply} with these values. For servers without a
 * state machine, it is the last method before the reply that got these values and changed a field.
 */
final class OperationSearch {
  private final Trace trace;
  private final List<TraceEvent.Send> requests;
  private final TraceEvent.Send last;
  private final String type;
  private final List<String> leaves;

  private OperationSearch(Trace trace, List<TraceEvent.Send> sent) {
    this.trace = trace;
    this.last = sent.get(sent.size() - 1);
    this.requests = sent.stream().filter(send -> send.msg().equals(last.msg())).toList();
    Value.Struct body = body(last.msg());
    this.type = body.type().replaceFirst(".*[.$]", "");
    this.leaves = leaves(body).toList();
  }

  /**
   * The search for the operation that an event of a client belongs to; empty if it sent nothing.
   */
  static Optional<OperationSearch> of(Trace trace, TraceEvent event) {
    List<TraceEvent.Send> sent = new ArrayList<>();
    for (TraceEvent one : trace.events()) {
      if (one.peer() == event.peer() && one instanceof TraceEvent.Call) {
        if (one.id() > event.id()) {
          break;
        }
        sent.clear();
      } else if (one.peer() == event.peer() && one instanceof TraceEvent.Send send) {
        sent.add(send);
      }
    }
    return sent.isEmpty() ? Optional.empty() : Optional.of(new OperationSearch(trace, sent));
  }

  /** The search for the request that a server's reply belongs to. */
  static Optional<OperationSearch> ofReply(Trace trace, TraceEvent.Reply reply) {
    return trace.events().stream()
        .flatMap(one -> one instanceof TraceEvent.Send send ? Stream.of(send) : Stream.empty())
        .filter(send -> send.rpc() == reply.rpc())
        .findFirst()
        .map(send -> new OperationSearch(trace, List.of(send)));
  }

  /** Finds where the state machine last applied the request between its arrival and the reply. */
  Optional<Applied> before(TraceEvent.Reply reply, Recording server) {
    int arrived =
        trace.events().stream()
            .filter(one -> one instanceof TraceEvent.Deliver got && got.rpc() == reply.rpc())
            .mapToInt(TraceEvent::id)
            .findFirst()
            .orElse(reply.id());
    return server.turns().stream()
        .filter(turn -> arrived <= turn.event && turn.event <= reply.id())
        .flatMap(turn -> turn.lines.stream())
        .filter(line -> line.entry() && line.method().applies())
        .filter(line -> arguments(line).anyMatch(this::hasValues))
        .reduce((earlier, later) -> later)
        .map(
            line ->
                new Applied(
                    server.node(),
                    line.turn().event,
                    line.place(),
                    arguments(line).anyMatch(this::isRequest)));
  }

  private static Value.Struct body(Request<?> request) {
    return request instanceof LabRequest lab ? lab.body() : (Value.Struct) Encoder.encode(request);
  }

  private static Stream<String> leaves(Value value) {
    if (value instanceof Value.Struct struct) {
      return struct.fields().stream().flatMap(field -> leaves(field.value()));
    }
    if (value instanceof Value.Text string) {
      return Stream.of(string.text())
          .filter(text -> text.length() <= Tape.LONGEST_TEXT)
          .map(text -> TapeReader.printable('"' + text + '"'));
    }
    return value instanceof Value.Sequence ? Stream.of() : Stream.of(value.toString());
  }

  /** The servers to search: those that the client asked, latest first, then their replicas. */
  List<Integer> servers() {
    List<Integer> asked = new ArrayList<>();
    requests.forEach(send -> asked.add(0, send.to()));
    Stream<Integer> replicas =
        trace.header().groups().isEmpty()
            ? IntStream.range(0, trace.header().peers()).boxed()
            : trace.header().groups().stream()
                .filter(group -> group.nodes().stream().anyMatch(asked::contains))
                .flatMap(group -> group.nodes().stream());
    return Stream.concat(asked.stream(), replicas).distinct().toList();
  }

  Optional<Applied> in(Recording server) {
    int replied =
        trace.events().stream()
            .filter(
                event ->
                    event instanceof TraceEvent.Reply reply
                        && reply.rpc() == last.rpc()
                        && reply.from() == server.node())
            .mapToInt(TraceEvent::id)
            .findFirst()
            .orElse(Integer.MAX_VALUE);
    Applied byMachine = null;
    Applied changing = null;
    Applied reading = null;
    for (Turn turn : server.turns()) {
      for (int i = 0; turn.event > requests.get(0).id() && i < turn.lines.size(); i++) {
        RecordedLine line = turn.lines.get(i);
        if (line.entry() && arguments(line).anyMatch(this::hasValues)) {
          boolean exact = line.method().applies() && arguments(line).anyMatch(this::isRequest);
          Applied here = new Applied(server.node(), turn.event, line.place(), exact);
          if (exact) {
            return Optional.of(here);
          } else if (line.method().applies()) {
            byMachine = byMachine == null ? here : byMachine;
          } else if (turn.event < replied) {
            changing = changesFields(turn.lines, i) ? here : changing;
            reading = replied == Integer.MAX_VALUE ? null : here;
          }
        }
      }
    }
    if (byMachine != null) {
      return Optional.of(byMachine);
    }
    return Optional.ofNullable(changing != null ? changing : reading);
  }

  private static Stream<HeapValue> arguments(RecordedLine line) {
    return line.arguments().filter(value -> value.has(Shape.RECORD));
  }

  private boolean isRequest(HeapValue argument) {
    return argument.type().name().equals(type) && argument.leaves().equals(leaves);
  }

  /**
   * True if an argument holds the request's values. A record of another type may have extra ones.
   */
  private boolean hasValues(HeapValue argument) {
    List<String> own = new ArrayList<>(argument.leaves());
    if (argument.type().name().equals(type) && own.size() == leaves.size()) {
      return own.equals(leaves);
    }
    return !leaves.isEmpty() && leaves.stream().allMatch(own::remove);
  }

  /** True if the call that begins at a line, or one that it makes, changes a field. */
  private static boolean changesFields(List<RecordedLine> lines, int entry) {
    int depth = lines.get(entry).depth();
    for (int i = entry; i < lines.size(); i++) {
      RecordedLine line = lines.get(i);
      if (i > entry && (line.depth() < depth || (line.depth() == depth && line.entry()))) {
        return false;
      } else if (!line.writes().isEmpty()) {
        return true;
      }
    }
    return false;
  }
}
