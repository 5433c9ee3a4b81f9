package paxoslab.history;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Deliver;
import paxoslab.trace.TraceEvent.DeliverReply;
import paxoslab.trace.TraceEvent.Drop;
import paxoslab.trace.TraceEvent.Invoke;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Return;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.LabReply;
import paxoslab.wire.Messages;
import paxoslab.wire.Value;

/** A client's operation, with its call, requests, replies and result in the trace. */
public final class ClientOperation {
  /** The names of the request fields that identify an operation. */
  static final List<String> ID_FIELDS = List.of("opId", "clientId");

  private final Invoke call;
  private final RunIndex run;

  // ClientLog fills in these two fields as the run's events arrive.
  final List<Send> sends = new ArrayList<>();
  @Nullable Return result;

  ClientOperation(Invoke call, RunIndex run) {
    this.call = call;
    this.run = run;
  }

  public Invoke call() {
    return call;
  }

  /** The client's requests. */
  public List<Send> sends() {
    return Collections.unmodifiableList(sends);
  }

  /**
   * All sends of the operation's main request, which is the one that arrived most often. The client
   * may have sent other requests too, for example to find a server. Sends count as the same request
   * if they differ only in the {@link #ID_FIELDS}.
   */
  List<Send> mainRequestSends() {
    Map<Object, List<Send>> sendsByContent = new LinkedHashMap<>();
    List<Send> sendsWithId =
        sends.stream()
            .filter(send ->
                Messages.body(send.msg()).fields().stream()
                    .anyMatch(field -> ID_FIELDS.contains(field.name())))
            .toList();
    for (Send send : sendsWithId.isEmpty() ? sends : sendsWithId) {
      Value.Struct body = Messages.body(send.msg());
      List<Object> content = new ArrayList<>(List.of(body.type()));
      body.fields().stream()
          .filter(field -> !ID_FIELDS.contains(field.name()))
          .forEach(content::add);
      sendsByContent.computeIfAbsent(content, _ -> new ArrayList<>()).add(send);
    }
    return sendsByContent.values().stream()
        .reduce((best, other) -> countArrivals(other) > countArrivals(best) ? other : best)
        .orElse(List.of());
  }

  /** The fields of a request with this name, which is one of the {@link #ID_FIELDS}. */
  static Stream<Value.Field> idFields(Send send, String name) {
    return Messages.body(send.msg()).fields().stream().filter(field -> field.name().equals(name));
  }

  int countArrivals(List<Send> requests) {
    return (int)
        requests.stream().flatMap(send -> run.eventsOfRequest(send, Deliver.class)).count();
  }

  /** The arrivals at servers of the request that the client repeated, and of its duplicates. */
  public List<Deliver> arrivals() {
    return mainRequestSends().stream()
        .flatMap(send -> run.eventsOfRequest(send, Deliver.class))
        .sorted(Comparator.comparingInt(TraceEvent::id))
        .toList();
  }

  int arrivalsBefore(int event) {
    return (int) arrivals().stream().filter(arrival -> arrival.id() < event).count();
  }

  /** The servers' replies, in order. */
  public List<Reply> replies() {
    return eventsOfRequests(Reply.class).toList();
  }

  /**
   * The servers' replies to the {@linkplain #mainRequestSends main request} and its retries, in
   * order.
   */
  List<Reply> repliesToRetries() {
    List<Integer> rpcs = mainRequestSends().stream().map(Send::rpc).toList();
    return replies().stream().filter(reply -> rpcs.contains(reply.rpc())).toList();
  }

  /** True if a lab's server says in this reply that it rejects the request. */
  static boolean isRejection(Reply reply) {
    return reply.msg() instanceof LabReply message && message.isRejection();
  }

  /** True if a lab's server rejected this copy of the request without waiting for anything. */
  boolean wasRejectedImmediately(Deliver arrival) {
    return run.replyToDelivery(arrival.id())
        .filter(reply -> reply.t() == arrival.t())
        .filter(ClientOperation::isRejection)
        .isPresent();
  }

  /** The event at which a reply was dropped, if it was. */
  Optional<Drop> findDrop(Reply reply) {
    return eventsOfRequests(Drop.class).filter(drop -> drop.send() == reply.id()).findFirst();
  }

  /** The replies that reached the client before the operation was complete. */
  public List<Reply> receivedReplies() {
    return eventsOfRequests(DeliverReply.class)
        .filter(arrival -> result == null || arrival.id() < result.id())
        .flatMap(arrival -> run.reply(arrival).stream())
        .distinct()
        .toList();
  }

  private <T extends TraceEvent> Stream<T> eventsOfRequests(Class<T> type) {
    return sends.stream()
        .flatMap(send -> run.eventsOfRequest(send, type))
        .sorted(Comparator.comparingInt(TraceEvent::id));
  }

  /** The result of a complete operation. */
  public Return result() {
    return Objects.requireNonNull(result, "the operation is in progress");
  }

  public boolean isComplete() {
    return result != null;
  }

  /** True if its result came no later than an event of the run. */
  public boolean isCompleteBy(int event) {
    return result != null && result.id() <= event;
  }

  /** The last of the {@link #usedReplies}, or null. */
  @Nullable Reply lastUsedReply() {
    return usedReplies().reduce((_, later) -> later).orElse(null);
  }

  /**
   * The replies that the client received. If some requests have an {@code opId}, only replies to
   * those count.
   */
  Stream<Reply> usedReplies() {
    Set<Integer> rpcsWithId =
        sends.stream()
            .filter(send -> idFields(send, "opId").findAny().isPresent())
            .map(Send::rpc)
            .collect(Collectors.toSet());
    return receivedReplies().stream()
        .filter(reply -> rpcsWithId.isEmpty() || rpcsWithId.contains(reply.rpc()));
  }
}
