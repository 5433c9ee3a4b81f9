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
import paxoslab.diagnose.Reachability;
import paxoslab.diagnose.StoreText;
import paxoslab.rules.Cause;
import paxoslab.trace.Finding.Clue;
import paxoslab.trace.Finding.Step;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Call;
import paxoslab.trace.TraceEvent.Deliver;
import paxoslab.trace.TraceEvent.Kill;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.VirtualTime;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Value;

/**
 * Why an operation of a lab's client is not complete, if servers refuse it: who does, and whether
 * the client has asked anybody else.
 */
public final class RefusedOperation {
  /** A server may still be working on so many requests when the run ends. */
  private static final int MOST_PENDING = 2;

  private final Header header;
  private final Call call;
  private final long now;
  private final Map<Integer, Send> requests = new HashMap<>();
  private final Set<Integer> asked = new HashSet<>();

  /** By server, its latest refusal. */
  private final Map<Integer, Reply> refusals = new TreeMap<>();

  /** By server, the calls that it has received since it last replied or crashed, by rpc. */
  private final Map<Integer, Map<Integer, Deliver>> pending = new TreeMap<>();

  /** The client and the number by which servers know the operation; empty if it has none. */
  private List<Value> id = List.of();

  /** The request that a server sends to another one for the operation. */
  private final Set<Integer> parts = new HashSet<>();

  /** The servers that refuse another one such a part. */
  private final Set<Integer> withheldBy = new HashSet<>();

  /** By id, the replies to the client that are no refusals, such as whom it should ask. */
  private final TreeMap<Integer, Reply> otherAnswers = new TreeMap<>();

  /** By server, the number of its refusals. */
  private final Map<Integer, Integer> counts = new HashMap<>();

  private @Nullable Reply first;

  private RefusedOperation(Call call, List<TraceEvent> events, Header header) {
    this.call = call;
    this.header = header;
    this.now = events.get(events.size() - 1).t();
    events.stream().filter(event -> event.id() > call.id()).forEach(this::see);
  }

  /**
   * Looks at what became of the requests for the operation that a client is at.
   *
   * @param client its index among the nodes
   */
  public static Optional<Diagnosis> in(List<TraceEvent> events, int client, Header header) {
    List<RefusedOperation> stuck =
        events.stream()
            .filter(Call.class::isInstance)
            .map(TraceEvent::peer)
            .distinct()
            .flatMap(any -> StalledOperation.callOf(events, any).stream())
            .map(open -> new RefusedOperation(open, events, header))
            .filter(RefusedOperation::isStillRefused)
            .toList();
    List<String> tied =
        stuck.stream()
            .filter(one -> stuck.stream().anyMatch(one::isTiedTo))
            .map(one -> one.name(one.call.peer()) + "'s " + one.call.op())
            .toList();
    return stuck.stream()
        .filter(one -> one.call.peer() == client)
        .filter(one -> !tied.isEmpty() || !one.isIgnored())
        .findFirst()
        .flatMap(one -> one.diagnosis(tied));
  }

  /**
   * The server that keeps a client waiting: it has left the most requests unanswered, and still
   * gets them. One that is cut off from a majority is right to wait.
   *
   * @param client as for {@link #in}
   */
  public static Optional<Diagnosis> ignored(List<TraceEvent> events, int client, Header header) {
    Reachability network = Reachability.after(events, header.peers());
    return StalledOperation.callOf(events, client)
        .flatMap(open -> new RefusedOperation(open, events, header).unanswered(events))
        .filter(why -> network.alone(why.peer()).isEmpty());
  }

  private Optional<Diagnosis> unanswered(List<TraceEvent> events) {
    return pending.values().stream()
        .map(calls -> calls.values().stream().sorted(Comparator.comparingInt(Deliver::id)).toList())
        .filter(calls -> calls.size() > MOST_PENDING && isRecent(calls.get(calls.size() - 1)))
        .max(Comparator.comparingInt(List::size))
        .map(calls -> unanswered(calls, events));
  }

  private Diagnosis unanswered(List<Deliver> calls, List<TraceEvent> events) {
    Deliver last = calls.get(calls.size() - 1);
    String server = name(last.to());
    String client = name(call.peer());
    String text =
        "since %s, %s has received %d of %s's requests and replied to none"
            .formatted(VirtualTime.of(calls.get(0).t()), server, calls.size(), client);
    Stream<TraceEvent> proof = Stream.of(call, requests.get(last.rpc()), last);
    RejectedRequests own = RejectedRequests.of(events, last.to(), this::isRecent).orElse(null);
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
    return refusals.containsKey(server)
        || otherAnswers.values().stream().anyMatch(reply -> reply.from() == server);
  }

  private boolean isRecent(TraceEvent event) {
    return event.t() - call.t() >= now - event.t();
  }

  /** Rejections that ended in the first half of the wait don't explain it. */
  private boolean isStillRefused() {
    return count(refusals.keySet()) > 1 && refusals.values().stream().anyMatch(this::isRecent);
  }

  private int count(Collection<Integer> servers) {
    return servers.stream().mapToInt(server -> counts.getOrDefault(server, 0)).sum();
  }

  /** True if a server keeps the client waiting. The others may then be right to reject it. */
  private boolean isIgnored() {
    return pending.values().stream().anyMatch(calls -> calls.size() > MOST_PENDING);
  }

  /** True if each of two operations is refused what it needs where the other one is. */
  private boolean isTiedTo(RefusedOperation other) {
    return other != this
        && !Collections.disjoint(withheldBy, other.refusals.keySet())
        && !Collections.disjoint(other.withheldBy, refusals.keySet());
  }

  private String name(int node) {
    return header.nodes().get(node).name();
  }

  private static List<Value> id(Send request) {
    return request.msg() instanceof LabRequest asked
        ? asked.body().fields().stream()
            .filter(part -> part.name().equals("clientId") || part.name().equals("opId"))
            .map(Value.Field::value)
            .toList()
        : List.of();
  }

  private void see(TraceEvent event) {
    if (event instanceof Send send && send.from() == call.peer()) {
      requests.put(send.rpc(), send);
      asked.add(send.to());
      id = id.isEmpty() ? id(send) : id;
    } else if (event instanceof Send send && !id.isEmpty() && id(send).equals(id)) {
      parts.add(send.rpc());
    } else if (event instanceof Deliver request && requests.containsKey(request.rpc())) {
      pending
          .computeIfAbsent(request.to(), any -> new HashMap<>())
          .putIfAbsent(request.rpc(), request);
    } else if (event instanceof Kill kill) {
      pending.remove(kill.peer());
    } else if (event instanceof Reply reply && requests.containsKey(reply.rpc())) {
      pending.remove(reply.from());
      if (StoreText.isRefusal(reply.msg())) {
        refusals.put(reply.from(), reply);
        first = first == null ? reply : first;
        counts.merge(reply.from(), 1, Integer::sum);
      } else {
        otherAnswers.put(reply.id(), reply);
      }
    } else if (event instanceof Reply reply
        && parts.contains(reply.rpc())
        && StoreText.isRefusal(reply.msg())) {
      withheldBy.add(reply.from());
    }
  }

  /**
   * The reason that the refusals show.
   *
   * @param tied the operations that wait for each other
   */
  private Optional<Diagnosis> diagnosis(List<String> tied) {
    Comparator<Reply> studentsLast =
        Comparator.comparing(RefusedOperation::isStudents).thenComparing(Reply::id);
    Reply last = Collections.max(refusals.values(), studentsLast);
    Send refused = Objects.requireNonNull(requests.get(last.rpc()));
    Stream<Reply> told =
        otherAnswers.headMap(refused.id(), false).descendingMap().values().stream().limit(1);
    Stream<TraceEvent> proof = Stream.concat(Stream.of(call, refused, last), told);
    if (!tied.isEmpty()) {
      String text = "servers reject each other's requests for " + Names.listed(tied);
      return Optional.of(
          Diagnosis.of(Cause.SERVER_REFUSES, text, last.from(), last.at(), proof).headed(text));
    }
    boolean asksNoOther =
        otherAnswers.isEmpty()
            && asked.size() < header.peers()
            && refusals.keySet().containsAll(asked);
    List<Integer> servers =
        refusals.values().stream()
            .filter(latest -> asksNoOther || latest.equals(last) || isRecent(latest))
            .map(Reply::from)
            .toList();
    String who = Names.listed(servers.stream().map(this::name).toList());
    String client = name(call.peer());
    String times = count(servers) == 1 ? "once" : count(servers) + " times";
    String text = "%s rejected its requests %s".formatted(who, times);
    if (asksNoOther) {
      text += ", and %s tries no other server".formatted(client);
      return Optional.of(
          Diagnosis.of(Cause.REQUESTS_LOST, text, call.peer(), null, proof)
              .with(steps(Objects.requireNonNull(first), last, who))
              .headed("%s asks only %s, without success".formatted(client, who)));
    }
    return Optional.of(
            Diagnosis.of(Cause.SERVER_REFUSES, text, last.from(), last.at(), proof)
                .headed("%s rejected %s's %s %s".formatted(who, client, call.op(), times)))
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
