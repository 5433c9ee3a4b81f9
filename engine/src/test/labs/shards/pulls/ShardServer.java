package paxoslab.student.shards;

import java.time.Duration;
import java.util.*;
import paxoslab.api.Env;
import paxoslab.api.Group;
import paxoslab.api.Replicated;
import paxoslab.api.StateMachine;
import shards.api.*;

/**
 * Pulls shards. Every replica polls the master every 100 ms. Old shards are kept for the new owner
 * to fetch.
 */
public class ShardServer implements ShardService {
  record Install(int config, List<Shard> shards) {}

  record Finish(Shard.Open open, String value) {}

  record Old(int config, Shard shard) {}

  record Saved(Config config, Config before, List<Shard> shards, List<Old> old) {}

  private static final StoreReply NO = new StoreReply(false, "");

  static final class Data {
    final TreeMap<String, String> values = new TreeMap<>();
    final TreeMap<Integer, Shard.Finished> finished = new TreeMap<>();
    final TreeMap<String, Shard.Open> open = new TreeMap<>();

    Data(Shard s) {
      s.entries().forEach(e -> values.put(e.key(), e.value()));
      s.finished().forEach(f -> finished.put(f.clientId(), f));
      s.open().forEach(o -> open.put(o.key(), o));
    }

    Shard pack(int number) {
      List<Shard.Entry> entries = new ArrayList<>();
      values.forEach((k, v) -> entries.add(new Shard.Entry(k, v)));
      return new Shard(
          number, entries, new ArrayList<>(finished.values()), new ArrayList<>(open.values()));
    }
  }

  static final class Machine implements StateMachine<Object, StoreReply, Saved> {
    final int group;
    Config config = Config.FIRST, before = Config.FIRST;
    final TreeMap<Integer, Data> shards = new TreeMap<>();
    List<Old> old = new ArrayList<>();

    Machine(int group) {
      this.group = group;
      if (group == 1)
        for (int s = 0; s < Config.SHARDS; s++)
          shards.put(s, new Data(new Shard(s, List.of(), List.of(), List.of())));
    }

    List<Integer> missing() {
      List<Integer> m = new ArrayList<>();
      for (int s = 0; s < Config.SHARDS; s++)
        if (config.owners().get(s) == group && !shards.containsKey(s)) m.add(s);
      return m;
    }

    @Override
    public StoreReply apply(Object command) {
      if (command instanceof Config c) {
        if (c.number() != config.number() + 1 || !missing().isEmpty()) return NO;
        before = config;
        config = c;
        for (int s = 0; s < Config.SHARDS; s++) {
          if (c.owners().get(s) != group && shards.containsKey(s))
            old.add(new Old(c.number(), shards.remove(s).pack(s)));
        }
        return NO;
      }
      if (command instanceof Install in) {
        if (in.config() == config.number())
          for (Shard s : in.shards())
            if (missing().contains(s.number())) shards.put(s.number(), new Data(s));
        return NO;
      }
      if (command instanceof Finish f) {
        Shard.Open o = f.open();
        Data d = shards.get(Config.shardOf(o.key()));
        if (d != null && o.equals(d.open.get(o.key()))) {
          d.open.remove(o.key());
          d.values.put(o.key(), f.value());
          d.finished.put(o.clientId(), new Shard.Finished(o.clientId(), o.opId(), ""));
        }
        return NO;
      }
      Operation op = (Operation) command;
      Data d = shards.get(Config.shardOf(op.key()));
      if (d == null) return NO;
      Shard.Finished f = d.finished.get(op.clientId());
      if (f != null && f.opId() >= op.opId()) return new StoreReply(true, f.answer());
      if (d.open.containsKey(op.key())) return NO;
      String value = d.values.getOrDefault(op.key(), ""), answer = "";
      if (op instanceof GetArgs) answer = value;
      if (op instanceof PutArgs p) d.values.put(op.key(), p.value());
      if (op instanceof AppendArgs a) d.values.put(op.key(), value + a.value());
      if (op instanceof PartArgs p) {
        answer = value;
        d.values.put(op.key(), p.value());
      }
      if (op instanceof SwapArgs s) {
        if (Config.shardOf(s.other()) != Config.shardOf(s.key())) {
          d.open.put(s.key(), new Shard.Open(s.clientId(), s.opId(), s.key(), s.other(), value));
          return NO;
        }
        if (d.open.containsKey(s.other())) return NO;
        d.values.put(s.key(), d.values.getOrDefault(s.other(), ""));
        d.values.put(s.other(), value);
      }
      d.finished.put(op.clientId(), new Shard.Finished(op.clientId(), op.opId(), answer));
      return new StoreReply(true, answer);
    }

    @Override
    public Saved save() {
      List<Shard> all = new ArrayList<>();
      shards.forEach((n, d) -> all.add(d.pack(n)));
      return new Saved(config, before, all, new ArrayList<>(old));
    }

    @Override
    public void restore(Saved s) {
      config = s.config();
      before = s.before();
      old = new ArrayList<>(s.old());
      shards.clear();
      for (Shard shard : s.shards()) shards.put(shard.number(), new Data(shard));
    }
  }

  private final List<String> servers;
  private final Env env;
  private final Machine m;
  private final Replicated<Object, StoreReply> log;

  public ShardServer(List<String> servers, int me, Group replicas, Env env) {
    this.servers = servers;
    this.env = env;
    m = new Machine(me / Config.REPLICAS);
    log = replicas.replicate(m);
    env.spawn(
        () -> {
          while (true) {
            env.sleep(Duration.ofMillis(100));
            migrate();
          }
        });
    env.spawn(
        () -> {
          while (true) {
            env.sleep(Duration.ofMillis(100));
            finishSwaps();
          }
        });
  }

  private void migrate() {
    Config config = m.config, before = m.before;
    List<Integer> missing = m.missing();
    if (missing.isEmpty()) {
      for (String s : Config.serversOf(Config.MASTER, servers)) {
        Optional<QueryReply> r = env.call(s, new QueryArgs(config.number() + 1)).await();
        if (r.isEmpty()) continue;
        if (r.get().config().number() == m.config.number() + 1) log.submit(r.get().config());
        return;
      }
      return;
    }
    TreeMap<Integer, List<Integer>> from = new TreeMap<>();
    for (int s : missing)
      from.computeIfAbsent(before.owners().get(s), g -> new ArrayList<>()).add(s);
    from.forEach(
        (g, wanted) -> {
          for (String s : Config.serversOf(g, servers)) {
            Optional<FetchReply> r =
                env.call(s, new FetchArgs(config.number(), g, m.group, wanted)).await();
            if (r.isPresent() && r.get().ok()) {
              log.submit(new Install(config.number(), r.get().shards()));
              return;
            }
          }
        });
  }

  private void finishSwaps() {
    List<Shard.Open> open = new ArrayList<>();
    for (Data d : m.shards.values()) open.addAll(d.open.values());
    for (Shard.Open o : open) {
      for (String s : Config.serversOf(m.config.ownerOf(o.other()), servers)) {
        Optional<StoreReply> r =
            env.call(
                    s,
                    new PartArgs(
                        o.clientId(), o.opId(), PartArgs.Step.COMMIT, o.other(), o.value()))
                .await();
        if (r.isPresent() && r.get().ok()) {
          log.submit(new Finish(o, r.get().value()));
          break;
        }
      }
    }
  }

  @Override
  public FetchReply fetch(FetchArgs a) {
    if (m.config.number() < a.config()) {
      // The caller ignores the content of a rejection.
      return new FetchReply(
          false, a.shards().stream().map(s -> new Shard(s, List.of(), List.of(), List.of())).toList());
    }
    return new FetchReply(
        true,
        m.old.stream()
            .filter(o -> o.config() == a.config() && a.shards().contains(o.shard().number()))
            .map(Old::shard)
            .toList());
  }

  @Override
  public StoreReply get(GetArgs a) {
    return log.submit(a);
  }

  @Override
  public StoreReply put(PutArgs a) {
    return log.submit(a);
  }

  @Override
  public StoreReply append(AppendArgs a) {
    return log.submit(a);
  }

  @Override
  public StoreReply swap(SwapArgs a) {
    return log.submit(a);
  }

  @Override
  public StoreReply part(PartArgs a) {
    return log.submit(a);
  }
}
