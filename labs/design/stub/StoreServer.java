package design.stub;

import design.api.Replica;
import java.util.List;
import paxoslab.api.Env;

/**
 * Your server. Declare your messages here or in other files, and write a public method for each
 * request:
 *
 * <pre>{@code
 * record Hello(String from) implements paxoslab.api.Request<Welcome> {}
 * record Welcome(boolean ok) {}
 *
 * public Welcome hello(Hello request) { return new Welcome(true); }
 * }</pre>
 */
public class StoreServer implements Replica {
  private final List<String> servers;
  private final int me;
  private final Env env;

  /** Also called after each crash, with the disk that the server had. */
  public StoreServer(List<String> servers, int me, Env env) {
    this.servers = servers;
    this.me = me;
    this.env = env;
  }
}
