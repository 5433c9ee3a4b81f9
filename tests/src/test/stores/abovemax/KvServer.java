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
import paxoslab.api.Status;

/**
 * Proposes each operation above {@code max()}. That leaves holes in which nobody else proposes, so
 * this server's no-ops really get chosen.
 */
public class KvServer implements KvService {
  private static final Duration PATIENCE = Duration.ofMillis(450);
  private static final int MAX_NO_OPS_IN_FLIGHT = 20;
  private static final int MAX_PAUSE_MILLIS = 80;

  enum Kind {
    GET,
    PUT,
    APPEND
  }

  record Op(Kind kind, String key, String value, String clientId, long opId) {}

  record NoOp() {}

  private record LastReply(long opId, String value) {}

  private final Paxos paxos;
  private final Env env;
  private final Map<String, String> data = new HashMap<>();
  private final Map<String, LastReply> lastReplies = new HashMap<>();
  private int next;

  public KvServer(List<String> servers, int me, Paxos paxos, Env env) {
    this.paxos = paxos;
    this.env = env;
    env.spawn(this::fillHoles);
  }

  private void fillHoles() {
    int stuckAt = -1;
    while (true) {
      env.sleep(Duration.ofMillis(100));
      applyChosen();
      if (paxos.max() > next) {
        int end = Math.min(paxos.max(), next + MAX_NO_OPS_IN_FLIGHT);
        for (int seq = next; stuckAt == next && seq < end; seq++) {
          paxos.start(seq, new NoOp());
        }
        stuckAt = next;
      }
    }
  }

  private void applyChosen() {
    for (Status status = paxos.status(next);
        status.fate() == Fate.CHOSEN;
        status = paxos.status(next)) {
      if (status.value() instanceof Op op && !isApplied(op)) {
        String old = data.getOrDefault(op.key(), "");
        switch (op.kind()) {
          case PUT -> data.put(op.key(), op.value());
          case APPEND -> data.put(op.key(), old + op.value());
          case GET -> {}
        }
        lastReplies.put(op.clientId(), new LastReply(op.opId(), op.kind() == Kind.GET ? old : ""));
      }
      paxos.done(next++);
    }
  }

  private boolean isApplied(Op op) {
    LastReply last = lastReplies.get(op.clientId());
    return last != null && last.opId() >= op.opId();
  }

  /** The operation's result; empty if the client should retry. */
  private Optional<String> submit(Op op) {
    Duration deadline = env.now().plus(PATIENCE);
    int proposedAt = -1;
    int pauseMillis = 0;
    applyChosen();
    while (!isApplied(op) && env.now().compareTo(deadline) <= 0) {
      if (proposedAt < next) {
        proposedAt = Math.max(next, paxos.max() + 1);
        paxos.start(proposedAt, op);
        pauseMillis = 5;
      }
      env.sleep(Duration.ofMillis(pauseMillis));
      pauseMillis = Math.min(MAX_PAUSE_MILLIS, 2 * pauseMillis);
      applyChosen();
    }
    return Optional.ofNullable(lastReplies.get(op.clientId()))
        .filter(last -> last.opId() == op.opId())
        .map(LastReply::value);
  }

  private static KvResult result(Optional<String> value) {
    return value.isPresent() ? KvResult.DONE : KvResult.RETRY;
  }

  @Override
  public GetReply get(GetArgs args) {
    Optional<String> value = submit(new Op(Kind.GET, args.key(), "", args.clientId(), args.opId()));
    return new GetReply(result(value), value.orElse(""));
  }

  @Override
  public PutReply put(PutArgs args) {
    return new PutReply(
        result(submit(new Op(Kind.PUT, args.key(), args.value(), args.clientId(), args.opId()))));
  }

  @Override
  public AppendReply append(AppendArgs args) {
    Op op = new Op(Kind.APPEND, args.key(), args.value(), args.clientId(), args.opId());
    return new AppendReply(result(submit(op)));
  }

  @Override
  public void kill() {}
}
