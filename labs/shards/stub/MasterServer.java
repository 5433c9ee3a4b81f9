package shards.stub;

import java.util.List;
import paxoslab.api.Env;
import paxoslab.api.Group;
import shards.api.ChangeReply;
import shards.api.JoinArgs;
import shards.api.LeaveArgs;
import shards.api.MasterService;
import shards.api.MoveArgs;
import shards.api.QueryArgs;
import shards.api.QueryReply;

/** One of the three replicas of your master, which assigns shards to groups. */
public class MasterServer implements MasterService {
  private final List<String> servers;
  private final Group replicas;
  private final Env env;

  /**
   * Creates a replica of the master, with the initial configuration.
   *
   * @param servers the addresses of all servers: the master's three, then group 1's three, and so
   *     on
   * @param me this server's index among them
   * @param replicas the master's three replicas: call its {@code replicate} here
   * @param env time, tasks and the network
   */
  public MasterServer(List<String> servers, int me, Group replicas, Env env) {
    this.servers = servers;
    this.replicas = replicas;
    this.env = env;
  }

  @Override
  public ChangeReply join(JoinArgs args) {
    throw new UnsupportedOperationException("not implemented yet: join");
  }

  @Override
  public ChangeReply leave(LeaveArgs args) {
    throw new UnsupportedOperationException("not implemented yet: leave");
  }

  @Override
  public ChangeReply move(MoveArgs args) {
    throw new UnsupportedOperationException("not implemented yet: move");
  }

  @Override
  public QueryReply query(QueryArgs args) {
    throw new UnsupportedOperationException("not implemented yet: query");
  }
}
