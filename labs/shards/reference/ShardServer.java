package shards.reference;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import paxoslab.api.Env;
import paxoslab.api.Group;
import paxoslab.api.Replicated;
import paxoslab.api.StateMachine;
import shards.api.AppendArgs;
import shards.api.Config;
import shards.api.GetArgs;
import shards.api.GiveArgs;
import shards.api.GiveReply;
import shards.api.Operation;
import shards.api.PartArgs;
import shards.api.PutArgs;
import shards.api.QueryArgs;
import shards.api.Shard;
import shards.api.Shard.Open;
import shards.api.ShardService;
import shards.api.StoreReply;
import shards.api.SwapArgs;

/**
 * The reference server. The group's log holds operations, configurations and hand-overs, so all of
 * its servers agree on which operations came before a shard moved away.
 */
public class ShardServer implements ShardService {
  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(300);

  private record State(Config config, List<Shard> shards) {}

  private final List<String> servers;
  private final int group;
  private final Env env;
  private final Replicated<Object, Boolean> log;
  private Config config = Config.FIRST;

  /** By number: the shards that this group owns, or has yet to hand over. */
  private final Map<Integer, OwnShard> shards = new TreeMap<>();

  public ShardServer(List<String> servers, int me, Group replicas, Env env) {
    this.servers = servers;
    this.group = me / Config.REPLICAS;
    this.env = env;
    for (int shard = 0; shard < Config.SHARDS; shard++) {
      if (owns(shard)) {
        shards.put(shard, new OwnShard(new Shard(shard, List.of(), List.of(), List.of())));
      }
    }
    this.log = replicas.replicate(new Contents());
    env.spawn(() -> lookAfterShards(me % Config.REPLICAS));
  }

  /** The replicated state of this server: its configuration and its shards. */
  private final class Contents implements StateMachine<Object, Boolean, State> {
    @Override
    public Boolean apply(Object entry) {
      ShardServer.this.apply(entry);
      return true;
    }

    @Override
    public State save() {
      return new State(config, shards.values().stream().map(OwnShard::toShard).toList());
    }

    @Override
    public void restore(State saved) {
      config = saved.config();
      shards.clear();
      saved.shards().forEach(shard -> shards.put(shard.number(), new OwnShard(shard)));
    }
  }

  // ---- request handlers ----

  @Override
  public StoreReply get(GetArgs args) {
    return perform(args);
  }

  @Override
  public StoreReply put(PutArgs args) {
    return perform(args);
  }

  @Override
  public StoreReply append(AppendArgs args) {
    return perform(args);
  }

  @Override
  public StoreReply swap(SwapArgs args) {
    return perform(args);
  }

  @Override
  public StoreReply part(PartArgs args) {
    return perform(args);
  }

  private StoreReply perform(Operation operation) {
    while (true) {
      Optional<OwnShard> shard = served(operation.key());
      if (shard.isEmpty() || shard.get().isHeld(operation)) {
        return new StoreReply(false, "");
      } else if (!shard.get().isNew(operation)) {
        return new StoreReply(true, shard.get().answer(operation));
      }
      log.submit(operation);
    }
  }

  @Override
  public GiveReply give(GiveArgs args) {
    while (args.config() == config.number() && isMissing(args.shards().get(0).number())) {
      log.submit(args);
    }
    return new GiveReply(args.config() <= config.number());
  }

  // ---- background work ----

  /** The group's servers poll at staggered times, so that they don't all propose the same. */
  private void lookAfterShards(int place) {
    env.sleep(BETWEEN_LOOKS.multipliedBy(place).dividedBy(Config.REPLICAS));
    for (int turn = place; true; turn++) {
      env.sleep(BETWEEN_LOOKS);
      finishSwaps(turn);
      if (isSettled()) {
        followMaster(turn);
      } else {
        handOver(turn);
      }
    }
  }

  /** Fetches the next configuration. Called only when all migrations of this one are done. */
  private void followMaster(int turn) {
    int next = config.number() + 1;
    env.call(serverOf(Config.MASTER, turn), new QueryArgs(next))
        .await()
        .filter(reply -> reply.config().number() == next && config.number() < next)
        .ifPresent(reply -> log.submit(reply.config()));
  }

  /** Hands over the shards that other groups now own, in one request per group. */
  private void handOver(int turn) {
    for (int next : config.groups()) {
      List<Shard> leaving = leaving(next);
      if (!leaving.isEmpty()) {
        GiveArgs given = new GiveArgs(config.number(), group, next, leaving);
        env.call(serverOf(next, turn), given)
            .await()
            .filter(reply -> reply.ok() && !leaving(next).isEmpty())
            .ifPresent(reply -> log.submit(given));
      }
    }
  }

  /**
   * A swap locks its first key until the second key has changed, which is when the swap takes
   * effect. The first key then gets the second one's old value.
   */
  private void finishSwaps(int turn) {
    for (Open swap : openSwaps()) {
      env.call(serverOf(config.ownerOf(swap.other()), turn), part(swap, swap.other(), swap.value()))
          .await()
          .filter(reply -> reply.ok() && openSwaps().contains(swap))
          .ifPresent(reply -> log.submit(part(swap, swap.key(), reply.value())));
    }
  }

  private static PartArgs part(Open swap, String key, String value) {
    return new PartArgs(swap.clientId(), swap.opId(), PartArgs.Step.COMMIT, key, value);
  }

  private String serverOf(int other, int turn) {
    return Config.serversOf(other, servers).get(turn % Config.REPLICAS);
  }

  private List<Open> openSwaps() {
    List<Open> open = new ArrayList<>();
    shards.forEach(
        (number, shard) -> {
          if (owns(number)) {
            open.addAll(shard.open());
          }
        });
    return open;
  }

  private List<Shard> leaving(int next) {
    List<Shard> leaving = new ArrayList<>();
    shards.forEach(
        (number, shard) -> {
          if (next != group && config.owners().get(number) == next) {
            leaving.add(shard.toShard());
          }
        });
    return leaving;
  }

  private boolean owns(int shard) {
    return config.owners().get(shard) == group;
  }

  private boolean isMissing(int shard) {
    return owns(shard) && !shards.containsKey(shard);
  }

  private boolean isSettled() {
    for (int shard = 0; shard < Config.SHARDS; shard++) {
      if (owns(shard) != shards.containsKey(shard)) {
        return false;
      }
    }
    return true;
  }

  /** The shard of a key, if this group may serve it. */
  private Optional<OwnShard> served(String key) {
    int shard = Config.shardOf(key);
    return owns(shard) ? Optional.ofNullable(shards.get(shard)) : Optional.empty();
  }

  // ---- the log ----

  private void apply(Object entry) {
    if (entry instanceof Operation operation) {
      served(operation.key()).ifPresent(shard -> shard.perform(operation));
    } else if (entry instanceof Config next) {
      if (next.number() == config.number() + 1 && isSettled()) {
        config = next;
      }
    } else if (entry instanceof GiveArgs given && given.config() == config.number()) {
      for (Shard shard : given.shards()) {
        if (given.from() == group) {
          shards.remove(shard.number());
        } else if (isMissing(shard.number())) {
          shards.put(shard.number(), new OwnShard(shard));
        }
      }
    }
  }
}
