package paxoslab.student;

import java.time.Duration;
import java.util.*;
import paxoslab.api.*;

public class KvServer implements KvService {
  enum Kind { GET, PUT, APPEND, NOOP }
  record Op(Kind kind, String key, String value, String client, long id) {}
  record Last(long id, String result) {}

  private final Paxos paxos;
  private final Env env;
  private final Map<String, String> data = new HashMap<>();
  private final Map<String, Last> last = new HashMap<>();
  private int next = 0;

  public KvServer(List<String> servers, int me, Paxos paxos, Env env) {
    this.paxos = paxos;
    this.env = env;
  }

  // Propose, wait, apply, repeat until it is ours
  private String run(Op op) {
    while (true) {
      Last l = last.get(op.client());
      if (l != null && l.id() == op.id()) return l.result();
      int seq = next;
      paxos.start(seq, op);
      Op chosen = waitFor(seq);
      apply(chosen);
      paxos.done(seq);
      next++;
    }
  }

  private Op waitFor(int seq) {
    int ms = 10;
    while (true) {
      Status s = paxos.status(seq);
      if (s.fate() == Fate.CHOSEN) return (Op) s.value();
      env.sleep(Duration.ofMillis(ms));
      if (ms < 10000) ms *= 2;
    }
  }

  private void apply(Op op) {
    Last l = last.get(op.client());
    if (l != null && l.id() == op.id()) return;
    String result = null;
    switch (op.kind()) {
      case GET -> result = data.getOrDefault(op.key(), "");
      case PUT -> data.put(op.key(), op.value());
      case APPEND -> data.put(op.key(), data.getOrDefault(op.key(), "") + op.value());
      default -> {}
    }
    last.put(op.client(), new Last(op.id(), result));
  }

  @Override
  public GetReply get(GetArgs a) {
    return new GetReply(KvResult.DONE, run(new Op(Kind.GET, a.key(), "", a.clientId(), a.opId())));
  }

  @Override
  public PutReply put(PutArgs a) {
    run(new Op(Kind.PUT, a.key(), a.value(), a.clientId(), a.opId()));
    return new PutReply(KvResult.DONE);
  }

  @Override
  public AppendReply append(AppendArgs a) {
    run(new Op(Kind.APPEND, a.key(), a.value(), a.clientId(), a.opId()));
    return new AppendReply(KvResult.DONE);
  }

  @Override
  public void kill() {}
}
