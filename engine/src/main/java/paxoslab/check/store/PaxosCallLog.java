package paxoslab.check.store;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptArgs;
import paxoslab.api.ChooseArgs;
import paxoslab.api.Fate;
import paxoslab.api.PrepareArgs;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Call;
import paxoslab.trace.TraceEvent.Deliver;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Result;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Messages;
import paxoslab.wire.Value;

/**
 * Tracks how a store's servers use their Paxos peers: their calls of {@code start} and {@code
 * done}, and the decisions. A query that takes a reply is about the server that sent it.
 */
final class PaxosCallLog {
  private final List<Call> starts = new ArrayList<>();
  private final List<Call> dones = new ArrayList<>();

  /** By instance: the event that first reports its decision. */
  private final Map<Integer, Result> chosen = new TreeMap<>();

  private final List<Result> mins = new ArrayList<>();

  /** By server and instance: the first event from which its peer could know the decision. */
  private final Map<List<Integer>, Integer> firstChanceToLearn = new HashMap<>();

  /** The operations in each value that servers proposed or agreed on. */
  private final Map<Value, OperationMatcher> matchers = new IdentityHashMap<>();

  private final RunIndex run;

  PaxosCallLog(RunIndex run) {
    this.run = run;
  }

  void on(TraceEvent event) {
    if (event instanceof Call call && !call.isStores()) {
      (call.op().equals("start") ? starts : dones).add(call);
      if (call.op().equals("start")) {
        recordChanceToLearn(call.peer(), call.seq(), call);
      }
    } else if (event instanceof Send send
        && (send.msg() instanceof PrepareArgs || send.msg() instanceof AcceptArgs)) {
      recordChanceToLearn(send.from(), Messages.seq(send.msg()), send);
    } else if (event instanceof Deliver delivery) {
      run.request(delivery)
          .filter(send -> send.msg() instanceof ChooseArgs)
          .ifPresent(
              send -> recordChanceToLearn(delivery.to(), Messages.seq(send.msg()), delivery));
    } else if (event instanceof Result result && result.fate() == Fate.CHOSEN) {
      chosen.putIfAbsent(result.seq(), result);
    } else if (event instanceof Result min && min.op().equals("min")) {
      mins.add(min);
    }
  }

  private void recordChanceToLearn(int server, int seq, TraceEvent event) {
    firstChanceToLearn.putIfAbsent(List.of(server, seq), event.id());
  }

  /**
   * Returns the call of {@code done} by which the server gave up an instance before it could have
   * learned the decision. Returns null if there is none, or if its peer had not yet forgotten the
   * instance at the time of the reply.
   */
  @Nullable Call doneBeforeLearning(Reply reply, int seq) {
    int learnableFrom =
        firstChanceToLearn.getOrDefault(List.of(reply.from(), seq), Integer.MAX_VALUE);
    boolean hadForgotten =
        mins.stream()
            .filter(min -> min.peer() == reply.from() && min.id() < reply.id())
            .anyMatch(min -> min.number() > seq);
    if (!hadForgotten) {
      return null;
    }
    return callsBefore(reply, dones, done -> done.seq() >= seq && done.id() < learnableFrom)
        .findFirst()
        .orElse(null);
  }

  /** The first report of each decision, in the order of the instances. */
  Collection<Result> decisions() {
    return Collections.unmodifiableCollection(chosen.values());
  }

  /** The decision of an instance, or null if none was known at that time. */
  @Nullable Result decision(int seq, long time) {
    Result decision = chosen.get(seq);
    return decision != null && decision.t() <= time ? decision : null;
  }

  /** The servers' calls of done. */
  List<Call> dones() {
    return Collections.unmodifiableList(dones);
  }

  /** True if a proposed or chosen value contains the operation with these identifying fields. */
  boolean containsOperation(@Nullable Value value, List<Object> idFields) {
    return value != null
        && matchers.computeIfAbsent(value, OperationMatcher::new).matches(idFields);
  }

  /** The last call of start by which a server proposed an operation before it replied, or null. */
  @Nullable Call lastStartBefore(Reply reply, List<Object> idFields) {
    return callsBefore(reply, starts, start -> containsOperation(start.value(), idFields))
        .reduce((earlier, later) -> later)
        .orElse(null);
  }

  /** The first call of start for an instance with an operation, or null. */
  @Nullable Call firstStartIn(int seq, List<Object> idFields) {
    return starts.stream()
        .filter(start -> start.seq() == seq && containsOperation(start.value(), idFields))
        .findFirst()
        .orElse(null);
  }

  /**
   * The server's first call of done that covers an instance and precedes the request's arrival, or
   * null.
   */
  @Nullable Call doneBeforeRequest(Reply reply, int seq) {
    return callsBefore(reply, dones, done -> done.seq() >= seq && done.id() < reply.cause())
        .findFirst()
        .orElse(null);
  }

  /** The server's last call of done before the reply and at the same virtual time, or null. */
  @Nullable Call doneAtReply(Reply reply) {
    return callsBefore(reply, dones, done -> done.t() == reply.t())
        .reduce((earlier, later) -> later)
        .orElse(null);
  }

  private static Stream<Call> callsBefore(Reply reply, List<Call> calls, Predicate<Call> filter) {
    return calls.stream()
        .filter(call -> call.peer() == reply.from() && call.id() < reply.id())
        .filter(filter);
  }

  /** Whether no virtual time passed between a request's arrival and this reply. */
  boolean isImmediate(Reply reply) {
    return run.event(reply.cause()).filter(request -> request.t() == reply.t()).isPresent();
  }
}
