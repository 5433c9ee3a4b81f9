package paxoslab.student;

import java.time.Duration;
import java.util.*;
import paxoslab.api.*;

/**
 * Section 13.2, step by step: each handler proposes and polls with growing pauses (10 ms, doubling
 * to 1 s), and never gives up.
 */
public class KvServer implements KvService {
  record Op(String kind, String key, String value, String clientId, long opId) {}

  record Last(long opId, String value) {}

  private static final Op NOOP = new Op("noop", "", "", "", 0);

  private final Paxos paxos;
  private final Env env;
  private final Map<String, String> data = new HashMap<>();
  private final Map<String, Last> last = new HashMap<>();
  private int next;

  public KvServer(List<String> servers, int me, Paxos paxos, Env env) {
    this.paxos = paxos;
    this.env = env;
    env.spawn(
        () -> {
          int stuck = -1;
          while (true) {
            env.sleep(Duration.ofMillis(100));
            applyChosen();
            if (paxos.max() > next) {
              if (stuck == next) paxos.start(next, NOOP);
              stuck = next;
            }
          }
        });
  }

  private void applyChosen() {
    while (paxos.status(next).fate() == Fate.CHOSEN) {
      Op op = (Op) paxos.status(next).value();
      if (!op.kind().equals("noop") && !applied(op)) {
        String old = data.getOrDefault(op.key(), "");
        if (op.kind().equals("put")) data.put(op.key(), op.value());
        if (op.kind().equals("append")) data.put(op.key(), old + op.value());
        last.put(op.clientId(), new Last(op.opId(), op.kind().equals("get") ? old : ""));
      }
      paxos.done(next++);
    }
  }

  private boolean applied(Op op) {
    Last l = last.get(op.clientId());
    return l != null && l.opId() >= op.opId();
  }

  private String run(Op op) {
    while (true) {
      applyChosen();
      if (applied(op))
        return last.get(op.clientId()).opId() == op.opId() ? last.get(op.clientId()).value() : null;
      int seq = next;
      paxos.start(seq, op);
      for (int pause = 10;
          paxos.status(seq).fate() == Fate.PENDING;
          pause = Math.min(1000, pause * 2)) {
        env.sleep(Duration.ofMillis(pause));
      }
    }
  }

  private static KvResult result(String v) {
    return v == null ? KvResult.RETRY : KvResult.DONE;
  }

  @Override
  public GetReply get(GetArgs a) {
    String v = run(new Op("get", a.key(), "", a.clientId(), a.opId()));
    return new GetReply(result(v), v == null ? "" : v);
  }

  @Override
  public PutReply put(PutArgs a) {
    return new PutReply(result(run(new Op("put", a.key(), a.value(), a.clientId(), a.opId()))));
  }

  @Override
  public AppendReply append(AppendArgs a) {
    return new AppendReply(
        result(run(new Op("append", a.key(), a.value(), a.clientId(), a.opId()))));
  }

  @Override
  public void kill() {}
}
