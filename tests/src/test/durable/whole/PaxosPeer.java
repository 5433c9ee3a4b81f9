package paxoslab.student;

import java.time.Duration;
import java.util.*;
import java.util.concurrent.CompletableFuture;
import paxoslab.api.*;

/**
 * The whole state is one record. All calls go through env.call. One ballot counter for all
 * instances. Replies are built after the sync. done is retried every 2 s.
 */
public class PaxosPeer implements Paxos {
  record Acc(int seq, int np, int na, Object va) {}

  record State(int round, List<Integer> done, List<Acc> accs) {}

  private final List<String> peers;
  private final int me;
  private final Env env;
  private final TreeMap<Integer, Acc> accs = new TreeMap<>();
  private final TreeMap<Integer, Object> chosen = new TreeMap<>();
  private final TreeMap<Integer, Object> wanted = new TreeMap<>();
  private final List<Integer> done;
  private final int[] acked;
  private boolean telling;
  private int round, max = -1;

  public PaxosPeer(List<String> peers, int me, Env env) {
    this.peers = peers;
    this.me = me;
    this.env = env;
    State s =
        env.disk().read("state", new State(0, Collections.nCopies(peers.size(), -1), List.of()));
    round = s.round();
    done = new ArrayList<>(s.done());
    for (Acc a : s.accs()) {
      accs.put(a.seq(), a);
      max = Math.max(max, a.seq());
    }
    acked = new int[peers.size()];
    Arrays.fill(acked, -1);
    tell();
  }

  private void write() {
    env.disk()
        .write("state", new State(round, new ArrayList<>(done), new ArrayList<>(accs.values())));
  }

  private void persist() {
    write();
    env.disk().sync();
  }

  @Override
  public void start(int seq, Object value) {
    if (seq < min()) return;
    max = Math.max(max, seq);
    if (wanted.containsKey(seq) || chosen.containsKey(seq)) return;
    wanted.put(seq, value);
    env.spawn(
        () -> {
          for (int tries = 1; wanted.containsKey(seq); tries++) {
            attempt(seq);
            if (wanted.containsKey(seq))
              env.sleep(Duration.ofMillis(10 + env.random().nextInt(Math.min(tries * 100, 2000))));
          }
        });
  }

  private void attempt(int seq) {
    int n = ++round * peers.size() + me;
    persist();
    if (!wanted.containsKey(seq)) return;
    List<PrepareReply> promises =
        gather(new PrepareArgs(seq, n), PrepareReply::ok, PrepareReply::n);
    if (promises == null || !wanted.containsKey(seq)) return;
    PrepareReply best = Collections.max(promises, Comparator.comparingInt(PrepareReply::na));
    Object v = best.na() >= 0 ? best.va() : wanted.get(seq);
    if (gather(new AcceptArgs(seq, n, v), AcceptReply::ok, AcceptReply::n) == null || seq < min())
      return;
    learn(seq, v);
    for (int i = 0; i < peers.size(); i++) if (i != me) announce(peers.get(i), seq, 3);
  }

  private void announce(String peer, int seq, int tries) {
    if (tries == 0 || !chosen.containsKey(seq)) return;
    env.call(peer, new ChooseArgs(seq, chosen.get(seq)))
        .whenComplete(
            (r, lost) -> {
              if (r == null) announce(peer, seq, tries - 1);
            });
  }

  private <R> List<R> gather(
      Request<R> request,
      java.util.function.Predicate<R> ok,
      java.util.function.ToIntFunction<R> ballot) {
    int need = peers.size() / 2 + 1;
    List<R> oks = new ArrayList<>();
    int[] bad = {0};
    CompletableFuture<Boolean> result = new CompletableFuture<>();
    for (String p : peers) {
      env.call(p, request)
          .whenComplete(
              (r, lost) -> {
                if (r != null && ok.test(r)) {
                  oks.add(r);
                  if (oks.size() >= need) result.complete(true);
                  return;
                }
                if (r != null) round = Math.max(round, ballot.applyAsInt(r) / peers.size());
                if (++bad[0] > peers.size() - need) result.complete(false);
              });
    }
    return env.await(result) ? new ArrayList<>(oks) : null;
  }

  private void learn(int seq, Object v) {
    chosen.putIfAbsent(seq, v);
    wanted.remove(seq);
  }

  @Override
  public Status status(int seq) {
    if (seq < min()) return new Status(Fate.FORGOTTEN, null);
    return chosen.containsKey(seq)
        ? new Status(Fate.CHOSEN, chosen.get(seq))
        : new Status(Fate.PENDING, null);
  }

  @Override
  public void done(int seq) {
    if (seq <= done.get(me)) return;
    done.set(me, seq);
    forget();
    write();
    tell();
  }

  private void tell() {
    if (telling) return;
    telling = true;
    env.spawn(
        () -> {
          while (true) {
            boolean any = false;
            for (int i = 0; i < peers.size(); i++) {
              int p = i, d = done.get(me);
              if (p == me || acked[p] >= d) continue;
              any = true;
              env.call(peers.get(p), new SeqArgs(me, d))
                  .thenAccept(r -> acked[p] = Math.max(acked[p], d));
            }
            if (!any) break;
            env.sleep(Duration.ofSeconds(2));
          }
          telling = false;
        });
  }

  private void forget() {
    accs.headMap(min()).clear();
    chosen.headMap(min()).clear();
    wanted.headMap(min()).clear();
  }

  @Override
  public int max() {
    return max;
  }

  @Override
  public int min() {
    return Collections.min(done) + 1;
  }

  @Override
  public void kill() {}

  @Override
  public PrepareReply prepare(PrepareArgs a) {
    if (a.seq() < min()) return new PrepareReply(false, -1, -1, null);
    max = Math.max(max, a.seq());
    Acc old = accs.getOrDefault(a.seq(), new Acc(a.seq(), -1, -1, null));
    if (a.n() <= old.np()) return new PrepareReply(false, old.np(), old.na(), old.va());
    accs.put(a.seq(), new Acc(a.seq(), a.n(), old.na(), old.va()));
    persist();
    if (a.seq() < min()) return new PrepareReply(false, -1, -1, null);
    return new PrepareReply(true, a.n(), old.na(), old.va());
  }

  @Override
  public AcceptReply accept(AcceptArgs a) {
    if (a.seq() < min()) return new AcceptReply(false, -1);
    max = Math.max(max, a.seq());
    Acc old = accs.getOrDefault(a.seq(), new Acc(a.seq(), -1, -1, null));
    if (a.n() < old.np()) return new AcceptReply(false, old.np());
    accs.put(a.seq(), new Acc(a.seq(), a.n(), a.n(), a.v()));
    persist();
    if (a.seq() < min()) return new AcceptReply(false, -1);
    return new AcceptReply(true, accs.get(a.seq()).np());
  }

  @Override
  public ChooseReply choose(ChooseArgs a) {
    if (a.seq() < min()) return new ChooseReply(false);
    max = Math.max(max, a.seq());
    learn(a.seq(), a.v());
    return new ChooseReply(true);
  }

  @Override
  public SeqReply updateDoneSeqs(SeqArgs a) {
    done.set(a.sender(), Math.max(done.get(a.sender()), a.seq()));
    forget();
    persist();
    return new SeqReply(true);
  }
}
