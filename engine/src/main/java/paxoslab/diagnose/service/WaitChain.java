package paxoslab.diagnose.service;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.diagnose.CallOutcome;
import paxoslab.diagnose.CallOutcome.Kind;
import paxoslab.diagnose.Diagnosis;
import paxoslab.diagnose.StalledTask;
import paxoslab.diagnose.WaitText;
import paxoslab.host.TaskSnapshot;
import paxoslab.host.TaskSnapshot.State;
import paxoslab.rules.Cause;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Done;
import paxoslab.trace.TraceEvent.PeerCall;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.TraceEvent.Start;
import paxoslab.trace.VirtualTime;
import paxoslab.util.Phrases;
import paxoslab.wire.LineNote;
import paxoslab.wire.Location;
import paxoslab.wire.Messages;

/**
 * Explains a stalled operation by following the waiting: from the client to the handler of its
 * request, and from there to the instance or the calls that the server waits for. Each link adds a
 * sentence, and the last one supplies the node and the line.
 *
 * <p>Nothing records which task will complete a future. So from a handler that makes no calls
 * itself, the chain continues only if the server's other work visibly fails.
 */
public final class WaitChain {
  /** A single call may fail in a correct run. */
  private static final int MIN_FAILED_CALLS = 2;

  private final StalledOperation operation;
  private final StalledNodes nodes;
  private final List<String> sentences = new ArrayList<>();
  private final List<TraceEvent> evidence = new ArrayList<>();

  private final Set<Integer> visitedServers = new HashSet<>();
  private int lastServer = TraceEvent.NONE;

  /** Where the last link waits or replied. It is only the symptom, so no report quotes it. */
  private @Nullable Location line;

  private WaitChain(StalledOperation operation, StalledNodes nodes) {
    this.operation = operation;
    this.nodes = nodes;
  }

  /** Empty if the client keeps asking, and no server that could serve it fails to. */
  public static Optional<Diagnosis> follow(StalledOperation operation, StalledNodes nodes) {
    ClientRetries client = new ClientRetries(operation, nodes);
    WaitChain chain = new WaitChain(operation, nodes);
    List<CallOutcome> failed = chain.failuresAtBusiestServer(client.latest);
    // A handler that hangs explains why the client's backoff has grown so long.
    boolean hangs =
        failed.stream().filter(call -> call.reply() == null).count() >= MIN_FAILED_CALLS;
    Optional<Diagnosis> lapse =
        client.findLapse().filter(found -> !hangs || found.cause() != Cause.CLIENT_IDLE);
    return lapse.isPresent() || failed.isEmpty()
        ? lapse
        : Optional.of(chain.beginAt(failed, client.latest));
  }

  /**
   * The failed requests to the server that has spent the most time on them, and so should make
   * progress. A server that isn't responsible, such as a follower, rejects immediately.
   */
  private List<CallOutcome> failuresAtBusiestServer(List<CallOutcome> requests) {
    Map<Integer, List<CallOutcome>> byServer = new TreeMap<>();
    for (CallOutcome call : requests) {
      int server = call.request().to();
      // Outside the Paxos store, a server that still replies may not need a majority.
      boolean canServe =
          nodes.hasMajority(server) || (!nodes.isPaxosStore() && call.reply() != null);
      if (canServe && nodes.runsStudentsCode(server) && failedAtReceiver(call)) {
        byServer.computeIfAbsent(server, _ -> new ArrayList<>()).add(call);
      }
    }
    return byServer.values().stream()
        .max(
            Comparator.comparing(
                    (List<CallOutcome> calls) -> nodes.hasMajority(last(calls).request().to()))
                .thenComparing(calls -> calls.stream().mapToLong(this::handlingMicros).sum()))
        .orElse(List.of());
  }

  /** True if a server that is still in reach rejected the call, or held it past its timeout. */
  private boolean failedAtReceiver(CallOutcome call) {
    TraceEvent arrival = nodes.arrival(call).orElse(null);
    TraceEvent end = call.end();
    if (arrival == null || end == null || !nodes.reaches(call.request().from(), arrival.peer())) {
      return false;
    }
    Reply reply = call.reply();
    if (reply == null) {
      return nodes.handlerOf(call).isPresent(); // Otherwise a crash has ended the handler.
    }
    return call.kind() == Kind.REJECTED || (arrival.id() < end.id() && end.id() < reply.id());
  }

  private long handlingMicros(CallOutcome call) {
    Reply reply = call.reply();
    return (reply == null ? operation.nowMicros() : reply.t())
        - nodes.arrival(call).orElseThrow().t();
  }

  private Diagnosis beginAt(List<CallOutcome> failed, List<CallOutcome> requests) {
    CallOutcome call = last(failed);
    int server = call.request().to();
    String request = nodes.name(operation.call().peer()) + "'s " + operation.call().op();
    boolean rejects = call.kind() == Kind.REJECTED;
    long rejections = failed.stream().filter(earlier -> earlier.kind() == Kind.REJECTED).count();
    String headline;
    if (rejects && handlingMicros(call) == 0 && rejections >= MIN_FAILED_CALLS) {
      // One prompt rejection is legal. The bug is that they don't end.
      headline =
          nodes.name(server)
              + (nodes.isPaxosStore() ? " keeps replying RETRY to " : " keeps rejecting ")
              + request;
    } else if (rejects) {
      long micros = handlingMicros(call);
      headline =
          nodes.name(server)
              + (nodes.isPaxosStore() ? " replies RETRY to " : " rejects ")
              + request;
      headline += micros == 0 ? " immediately" : " after waiting " + VirtualTime.format(micros);
    } else {
      headline =
          nodes.name(server)
              + " doesn't reply to "
              + request
              + (call.reply() == null ? "" : " in time");
    }
    sentences.add(headline);
    if (rejects && handlingMicros(call) == 0) {
      mentionOtherRejections(server, requests);
    }
    evidence.add(operation.call());
    followRequest(call);
    return Diagnosis.of(
            rejects ? Cause.SERVER_REFUSES : Cause.SERVER_SILENT,
            String.join(". ", sentences),
            lastServer,
            line,
            evidence.stream())
        .withHeadline(headline);
  }

  /** Nothing shows which of several servers that reject at once should have served the client. */
  private void mentionOtherRejections(int server, List<CallOutcome> requests) {
    List<String> others =
        requests.stream()
            .filter(call -> call.kind() == Kind.REJECTED && call.request().to() != server)
            .filter(call -> failedAtReceiver(call) && handlingMicros(call) == 0)
            .map(call -> nodes.name(call.request().to()))
            .distinct()
            .sorted()
            .toList();
    if (!others.isEmpty()) {
      sentences.add(
          "So %s %s, and the bug may show at any of them"
              .formatted(others.size() == 1 ? "does" : "do", Phrases.joinWithAnd(others)));
    }
  }

  /** Continues at the handler of a failed request. */
  private void followRequest(CallOutcome call) {
    int server = call.request().to();
    lastServer = server;
    visitedServers.add(server);
    addEvidence(call);
    Reply reply = call.reply();
    if (reply != null && reply.at() != null && call.kind() == Kind.REJECTED) {
      line = reply.at();
    }
    TaskSnapshot handler = findHandler(call).orElse(null);
    if (handler != null) {
      line = handler.stack().getFirst();
      if (call.kind() != Kind.REJECTED) {
        sentences.add(new WaitText(nodes.name(server), handler).sentence());
      }
      if (followFailingCalls(nodes.withCalls(server, List.of(handler), _ -> false), 1)) {
        return;
      }
    }
    List<StalledTask> tasks =
        nodes.withCalls(server, nodes.tasks(server), send -> send.at() != null);
    if (!followInstance(server) && !followFailingCalls(tasks, MIN_FAILED_CALLS) && reply != null) {
      showIdleServer(server);
    }
  }

  /** The chain ends at a server that replies, but gets no further. Shows what else it does. */
  private void showIdleServer(int server) {
    List<PeerCall> peerCalls =
        nodes
            .index
            .eventsBefore(Integer.MAX_VALUE, PeerCall.class)
            .filter(call -> call.peer() == server && call.at() != null)
            .toList();
    Start start = null;
    Done done = null;
    for (PeerCall call : peerCalls) {
      switch (call) {
        case Start latest -> start = latest;
        case Done latest -> done = latest;
      }
    }
    Stream.<TraceEvent>of(done, start).filter(Objects::nonNull).forEach(evidence::add);
    if (start != null && VirtualTime.isLongAgo(start.t(), operation.nowMicros())) {
      sentences.add(
          "%s has proposed nothing since start(%d) at %s"
              .formatted(nodes.name(server), start.seq(), VirtualTime.format(start.t())));
    } else if (start == null && nodes.isPaxosStore()) {
      sentences.add(nodes.name(server) + " has never called start");
    }
  }

  /**
   * The handler of a request that had to wait. Of handlers that queue at one line, as for a lock,
   * the first stands for all. Of those that have ended, only the last is known.
   */
  private Optional<TaskSnapshot> findHandler(CallOutcome call) {
    List<TaskSnapshot> tasks = nodes.tasks(call.request().to());
    if (call.reply() == null) {
      Location line = nodes.handlerOf(call).orElseThrow().stack().getFirst();
      return tasks.stream()
          .filter(task -> task.state() != State.ENDED && task.stack().getFirst().equals(line))
          .min(Comparator.comparingLong(TaskSnapshot::began));
    } else if (call.kind() == Kind.REJECTED
        && handlingMicros(call) < ClientRetries.MIN_ATTEMPT_MICROS) {
      return Optional.empty();
    }
    return tasks.stream()
        .filter(task -> Messages.name(call.request().msg()).equals(task.handles()))
        .max(Comparator.comparingLong(task -> task.since() - task.began()));
  }

  /** Continues at the Paxos instance that the server waits for; false if there is none. */
  private boolean followInstance(int server) {
    UndecidedInstance instance =
        UndecidedInstance.awaitedBy(server, nodes.index, operation.nowMicros()).orElse(null);
    if (instance == null) {
      return false;
    }
    sentences.add(instance.text());
    evidence.addAll(instance.evidence());
    for (StalledTask task : nodes.withCalls(server, nodes.tasks(server), instance::isProposal)) {
      if (!task.calls().isEmpty() && instance.isProposal(task.lastCall())) {
        addTask(task);
        evidence.addAll(task.evidence(nodes.index));
        break;
      }
    }
    return true;
  }

  /** Continues at the first of these tasks whose calls keep failing; false if there is none. */
  private boolean followFailingCalls(List<StalledTask> tasks, int minFailures) {
    for (StalledTask task : tasks) {
      for (List<CallOutcome> series : task.calls()) {
        List<CallOutcome> failed = series.stream().filter(this::failedAtReceiver).toList();
        if (failed.size() >= minFailures && isStillRelevant(last(failed))) {
          followCalls(task, failed);
          return true;
        }
      }
    }
    return false;
  }

  /** Rejected ballots are normal; they matter only if their instance stays undecided. */
  private boolean isStillRelevant(CallOutcome call) {
    return call.reply() == null
        || (operation.isRecent(call.request()) && Messages.isOfStore(call.request().msg()));
  }

  private void followCalls(StalledTask task, List<CallOutcome> failed) {
    CallOutcome call = last(failed);
    Send request = call.request();
    String caller = nodes.name(request.from());
    String receiver = nodes.name(request.to());
    String requests =
        (failed.size() == 1 ? "" : failed.size() + " ") + Messages.name(request.msg());
    if (call.kind() == Kind.REJECTED) {
      // The receiver has answered, so it is the caller's turn.
      String consequence =
          lacksMajority(task) ? ", so %s has no majority for them".formatted(caller) : "";
      sentences.add(
          "%s rejected %s's last %s%s".formatted(receiver, caller, requests, consequence));
      addEvidence(call);
      addTask(task);
      return;
    }
    sentences.add("%s didn't reply in time to %s's last %s".formatted(receiver, caller, requests));
    if (visitedServers.contains(request.to())) {
      sentences.add("These waits may form a cycle");
      addEvidence(call);
    } else if (nodes.runsStudentsCode(request.to())) {
      followRequest(call);
    }
  }

  private boolean lacksMajority(StalledTask task) {
    List<Integer> group = nodes.groupOf(task.node());
    long failing =
        task.calls().stream()
            .map(series -> series.getFirst())
            .filter(call -> call.end() != null && call.kind() != Kind.ANSWERED)
            .map(call -> call.request().to())
            .filter(group::contains)
            .distinct()
            .count();
    return 2 * failing >= group.size();
  }

  private void addTask(StalledTask task) {
    String name = nodes.name(task.node());
    if (!sentences.contains(task.sentence(name))) {
      sentences.add(task.sentence(name));
    }
    line = task.note(name).map(LineNote::line).orElse(null);
  }

  private void addEvidence(CallOutcome call) {
    evidence.add(call.reply() == null ? nodes.arrival(call).orElseThrow() : call.reply());
  }

  private static CallOutcome last(List<CallOutcome> calls) {
    return calls.getLast();
  }
}
