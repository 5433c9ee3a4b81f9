package paxoslab.student;

import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import paxoslab.api.*;

/** A buggy peer that proposes only once, and never adopts a value. */
public class PaxosPeer implements Paxos {
  private final List<String> peers;
  private final int me;
  private final Env env;

  static class Instance {
    int np = -1, na = -1;
    Object va, decided;
  }

  private final Map<Integer, Instance> instances = new HashMap<>();
  private int max = -1;

  public PaxosPeer(List<String> peers, int me, Env env) {
    this.peers = peers;
    this.me = me;
    this.env = env;
  }

  private Instance get(int seq) {
    max = Math.max(max, seq);
    return instances.computeIfAbsent(seq, s -> new Instance());
  }

  @Override
  public void start(int seq, Object value) {
    get(seq);
    env.spawn(() -> propose(seq, value));
  }

  private void propose(int seq, Object value) {
    int n = me;
    int oks = 0;
    for (String p : peers) {
      var r = env.call(p, new PrepareArgs(seq, n)).await();
      if (r.isPresent() && r.get().ok()) oks++;
    }
    if (oks <= peers.size() / 2) {
      // gives up
      return;
    }
    oks = 0;
    for (String p : peers) {
      var r = env.call(p, new AcceptArgs(seq, n, value)).await();
      if (r.isPresent() && r.get().ok()) oks++;
    }
    if (oks <= peers.size() / 2) {
      // gives up
      return;
    }
    for (String p : peers) env.call(p, new ChooseArgs(seq, value));
  }

  @Override
  public Status status(int seq) {
    Instance i = instances.get(seq);
    if (i != null && i.decided != null) return new Status(Fate.CHOSEN, i.decided);
    return new Status(Fate.PENDING, null);
  }

  @Override
  public void done(int seq) {
    throw new UnsupportedOperationException("not implemented yet: done");
  }

  @Override
  public int max() { return max; }

  @Override
  public int min() { return 0; }

  @Override
  public void kill() {}

  @Override
  public PrepareReply prepare(PrepareArgs args) {
    Instance i = get(args.seq());
    if (args.n() > i.np) {
      i.np = args.n();
      return new PrepareReply(true, i.np, i.na, i.va);
    }
    return new PrepareReply(false, i.np, -1, null);
  }

  @Override
  public AcceptReply accept(AcceptArgs args) {
    Instance i = get(args.seq());
    if (args.n() >= i.np) {
      i.np = args.n();
      i.na = args.n();
      i.va = args.v();
      return new AcceptReply(true, i.np);
    }
    return new AcceptReply(false, i.np);
  }

  @Override
  public ChooseReply choose(ChooseArgs args) {
    get(args.seq()).decided = args.v();
    return new ChooseReply(true);
  }

  @Override
  public SeqReply updateDoneSeqs(SeqArgs args) {
    throw new UnsupportedOperationException("not implemented yet: updateDoneSeqs");
  }
}
