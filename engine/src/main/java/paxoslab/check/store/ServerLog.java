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

/** Tracks the proposals, decisions and calls of done of a store's servers. */
final class ServerLog {
  private final List<Call> starts = new ArrayList<>();
  private final List<Call> dones = new ArrayList<>();

  /** By instance: the event that first reports its decision. */
  private final Map<Integer, Result> chosen = new TreeMap<>();

  private final List<Result> mins = new ArrayList<>();

  /** By server and instance: the first event from which its peer could know the decision. */
  private final Map<List<Integer>, Integer> heard = new HashMap<>();

  /** The operations in each value that servers proposed or agreed on. */
  private final Map<Value, OperationMatcher> mentions = new IdentityHashMap<>();

  private final RunIndex run;

  ServerLog(RunIndex run) {
    this.run = run;
  }

  void on(TraceEvent event) {
    if (event instanceof Call call && !call.isStores()) {
      (call.op().equals("start") ? starts : dones).add(call);
      if (call.op().equals("start")) {
        hears(call.peer(), call.seq(), call);
      }
    } else if (event instanceof Send send
        && (send.msg() instanceof PrepareArgs || send.msg() instanceof AcceptArgs)) {
      hears(send.from(), Messages.seq(send.msg()), send);
    } else if (event instanceof Deliver delivery) {
      run.request(delivery)
          .filter(send -> send.msg() instanceof ChooseArgs)
          .ifPresent(send -> hears(delivery.to(), Messages.seq(send.msg()), delivery));
    } else if (event instanceof Result result && result.fate() == Fate.CHOSEN) {
      chosen.putIfAbsent(result.seq(), result);
    } else if (event instanceof Result min && min.op().equals("min")) {
      mins.add(min);
    }
  }

  private void hears(int server, int seq, TraceEvent event) {
    heard.putIfAbsent(List.of(server, seq), event.id());
  }

  /**
   * The call of done for an instance that the server's peer had neither proposed in nor learned,
   * and had forgotten when the server replied; or null.
   */
  @Nullable Call doneUnheard(Reply answer, int seq) {
    int since = heard.getOrDefault(List.of(answer.from(), seq), Integer.MAX_VALUE);
    return mins.stream()
            .filter(min -> min.peer() == answer.from() && min.id() < answer.id())
            .noneMatch(min -> min.number() > seq)
        ? null
        : before(answer, dones, done -> done.seq() >= seq && done.id() < since)
            .findFirst()
            .orElse(null);
  }

  /** The first report of each decision, in the order of the instances. */
  Collection<Result> decisions() {
    return Collections.unmodifiableCollection(chosen.values());
  }

  /** The decision of an instance, or null if none was known at that time. */
  @Nullable Result decision(int seq, long time) {
    Result known = chosen.get(seq);
    return known != null && known.t() <= time ? known : null;
  }

  /** The servers' calls of done. */
  List<Call> dones() {
    return Collections.unmodifiableList(dones);
  }

  /** True if a proposal or a decision is an operation with these parts. */
  boolean isOf(@Nullable Value value, List<Object> operation) {
    return value != null && mentions.computeIfAbsent(value, OperationMatcher::new).have(operation);
  }

  /** The last call of start by which a server proposed an operation before it replied, or null. */
  @Nullable Call start(Reply answer, List<Object> operation) {
    return before(answer, starts, start -> isOf(start.value(), operation))
        .reduce((earlier, later) -> later)
        .orElse(null);
  }

  /** The first call of start for an instance with an operation, or null. */
  @Nullable Call start(int seq, List<Object> operation) {
    return starts.stream()
        .filter(start -> start.seq() == seq && isOf(start.value(), operation))
        .findFirst()
        .orElse(null);
  }

  /** The call by which a server was done with an instance before a request came, or null. */
  @Nullable Call done(Reply answer, int seq) {
    return before(answer, dones, done -> done.seq() >= seq && done.id() < answer.cause())
        .findFirst()
        .orElse(null);
  }

  /**
   * The last call of done in the {@linkplain paxoslab.host.Host turn} in which a server replied, or
   * null.
   */
  @Nullable Call doneWith(Reply answer) {
    return before(answer, dones, done -> done.t() == answer.t())
        .reduce((earlier, later) -> later)
        .orElse(null);
  }

  private static Stream<Call> before(Reply answer, List<Call> calls, Predicate<Call> which) {
    return calls.stream()
        .filter(call -> call.peer() == answer.from() && call.id() < answer.id())
        .filter(which);
  }

  /** Whether a server replied in the turn in which the request arrived. */
  boolean isImmediate(Reply answer) {
    return run.event(answer.cause()).filter(request -> request.t() == answer.t()).isPresent();
  }
}
