package backup.api;

import paxoslab.api.Request;

/**
 * A bank server tells the view service that it is alive, four times a second.
 *
 * @param server its address
 * @param ready the number of the latest view for which it is ready: a primary is ready once its
 *     backup, if it has one, has acknowledged the state
 */
public record PingArgs(String server, int ready) implements Request<PingReply> {
  /** Rejects a ping without an address. */
  public PingArgs {
    if (server == null) {
      throw new IllegalArgumentException("the server of PingArgs is null, but must be an address");
    }
  }
}
