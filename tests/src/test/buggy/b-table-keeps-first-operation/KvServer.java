package paxoslab.student;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import paxoslab.api.*;

public class KvServer implements KvService {
  private record Last(long opId, String value) {}

  private final Paxos paxos;
  private final Env env;
  private final Map<String, String> data = new HashMap<>();
  private final Map<String, Last> table = new HashMap<>();
  private int next = 0;

  public KvServer(List<String> servers, int me, Paxos paxos, Env env) {
    this.paxos = paxos;
    this.env = env;
    env.spawn(this::background);
  }

  @Override
  public GetReply get(GetArgs args) {
    Last last = run(new Op(Op.Kind.GET, args.key(), "", args.clientId(), args.opId()));
    return last == null
        ? new GetReply(KvResult.RETRY, null)
        : new GetReply(KvResult.DONE, last.value());
  }

  @Override
  public PutReply put(PutArgs args) {
    Last last = run(new Op(Op.Kind.PUT, args.key(), args.value(), args.clientId(), args.opId()));
    return new PutReply(last == null ? KvResult.RETRY : KvResult.DONE);
  }

  @Override
  public AppendReply append(AppendArgs args) {
    Last last = run(new Op(Op.Kind.APPEND, args.key(), args.value(), args.clientId(), args.opId()));
    return new AppendReply(last == null ? KvResult.RETRY : KvResult.DONE);
  }

  private Last run(Op op) {
    Duration deadline = env.now().plusMillis(450);
    int proposed = -1;
    long pause = 10;
    while (true) {
      applyDecided();
      Last last = table.get(op.clientId());
      if (last != null && last.opId() >= op.opId()) {
        return last.opId() == op.opId() ? last : null;
      }
      if (env.now().compareTo(deadline) > 0) {
        return null;
      }
      if (proposed != next) {
        proposed = next;
        paxos.start(next, op);
        pause = 10;
      }
      env.sleep(Duration.ofMillis(pause));
      pause = Math.min(pause * 2, 80);
    }
  }

  private void applyDecided() {
    Status status = paxos.status(next);
    while (status.fate() == Fate.CHOSEN) {
      apply((Op) status.value());
      paxos.done(next);
      next++;
      status = paxos.status(next);
    }
  }

  private void apply(Op op) {
    if (op.kind() == Op.Kind.NOOP) {
      return;
    }
    Last last = table.get(op.clientId());
    if (last != null && last.opId() >= op.opId()) {
      return;
    }
    String result = null;
    switch (op.kind()) {
      case GET -> result = data.getOrDefault(op.key(), "");
      case PUT -> data.put(op.key(), op.value());
      case APPEND -> data.merge(op.key(), op.value(), String::concat);
      default -> {}
    }
    table.putIfAbsent(op.clientId(), new Last(op.opId(), result));
  }

  private void background() {
    int seen = -1;
    while (true) {
      applyDecided();
      boolean behind = paxos.max() > next;
      if (behind && seen == next) {
        paxos.start(next, Op.noop());
      }
      seen = behind ? next : -1;
      env.sleep(Duration.ofMillis(behind ? 30 : 250));
    }
  }

  @Override
  public void kill() {}
}
