package paxoslab.history;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Call;
import paxoslab.trace.TraceEvent.Deliver;
import paxoslab.trace.TraceEvent.DeliverReply;
import paxoslab.trace.TraceEvent.Drop;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Result;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.LabReply;
import paxoslab.wire.Messages;
import paxoslab.wire.Value;

/** A client's operation, with its call, requests, replies and result in the trace. */
public final class ClientOperation {
  /** The names of the request fields that identify an operation. */
  static final List<String> NUMBERS = List.of("opId", "clientId");

  private final Call call;
  private final RunIndex run;
  final List<Send> sends = new ArrayList<>();
  @Nullable Result result;

  ClientOperation(Call call, RunIndex run) {
    this.call = call;
    this.run = run;
  }

  public Call call() {
    return call;
  }

  /** The client's requests. */
  public List<Send> sends() {
    return Collections.unmodifiableList(sends);
  }

  /**
   * All sends of the request that the client retried most. The client may have sent other requests
   * for the same operation, to find a server or to perform several steps. Retries may differ in the
   * {@link #NUMBERS}.
   */
  List<Send> repeated() {
    Map<Object, List<Send>> alike = new LinkedHashMap<>();
    List<Send> naming =
        sends.stream()
            .filter(
                send ->
                    Messages.body(send.msg()).fields().stream()
                        .anyMatch(part -> NUMBERS.contains(part.name())))
            .toList();
    for (Send send : naming.isEmpty() ? sends : naming) {
      Value.Struct body = Messages.body(send.msg());
      List<Object> says = new ArrayList<>(List.of(body.type()));
      body.fields().stream().filter(part -> !NUMBERS.contains(part.name())).forEach(says::add);
      alike.computeIfAbsent(says, any -> new ArrayList<>()).add(send);
    }
    return alike.values().stream()
        .reduce((one, other) -> arrivals(other) > arrivals(one) ? other : one)
        .orElse(List.of());
  }

  /** The fields of a request with this name, which is one of the {@link #NUMBERS}. */
  static Stream<Value.Field> numbers(Send send, String name) {
    return Messages.body(send.msg()).fields().stream().filter(part -> part.name().equals(name));
  }

  int arrivals(List<Send> requests) {
    return (int) requests.stream().flatMap(send -> run.about(send, Deliver.class)).count();
  }

  /** The arrivals at servers of the request that the client repeated, and of its duplicates. */
  List<Deliver> arrivals() {
    return repeated().stream()
        .flatMap(send -> run.about(send, Deliver.class))
        .sorted(Comparator.comparingInt(TraceEvent::id))
        .toList();
  }

  int arrivalsBefore(int event) {
    return (int) arrivals().stream().filter(arrival -> arrival.id() < event).count();
  }

  /** The servers' replies, in order. */
  List<Reply> replies() {
    return about(Reply.class).toList();
  }

  /** True if a lab's server rejected this copy of the request without waiting for anything. */
  boolean isTurnedAway(Deliver arrival) {
    return run.answer(arrival.id())
        .filter(reply -> reply.t() == arrival.t())
        .filter(reply -> reply.msg() instanceof LabReply lab && lab.isRefusal())
        .isPresent();
  }

  /** The event at which a reply was dropped, if it was. */
  Optional<Drop> loss(Reply reply) {
    return about(Drop.class).filter(drop -> drop.send() == reply.id()).findFirst();
  }

  /** The replies that reached the client before the operation was complete. */
  public List<Reply> received() {
    return about(DeliverReply.class)
        .filter(got -> result == null || got.id() < result.id())
        .flatMap(got -> run.reply(got).stream())
        .distinct()
        .toList();
  }

  private <T extends TraceEvent> Stream<T> about(Class<T> type) {
    return sends.stream()
        .flatMap(send -> run.about(send, type))
        .sorted(Comparator.comparingInt(TraceEvent::id));
  }

  /** The result of a complete operation. */
  public Result result() {
    return Objects.requireNonNull(result, "the operation is in progress");
  }

  public boolean isComplete() {
    return result != null;
  }

  /** True if its result came no later than an event of the run. */
  public boolean isCompleteBy(int event) {
    return result != null && result.id() <= event;
  }
}
