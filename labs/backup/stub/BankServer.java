package backup.stub;

import backup.api.Bank;
import backup.api.CopyArgs;
import backup.api.CopyReply;
import backup.api.DepositArgs;
import backup.api.DepositReply;
import java.util.List;
import paxoslab.api.Env;

/** Your bank server: the view service tells it whether it is the primary, the backup or idle. */
public class BankServer implements Bank {
  private final List<String> servers;
  private final int me;
  private final Env env;

  /**
   * Creates a server without accounts. It may call {@code env.spawn} here, for the task that pings
   * the view service.
   *
   * @param servers the addresses of all servers: the first is the view service, the others are bank
   *     servers
   * @param me this server's index among them
   * @param env time, tasks and the network
   */
  public BankServer(List<String> servers, int me, Env env) {
    this.servers = servers;
    this.me = me;
    this.env = env;
  }

  @Override
  public DepositReply deposit(DepositArgs args) {
    throw new UnsupportedOperationException("not implemented yet: deposit");
  }

  @Override
  public CopyReply copy(CopyArgs args) {
    throw new UnsupportedOperationException("not implemented yet: copy");
  }
}
