package paxoslab.student;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

/** A server that replies, catches up and calls done as late as {@link Limits} allows. */
public final class KvServer implements KvService {
  enum Kind {
    GET,
    PUT,
    APPEND,
    NO_OP
  }

  record Op(Kind kind, String key, String value, String clientId, long opId) {}

  private record Reply(long opId, String value) {}

  private static final Op NO_OP = new Op(Kind.NO_OP, "", "", "", 0);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  private final Paxos paxos;
  private final Env env;
  private final Map<String, String> data = new HashMap<>();
  private final Map<String, Reply> lastReplies = new HashMap<>();
  private int next;

  public KvServer(List<String> servers, int me, Paxos paxos, Env env) {
    this.paxos = paxos;
    this.env = env;
    env.spawn(this::catchUp);
  }

  /** Only this task calls done. 13.2: instance max() may stay PENDING. */
  private void catchUp() {
    while (true) {
      applyChosen();
      paxos.done(next - 1 - Limits.KEPT_INSTANCES);
      boolean hasHole = paxos.max() > next;
      if (hasHole) {
        paxos.start(next, NO_OP);
      }
      env.sleep(hasHole ? Limits.MISSED_INSTANCE : Limits.IDLE);
    }
  }

  private void applyChosen() {
    for (; paxos.status(next).fate() == Fate.CHOSEN; next++) {
      Op op = (Op) paxos.status(next).value();
      if (op.kind() != Kind.NO_OP && !isApplied(op)) {
        String old = data.getOrDefault(op.key(), "");
        if (op.kind() != Kind.GET) {
          data.put(op.key(), op.kind() == Kind.PUT ? op.value() : old + op.value());
        }
        lastReplies.put(op.clientId(), new Reply(op.opId(), op.kind() == Kind.GET ? old : ""));
      }
    }
  }

  private boolean isApplied(Op op) {
    return lastReplies.containsKey(op.clientId())
        && lastReplies.get(op.clientId()).opId() >= op.opId();
  }

  /** Returns no value for a late duplicate. 13.1: without a majority, it needn't reply at all. */
  private Optional<String> execute(Op op) {
    Duration replyTime = env.now().plus(Limits.OPERATION);
    for (applyChosen(); !isApplied(op); applyChosen()) {
      paxos.start(next, op);
      env.sleep(POLL_INTERVAL);
    }
    if (replyTime.compareTo(env.now()) > 0) {
      env.sleep(replyTime.minus(env.now()));
    }
    Reply last = lastReplies.get(op.clientId());
    return last.opId() == op.opId() ? Optional.of(last.value()) : Optional.empty();
  }

  private static KvResult result(Optional<String> value) {
    return value.isPresent() ? KvResult.DONE : KvResult.RETRY;
  }

  @Override
  public GetReply get(GetArgs args) {
    Optional<String> value =
        execute(new Op(Kind.GET, args.key(), "", args.clientId(), args.opId()));
    return new GetReply(result(value), value.orElse(null));
  }

  @Override
  public PutReply put(PutArgs args) {
    Op op = new Op(Kind.PUT, args.key(), args.value(), args.clientId(), args.opId());
    return new PutReply(result(execute(op)));
  }

  @Override
  public AppendReply append(AppendArgs args) {
    Op op = new Op(Kind.APPEND, args.key(), args.value(), args.clientId(), args.opId());
    return new AppendReply(result(execute(op)));
  }

  @Override
  public void kill() {}
}
