package paxoslab.student.design;

import design.api.Replica;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.CompletableFuture;
import paxoslab.api.*;

/**
 * Zab-like without a log: a leader adopts the newest state of a majority, and then replicates one
 * operation at a time. A follower that is not exactly one step behind gets the whole state. The
 * whole state is one record on disk.
 */
public class StoreServer implements Replica {
  record Op(int clientId, int opId, String kind, String key, String value)
      implements Request<Done> {}

  record Done(boolean ok, String value) {}

  record Pair(String key, String value) {}

  record Kept(int clientId, int opId, String result) {}

  record State(int epoch, int count, List<Pair> data, List<Kept> table) {}

  record Elect(int epoch) implements Request<Vote> {}

  record Vote(boolean ok, int promised, State state) {}

  record Step(int epoch, int count, Op op) implements Request<Ack> {}

  record Whole(State state) implements Request<Ack> {}

  record Beat(int epoch) implements Request<Ack> {}

  record Ack(boolean ok, int promised, int epoch, int count) {}

  private final List<String> servers;
  private final int me;
  private final Env env;
  private int promised, leading = -1;
  private State state;
  private Duration deadline;
  private CompletableFuture<Void> tail = CompletableFuture.completedFuture(null);

  public StoreServer(List<String> servers, int me, Env env) {
    this.servers = servers;
    this.me = me;
    this.env = env;
    promised = env.disk().read("promised", -1);
    state = env.disk().read("state", new State(-1, 0, List.of(), List.of()));
    reset();
    env.spawn(
        () -> {
          while (true) {
            env.sleep(Duration.ofMillis(leading >= 0 ? 200 : 20));
            if (leading >= 0) beat();
            else if (env.now().compareTo(deadline) >= 0) {
              reset();
              env.spawn(this::campaign);
            }
          }
        });
  }

  private void reset() {
    deadline = env.now().plusMillis(1000 + env.random().nextInt(1000));
  }

  private void see(int epoch) {
    if (epoch <= promised) return;
    promised = epoch;
    env.disk().write("promised", promised);
    if (leading >= 0) reset();
    leading = -1;
  }

  private void set(State s) {
    state = s;
    env.disk().write("state", s);
  }

  private void beat() {
    int epoch = leading;
    for (String s : servers) {
      if (s.equals(servers.get(me))) continue;
      int count = state.count();
      env.call(s, new Beat(epoch))
          .thenAccept(
              a -> {
                see(a.promised());
                if (leading == epoch && (a.epoch() != epoch || a.count() < count))
                  env.call(s, new Whole(state));
              });
    }
  }

  private void campaign() {
    int epoch = (promised / servers.size() + 1) * servers.size() + me;
    see(epoch);
    env.disk().sync();
    List<State> states = new ArrayList<>();
    for (String s : servers) {
      env.call(s, new Elect(epoch))
          .thenAccept(
              v -> {
                see(v.promised());
                if (!v.ok() || promised != epoch) return;
                states.add(v.state());
                if (states.size() != servers.size() / 2 + 1) return;
                State best =
                    Collections.max(
                        states,
                        Comparator.comparingInt(State::epoch).thenComparingInt(State::count));
                set(new State(epoch, 0, best.data(), best.table()));
                leading = epoch;
                env.claim("the leader of epoch " + epoch, me);
                beat();
              });
    }
  }

  public Vote elect(Elect e) {
    see(e.epoch());
    if (e.epoch() < promised) return new Vote(false, promised, null);
    reset();
    Vote v = new Vote(true, promised, state);
    env.disk().sync();
    return v;
  }

  private Ack ack(int epoch, boolean sync) {
    if (epoch == promised) reset();
    Ack a = new Ack(epoch == promised, promised, state.epoch(), state.count());
    if (sync) env.disk().sync();
    return a;
  }

  public Ack heartbeat(Beat b) {
    see(b.epoch());
    return ack(b.epoch(), false);
  }

  public Ack step(Step s) {
    see(s.epoch());
    if (s.epoch() == promised && state.epoch() == s.epoch() && state.count() + 1 == s.count())
      set(after(s.op()));
    return ack(s.epoch(), true);
  }

  public Ack whole(Whole w) {
    State s = w.state();
    see(s.epoch());
    if (s.epoch() == promised && (state.epoch() < s.epoch() || state.count() < s.count())) set(s);
    return ack(s.epoch(), true);
  }

  private Kept kept(int client) {
    return state.table().stream().filter(k -> k.clientId() == client).findAny().orElse(null);
  }

  private String value(String key) {
    return state.data().stream()
        .filter(p -> p.key().equals(key))
        .map(Pair::value)
        .findAny()
        .orElse("");
  }

  private State after(Op op) {
    List<Pair> data = new ArrayList<>(state.data());
    List<Kept> table = new ArrayList<>(state.table());
    Kept k = kept(op.clientId());
    if (!op.kind().equals("get") && (k == null || k.opId() < op.opId())) {
      boolean put = op.kind().equals("put");
      String text = put ? op.value() : value(op.key()) + op.value();
      data.removeIf(p -> p.key().equals(op.key()));
      data.add(new Pair(op.key(), text));
      table.remove(k);
      table.add(new Kept(op.clientId(), op.opId(), put ? "" : text));
    }
    return new State(state.epoch(), state.count() + 1, data, table);
  }

  public Done perform(Op op) {
    if (leading < 0) return new Done(false, "");
    CompletableFuture<Void> before = tail, mine = new CompletableFuture<>();
    tail = mine;
    env.await(before);
    Done done = replicate(op);
    mine.complete(null);
    return done;
  }

  private Done replicate(Op op) {
    int epoch = leading;
    if (epoch < 0) return new Done(false, "");
    set(after(op));
    int count = state.count();
    String result = op.kind().equals("get") ? value(op.key()) : kept(op.clientId()).result();
    env.disk().sync();
    Set<String> yes = new HashSet<>(List.of(servers.get(me)));
    while (leading == epoch && yes.size() <= servers.size() / 2) {
      CompletableFuture<Void> over = new CompletableFuture<>();
      int[] open = {0};
      for (String s : servers) {
        if (yes.contains(s)) continue;
        open[0]++;
        env.call(s, new Step(epoch, count, op))
            .whenComplete(
                (a, lost) -> {
                  if (a != null) see(a.promised());
                  if (a != null && a.ok() && a.epoch() == epoch && a.count() >= count) yes.add(s);
                  if (--open[0] == 0 || yes.size() > servers.size() / 2) over.complete(null);
                });
      }
      env.await(over);
      if (yes.size() <= servers.size() / 2) env.sleep(Duration.ofMillis(100));
    }
    return new Done(yes.size() > servers.size() / 2, result);
  }
}
