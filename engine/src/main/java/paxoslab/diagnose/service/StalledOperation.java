package paxoslab.diagnose.service;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.api.KvResult;
import paxoslab.diagnose.CallOutcome;
import paxoslab.diagnose.CallOutcome.Kind;
import paxoslab.diagnose.Diagnosis;
import paxoslab.diagnose.Names;
import paxoslab.diagnose.Reachability;
import paxoslab.rules.Cause;
import paxoslab.trace.Header;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Call;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Result;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.VirtualTime;
import paxoslab.wire.LabReply;
import paxoslab.wire.Messages;

/**
 * Explains why a client's operation on a replicated service hasn't completed when the test stops
 * waiting. It looks only at the outcomes of the client's calls to the servers, so it works for any
 * lab.
 *
 * <p>The client is blamed if it has stopped sending, retries a request that succeeded, or keeps
 * asking servers that can't serve it. A server is blamed if it keeps ignoring or rejecting the
 * requests.
 */
public final class StalledOperation {
  /** The number of requests that a correct server may still be handling when the run ends. */
  private static final int MAX_PENDING = 2;

  private final Header header;

  /** The event at which the application called the client. */
  private final Call operation;

  private final String clientName;
  private final long nowMicros;
  private final RunIndex run;
  private final Reachability network;

  /**
   * The remote calls that the client has made since the operation began. A call's {@code end()} is
   * its reply's arrival or its timeout, and null while it is in flight.
   */
  private final List<CallOutcome> calls;

  /**
   * The finished calls that were sent in the second half of the wait. Earlier ones may have failed
   * because of faults that have since ended.
   */
  private final List<CallOutcome> recentCalls;

  private StalledOperation(List<TraceEvent> events, Call operation, Header header, long nowMicros) {
    this.header = header;
    this.operation = operation;
    this.nowMicros = nowMicros;
    clientName = name(operation.peer());
    run = new RunIndex(events);
    network = Reachability.after(events, header.peers());
    calls =
        RunIndex.eventsOfType(events, Send.class)
            .filter(send -> send.from() == operation.peer() && send.id() > operation.id())
            .map(send -> CallOutcome.of(send, run))
            .toList();
    recentCalls =
        calls.stream()
            .filter(
                call -> call.end() != null && 2 * call.request().t() >= operation.t() + nowMicros)
            .toList();
  }

  /** Returns a node's unfinished operation; empty if it has none, or isn't a client. */
  public static Optional<StalledOperation> find(
      List<TraceEvent> events, int node, Header header, long nowMicros) {
    return events.stream()
        .filter(
            event ->
                node >= header.peers()
                    && event.peer() == node
                    && (event instanceof Call || event instanceof Result))
        .reduce((earlier, later) -> later)
        .filter(Call.class::isInstance)
        .map(call -> new StalledOperation(events, (Call) call, header, nowMicros));
  }

  /** The event at which the operation began. */
  public Call call() {
    return operation;
  }

  /** The outcomes of the recent calls, such as {@code 3 rejected; 2 lost, timed out}. */
  public String outcomes() {
    return recentCalls.isEmpty() ? "none" : CallOutcome.summarize(recentCalls);
  }

  /** True if the client keeps asking, although it gets a reply each time. */
  public boolean isServed() {
    return !recentCalls.isEmpty()
        && recentCalls.stream().allMatch(call -> call.kind() == Kind.ANSWERED);
  }

  /**
   * Returns the first explanation that fits. It checks the client first, because servers may be
   * right to reject a buggy client.
   */
  public Optional<Diagnosis> diagnosis() {
    return diagnoseIdleClient()
        .or(this::diagnoseRetryAfterSuccess)
        .or(this::diagnoseCutOffServer)
        .or(this::diagnoseSilentServer)
        .or(this::diagnoseRejections);
  }

  /**
   * The live server that spent the most time on the recent unsuccessful calls. Servers that can
   * reach a majority take precedence, because the others have a reason to wait.
   */
  public Optional<Integer> slowestServer() {
    Map<Integer, Long> handlingMicros = new TreeMap<>();
    for (CallOutcome call : recentCalls) {
      TraceEvent.Deliver arrival = arrival(call).orElse(null);
      if (arrival == null || call.kind() == Kind.ANSWERED || network.isDead(arrival.to())) {
        continue;
      }
      long endMicros = call.reply() == null ? nowMicros : call.reply().t();
      if (arrival.t() < endMicros) {
        handlingMicros.merge(arrival.to(), endMicros - arrival.t(), Long::sum);
      }
    }
    return handlingMicros.keySet().stream()
        .max(Comparator.comparing(this::hasMajority).thenComparing(handlingMicros::get));
  }

  private Optional<Diagnosis> diagnoseIdleClient() {
    TraceEvent last = calls.isEmpty() ? operation : last(calls).request();
    String text =
        "%s has asked no server since %s".formatted(clientName, VirtualTime.format(last.t()));
    return VirtualTime.isLongAgo(last.t(), nowMicros)
        ? blame(Cause.CLIENT_IDLE, text, last)
        : Optional.empty();
  }

  /**
   * Detects a client that repeats a request long after it succeeded. Requests without an opId are
   * ignored, because they may be queries that the client has to repeat.
   */
  private Optional<Diagnosis> diagnoseRetryAfterSuccess() {
    Send retry =
        recentCalls.stream()
            .map(CallOutcome::request)
            .filter(StalledOperation::hasOpId)
            .reduce((earlier, later) -> later)
            .orElse(null);
    if (retry == null) {
      return Optional.empty();
    }
    for (CallOutcome call : calls) {
      if (call.request().msg().equals(retry.msg())
          && call.end() instanceof TraceEvent.DeliverReply ok
          && isOk(run.reply(ok).orElseThrow())
          && VirtualTime.isLongAgo(ok.t(), retry.t())) {
        String text =
            "%s repeats a request that %s acknowledged at %s"
                .formatted(clientName, name(ok.from()), VirtualTime.format(ok.t()));
        return blame(Cause.DONE_IGNORED, text, retry, ok);
      }
    }
    return Optional.empty();
  }

  private static boolean hasOpId(Send request) {
    return Messages.body(request.msg()).fields().stream()
        .anyMatch(field -> field.name().equals("opId"));
  }

  /** Detects a client that asks only one server, which is unreachable or has no majority. */
  private Optional<Diagnosis> diagnoseCutOffServer() {
    if (recentCalls.size() < 2 || receiverNames(recentCalls).size() > 1) {
      return Optional.empty();
    }
    Send last = last(recentCalls).request();
    TraceEvent fault = network.separatingFault(last.from(), last.to());
    String reason = "it can't reach";
    // In other labs, a server that still replies may be able to serve without a majority.
    boolean needsMajority = isPaxosStore() || last(recentCalls).reply() == null;
    if (fault == null && needsMajority && !hasMajority(last.to())) {
      fault = network.partition();
      reason = "is cut off from a majority";
    }
    String text = "%s keeps asking %s, which %s".formatted(clientName, name(last.to()), reason);
    return fault != null && VirtualTime.isLongAgo(fault.t(), nowMicros)
        ? blame(Cause.REQUESTS_LOST, text, last, fault)
        : Optional.empty();
  }

  /**
   * Detects a server that receives requests but doesn't reply in time, although it can reach a
   * majority.
   */
  private Optional<Diagnosis> diagnoseSilentServer() {
    int server = slowestServer().filter(this::hasMajority).orElse(TraceEvent.NONE);
    List<CallOutcome> timedOut =
        calls.stream()
            .filter(call -> call.request().to() == server && timedOutInHandler(call))
            .toList();
    if (timedOut.size() <= MAX_PENDING || !recentCalls.contains(last(timedOut))) {
      return Optional.empty();
    }
    String text =
        "%s has not replied in time to %d of %s's requests"
            .formatted(name(server), timedOut.size(), clientName);
    return blame(
        Cause.SERVER_SILENT, text, arrival(last(timedOut)).orElseThrow(), last(timedOut).request());
  }

  private boolean timedOutInHandler(CallOutcome call) {
    return call.end() instanceof TraceEvent.Timeout timeout
        && arrival(call).filter(arrival -> arrival.id() < timeout.id()).isPresent()
        && (call.reply() == null || call.reply().id() > timeout.id());
  }

  /**
   * Explains repeated rejections. Blames the client if it never tries the other servers, and
   * otherwise a server that rejects.
   */
  private Optional<Diagnosis> diagnoseRejections() {
    List<CallOutcome> rejected =
        calls.stream()
            .filter(call -> call.reply() != null && CallOutcome.isRejection(call.reply()))
            .toList();
    List<Reply> replies =
        recentCalls.stream().flatMap(call -> Stream.ofNullable(call.reply())).toList();
    if (rejected.size() < 2 || replies.stream().noneMatch(CallOutcome::isRejection)) {
      return Optional.empty();
    }
    List<String> servers = receiverNames(rejected);
    boolean skipsOtherServers =
        servers.equals(receiverNames(calls)) && servers.size() < header.peers();
    // The Paxos store has no leader to search for: any server with a majority must serve a client.
    if (!isPaxosStore()
        && skipsOtherServers
        && replies.stream().allMatch(CallOutcome::isRejection)) {
      return blame(
          Cause.REQUESTS_LOST,
          "%s asks only %s, without success".formatted(clientName, Names.joinWithAnd(servers)),
          last(rejected).request());
    }
    String text =
        "%s rejected %s's %s %d times"
            .formatted(Names.joinWithAnd(servers), clientName, operation.op(), rejected.size());
    return rejectionToBlame(replies)
        .flatMap(
            reply -> blame(Cause.SERVER_REFUSES, text, reply, run.request(reply).orElseThrow()));
  }

  /**
   * The latest rejection, preferably by the slowest server. Replies that the test scripted are
   * excluded.
   */
  private Optional<Reply> rejectionToBlame(List<Reply> replies) {
    int slowest = slowestServer().orElse(TraceEvent.NONE);
    return replies.stream()
        .filter(reply -> CallOutcome.isRejection(reply) && !TraceEvent.PLAYED.equals(reply.at()))
        .max(
            Comparator.comparing((Reply reply) -> reply.from() == slowest)
                .thenComparing(Reply::id));
  }

  /** True for the key-value store of the built-in Paxos lab, whose traces have no lab name. */
  private boolean isPaxosStore() {
    return header.lab().isEmpty();
  }

  /** Blames the node and the line of an event. */
  private Optional<Diagnosis> blame(
      Cause cause, String text, TraceEvent event, TraceEvent... related) {
    Stream<TraceEvent> evidence = Stream.concat(Stream.of(operation, event), Stream.of(related));
    return Optional.of(
        Diagnosis.of(cause, text, event.peer(), event.at(), evidence).withHeadline(text));
  }

  /** True unless a partition cuts the server off from a majority of its group. */
  private boolean hasMajority(int server) {
    List<Integer> group =
        header.groups().stream()
            .map(Header.Group::nodes)
            .filter(nodes -> nodes.contains(server))
            .findFirst()
            .orElse(IntStream.range(0, header.peers()).boxed().toList());
    long reached =
        group.stream()
            .filter(peer -> !network.isDead(peer) && network.areConnected(server, peer))
            .count();
    return network.partition() == null || 2 * reached > group.size();
  }

  private Optional<TraceEvent.Deliver> arrival(CallOutcome call) {
    return run.eventsOfRequest(call.request(), TraceEvent.Deliver.class).findFirst();
  }

  private static boolean isOk(Reply reply) {
    return reply.msg() instanceof LabReply lab
        ? lab.isOk()
        : Messages.result(reply.msg()) == KvResult.DONE;
  }

  private List<String> receiverNames(List<CallOutcome> outcomes) {
    return outcomes.stream().map(call -> name(call.request().to())).distinct().sorted().toList();
  }

  private static CallOutcome last(List<CallOutcome> outcomes) {
    return outcomes.get(outcomes.size() - 1);
  }

  private String name(int node) {
    return header.nodes().get(node).name();
  }
}
