package paxoslab.check.store;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptArgs;
import paxoslab.api.AcceptReply;
import paxoslab.api.ChooseArgs;
import paxoslab.api.PrepareArgs;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Deliver;
import paxoslab.trace.TraceEvent.Done;
import paxoslab.trace.TraceEvent.PeerCall;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.TraceEvent.Start;
import paxoslab.trace.TraceEvent.StatusIs;
import paxoslab.wire.Messages;
import paxoslab.wire.Value;

/**
 * Tracks how a store's servers use their Paxos peers: their calls of {@code start} and {@code
 * done}, and the decisions. A query that takes a reply is about the server that sent it.
 */
final class PaxosCallLog {
  private final List<Start> starts = new ArrayList<>();
  private final List<Done> dones = new ArrayList<>();

  /** By instance: the event that first reports its decision. */
  private final NavigableMap<Integer, StatusIs> chosen = new TreeMap<>();

  /** By server and instance: the first event from which its peer could know the decision. */
  private final Map<List<Integer>, Integer> firstChanceToLearn = new HashMap<>();

  /** The operations in each value that servers proposed or agreed on. */
  private final Map<Value, OperationMatcher> matchers = new HashMap<>();

  /** By instance and ballot: the peers that have accepted. */
  private final Map<List<Integer>, Set<Integer>> votes = new HashMap<>();

  /** By instance: the virtual time from which a majority may have accepted a value. */
  private final Map<Integer, Long> decisionTimes = new HashMap<>();

  /** The decisions by each string and number in their values; filled once the run is over. */
  private final Map<String, List<StatusIs>> decisionsByPart = new HashMap<>();

  private final int servers;
  private final RunIndex run;

  /**
   * A call of done that covers an instance whose decision the server can't have known.
   *
   * @param repeatedBefore the server's previous call of done if it repeated its number, or null
   */
  record PrematureDone(Done call, int unknownSeq, @Nullable Done repeatedBefore) {}

  PaxosCallLog(int servers, RunIndex run) {
    this.servers = servers;
    this.run = run;
  }

  void on(TraceEvent event) {
    if (event instanceof Start start) {
      starts.add(start);
      recordChanceToLearn(start.peer(), start.seq(), start);
    } else if (event instanceof Done done) {
      dones.add(done);
    } else if (event instanceof Send send
        && (send.msg() instanceof PrepareArgs || send.msg() instanceof AcceptArgs)) {
      recordChanceToLearn(send.from(), Messages.seq(send.msg()), send);
    } else if (event instanceof Deliver delivery) {
      run.request(delivery)
          .filter(send -> send.msg() instanceof ChooseArgs)
          .ifPresent(
              send -> recordChanceToLearn(delivery.to(), Messages.seq(send.msg()), delivery));
    } else if (event instanceof StatusIs result && result.isChosen()) {
      chosen.putIfAbsent(result.seq(), result);
      recordChanceToLearn(result.peer(), result.seq(), result);
      // A server that is alone, or calls its own handlers, needs no message for a majority.
      decisionTimes.putIfAbsent(result.seq(), result.t());
    } else if (event instanceof Reply reply
        && reply.msg() instanceof AcceptReply vote
        && vote.ok()) {
      run.request(reply).ifPresent(accept -> recordVote(accept, reply));
    }
  }

  private void recordVote(Send accept, Reply reply) {
    int seq = Messages.seq(accept.msg());
    Set<Integer> voters =
        votes.computeIfAbsent(List.of(seq, Messages.ballot(accept.msg())), _ -> new HashSet<>());
    // A proposer may have asked itself by calling its own handler.
    voters.addAll(List.of(reply.from(), accept.from()));
    if (voters.size() > servers / 2) {
      decisionTimes.putIfAbsent(seq, reply.t());
    }
  }

  /** True if no majority can have accepted a value for the instance by that time. */
  boolean isUndecided(int seq, long time) {
    Long decisionTime = decisionTimes.get(seq);
    return decisionTime == null || decisionTime > time;
  }

  /** The premature calls of done, in order. Instances that nobody starts may be passed over. */
  List<PrematureDone> prematureDones() {
    NavigableSet<Integer> used = new TreeSet<>();
    starts.forEach(start -> used.add(start.seq()));
    Map<Integer, Done> highestByServer = new HashMap<>();
    Map<Integer, Done> repeatByServer = new HashMap<>();
    List<PrematureDone> found = new ArrayList<>();
    for (Done done : dones) {
      Done highest = highestByServer.get(done.peer());
      int covered = highest == null ? -1 : highest.seq();
      if (done.seq() > covered) {
        Done repeat = repeatByServer.remove(done.peer());
        Stream.concat(Stream.of(done.seq()), used.subSet(covered + 1, done.seq()).stream())
            .filter(seq ->
                isUndecided(seq, done.t()) || done.id() < firstChanceToLearn(done.peer(), seq))
            .findFirst()
            .ifPresent(seq -> found.add(new PrematureDone(done, seq, repeat)));
        highestByServer.put(done.peer(), done);
      } else if (highest != null && done.seq() == covered) {
        repeatByServer.put(done.peer(), done);
      }
    }
    return found;
  }

  private int firstChanceToLearn(int server, int seq) {
    return firstChanceToLearn.getOrDefault(List.of(server, seq), Integer.MAX_VALUE);
  }

  private void recordChanceToLearn(int server, int seq, TraceEvent event) {
    firstChanceToLearn.putIfAbsent(List.of(server, seq), event.id());
  }

  /** The first report of each decision, in the order of the instances. */
  NavigableMap<Integer, StatusIs> decisions() {
    return Collections.unmodifiableNavigableMap(chosen);
  }

  /** The decision of an instance, or null if none was known at that time. */
  @Nullable StatusIs decision(int seq, long time) {
    StatusIs decision = chosen.get(seq);
    return decision != null && decision.t() <= time ? decision : null;
  }

  /** The servers' calls of start. */
  List<Start> starts() {
    return Collections.unmodifiableList(starts);
  }

  /** The decisions that contain an operation with these identifying fields, the lowest first. */
  Stream<StatusIs> decisionsWith(List<Object> idFields) {
    if (decisionsByPart.isEmpty()) {
      for (StatusIs decision : chosen.values()) {
        matcher(decision.value())
            .parts()
            .forEach(part ->
                decisionsByPart.computeIfAbsent(part, _ -> new ArrayList<>()).add(decision));
      }
    }
    return idFields.stream()
        .map(field -> decisionsByPart.getOrDefault(String.valueOf(field), List.of()))
        .min(Comparator.comparingInt(List::size))
        .orElseThrow()
        .stream()
        .filter(decision -> containsOperation(decision.value(), idFields));
  }

  OperationMatcher matcher(@Nullable Value value) {
    return matchers.computeIfAbsent(value, OperationMatcher::new);
  }

  /** True if a proposed or chosen value contains the operation with these identifying fields. */
  boolean containsOperation(@Nullable Value value, List<Object> idFields) {
    return matcher(value).matches(idFields);
  }

  /** The last call of start by which a server proposed an operation before it replied, or null. */
  @Nullable Start lastStartBefore(Reply reply, List<Object> idFields) {
    return callsBefore(reply, starts, start -> containsOperation(start.value(), idFields))
        .reduce((_, later) -> later)
        .orElse(null);
  }

  /** The first call of start for an instance with an operation, or null. */
  @Nullable Start firstStartIn(int seq, List<Object> idFields) {
    return starts.stream()
        .filter(start -> start.seq() == seq && containsOperation(start.value(), idFields))
        .findFirst()
        .orElse(null);
  }

  /**
   * The server's first call of done that covers an instance and precedes the request's arrival, or
   * null.
   */
  @Nullable Done doneBeforeRequest(Reply reply, int seq) {
    return callsBefore(reply, dones, done -> done.seq() >= seq && done.id() < reply.cause())
        .findFirst()
        .orElse(null);
  }

  /** The server's last call of done before the reply and at the same virtual time, or null. */
  @Nullable Done doneAtReply(Reply reply) {
    return callsBefore(reply, dones, done -> done.t() == reply.t())
        .reduce((_, later) -> later)
        .orElse(null);
  }

  private static <C extends PeerCall> Stream<C> callsBefore(
      Reply reply, List<C> calls, Predicate<C> filter) {
    return calls.stream()
        .filter(call -> call.peer() == reply.from() && call.id() < reply.id())
        .filter(filter);
  }

  /** Whether no virtual time passed between a request's arrival and this reply. */
  boolean isImmediate(Reply reply) {
    return run.event(reply.cause()).filter(request -> request.t() == reply.t()).isPresent();
  }
}
