package paxoslab.student.shards;

import java.time.Duration;
import java.util.*;
import paxoslab.api.Env;
import shards.api.*;

/** As in MIT's skeleton: try each server of the owner, sleep 100 ms, ask the master again. */
public class ShardClient implements ShardedStore {
  private final List<String> servers;
  private final int me;
  private final Env env;
  private Config config = Config.FIRST;
  private int opId;

  public ShardClient(List<String> servers, int me, Env env) {
    this.servers = servers;
    this.me = me;
    this.env = env;
  }

  private String run(Operation op) {
    while (true) {
      for (String s : Config.serversOf(config.ownerOf(op.key()), servers)) {
        Optional<StoreReply> r = env.call(s, op).await();
        if (r.isPresent() && r.get().ok()) return r.get().value();
      }
      env.sleep(Duration.ofMillis(100));
      for (String s : Config.serversOf(Config.MASTER, servers)) {
        Optional<QueryReply> r = env.call(s, new QueryArgs(Config.LATEST)).await();
        if (r.isPresent()) {
          config = r.get().config();
          break;
        }
      }
    }
  }

  private List<Integer> change(Change c) {
    while (true) {
      for (String s : Config.serversOf(Config.MASTER, servers)) {
        Optional<ChangeReply> r = env.call(s, c).await();
        if (r.isPresent() && r.get().ok()) return r.get().config().groups();
      }
      env.sleep(Duration.ofMillis(100));
    }
  }

  @Override
  public String get(String key) {
    return run(new GetArgs(me, ++opId, key));
  }

  @Override
  public void put(String key, String value) {
    run(new PutArgs(me, ++opId, key, value));
  }

  @Override
  public void append(String key, String value) {
    run(new AppendArgs(me, ++opId, key, value));
  }

  /** The smaller key coordinates, so that swaps can't wait in a cycle. */
  @Override
  public void swap(String key, String other) {
    boolean first = key.compareTo(other) <= 0;
    run(new SwapArgs(me, ++opId, first ? key : other, first ? other : key));
  }

  @Override
  public List<Integer> join(int group) {
    return change(new JoinArgs(me, ++opId, group));
  }

  @Override
  public List<Integer> leave(int group) {
    return change(new LeaveArgs(me, ++opId, group));
  }

  @Override
  public void move(int shard, int group) {
    change(new MoveArgs(me, ++opId, shard, group));
  }
}
