package backup.stub;

import backup.api.PingArgs;
import backup.api.PingReply;
import backup.api.ViewArgs;
import backup.api.ViewReply;
import backup.api.ViewService;
import java.util.List;
import paxoslab.api.Env;

/** Your view service: it monitors the bank servers, and decides which is the primary. */
public class ViewServer implements ViewService {
  private final Env env;

  /**
   * Creates a view service that knows no bank server yet.
   *
   * @param servers the addresses of all servers: the first is this one, the others are bank servers
   * @param me its index among them
   * @param env time, tasks and the network
   */
  public ViewServer(List<String> servers, int me, Env env) {
    this.env = env;
  }

  @Override
  public PingReply ping(PingArgs args) {
    throw new UnsupportedOperationException("not implemented yet: ping");
  }

  @Override
  public ViewReply view(ViewArgs args) {
    throw new UnsupportedOperationException("not implemented yet: view");
  }
}
