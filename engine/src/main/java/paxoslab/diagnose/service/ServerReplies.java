package paxoslab.diagnose.service;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.diagnose.Diagnosis;
import paxoslab.diagnose.Names;
import paxoslab.rules.Cause;
import paxoslab.trace.Finding.Clue;
import paxoslab.trace.Finding.Step;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Call;
import paxoslab.trace.TraceEvent.Deliver;
import paxoslab.trace.TraceEvent.Kill;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.VirtualTime;

/** Looks for servers that keep rejecting a stalled operation's requests, or that don't reply. */
final class ServerReplies {
  /** The number of requests that a correct server may still be handling when the run ends. */
  private static final int MAX_PENDING = 2;

  private final StalledOperation operation;
  private final Call call;
  private final Map<Integer, Send> requests = new HashMap<>();
  private final Set<Integer> asked = new HashSet<>();

  /** Each server's latest rejection. */
  private final Map<Integer, Reply> rejections = new TreeMap<>();

  /** The requests that each server has received since it last replied or crashed, by RPC id. */
  private final Map<Integer, Map<Integer, Deliver>> pending = new TreeMap<>();

  /** The replies to the client that are not rejections, such as redirections, by event id. */
  private final TreeMap<Integer, Reply> otherReplies = new TreeMap<>();

  /** The number of rejections from each server. */
  private final Map<Integer, Integer> counts = new HashMap<>();

  private @Nullable Reply first;

  ServerReplies(StalledOperation operation) {
    this.operation = operation;
    this.call = operation.call;
    operation.sinceTheCall(TraceEvent.class).forEach(this::see);
  }

  /**
   * A silent server takes precedence, because the others may then be right to reject the client.
   */
  Optional<Diagnosis> diagnosis() {
    boolean ignored = pending.values().stream().anyMatch(calls -> calls.size() > MAX_PENDING);
    return isStillRejected() && !ignored ? rejected() : unanswered();
  }

  /**
   * Diagnoses the server with the most unanswered requests that still receives them. A server that
   * is cut off from a majority is right to wait.
   */
  private Optional<Diagnosis> unanswered() {
    return pending.values().stream()
        .map(calls -> calls.values().stream().sorted(Comparator.comparingInt(Deliver::id)).toList())
        .filter(calls -> calls.size() > MAX_PENDING && isRecent(calls.get(calls.size() - 1)))
        .max(Comparator.comparingInt(List::size))
        .map(this::unanswered)
        .filter(why -> operation.network.alone(why.peer()).isEmpty());
  }

  private Diagnosis unanswered(List<Deliver> calls) {
    Deliver last = calls.get(calls.size() - 1);
    String server = name(last.to());
    String client = name(call.peer());
    String text =
        "since %s, %s has received %d of %s's requests and replied to none"
            .formatted(VirtualTime.of(calls.get(0).t()), server, calls.size(), client);
    Stream<TraceEvent> proof = Stream.of(call, requests.get(last.rpc()), last);
    RejectedRequests own =
        RejectedRequests.of(operation.events, last.to(), this::isRecent).orElse(null);
    if (own == null) {
      String silence = hasReplied(last.to()) ? "no longer replies" : "doesn't reply";
      return Diagnosis.of(Cause.SERVER_SILENT, text, last.to(), null, proof)
          .headed("%s %s to %s's %s".formatted(server, silence, client, call.op()));
    }
    Stream<TraceEvent> withRejection = Stream.concat(proof, own.before(last).stream());
    return Diagnosis.of(Cause.SERVER_REJECTED, text, last.to(), null, withRejection)
        .and(own.text(server))
        .headed(own.headline(server));
  }

  private boolean hasReplied(int server) {
    return rejections.containsKey(server)
        || otherReplies.values().stream().anyMatch(reply -> reply.from() == server);
  }

  private boolean isRecent(TraceEvent event) {
    return event.t() - call.t() >= operation.now() - event.t();
  }

  /** Rejections that ended in the first half of the wait don't explain it. */
  private boolean isStillRejected() {
    return count(rejections.keySet()) > 1 && rejections.values().stream().anyMatch(this::isRecent);
  }

  private int count(Collection<Integer> servers) {
    return servers.stream().mapToInt(server -> counts.getOrDefault(server, 0)).sum();
  }

  private String name(int node) {
    return operation.name(node);
  }

  private void see(TraceEvent event) {
    if (event instanceof Send send && send.from() == call.peer()) {
      requests.put(send.rpc(), send);
      asked.add(send.to());
    } else if (event instanceof Deliver request && requests.containsKey(request.rpc())) {
      pending
          .computeIfAbsent(request.to(), any -> new HashMap<>())
          .putIfAbsent(request.rpc(), request);
    } else if (event instanceof Kill kill) {
      pending.remove(kill.peer());
    } else if (event instanceof Reply reply && requests.containsKey(reply.rpc())) {
      pending.remove(reply.from());
      if (LastAttempts.rejects(reply)) {
        rejections.put(reply.from(), reply);
        first = first == null ? reply : first;
        counts.merge(reply.from(), 1, Integer::sum);
      } else {
        otherReplies.put(reply.id(), reply);
      }
    }
  }

  private Optional<Diagnosis> rejected() {
    Comparator<Reply> studentsLast =
        Comparator.comparing(ServerReplies::isStudents).thenComparing(Reply::id);
    Reply last = Collections.max(rejections.values(), studentsLast);
    Send refused = Objects.requireNonNull(requests.get(last.rpc()));
    Stream<Reply> lastOtherReply =
        otherReplies.headMap(refused.id(), false).descendingMap().values().stream().limit(1);
    Stream<TraceEvent> proof = Stream.concat(Stream.of(call, refused, last), lastOtherReply);
    boolean asksNoOther =
        !operation.isOfPartB()
            && otherReplies.isEmpty()
            && asked.size() < operation.header.peers()
            && rejections.keySet().containsAll(asked);
    List<Integer> servers =
        rejections.values().stream()
            .filter(latest -> asksNoOther || latest.equals(last) || isRecent(latest))
            .map(Reply::from)
            .toList();
    String who = Names.listed(servers.stream().map(this::name).toList());
    String client = name(call.peer());
    String times = count(servers) == 1 ? "once" : count(servers) + " times";
    String rejected = operation.isOfPartB() ? "replied RETRY to" : "rejected";
    String text = "%s %s its requests %s".formatted(who, rejected, times);
    if (asksNoOther) {
      text += ", and %s tries no other server".formatted(client);
      return Optional.of(
          Diagnosis.of(Cause.REQUESTS_LOST, text, call.peer(), null, proof)
              .with(steps(Objects.requireNonNull(first), last, who))
              .headed("%s asks only %s, without success".formatted(client, who)));
    }
    return Optional.of(
            Diagnosis.of(Cause.SERVER_REFUSES, text, last.from(), last.at(), proof)
                .headed("%s %s %s's %s %s".formatted(who, rejected, client, call.op(), times)))
        .filter(any -> isStudents(last));
  }

  /** A scripted server is never to blame. */
  private static boolean isStudents(Reply reply) {
    return !TraceEvent.PLAYED.equals(reply.at());
  }

  private Step[] steps(Reply earliest, Reply last, String all) {
    String client = name(call.peer());
    String server = name(last.from());
    String stays = "%s asks only %s".formatted(client, all);
    String again = count(List.of(last.from())) > 1 ? " again" : "";
    int asks = Objects.requireNonNull(requests.get(last.rpc())).id();
    boolean before =
        requests.values().stream().anyMatch(send -> send.to() == last.from() && send.id() < asks);
    Clue calls = new Clue(List.of(".call()"), false);
    return new Step[] {
      new Step(earliest.id(), "%s rejects %s's request".formatted(name(earliest.from()), client)),
      new Step(asks, stays, "asks " + server + (before ? " again" : ""), true, calls, null),
      new Step(
          last.id(),
          "%s has been rejected %d times".formatted(client, count(asked)),
          "rejects" + again)
    };
  }
}
