package paxoslab.student.multipaxos;

import java.time.Duration;
import java.util.*;
import java.util.concurrent.CompletableFuture;
import multipaxos.api.*;
import paxoslab.api.Env;
import paxoslab.api.StateMachine;

/**
 * No pipelining, no batching, the whole state in one record, a snapshot every 20 slots, all calls
 * through env.call.
 */
public class MultipaxosServer implements Multipaxos {
  record State(int promised, Snapshot snapshot, List<Proposal> accepted) {}

  private static final boolean PIPELINE = false;
  private static final boolean RESET_ON_PREPARE = false;
  private static final int EVERY = 20;

  private final List<String> servers;
  private final int me;
  private final StateMachine<String, String, String> machine;
  private final Env env;
  private int promised, seen = -1, executed, leading = -1, nextSlot;
  private Snapshot snapshot;
  private final TreeMap<Integer, Proposal> accepted = new TreeMap<>();
  private final TreeMap<Integer, Command> chosen = new TreeMap<>();
  private final TreeMap<Integer, Result> results = new TreeMap<>();
  private final TreeMap<Integer, CompletableFuture<Void>> waiting = new TreeMap<>();
  private final ArrayDeque<Entry> queue = new ArrayDeque<>();
  private int working = -1;
  private int[] theirs;
  private Duration deadline;

  public MultipaxosServer(List<String> servers, int me, Env env) {
    this(servers, me, new AppendOnlyString(), env);
  }

  public MultipaxosServer(
      List<String> servers, int me, StateMachine<String, String, String> machine, Env env) {
    this.servers = servers;
    this.me = me;
    this.machine = machine;
    this.env = env;
    State s = env.disk().read("state", new State(-1, Snapshot.NONE, List.of()));
    promised = s.promised();
    snapshot = Snapshot.NONE;
    for (Proposal p : s.accepted()) accepted.put(p.slot(), p);
    if (s.snapshot().lastSlot() > 0) load(s.snapshot());
    resetTimer();
    env.spawn(
        () -> {
          while (true) {
            env.sleep(Duration.ofMillis(10));
            if (leading < 0 && env.now().compareTo(deadline) >= 0) {
              resetTimer();
              env.spawn(this::elect);
            }
          }
        });
  }

  private void resetTimer() {
    deadline = env.now().plusMillis(300 + env.random().nextInt(300));
  }

  private int majority() {
    return servers.size() / 2 + 1;
  }

  private void write() {
    env.disk().write("state", new State(promised, snapshot, new ArrayList<>(accepted.values())));
  }

  private void persist() {
    write();
    env.disk().sync();
  }

  private void see(int ballot) {
    seen = Math.max(seen, ballot);
    if (leading >= 0 && ballot > leading) {
      leading = -1;
      queue.clear();
      resetTimer();
      wake(Integer.MAX_VALUE);
    }
  }

  private void wake(int upTo) {
    while (!waiting.isEmpty() && waiting.firstKey() <= upTo)
      waiting.pollFirstEntry().getValue().complete(null);
  }

  private void elect() {
    int ballot = (Math.max(seen, promised) / servers.size() + 1) * servers.size() + me;
    promised = ballot;
    see(ballot);
    persist();
    if (seen != ballot) return;
    int from = executed + 1;
    List<PrepareReply> promises = new ArrayList<>();
    for (String s : servers) {
      env.call(s, new PrepareArgs(ballot, from))
          .thenAccept(
              r -> {
                see(r.ballot());
                if (!r.ok() || seen != ballot) return;
                promises.add(r);
                if (promises.size() == majority()) lead(ballot, from, promises);
              });
    }
  }

  private void lead(int ballot, int from, List<PrepareReply> promises) {
    TreeMap<Integer, Proposal> best = new TreeMap<>();
    int first = from;
    for (PrepareReply r : promises) {
      install(r.snapshot());
      first = Math.max(first, r.snapshot().lastSlot() + 1);
      for (Proposal p : r.accepted())
        best.merge(p.slot(), p, (a, b) -> a.ballot() >= b.ballot() ? a : b);
    }
    leading = ballot;
    theirs = new int[servers.size()];
    Arrays.fill(theirs, -1);
    nextSlot = first;
    while (!best.isEmpty() && nextSlot <= best.lastKey()) {
      propose(best.containsKey(nextSlot) ? best.get(nextSlot).command() : Command.NO_OP);
    }
    env.spawn(
        () -> {
          while (leading == ballot) {
            for (int i = 0; i < servers.size(); i++) if (i != me) beat(i, ballot);
            env.sleep(Duration.ofMillis(100));
          }
        });
  }

  private void beat(int i, int ballot) {
    List<Entry> entries = new ArrayList<>();
    if (theirs[i] >= 0) {
      if (theirs[i] < snapshot.lastSlot()) {
        env.call(servers.get(i), new SnapshotArgs(snapshot))
            .thenAccept(
                r -> {
                  if (leading == ballot) theirs[i] = r.executed();
                });
      }
      chosen.tailMap(theirs[i], false).forEach((slot, c) -> entries.add(new Entry(slot, c)));
    }
    env.call(servers.get(i), new HeartbeatArgs(ballot, servers.get(me), entries))
        .thenAccept(
            r -> {
              see(r.ballot());
              if (leading == ballot && r.ok()) theirs[i] = r.executed();
            });
  }

  private int propose(Command c) {
    int ballot = leading;
    Entry entry = new Entry(nextSlot++, c);
    if (PIPELINE) {
      env.spawn(() -> replicate(ballot, entry));
      return entry.slot();
    }
    queue.add(entry);
    if (working != ballot) {
      working = ballot;
      env.spawn(
          () -> {
            while (leading == ballot && !queue.isEmpty()) replicate(ballot, queue.poll());
            if (working == ballot) working = -1;
          });
    }
    return entry.slot();
  }

  private void replicate(int ballot, Entry entry) {
    Set<String> yes = new HashSet<>();
    while (leading == ballot && yes.size() < majority()) {
      CompletableFuture<Void> over = new CompletableFuture<>();
      int[] open = {0};
      for (String s : servers) {
        if (yes.contains(s)) continue;
        open[0]++;
        env.call(s, new AcceptArgs(ballot, List.of(entry)))
            .whenComplete(
                (r, lost) -> {
                  if (r != null) see(r.ballot());
                  if (r != null && r.ok()) yes.add(s);
                  if (--open[0] == 0 || yes.size() >= majority()) over.complete(null);
                });
      }
      env.await(over);
    }
    if (yes.size() >= majority()) learn(entry);
  }

  private void learn(Entry e) {
    if (e.slot() > executed) chosen.put(e.slot(), e.command());
    execute();
  }

  private void execute() {
    while (chosen.containsKey(executed + 1)) {
      Command c = chosen.get(++executed);
      Result last = results.get(c.clientId());
      if (!c.isNoOp() && (last == null || last.opId() < c.opId())) {
        results.put(c.clientId(), new Result(c.clientId(), c.opId(), machine.apply(c.text())));
      }
    }
    if (executed - snapshot.lastSlot() >= EVERY) {
      snapshot = new Snapshot(executed, machine.save(), new ArrayList<>(results.values()));
      trim();
      write();
      env.spawn(() -> env.disk().sync());
    }
    wake(executed);
  }

  private void trim() {
    accepted.headMap(snapshot.lastSlot(), true).clear();
    chosen.headMap(snapshot.lastSlot(), true).clear();
  }

  private void load(Snapshot s) {
    snapshot = s;
    executed = s.lastSlot();
    machine.restore(s.state());
    results.clear();
    for (Result r : s.results()) results.put(r.clientId(), r);
    trim();
  }

  private void install(Snapshot s) {
    if (s.lastSlot() <= executed) return;
    load(s);
    write();
    env.spawn(() -> env.disk().sync());
    execute();
  }

  @Override
  public PrepareReply prepare(PrepareArgs a) {
    see(a.ballot());
    if (a.ballot() < promised) return new PrepareReply(false, promised, List.of(), Snapshot.NONE);
    promised = a.ballot();
    if (RESET_ON_PREPARE) resetTimer();
    PrepareReply reply =
        new PrepareReply(
            true,
            promised,
            new ArrayList<>(accepted.tailMap(a.fromSlot()).values()),
            snapshot.lastSlot() >= a.fromSlot() ? snapshot : Snapshot.NONE);
    persist();
    return reply;
  }

  @Override
  public AcceptReply accept(AcceptArgs a) {
    see(a.ballot());
    if (a.ballot() < promised) return new AcceptReply(false, promised);
    promised = a.ballot();
    for (Entry e : a.entries()) {
      if (e.slot() > snapshot.lastSlot())
        accepted.put(e.slot(), new Proposal(e.slot(), a.ballot(), e.command()));
    }
    persist();
    return new AcceptReply(true, promised);
  }

  @Override
  public HeartbeatReply heartbeat(HeartbeatArgs a) {
    see(a.ballot());
    if (a.ballot() < promised) return new HeartbeatReply(false, promised, executed);
    promised = a.ballot();
    resetTimer();
    for (Entry e : a.chosen()) learn(e);
    return new HeartbeatReply(true, promised, executed);
  }

  @Override
  public SnapshotReply installSnapshot(SnapshotArgs a) {
    install(a.snapshot());
    return new SnapshotReply(executed);
  }

  @Override
  public SubmitReply submit(SubmitArgs a) {
    if (leading < 0) return new SubmitReply(false, null);
    int slot = propose(a.command());
    if (slot > executed) env.await(waiting.computeIfAbsent(slot, s -> new CompletableFuture<>()));
    Result r = results.get(a.clientId());
    return r != null && r.opId() == a.opId()
        ? new SubmitReply(true, r.value())
        : new SubmitReply(false, null);
  }
}
