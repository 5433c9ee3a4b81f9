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
 * Finds the node that holds up a client's operation, in any service, from the outcomes of the
 * client's calls.
 */
public final class StalledOperation {
  /** The number of requests that a correct server may still be handling when the run ends. */
  private static final int MAX_PENDING = 2;

  private final Header header;
  private final Call operation;
  private final String client;
  private final long now;
  private final RunIndex run;
  private final Reachability network;
  private final List<CallOutcome> calls;

  /** The finished calls of the second half of the wait. Earlier ones may have met other faults. */
  private final List<CallOutcome> recent;

  private StalledOperation(List<TraceEvent> events, Call operation, Header header, long now) {
    this.header = header;
    this.operation = operation;
    this.now = now;
    client = name(operation.peer());
    run = new RunIndex(events);
    network = Reachability.after(events, header.peers());
    calls =
        RunIndex.all(events, Send.class)
            .filter(send -> send.from() == operation.peer() && send.id() > operation.id())
            .map(send -> CallOutcome.of(send, run))
            .toList();
    recent =
        calls.stream()
            .filter(call -> call.end() != null && 2 * call.request().t() >= operation.t() + now)
            .toList();
  }

  /** A node's open operation at this virtual time; empty unless it is a client that has one. */
  public static Optional<StalledOperation> of(
      List<TraceEvent> events, int node, Header header, long now) {
    return events.stream()
        .filter(
            e ->
                node >= header.peers()
                    && e.peer() == node
                    && (e instanceof Call || e instanceof Result))
        .reduce((earlier, later) -> later)
        .filter(Call.class::isInstance)
        .map(call -> new StalledOperation(events, (Call) call, header, now));
  }

  public Call call() {
    return operation;
  }

  /** The outcomes of the recent calls, such as {@code 3 rejected; 2 lost, timed out}. */
  public String outcomes() {
    return recent.isEmpty() ? "none" : CallOutcome.counted(recent);
  }

  /** True if the client keeps asking, although it gets a reply each time. */
  public boolean isServed() {
    return !recent.isEmpty() && recent.stream().allMatch(call -> call.kind() == Kind.ANSWERED);
  }

  /** Checks the client first, because servers may be right to reject a buggy client. */
  public Optional<Diagnosis> diagnosis() {
    return idle()
        .or(this::repeatedAfterOk)
        .or(this::staysCutOff)
        .or(this::unanswered)
        .or(this::rejected);
  }

  /**
   * The live server that has kept the recent calls waiting longest without success, preferably one
   * with a majority.
   */
  public Optional<Integer> slowestServer() {
    Map<Integer, Long> held = new TreeMap<>();
    for (CallOutcome call : recent) {
      long end = call.reply() == null ? now : call.reply().t();
      arrival(call)
          .filter(
              arrival ->
                  call.kind() != Kind.ANSWERED
                      && arrival.t() < end
                      && !network.isDead(arrival.to()))
          .ifPresent(arrival -> held.merge(arrival.to(), end - arrival.t(), Long::sum));
    }
    return held.keySet().stream()
        .max(Comparator.comparing(this::hasMajority).thenComparing(held::get));
  }

  private Optional<Diagnosis> idle() {
    TraceEvent last = calls.isEmpty() ? operation : last(calls).request();
    String text = "%s has asked no server since %s".formatted(client, VirtualTime.of(last.t()));
    return VirtualTime.isLongAgo(last.t(), now)
        ? blame(Cause.CLIENT_IDLE, text, last)
        : Optional.empty();
  }

  /** Ignores requests without an opId, which may be queries that the client has to repeat. */
  private Optional<Diagnosis> repeatedAfterOk() {
    Send retry =
        recent.stream()
            .map(CallOutcome::request)
            .filter(
                send ->
                    Messages.body(send.msg()).fields().stream()
                        .anyMatch(field -> field.name().equals("opId")))
            .reduce((earlier, later) -> later)
            .orElse(null);
    for (CallOutcome call : calls) {
      if (retry != null
          && call.request().msg().equals(retry.msg())
          && call.end() instanceof TraceEvent.DeliverReply ok
          && isOk(run.reply(ok).orElseThrow())
          && VirtualTime.isLongAgo(ok.t(), retry.t())) {
        String text =
            "%s repeats a request that %s acknowledged at %s"
                .formatted(client, name(ok.from()), VirtualTime.of(ok.t()));
        return blame(Cause.DONE_IGNORED, text, retry, ok);
      }
    }
    return Optional.empty();
  }

  /** Detects a client that asks only one server, which is unreachable or has no majority. */
  private Optional<Diagnosis> staysCutOff() {
    if (recent.size() < 2 || receivers(recent).size() > 1) {
      return Optional.empty();
    }
    Send last = last(recent).request();
    TraceEvent fault = network.parted(last.from(), last.to());
    String reason = "it can't reach";
    // A lab's server that still replies may not need a majority to do so.
    if (fault == null
        && !hasMajority(last.to())
        && (header.lab().isEmpty() || last(recent).reply() == null)) {
      fault = network.partition();
      reason = "is cut off from a majority";
    }
    String text = "%s keeps asking %s, which %s".formatted(client, name(last.to()), reason);
    return fault != null && VirtualTime.isLongAgo(fault.t(), now)
        ? blame(Cause.REQUESTS_LOST, text, last, fault)
        : Optional.empty();
  }

  /** A server that is cut off from a majority is right to wait. */
  private Optional<Diagnosis> unanswered() {
    int server = slowestServer().filter(this::hasMajority).orElse(TraceEvent.NONE);
    List<CallOutcome> open =
        calls.stream()
            .filter(call -> call.request().to() == server && timedOutInHandler(call))
            .toList();
    if (open.size() <= MAX_PENDING || !recent.contains(last(open))) {
      return Optional.empty();
    }
    String text =
        "%s has not replied in time to %d of %s's requests"
            .formatted(name(server), open.size(), client);
    return blame(
        Cause.SERVER_SILENT, text, arrival(last(open)).orElseThrow(), last(open).request());
  }

  private boolean timedOutInHandler(CallOutcome call) {
    return call.end() instanceof TraceEvent.Timeout timeout
        && arrival(call).filter(arrival -> arrival.id() < timeout.id()).isPresent()
        && (call.reply() == null || call.reply().id() > timeout.id());
  }

  private Optional<Diagnosis> rejected() {
    List<CallOutcome> rejected =
        calls.stream()
            .filter(call -> call.reply() != null && CallOutcome.rejects(call.reply()))
            .toList();
    List<Reply> replies = recent.stream().flatMap(call -> Stream.ofNullable(call.reply())).toList();
    if (rejected.size() < 2 || replies.stream().noneMatch(CallOutcome::rejects)) {
      return Optional.empty();
    }
    List<String> servers = receivers(rejected);
    // Part B's store has no leader, so every server that reaches a majority must serve a client.
    if (!header.lab().isEmpty()
        && servers.equals(receivers(calls))
        && servers.size() < header.peers()
        && replies.stream().allMatch(CallOutcome::rejects)) {
      return blame(
          Cause.REQUESTS_LOST,
          "%s asks only %s, without success".formatted(client, Names.listed(servers)),
          last(rejected).request());
    }
    String text =
        "%s rejected %s's %s %d times"
            .formatted(Names.listed(servers), client, operation.op(), rejected.size());
    int slowest = slowestServer().orElse(TraceEvent.NONE);
    return replies.stream()
        .filter(reply -> CallOutcome.rejects(reply) && !TraceEvent.PLAYED.equals(reply.at()))
        .max(
            Comparator.comparing((Reply reply) -> reply.from() == slowest).thenComparing(Reply::id))
        .flatMap(
            reply -> blame(Cause.SERVER_REFUSES, text, reply, run.request(reply).orElseThrow()));
  }

  /** Blames the node and the line of an event. */
  private Optional<Diagnosis> blame(
      Cause cause, String text, TraceEvent event, TraceEvent... related) {
    Stream<TraceEvent> evidence = Stream.concat(Stream.of(operation, event), Stream.of(related));
    return Optional.of(Diagnosis.of(cause, text, event.peer(), event.at(), evidence).headed(text));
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
        group.stream().filter(peer -> !network.isDead(peer) && network.join(server, peer)).count();
    return network.partition() == null || 2 * reached > group.size();
  }

  private Optional<TraceEvent.Deliver> arrival(CallOutcome call) {
    return run.about(call.request(), TraceEvent.Deliver.class).findFirst();
  }

  private static boolean isOk(Reply reply) {
    return reply.msg() instanceof LabReply lab
        ? lab.isOk()
        : Messages.result(reply.msg()) == KvResult.DONE;
  }

  private List<String> receivers(List<CallOutcome> some) {
    return some.stream().map(call -> name(call.request().to())).distinct().sorted().toList();
  }

  private static CallOutcome last(List<CallOutcome> some) {
    return some.get(some.size() - 1);
  }

  private String name(int node) {
    return header.nodes().get(node).name();
  }
}
