package shards.stub;

import java.util.List;
import paxoslab.api.Env;
import paxoslab.api.Group;
import shards.api.AppendArgs;
import shards.api.GetArgs;
import shards.api.PutArgs;
import shards.api.ShardService;
import shards.api.StoreReply;

/** One of the three replicas of a group. It serves the shards that the group owns. */
public class ShardServer implements ShardService {
  private final List<String> servers;
  private final int me;
  private final Group replicas;
  private final Env env;

  /**
   * Creates a server with an empty store.
   *
   * @param servers the addresses of all servers: the master's three, then group 1's three, and so
   *     on
   * @param me this server's index among them
   * @param replicas this group's three replicas: call its {@code replicate} here
   * @param env time, tasks and the network
   */
  public ShardServer(List<String> servers, int me, Group replicas, Env env) {
    this.servers = servers;
    this.me = me;
    this.replicas = replicas;
    this.env = env;
  }

  @Override
  public StoreReply get(GetArgs args) {
    throw new UnsupportedOperationException("not implemented yet: get");
  }

  @Override
  public StoreReply put(PutArgs args) {
    throw new UnsupportedOperationException("not implemented yet: put");
  }

  @Override
  public StoreReply append(AppendArgs args) {
    throw new UnsupportedOperationException("not implemented yet: append");
  }
}
