package paxoslab.diagnose.service;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import paxoslab.diagnose.Diagnosis;
import paxoslab.rules.Cause;
import paxoslab.trace.Finding.Step;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.DeliverReply;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.TraceEvent.Timeout;
import paxoslab.trace.VirtualTime;
import paxoslab.wire.Messages;
import paxoslab.wire.Value;

/** Looks for a client bug in the requests that it sent for a stalled operation. */
final class ClientRequests {
  private final StalledOperation operation;
  private final String who;

  /** The client's requests, latest first. */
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

  /** The client's bug; empty unless the client itself keeps the operation from completing. */
  Optional<Diagnosis> diagnosis() {
    if (asked.isEmpty()) {
      String text = who + " has not asked any server";
      return Optional.of(operation.call)
          .filter(operation::isOld)
          .map(call -> Diagnosis.of(Cause.CLIENT_IDLE, text, call.peer(), null, Stream.of(call)));
    }
    // A lab's server that still replies may not need a majority to do so.
    return repeatedAfterOk()
        .or(this::idle)
        .or(this::unheard)
        .or(() -> cutOff().filter(any -> operation.isOfPartB() || !getsReplies()));
  }

  private boolean getsReplies() {
    return asked.stream()
        .filter(send -> isRecent(send, operation.call.t()))
        .anyMatch(send -> operation.run.about(send, Reply.class).findAny().isPresent());
  }

  /**
   * Detects a client that keeps sending an acknowledged request. Ignores requests without an opId,
   * which may be queries that the client has to repeat.
   */
  private Optional<Diagnosis> repeatedAfterOk() {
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
    String reply = operation.isOfPartB() ? "DONE" : "a reply with ok = true";
    String text =
        "%s received %s from %s at %s, but sent the same request again"
            .formatted(who, reply, server, VirtualTime.of(ok.t()));
    Stream<TraceEvent> proof = Stream.of(operation.call, ok, again);
    return Diagnosis.of(Cause.DONE_IGNORED, text, operation.client, again.at(), proof)
        .with(
            new Step(ok.id(), "%s gets %s from %s".formatted(who, reply, server)),
            new Step(again.id(), who + " sends the same request again"))
        .headed(
            who + " repeats its request after " + (operation.isOfPartB() ? reply : "an ok reply"));
  }

  private Optional<Diagnosis> idle() {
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

  /** Detects a client that spends most of the wait retrying a dead or unreachable server. */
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

  /** True in the second half of a wait. A correct client may retry one server a few times. */
  private boolean isRecent(Send request, long began) {
    return request.t() - began > operation.now() - request.t();
  }

  /** The requests since the client last switched servers, latest first. */
  private List<Send> toLastServer() {
    return asked.stream().takeWhile(send -> send.to() == asked.get(0).to()).toList();
  }

  /** Detects a client that only asks a server that is cut off from a majority. */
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

  private static Stream<Value> number(Send request) {
    return Messages.body(request.msg()).fields().stream()
        .filter(part -> part.name().equals("opId"))
        .map(Value.Field::value);
  }
}
