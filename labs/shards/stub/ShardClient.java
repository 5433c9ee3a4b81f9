package shards.stub;

import java.util.List;
import paxoslab.api.Env;
import shards.api.ShardedStore;

/** Your client: it sends each operation to the group that owns the key. */
public class ShardClient implements ShardedStore {
  private final List<String> servers;
  private final int me;
  private final Env env;

  /**
   * Creates a client.
   *
   * @param servers the addresses of all servers: the master's three, then group 1's three, and so
   *     on
   * @param me this client's number
   * @param env time and the network
   */
  public ShardClient(List<String> servers, int me, Env env) {
    this.servers = servers;
    this.me = me;
    this.env = env;
  }

  @Override
  public String get(String key) {
    throw new UnsupportedOperationException("not implemented yet: get");
  }

  @Override
  public void put(String key, String value) {
    throw new UnsupportedOperationException("not implemented yet: put");
  }

  @Override
  public void append(String key, String value) {
    throw new UnsupportedOperationException("not implemented yet: append");
  }

  @Override
  public List<Integer> join(int group) {
    throw new UnsupportedOperationException("not implemented yet: join");
  }

  @Override
  public List<Integer> leave(int group) {
    throw new UnsupportedOperationException("not implemented yet: leave");
  }

  @Override
  public void move(int shard, int group) {
    throw new UnsupportedOperationException("not implemented yet: move");
  }
}
