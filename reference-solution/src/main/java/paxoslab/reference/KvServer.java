package paxoslab.reference;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import paxoslab.api.AppendArgs;
import paxoslab.api.AppendReply;
import paxoslab.api.Env;
import paxoslab.api.Fate;
import paxoslab.api.GetArgs;
import paxoslab.api.GetReply;
import paxoslab.api.KvResult;
import paxoslab.api.KvService;
import paxoslab.api.Paxos;
import paxoslab.api.PutArgs;
import paxoslab.api.PutReply;
import paxoslab.api.Status;

/**
 * The reference server. Handlers queue their operations and wait. One task proposes them in turn,
 * each in the first instance that this server hasn't applied. If another server's operation wins
 * that instance, the task applies it and proposes its own again in the next one.
 *
 * <p>A get goes through Paxos like any other operation, and reads the state at its position in the
 * log.
 */
public final class KvServer implements KvService {
  private static final Duration FIRST_LOOK = Duration.ofMillis(5);
  private static final Duration LAST_LOOK = Duration.ofMillis(80);
  private static final Duration IDLE_LOOK = Duration.ofMillis(200);

  /** Shorter than a call's timeout, because the client would not receive a later reply. */
  private static final long PATIENCE_MILLIS = 400;

  private final Paxos paxos;
  private final Env env;
  private final StateMachine state = new StateMachine();

  /** The pending operation of each client. A client runs one operation at a time. */
  private final Map<String, Waiting> waiting = new LinkedHashMap<>();

  /** Completed to wake the proposing task when an operation is queued. */
  private CompletableFuture<Void> work = new CompletableFuture<>();

  /** The first instance that isn't applied. */
  private int next;

  private record Waiting(Op op, CompletableFuture<Boolean> applied) {}

  /**
   * Creates a server with an empty store.
   *
   * @param all the addresses of all servers; unused, because only the peers talk to each other
   * @param place this server's index among them
   * @param peer this server's Paxos peer
   * @param env time, tasks and randomness
   */
  public KvServer(List<String> all, int place, Paxos peer, Env env) {
    this.paxos = peer;
    this.env = env;
    env.spawn(this::propose);
    env.spawn(this::follow);
  }

  @Override
  public GetReply get(GetArgs args) {
    return perform(new Op(Op.Kind.GET, args.key(), "", args.clientId(), args.opId()))
        .map(value -> new GetReply(KvResult.DONE, value))
        .orElseGet(() -> new GetReply(KvResult.RETRY, ""));
  }

  @Override
  public PutReply put(PutArgs args) {
    Op op = new Op(Op.Kind.PUT, args.key(), args.value(), args.clientId(), args.opId());
    return new PutReply(result(perform(op)));
  }

  @Override
  public AppendReply append(AppendArgs args) {
    Op op = new Op(Op.Kind.APPEND, args.key(), args.value(), args.clientId(), args.opId());
    return new AppendReply(result(perform(op)));
  }

  private static KvResult result(Optional<String> answer) {
    return answer.isPresent() ? KvResult.DONE : KvResult.RETRY;
  }

  /** Empty, because the simulator ends this server's tasks. */
  @Override
  public void kill() {}

  /** Waits until an operation has taken effect; empty if that takes too long. */
  private Optional<String> perform(Op op) {
    if (state.isNew(op)) {
      Waiting before = waiting.get(op.clientId());
      if (before == null || !before.op().equals(op)) {
        before = new Waiting(op, new CompletableFuture<>());
        waiting.put(op.clientId(), before);
        work.complete(null);
      }
      env.await(
          before.applied().copy().completeOnTimeout(false, PATIENCE_MILLIS, TimeUnit.MILLISECONDS));
    }
    return state.answer(op);
  }

  /** Proposes the pending operations one at a time, forever. */
  private void propose() {
    while (true) {
      env.await(work);
      work = new CompletableFuture<>();
      while (!waiting.isEmpty()) {
        int seq = next;
        paxos.start(seq, waiting.values().iterator().next().op());
        awaitApplied(seq);
      }
    }
  }

  /** Polls with exponential backoff until the instance is decided and applied. */
  private void awaitApplied(int seq) {
    Duration pause = FIRST_LOOK;
    applyDecided();
    while (next <= seq) {
      env.sleep(pause);
      pause = pause.compareTo(LAST_LOOK) < 0 ? pause.multipliedBy(2) : LAST_LOOK;
      applyDecided();
    }
  }

  /** Applies decisions while this server is idle, because otherwise no peer could forget them. */
  private void follow() {
    while (true) {
      env.sleep(IDLE_LOOK);
      applyDecided();
      if (waiting.isEmpty() && next < paxos.max()) {
        // A hole: this peer missed the decision, or the instance is still undecided.
        paxos.start(next, new Op(Op.Kind.GET, "", "", "", 0));
      }
    }
  }

  /** Applies instances in order, up to the first whose decision this peer doesn't know. */
  private void applyDecided() {
    int first = next;
    for (Status status = paxos.status(next);
        status.fate() == Fate.CHOSEN;
        status = paxos.status(next)) {
      next++;
      Op op = (Op) status.value();
      state.apply(op);
      Waiting waiter = waiting.get(op.clientId());
      if (waiter != null && !state.isNew(waiter.op())) {
        waiting.remove(op.clientId());
        waiter.applied().complete(true);
      }
    }
    if (next > first) {
      paxos.done(next - 1);
    }
  }
}
