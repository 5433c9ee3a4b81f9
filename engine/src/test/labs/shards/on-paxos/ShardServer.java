package paxoslab.student.shards;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import paxoslab.api.Env;
import paxoslab.api.Paxos;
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
 * The staff's server. The group's log holds operations, configurations and hand-overs, so all of
 * its servers agree on which operations came before a shard went away.
 */
public class ShardServer implements ShardService {
  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(300);

  private record State(Config config, List<Shard> shards) {}

  private final List<String> servers;
  private final int group;
  private final Env env;
  private final Log log;
  private Config config;

  /** By number: those that this group owns, and those that it has still to hand over. */
  private final Map<Integer, OwnShard> shards = new TreeMap<>();

  public ShardServer(List<String> servers, int me, Paxos paxos, Env env) {
    this.servers = servers;
    this.group = me / Config.REPLICAS;
    this.env = env;
    State saved = Log.savedState(env, first());
    this.config = saved.config();
    saved.shards().forEach(shard -> shards.put(shard.number(), new OwnShard(shard)));
    this.log = new Log(paxos, env, this::apply, this::state);
    env.spawn(() -> lookAfterShards(me % Config.REPLICAS));
  }

  private State first() {
    List<Shard> empty = new ArrayList<>();
    for (int shard = 0; shard < Config.SHARDS; shard++) {
      if (Config.FIRST.owners().get(shard) == group) {
        empty.add(new Shard(shard, List.of(), List.of(), List.of()));
      }
    }
    return new State(Config.FIRST, empty);
  }

  private State state() {
    return new State(config, shards.values().stream().map(OwnShard::toShard).toList());
  }

  // ---- what others ask for ----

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
      log.propose(operation);
    }
  }

  @Override
  public GiveReply give(GiveArgs args) {
    while (args.config() == config.number() && isMissing(args.shards().get(0).number())) {
      log.propose(args);
    }
    return new GiveReply(args.config() <= config.number());
  }

  // ---- what the group does by itself ----

  /** The servers of a group take turns, or all would propose the same at the same time. */
  private void lookAfterShards(int place) {
    env.sleep(BETWEEN_LOOKS.multipliedBy(place).dividedBy(Config.REPLICAS));
    for (int turn = place; true; turn++) {
      env.sleep(BETWEEN_LOOKS);
      finishSwaps(turn);
      if (isSettled()) {
        followMaster(turn);
      } else {
        handOver(turn);
        // This server may have missed the decision that delivered a shard, and hear of no later
        // one.
        if (turn % 10 == 0) {
          log.propose("nothing");
        }
      }
    }
  }

  /** Asks for the next configuration, as all shards of this one are where they belong. */
  private void followMaster(int turn) {
    int next = config.number() + 1;
    env.call(serverOf(Config.MASTER, turn), new QueryArgs(next))
        .await()
        .filter(reply -> reply.config().number() == next && config.number() < next)
        .ifPresent(reply -> log.propose(reply.config()));
  }

  /** Hands over what other groups own now, all that one group gets at once. */
  private void handOver(int turn) {
    for (int next : config.groups()) {
      List<Shard> leaving = leaving(next);
      if (!leaving.isEmpty()) {
        GiveArgs given = new GiveArgs(config.number(), group, next, leaving);
        env.call(serverOf(next, turn), given)
            .await()
            .filter(reply -> reply.ok() && !leaving(next).isEmpty())
            .ifPresent(reply -> log.propose(given));
      }
    }
  }

  /**
   * A swap holds its first key until the second one has changed: at that moment it has happened.
   * The first key then gets what the second one had.
   */
  private void finishSwaps(int turn) {
    for (Open swap : openSwaps()) {
      env.call(serverOf(config.ownerOf(swap.other()), turn), part(swap, swap.other(), swap.value()))
          .await()
          .filter(reply -> reply.ok() && openSwaps().contains(swap))
          .ifPresent(reply -> log.propose(part(swap, swap.key(), reply.value())));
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

  /** The shard of a key, if this group may answer for it. */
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
