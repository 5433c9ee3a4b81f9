package paxoslab.debug;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.recorder.Tape;
import paxoslab.recorder.Tape.Shape;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Brief;
import paxoslab.wire.Messages;
import paxoslab.wire.Value;

/**
 * Finds where a server applied a client's operation. It searches the server's recorded method calls
 * for an argument that holds the values of the client's request. In order of preference, it takes:
 *
 * <ol>
 *   <li>the first call of {@code StateMachine.apply} with the request itself;
 *   <li>the first call of {@code apply} with another record that holds the values;
 *   <li>the last call before the reply that received the values and changed a field;
 *   <li>the last call before the reply that received the values.
 * </ol>
 */
final class OperationSearch {
  /** An id later than all events, for a server that never replied. */
  private static final int NO_REPLY = Integer.MAX_VALUE;

  private final Trace trace;

  /** The attempts to send the operation's request, including retries. */
  private final List<TraceEvent.Send> requests;

  private final TraceEvent.Send lastRequest;

  /** The simple name of the request's class. */
  private final String requestType;

  /** The plain values in the request, formatted as the debugger records them. */
  private final List<String> requestValues;

  private OperationSearch(Trace trace, List<TraceEvent.Send> sent) {
    this.trace = trace;
    this.lastRequest = sent.getLast();
    this.requests = sent.stream().filter(send -> send.msg().equals(lastRequest.msg())).toList();
    Value.Struct body = Messages.body(lastRequest.msg());
    this.requestType = body.type().replaceFirst(".*[.$]", "");
    this.requestValues = leaves(body).toList();
  }

  /**
   * The search for the operation that an event of a client belongs to; empty if it sent nothing.
   */
  static Optional<OperationSearch> forClientEvent(Trace trace, TraceEvent event) {
    List<TraceEvent.Send> sent = new ArrayList<>();
    // Each Call begins an operation. Keep the sends between the Calls that surround the event.
    for (TraceEvent candidate : trace.events()) {
      if (candidate.peer() == event.peer() && candidate instanceof TraceEvent.Call) {
        if (candidate.id() > event.id()) {
          break;
        }
        sent.clear();
      } else if (candidate.peer() == event.peer() && candidate instanceof TraceEvent.Send send) {
        sent.add(send);
      }
    }
    return sent.isEmpty() ? Optional.empty() : Optional.of(new OperationSearch(trace, sent));
  }

  /** The search for the request that a server's reply belongs to. */
  static Optional<OperationSearch> forReply(Trace trace, TraceEvent.Reply reply) {
    return trace.events().stream()
        .flatMap(event -> event instanceof TraceEvent.Send send ? Stream.of(send) : Stream.empty())
        .filter(send -> send.rpc() == reply.rpc())
        .findFirst()
        .map(send -> new OperationSearch(trace, List.of(send)));
  }

  /** Finds where the state machine last applied the request between its arrival and the reply. */
  Optional<AppliedOperation> findBeforeReply(TraceEvent.Reply reply, Recording server) {
    int arrivalEvent =
        trace.events().stream()
            .filter(event ->
                event instanceof TraceEvent.Deliver delivery && delivery.rpc() == reply.rpc())
            .mapToInt(TraceEvent::id)
            .findFirst()
            .orElse(reply.id());
    return server.turns().stream()
        .filter(turn -> arrivalEvent <= turn.event && turn.event <= reply.id())
        .flatMap(turn -> turn.lines.stream())
        .filter(line -> line.isMethodEntry() && isInApply(line))
        .filter(line -> argumentsThatAreRecords(line).anyMatch(this::hasRequestValues))
        .reduce((_, later) -> later)
        .map(line ->
            new AppliedOperation(
                server.node(),
                line.turn().event,
                line.place(),
                /* exact= */ argumentsThatAreRecords(line).anyMatch(this::isRequest)));
  }

  /** True if the line belongs to an implementation of {@code StateMachine.apply}. */
  private static boolean isInApply(RecordedLine line) {
    return line.method().applies();
  }

  /**
   * The plain values in a record and its nested records. Lists are omitted, and so are strings too
   * long to be recorded in full.
   */
  private static Stream<String> leaves(Value value) {
    if (value instanceof Value.Struct struct) {
      return struct.fields().stream().flatMap(field -> leaves(field.value()));
    }
    if (value instanceof Value.Text string) {
      return Stream.of(string.text())
          .filter(text -> text.length() <= Tape.MAX_TEXT_LENGTH)
          .map(text -> Brief.escaped('"' + text + '"'));
    }
    return value instanceof Value.Sequence ? Stream.of() : Stream.of(value.toString());
  }

  /** The servers to search: those that the client asked, latest first, then their replicas. */
  List<Integer> servers() {
    List<Integer> contacted = new ArrayList<>();
    requests.forEach(send -> contacted.add(0, send.to()));
    Stream<Integer> replicas =
        trace.header().groups().isEmpty()
            ? IntStream.range(0, trace.header().peers()).boxed()
            : trace.header().groups().stream()
                .filter(group -> group.nodes().stream().anyMatch(contacted::contains))
                .flatMap(group -> group.nodes().stream());
    return Stream.concat(contacted.stream(), replicas).distinct().toList();
  }

  /** Searches one server's recording for the best match; see the class comment. */
  Optional<AppliedOperation> findIn(Recording server) {
    int replyEvent = replyEventOf(server.node());
    AppliedOperation firstApply = null;
    AppliedOperation lastWriter = null;
    AppliedOperation lastBeforeReply = null;
    for (Turn turn : server.turns()) {
      if (turn.event <= requests.getFirst().id()) {
        continue; // The client had not sent the request yet.
      }
      for (int i = 0; i < turn.lines.size(); i++) {
        RecordedLine line = turn.lines.get(i);
        if (!line.isMethodEntry()
            || argumentsThatAreRecords(line).noneMatch(this::hasRequestValues)) {
          continue;
        }
        boolean isApply = isInApply(line);
        boolean exact = isApply && argumentsThatAreRecords(line).anyMatch(this::isRequest);
        AppliedOperation match =
            new AppliedOperation(server.node(), turn.event, line.place(), exact);
        if (exact) {
          return Optional.of(match);
        } else if (isApply && firstApply == null) {
          firstApply = match;
        } else if (!isApply && turn.event < replyEvent) {
          lastBeforeReply = match;
          if (changesFields(turn.lines, i)) {
            lastWriter = match;
          }
        }
      }
    }
    if (firstApply != null) {
      return Optional.of(firstApply);
    } else if (lastWriter != null) {
      return Optional.of(lastWriter);
    }
    // A read changes no field, so only the reply shows that the server executed it.
    return replyEvent == NO_REPLY ? Optional.empty() : Optional.ofNullable(lastBeforeReply);
  }

  private int replyEventOf(int server) {
    return trace.events().stream()
        .filter(event ->
            event instanceof TraceEvent.Reply reply
                && reply.rpc() == lastRequest.rpc()
                && reply.from() == server)
        .mapToInt(TraceEvent::id)
        .findFirst()
        .orElse(NO_REPLY);
  }

  private static Stream<HeapValue> argumentsThatAreRecords(RecordedLine line) {
    return line.arguments().filter(value -> value.hasShape(Shape.RECORD));
  }

  private boolean isRequest(HeapValue argument) {
    return argument.type().name().equals(requestType) && argument.leaves().equals(requestValues);
  }

  /**
   * True if an argument holds the request's values. A record of another type may have extra ones.
   */
  private boolean hasRequestValues(HeapValue argument) {
    List<String> argumentValues = new ArrayList<>(argument.leaves());
    if (argument.type().name().equals(requestType)
        && argumentValues.size() == requestValues.size()) {
      return argumentValues.equals(requestValues);
    }
    // Removing each match ensures that a repeated value occurs often enough.
    return !requestValues.isEmpty() && requestValues.stream().allMatch(argumentValues::remove);
  }

  /** True if the call that begins at a line, or one that it makes, changes a field. */
  private static boolean changesFields(List<RecordedLine> lines, int entry) {
    int depth = lines.get(entry).depth();
    for (int i = entry; i < lines.size(); i++) {
      RecordedLine line = lines.get(i);
      boolean callHasReturned =
          i > entry && (line.depth() < depth || (line.depth() == depth && line.isMethodEntry()));
      if (callHasReturned) {
        return false;
      } else if (!line.writes().isEmpty()) {
        return true;
      }
    }
    return false;
  }
}
