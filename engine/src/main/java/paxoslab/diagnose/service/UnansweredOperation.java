package paxoslab.diagnose.service;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.ChooseArgs;
import paxoslab.check.store.OperationMatcher;
import paxoslab.diagnose.Diagnosis;
import paxoslab.rules.Cause;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Call;
import paxoslab.trace.TraceEvent.Deliver;
import paxoslab.trace.TraceEvent.Result;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.VirtualTime;
import paxoslab.wire.Value;

/**
 * A server that could answer a client: its peer knows the instance that chose the operation, and
 * all those before it.
 */
final class UnansweredOperation {
  private final StalledOperation operation;
  private final int server;

  /** By instance, the first event at which the server's peer knows its decision. */
  private final NavigableMap<Integer, TraceEvent> known = new TreeMap<>();

  private int chosenIn = TraceEvent.NONE;

  /**
   * Looks at what the server's peer has learned.
   *
   * @param request by which the client asked the server for the operation
   */
  UnansweredOperation(StalledOperation operation, Send request) {
    this.operation = operation;
    this.server = request.to();
    List<Object> parts = OperationMatcher.parts(request.msg());
    for (TraceEvent event : operation.events) {
      if (event instanceof Result result && result.peer() == server) {
        if (result.isChosen()) {
          learns(event, result.seq(), result.value(), parts);
        }
      } else if (event instanceof Send send && send.from() == server) {
        told(event, send, parts);
      } else if (event instanceof Deliver told && told.to() == server) {
        operation.run.request(told).ifPresent(send -> told(event, send, parts));
      }
    }
  }

  private void told(TraceEvent event, Send send, List<Object> parts) {
    if (send.msg() instanceof ChooseArgs choose) {
      learns(event, choose.seq(), (Value) choose.v(), parts);
    }
  }

  private void learns(TraceEvent event, int seq, @Nullable Value value, List<Object> parts) {
    if (known.putIfAbsent(seq, event) == null
        && chosenIn == TraceEvent.NONE
        && OperationMatcher.in(value, parts)) {
      chosenIn = seq;
    }
  }

  /** The server still owes the client an answer, or says RETRY; empty if it could say no more. */
  Optional<Diagnosis> diagnosis() {
    TraceEvent since = able();
    if (since == null || !operation.isOld(since)) {
      return Optional.empty();
    }
    String text =
        ("by %2$s, %1$s's peer had learned all decisions up to instance %3$d, which chose the"
                + " operation, but %1$s ")
            .formatted(operation.name(server), VirtualTime.precise(since.t()), chosenIn);
    return Retries.since(since, server, operation)
        .map(
            retries ->
                Diagnosis.of(
                    Cause.ANSWERED_RETRY,
                    text + retries.words(" to later requests"),
                    server,
                    retries.last().at(),
                    Stream.of(operation.call, since, retries.last())))
        .or(() -> silent(since, text));
  }

  private Optional<Diagnosis> silent(TraceEvent since, String text) {
    return operation
        .arrivals(server)
        .filter(request -> operation.run.answer(request.id()).isEmpty())
        .filter(operation::isOld)
        .findFirst()
        .map(
            waits ->
                Diagnosis.of(
                    Cause.UNANSWERED,
                    text
                        + "has not replied to the request that arrived at "
                        + VirtualTime.of(waits.t()),
                    server,
                    null,
                    Stream.of(operation.call, since, waits)));
  }

  /** The event from which the server's peer knew all that an answer needs; null if it doesn't. */
  private @Nullable TraceEvent able() {
    if (chosenIn == TraceEvent.NONE) {
      return null;
    }
    int first =
        RunIndex.all(operation.events, Call.class)
            .filter(call -> call.op().equals("start") && !call.isStores())
            .mapToInt(Call::seq)
            .min()
            .orElse(chosenIn);
    Collection<TraceEvent> needed =
        known.subMap(Math.min(first, chosenIn), true, chosenIn, true).values();
    return needed.size() <= chosenIn - first
        ? null
        : needed.stream().max(Comparator.comparingInt(TraceEvent::id)).orElse(null);
  }
}
