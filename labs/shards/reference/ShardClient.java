package shards.reference;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import paxoslab.api.Env;
import shards.api.AppendArgs;
import shards.api.Change;
import shards.api.ChangeReply;
import shards.api.Config;
import shards.api.GetArgs;
import shards.api.JoinArgs;
import shards.api.LeaveArgs;
import shards.api.MoveArgs;
import shards.api.Operation;
import shards.api.PutArgs;
import shards.api.QueryArgs;
import shards.api.QueryReply;
import shards.api.ShardedStore;
import shards.api.StoreReply;
import shards.api.SwapArgs;

/** The reference client. It caches a configuration, and refreshes it when a request fails. */
public class ShardClient implements ShardedStore {
  private static final Duration PAUSE = Duration.ofMillis(50);

  private final List<String> servers;
  private final int me;
  private final Env env;
  private Config config = Config.FIRST;
  private int operations;

  public ShardClient(List<String> servers, int me, Env env) {
    this.servers = servers;
    this.me = me;
    this.env = env;
  }

  @Override
  public String get(String key) {
    return perform(new GetArgs(me, ++operations, key));
  }

  @Override
  public void put(String key, String value) {
    perform(new PutArgs(me, ++operations, key, value));
  }

  @Override
  public void append(String key, String value) {
    perform(new AppendArgs(me, ++operations, key, value));
  }

  /** Always begins with the lower key, so that no two swaps wait for each other. */
  @Override
  public void swap(String key, String other) {
    if (key.compareTo(other) > 0) {
      swap(other, key);
    } else if (!key.equals(other)) {
      perform(new SwapArgs(me, ++operations, key, other));
    }
  }

  @Override
  public List<Integer> join(int group) {
    return change(new JoinArgs(me, ++operations, group));
  }

  @Override
  public List<Integer> leave(int group) {
    return change(new LeaveArgs(me, ++operations, group));
  }

  @Override
  public void move(int shard, int group) {
    change(new MoveArgs(me, ++operations, shard, group));
  }

  private String perform(Operation operation) {
    while (true) {
      for (String server : Config.serversOf(config.ownerOf(operation.key()), servers)) {
        Optional<StoreReply> reply = env.call(server, operation).await();
        if (reply.isPresent() && reply.get().ok()) {
          return reply.get().value();
        } else if (reply.isPresent()) {
          break;
        }
      }
      learnOwners();
      env.sleep(PAUSE);
    }
  }

  private void learnOwners() {
    for (String master : Config.serversOf(Config.MASTER, servers)) {
      Optional<QueryReply> reply = env.call(master, new QueryArgs(Config.LATEST)).await();
      if (reply.isPresent() && reply.get().config().number() > config.number()) {
        config = reply.get().config();
        return;
      }
    }
  }

  private List<Integer> change(Change change) {
    while (true) {
      for (String master : Config.serversOf(Config.MASTER, servers)) {
        Optional<ChangeReply> reply = env.call(master, change).await();
        if (reply.isPresent() && reply.get().ok()) {
          return reply.get().config().groups();
        }
      }
    }
  }
}
