package paxoslab.visualizer.drawing;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptReply;
import paxoslab.api.ChooseArgs;
import paxoslab.api.PrepareReply;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Replies;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.NodeState.Cell;
import paxoslab.wire.LabReply;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Messages;
import paxoslab.wire.Value;

/**
 * The numbers and texts that each server has itself stated in a run. A buggy server may acknowledge
 * a value and not store it, which no trace shows, so a view may believe what it states.
 */
final class ServerStatements {

  private final Timeline run;

  /** Triples of a lane, a Paxos instance or -1, and the text of a ballot or value. */
  private final Set<List<Object>> confirmed = new HashSet<>();

  /**
   * Pairs of a lane and a text. A server needn't have accepted what it proposes or a client asks.
   */
  private final Set<List<Object>> mentioned = new HashSet<>();

  ServerStatements(Timeline run) {
    this.run = run;
    for (int index = 0; index < run.size(); index++) {
      int lane = run.lane(index);
      switch (run.event(index)) {
        case TraceEvent.Reply reply when run.isClient(reply.to()) ->
            Stream.of(reply.msg(), run.carries(run.matter().requestIndex(index)))
                .flatMap(message -> leaves(body(message)).stream())
                .forEach(leaf -> mentioned.add(List.of(lane, leaf)));
        case TraceEvent.Reply reply -> addReply(index, reply.msg());
        case TraceEvent.Send send when send.msg() instanceof ChooseArgs _ -> addValue(index);
        case TraceEvent.Send send ->
            leaves(body((Record) send.msg())).forEach(leaf -> mentioned.add(List.of(lane, leaf)));
        case TraceEvent.StatusIs _ -> addValue(index);
        case TraceEvent.Disk write ->
            leaves(write.value()).forEach(leaf -> confirmed.add(List.of(lane, -1, leaf)));
        default -> {}
      }
    }
  }

  private void addReply(int index, Record reply) {
    int request = run.matter().requestIndex(index);
    leaves(body(reply)).forEach(leaf -> add(index, leaf));
    addValue(index);
    if (reply instanceof PrepareReply promise) {
      add(index, promise.n());
      add(index, promise.na());
    } else if (reply instanceof AcceptReply acceptance) {
      add(index, acceptance.n());
    }
    if (Replies.isOk(reply)
        || Messages.isYes(reply)
        || run.carries(request) instanceof ChooseArgs) {
      leaves(body(run.carries(request))).forEach(leaf -> add(index, leaf));
      add(index, run.matter().ballot(request));
      if (run.matter().value(request) != null) {
        add(index, Cell.textOf(run.matter().value(request), run));
      }
    }
  }

  private void addValue(int index) {
    if (run.matter().value(index) != null) {
      add(index, Cell.textOf(run.matter().value(index), run));
    }
  }

  private void add(int index, Object part) {
    confirmed.add(List.of(run.lane(index), run.matter().paxosInstance(index), part.toString()));
  }

  private static @Nullable Value body(@Nullable Record message) {
    return switch (message) {
      case LabRequest request -> request.body();
      case LabReply reply -> reply.body();
      case null, default -> null;
    };
  }

  private static List<String> leaves(@Nullable Value value) {
    return switch (value) {
      case Value.Text(String text) -> List.of(text);
      case Value.Scalar(Object number) -> List.of(number.toString());
      case Value.Sequence list ->
          list.items().stream().flatMap(item -> leaves(item).stream()).toList();
      case Value.Struct record ->
          record.fields().stream().flatMap(field -> leaves(field.value()).stream()).toList();
      case null, default -> List.of();
    };
  }

  /** True if a server has reported, saved or acknowledged it. Other labs have the instance -1. */
  boolean confirms(int lane, int instance, Object part) {
    return confirmed.contains(List.of(lane, instance, part.toString()));
  }

  /** The same for a lab's server, which may also have sent it, or answered a client about it. */
  boolean mentions(int lane, Object part) {
    return confirms(lane, -1, part) || mentioned.contains(List.of(lane, part.toString()));
  }
}
