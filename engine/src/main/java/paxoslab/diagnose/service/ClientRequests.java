package paxoslab.diagnose.service;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import paxoslab.api.KvResult;
import paxoslab.check.store.OperationMatcher;
import paxoslab.diagnose.Diagnosis;
import paxoslab.diagnose.StoreText;
import paxoslab.rules.Cause;
import paxoslab.trace.Finding.Step;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Deliver;
import paxoslab.trace.TraceEvent.DeliverReply;
import paxoslab.trace.TraceEvent.Drop;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.TraceEvent.Timeout;
import paxoslab.trace.VirtualTime;
import paxoslab.wire.Messages;
import paxoslab.wire.Value;

/** The requests that a client has made for an operation that doesn't complete. */
final class ClientRequests {
  private final StalledOperation operation;
  private final String who;

  /** The latest first. */
  private final List<Send> asked;

  ClientRequests(StalledOperation operation) {
    this.operation = operation;
    this.who = operation.name(operation.client);
    this.asked =
        new ArrayList<>(
            operation
                .sinceTheCall(Send.class)
                .filter(send -> send.from() == operation.client && Messages.isOfStore(send.msg()))
                .toList());
    Collections.reverse(asked);
  }

  /** Why the operation is not complete: by the client itself, or else by a server that it asked. */
  Optional<Diagnosis> diagnosis() {
    return asked.isEmpty()
        ? idle()
        : ignored()
            .or(this::idle)
            .or(this::renumbered)
            .or(this::unheard)
            .or(this::neverHeard)
            .or(this::lost)
            .or(this::cutOff)
            .or(this::reused)
            .or(this::byServer);
  }

  /** The same where nothing is known of the servers but their messages. */
  Optional<Diagnosis> byClient() {
    // A server that still replies may need no majority for that.
    return asked.isEmpty()
        ? idle()
        : idle().or(this::unheard).or(() -> cutOff().filter(any -> !getsReplies()));
  }

  private boolean getsReplies() {
    return asked.stream()
        .filter(send -> isRecent(send, operation.call.t()))
        .anyMatch(send -> operation.run.about(send, Reply.class).findAny().isPresent());
  }

  /**
   * The client still sends a request that was acknowledged. One without an opId may be a query that
   * it has to repeat.
   */
  Optional<Diagnosis> repeatedAfterOk() {
    Send last =
        asked.stream().filter(send -> number(send).findAny().isPresent()).findFirst().orElse(null);
    if (last == null || !isRecent(last, operation.call.t())) {
      return Optional.empty();
    }
    DeliverReply ok =
        asked.stream()
            .filter(send -> send.msg().equals(last.msg()))
            .flatMap(send -> operation.run.about(send, DeliverReply.class))
            .filter(got -> operation.run.reply(got).filter(LastAttempts::isOk).isPresent())
            .min(Comparator.comparingInt(TraceEvent::id))
            .orElse(null);
    if (ok == null || !operation.isOld(ok)) {
      return Optional.empty();
    }
    return asked.stream()
        .filter(send -> send.id() > ok.id() && send.msg().equals(last.msg()))
        .reduce((later, earlier) -> earlier)
        .map(again -> repeatedAfter(ok, again));
  }

  private Diagnosis repeatedAfter(DeliverReply ok, Send again) {
    String server = operation.name(ok.from());
    String text =
        "%s received a reply with ok = true from %s at %s, but sent the same request again"
            .formatted(who, server, VirtualTime.of(ok.t()));
    Stream<TraceEvent> proof = Stream.of(operation.call, ok, again);
    return Diagnosis.of(Cause.DONE_IGNORED, text, operation.client, again.at(), proof)
        .with(
            new Step(ok.id(), "%s gets a reply with ok = true from %s".formatted(who, server)),
            new Step(again.id(), who + " sends the same request again"))
        .headed(who + " repeats its request after an ok reply");
  }

  /** No server is to blame once the client has its answer. */
  private Optional<Diagnosis> ignored() {
    for (int i = asked.size() - 1; i >= 0; i--) {
      Send request = asked.get(i);
      Optional<DeliverReply> done =
          operation.run.about(request, DeliverReply.class).filter(this::isDone).findFirst();
      if (done.isPresent()) {
        String server = operation.name(request.to());
        String text =
            "%s received DONE from %s at %s, but has not returned"
                .formatted(who, server, VirtualTime.of(done.get().t()));
        Stream<TraceEvent> proof = Stream.of(operation.call, request, done.get());
        return Optional.of(
                Diagnosis.of(Cause.DONE_IGNORED, text, operation.client, request.at(), proof)
                    .with(new Step(done.get().id(), who + " gets DONE from " + server).blamed(true))
                    .headed(who + " got DONE, but its operation doesn't return"))
            .filter(any -> operation.isOld(done.get()));
      }
    }
    return Optional.empty();
  }

  private boolean isDone(DeliverReply arrival) {
    return operation
        .run
        .reply(arrival)
        .filter(it -> Messages.result(it.msg()) == KvResult.DONE)
        .isPresent();
  }

  private Optional<Diagnosis> idle() {
    if (asked.isEmpty()) {
      return operation.diagnosis(
          Cause.CLIENT_IDLE, who + " has not asked any server", operation.client);
    }
    Send last = asked.get(0);
    String text = "%s asked %s at %s and has asked no server since";
    // The client stopped in the step in which that call ended.
    Stream<TraceEvent> end =
        operation
            .sinceTheCall(TraceEvent.class)
            .filter(event -> event instanceof Timeout || event instanceof DeliverReply)
            .filter(event -> operation.run.request(event).equals(Optional.of(last)))
            .limit(1);
    return Optional.of(last)
        .filter(operation::isOld)
        .map(
            old ->
                Diagnosis.of(
                    Cause.CLIENT_IDLE,
                    text.formatted(who, operation.name(last.to()), VirtualTime.of(last.t())),
                    operation.client,
                    last.at(),
                    Stream.concat(Stream.of(operation.call, last), end)));
  }

  private Optional<Diagnosis> renumbered() {
    long numbers = asked.stream().flatMap(ClientRequests::number).distinct().count();
    String text = "%s sent %d requests for the operation, with %d different opIds";
    return numbers < 2
        ? Optional.empty()
        : Optional.of(
            Diagnosis.of(
                Cause.RENUMBERED,
                text.formatted(who, asked.size(), numbers),
                operation.client,
                asked.get(0).at(),
                Stream.of(operation.call, asked.get(1), asked.get(0))));
  }

  /** A client that keeps to a server which was killed, or cut off from it, for most of the time. */
  private Optional<Diagnosis> unheard() {
    int server = asked.get(0).to();
    TraceEvent parted = operation.network.parted(operation.client, server);
    if (parted == null) {
      return Optional.empty();
    }
    Send first =
        asked.stream()
            .takeWhile(send -> send.to() == server && send.id() > parted.id())
            .reduce((later, earlier) -> earlier)
            .orElse(null);
    if (first == null || isRecent(first, Math.max(operation.call.t(), parted.t()))) {
      return Optional.empty();
    }
    String name = operation.name(server);
    String why =
        parted instanceof TraceEvent.Kill
            ? name + " was killed at " + VirtualTime.of(parted.t())
            : "a partition has kept them apart since " + VirtualTime.of(parted.t());
    Send last = asked.get(0);
    Stream<TraceEvent> end =
        operation.sinceTheCall(TraceEvent.class).filter(event -> event.send() == last.id());
    return Optional.of(
            Diagnosis.of(
                    Cause.REQUESTS_LOST,
                    "%s keeps asking %s although %s".formatted(who, name, why),
                    operation.client,
                    last.at(),
                    Stream.concat(Stream.of(operation.call, parted, last), end.limit(1)))
                .headed("%s keeps asking %s, which it can't reach".formatted(who, name)))
        .filter(any -> operation.isOld(first));
  }

  /** True in the second half of a wait: any client may ask one server a few times in a row. */
  private boolean isRecent(Send request, long began) {
    return request.t() - began > operation.now() - request.t();
  }

  /** None of its requests has arrived anywhere. */
  private Optional<Diagnosis> neverHeard() {
    String only = only();
    String whose = only.isEmpty() ? who + "'s" : "its";
    String text = "%snone of %s %d requests arrived".formatted(only, whose, asked.size());
    return arrivedSince(operation.call)
        ? Optional.empty()
        : dropped(text, asked.get(asked.size() - 1));
  }

  /** Requests that didn't arrive: the drop of the first one tells why. */
  private Optional<Diagnosis> dropped(String text, Send first) {
    Stream<TraceEvent> proof =
        Stream.concat(Stream.of(operation.call, first), operation.run.about(first, Drop.class));
    return Optional.of(Diagnosis.of(Cause.REQUESTS_LOST, text, operation.client, first.at(), proof))
        .filter(any -> operation.isOld(first));
  }

  private Optional<Diagnosis> lost() {
    Send last = asked.get(0);
    List<Send> latest = toLastServer();
    Send first = latest.get(latest.size() - 1);
    String text = "%s has asked only %s since %s; none of these %d requests arrived";
    return arrivedSince(first) || isRecent(first, operation.call.t())
        ? Optional.empty()
        : dropped(
            text.formatted(
                who, operation.name(last.to()), VirtualTime.of(first.t()), latest.size()),
            first);
  }

  /** The requests since the client last asked another server, the latest first. */
  private List<Send> toLastServer() {
    return asked.stream().takeWhile(send -> send.to() == asked.get(0).to()).toList();
  }

  /** A server without a majority can do nothing for a client that asks no other one. */
  private Optional<Diagnosis> cutOff() {
    Send last = asked.get(0);
    List<Send> latest = toLastServer();
    Send first = latest.get(latest.size() - 1);
    TraceEvent partition = operation.network.partition();
    String alone = operation.alone(last.to());
    if (partition == null
        || alone.isEmpty()
        || operation.network.isDead(last.to())
        || isRecent(first, operation.call.t())) {
      return Optional.empty();
    }
    String asks = latest.size() == asked.size() ? "asks only" : "keeps asking";
    String text = "%s %s %s, which is cut off".formatted(who, asks, operation.name(last.to()));
    Stream<TraceEvent> proof = Stream.of(operation.call, partition, last);
    return Optional.of(
            Diagnosis.of(Cause.REQUESTS_LOST, text + alone, operation.client, last.at(), proof)
                .headed(text))
        .filter(any -> operation.isOld(first) && operation.isOld(partition));
  }

  /** Another request has the same ids and key, so what servers did with either can't be told. */
  private Optional<Diagnosis> reused() {
    Send own = asked.get(0);
    List<Object> parts = OperationMatcher.parts(own.msg());
    String text = "its request has the same clientId and opId as %s's %s";
    return RunIndex.all(operation.events, Send.class)
        .filter(send -> Messages.isOfStore(send.msg()) && send.from() >= operation.servers)
        .filter(send -> send.from() != own.from() || !send.msg().equals(own.msg()))
        .filter(send -> OperationMatcher.parts(send.msg()).equals(parts))
        .findFirst()
        .map(
            other ->
                Diagnosis.of(
                    Cause.NUMBER_REUSED,
                    text.formatted(operation.name(other.from()), StoreText.request(other.msg())),
                    operation.client,
                    own.at(),
                    Stream.of(other, operation.call, own)));
  }

  private boolean arrivedSince(TraceEvent event) {
    return operation
        .sinceTheCall(Deliver.class)
        .anyMatch(request -> request.from() == operation.client && request.send() >= event.id());
  }

  private Optional<Diagnosis> byServer() {
    return asked.stream()
        .map(Send::to)
        .distinct()
        .filter(server -> !operation.network.isDead(server))
        .flatMap(server -> operation.diagnosis(server, only()).stream())
        .min(Comparator.comparing(Diagnosis::cause));
  }

  /** That a client asks one server only may be all that is wrong. */
  private String only() {
    boolean one = asked.stream().map(Send::to).distinct().count() == 1;
    return one && operation.servers > 1
        ? "%s asks only %s; ".formatted(who, operation.name(asked.get(0).to()))
        : "";
  }

  private static Stream<Value> number(Send request) {
    return Messages.body(request.msg()).fields().stream()
        .filter(part -> part.name().equals("opId"))
        .map(Value.Field::value);
  }
}
