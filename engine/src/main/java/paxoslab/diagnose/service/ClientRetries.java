package paxoslab.diagnose.service;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.api.KvResult;
import paxoslab.diagnose.CallOutcome;
import paxoslab.diagnose.CallOutcome.Kind;
import paxoslab.diagnose.Diagnosis;
import paxoslab.diagnose.StoreText;
import paxoslab.host.TaskSnapshot;
import paxoslab.host.TaskSnapshot.State;
import paxoslab.rules.Cause;
import paxoslab.topology.InjectedFault;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.VirtualTime;
import paxoslab.util.Phrases;
import paxoslab.wire.LabReply;
import paxoslab.wire.Messages;

/**
 * The first link of a {@link WaitChain}. A client's duty is to ask the servers that it can reach
 * until one acknowledges the operation. While it does that, the chain continues at a server.
 */
final class ClientRetries {
  /** The handouts allow a backoff of "a few seconds". */
  private static final long MAX_BACKOFF_MICROS = 10_000_000;

  /** A server that rejects a request only after this long has tried to serve it. */
  static final long MIN_ATTEMPT_MICROS = Header.RPC_TIMEOUT_MICROS / 5;

  private final StalledOperation operation;
  private final StalledNodes nodes;
  private final int client;

  /** Enough of the last requests for a client that backs off to have asked every server twice. */
  final List<CallOutcome> latest;

  ClientRetries(StalledOperation operation, StalledNodes nodes) {
    this.operation = operation;
    this.nodes = nodes;
    client = operation.call().peer();
    latest = operation.latestRequests(2 * nodes.header.peers());
  }

  /** Says how the client fails in its duty; empty if it doesn't. */
  Optional<Diagnosis> findLapse() {
    return hasStopped()
        ? Optional.of(describeSilence())
        : findIgnoredAcknowledgement().or(this::findUnaskedServers);
  }

  private TraceEvent lastAction() {
    List<CallOutcome> requests = operation.requests();
    return requests.isEmpty() ? operation.call() : requests.getLast().request();
  }

  /** True if nothing will wake the client, or its pause is longer than a backoff may be. */
  private boolean hasStopped() {
    if (operation.requests().stream().anyMatch(call -> call.end() == null)) {
      return false;
    }
    long wakeMicros = Long.MAX_VALUE;
    for (TaskSnapshot task : nodes.tasks(client)) {
      if (task.state() != State.ENDED && task.length() > 0) {
        wakeMicros = Math.min(wakeMicros, task.since() + task.length());
      }
    }
    return VirtualTime.isLongAgo(lastAction().t(), operation.nowMicros())
        && wakeMicros - lastAction().t() > MAX_BACKOFF_MICROS;
  }

  private Diagnosis describeSilence() {
    String text =
        "%s has asked no server since %s"
            .formatted(nodes.name(client), VirtualTime.format(lastAction().t()));
    return blame(Cause.CLIENT_IDLE, text, lastAction(), Stream.of());
  }

  /** Requests without an opId don't count, because they may be queries that must be repeated. */
  private Optional<Diagnosis> findIgnoredAcknowledgement() {
    Send retry =
        latest.stream()
            .map(CallOutcome::request)
            .filter(StoreText::hasOpId)
            .reduce((_, later) -> later)
            .orElse(null);
    // If every request succeeds, a new opId doesn't excuse the retry.
    boolean isServed = operation.isServed();
    for (CallOutcome call : operation.requests()) {
      if (retry != null
          && (call.request().msg().equals(retry.msg())
              || (isServed && StoreText.hasOpId(call.request())))
          && call.end() instanceof TraceEvent.DeliverReply ok
          && isOk(nodes.index.reply(ok).orElseThrow())
          && VirtualTime.isLongAgo(ok.t(), retry.t())) {
        String text =
            "%s keeps retrying, although %s acknowledged its request at %s"
                .formatted(nodes.name(client), nodes.name(ok.from()), VirtualTime.format(ok.t()));
        return Optional.of(blame(Cause.DONE_IGNORED, text, retry, Stream.of(ok)));
      }
    }
    return Optional.empty();
  }

  /** Detects a client that keeps returning to servers that can't help it, and omits others. */
  private Optional<Diagnosis> findUnaskedServers() {
    List<Integer> asked =
        latest.stream().map(call -> call.request().to()).distinct().sorted().toList();
    List<Integer> unasked =
        IntStream.range(0, nodes.header.peers())
            .filter(server -> !asked.contains(server) && nodes.reaches(client, server))
            .boxed()
            .toList();
    boolean repeatsItself = !latest.isEmpty() && latest.size() >= 2 * asked.size();
    if (!repeatsItself || unasked.isEmpty() || !latest.stream().allMatch(this::isFutile)) {
      return Optional.empty();
    }
    Send last = latest.getLast().request();
    Optional<InjectedFault> fault = nodes.faults.obstacleToCall(client, last.to());
    String reason = "Its requests keep failing, and it could ask " + names(unasked);
    if (fault.isPresent()) {
      reason = "It can't reach " + nodes.name(last.to());
    } else if (!nodes.hasMajority(last.to())) {
      fault = nodes.isolationOf(last.to());
      reason = nodes.name(last.to()) + " is cut off from a majority";
    }
    String headline = "%s keeps asking only %s".formatted(nodes.name(client), names(asked));
    return Optional.of(
        blame(
                Cause.REQUESTS_LOST,
                headline + ". " + reason,
                last,
                fault.stream().map(InjectedFault::start))
            .withHeadline(headline));
  }

  /** True if a correct server could not have served this request, or may turn the client away. */
  private boolean isFutile(CallOutcome call) {
    TraceEvent arrival = nodes.arrival(call).orElse(null);
    int server = call.request().to();
    if (arrival == null || !nodes.reaches(client, server)) {
      return true;
    } else if (call.kind() == Kind.ANSWERED) {
      return false;
    }
    Reply reply = call.reply();
    // The Paxos store has no leader to search for: any server with a majority must serve a client.
    boolean turnedAway =
        !nodes.isPaxosStore()
            && reply != null
            && CallOutcome.isRejection(reply)
            && reply.t() - arrival.t() < MIN_ATTEMPT_MICROS;
    return turnedAway || !nodes.hasMajority(server);
  }

  private Diagnosis blame(Cause cause, String text, TraceEvent event, Stream<TraceEvent> related) {
    Stream<TraceEvent> evidence = Stream.concat(Stream.of(operation.call(), event), related);
    return Diagnosis.of(cause, text, client, event.at(), evidence).withHeadline(text);
  }

  private String names(List<Integer> servers) {
    return Phrases.joinWithAnd(servers.stream().map(nodes::name).toList());
  }

  private static boolean isOk(Reply reply) {
    return reply.msg() instanceof LabReply lab
        ? lab.isOk()
        : Messages.result(reply.msg()) == KvResult.DONE;
  }
}
