package paxoslab.student;

import java.time.Duration;
import java.util.*;
import java.util.concurrent.CompletableFuture;
import paxoslab.api.*;

/**
 * One record per instance. Own acceptor is called as a method, first. choose is sent once. Backoff
 * up to 3 s.
 */
public class PaxosPeer implements Paxos {
  record Acc(int np, int na, Object va) {}

  static final class Inst {
    int np = -1, na = -1, seen = -1;
    Object va, chosen, mine;
    boolean proposing;
  }

  private final List<String> peers;
  private final int me;
  private final Env env;
  private final TreeMap<Integer, Inst> insts = new TreeMap<>();
  private final int[] done;
  private final boolean[] telling;
  private int max = -1;

  public PaxosPeer(List<String> peers, int me, Env env) {
    this.peers = peers;
    this.me = me;
    this.env = env;
    done = new int[peers.size()];
    telling = new boolean[peers.size()];
    for (int i = 0; i < done.length; i++) done[i] = env.disk().read("done-" + i, -1);
    for (String name : env.disk().names()) {
      if (!name.startsWith("i-")) continue;
      int seq = Integer.parseInt(name.substring(2));
      if (seq < min()) {
        env.disk().delete(name);
        continue;
      }
      Acc a = env.disk().read(name, new Acc(-1, -1, null));
      Inst in = inst(seq);
      in.np = a.np();
      in.na = a.na();
      in.va = a.va();
    }
    if (done[me] >= 0) tellAll();
  }

  private Inst inst(int seq) {
    max = Math.max(max, seq);
    return insts.computeIfAbsent(seq, s -> new Inst());
  }

  private boolean open(int seq) {
    Inst in = insts.get(seq);
    return in != null && in.chosen == null;
  }

  @Override
  public void start(int seq, Object value) {
    if (seq < min()) return;
    Inst in = inst(seq);
    if (in.proposing || in.chosen != null) return;
    in.proposing = true;
    in.mine = value;
    env.spawn(
        () -> {
          int limit = 20;
          while (open(seq)) {
            round(seq);
            if (!open(seq)) return;
            env.sleep(Duration.ofMillis(1 + env.random().nextInt(limit)));
            limit = Math.min(3000, limit * 2);
          }
        });
  }

  private void round(int seq) {
    Inst in = insts.get(seq);
    int n = (Math.max(in.np, in.seen) / peers.size() + 1) * peers.size() + me;
    PrepareReply own = prepare(new PrepareArgs(seq, n));
    if (!own.ok() || !open(seq)) return;
    List<PrepareReply> promises = new ArrayList<>(List.of(own));
    if (!quorum(
            new PrepareArgs(seq, n),
            r -> {
              if (r.ok()) promises.add(r);
              else in.seen = Math.max(in.seen, r.n());
              return r.ok();
            },
            1)
        || !open(seq)) return;
    Object v = in.mine;
    int best = -1;
    for (PrepareReply p : promises)
      if (p.na() > best) {
        best = p.na();
        v = p.va();
      }
    boolean self = accept(new AcceptArgs(seq, n, v)).ok();
    if (!open(seq)) return;
    if (!quorum(
            new AcceptArgs(seq, n, v),
            r -> {
              if (!r.ok()) in.seen = Math.max(in.seen, r.n());
              return r.ok();
            },
            self ? 1 : 0)
        || seq < min()) return;
    in.chosen = v;
    for (int i = 0; i < peers.size(); i++)
      if (i != me) env.call(peers.get(i), new ChooseArgs(seq, v));
  }

  private <R> boolean quorum(Request<R> request, java.util.function.Predicate<R> good, int own) {
    int need = peers.size() / 2 + 1;
    int[] yes = {own}, all = {1};
    CompletableFuture<Boolean> result = new CompletableFuture<>();
    for (int i = 0; i < peers.size(); i++) {
      if (i == me) continue;
      env.call(peers.get(i), request)
          .whenComplete(
              (r, lost) -> {
                all[0]++;
                if (r != null && good.test(r)) yes[0]++;
                if (yes[0] >= need) result.complete(true);
                else if (all[0] == peers.size()) result.complete(false);
              });
    }
    if (peers.size() == 1) return own >= need;
    return env.await(result);
  }

  @Override
  public Status status(int seq) {
    if (seq < min()) return new Status(Fate.FORGOTTEN, null);
    Inst in = insts.get(seq);
    return in == null || in.chosen == null
        ? new Status(Fate.PENDING, null)
        : new Status(Fate.CHOSEN, in.chosen);
  }

  @Override
  public void done(int seq) {
    if (seq <= done[me]) return;
    done[me] = seq;
    env.disk().write("done-" + me, seq);
    forget();
    tellAll();
  }

  private void tellAll() {
    for (int i = 0; i < peers.size(); i++) {
      if (i == me || telling[i]) continue;
      int p = i;
      telling[p] = true;
      env.spawn(
          () -> {
            int acked = -1;
            while (acked < done[me]) {
              int d = done[me];
              Optional<SeqReply> r = env.call(peers.get(p), new SeqArgs(me, d)).await();
              if (r.isPresent() && r.get().ok()) acked = d;
              env.sleep(Duration.ofSeconds(1));
            }
            telling[p] = false;
          });
    }
  }

  private void forget() {
    while (!insts.isEmpty() && insts.firstKey() < min()) {
      var e = insts.pollFirstEntry();
      e.getValue().va = e.getValue().chosen = e.getValue().mine = null;
      env.disk().delete("i-" + e.getKey());
    }
  }

  @Override
  public int max() {
    return max;
  }

  @Override
  public int min() {
    int m = Integer.MAX_VALUE;
    for (int d : done) m = Math.min(m, d);
    return m + 1;
  }

  @Override
  public void kill() {}

  @Override
  public PrepareReply prepare(PrepareArgs a) {
    if (a.seq() < min()) return new PrepareReply(false, -1, -1, null);
    Inst in = inst(a.seq());
    if (a.n() <= in.np) return new PrepareReply(false, in.np, -1, null);
    in.np = a.n();
    PrepareReply reply = new PrepareReply(true, in.np, in.na, in.va);
    env.disk().write("i-" + a.seq(), new Acc(in.np, in.na, in.va));
    env.disk().sync();
    return reply;
  }

  @Override
  public AcceptReply accept(AcceptArgs a) {
    if (a.seq() < min()) return new AcceptReply(false, -1);
    Inst in = inst(a.seq());
    if (a.n() < in.np) return new AcceptReply(false, in.np);
    in.np = in.na = a.n();
    in.va = a.v();
    env.disk().write("i-" + a.seq(), new Acc(in.np, in.na, in.va));
    env.disk().sync();
    return new AcceptReply(true, a.n());
  }

  @Override
  public ChooseReply choose(ChooseArgs a) {
    if (a.seq() < min()) return new ChooseReply(false);
    inst(a.seq()).chosen = a.v();
    return new ChooseReply(true);
  }

  @Override
  public SeqReply updateDoneSeqs(SeqArgs a) {
    if (a.seq() > done[a.sender()]) {
      done[a.sender()] = a.seq();
      env.disk().write("done-" + a.sender(), a.seq());
      forget();
    }
    env.disk().sync();
    return new SeqReply(true);
  }
}
