package shards.api;

import paxoslab.api.Request;

/** Asks the master for a new configuration. */
public interface Change extends Request<ChangeReply> {
  /** The number of the client. */
  int clientId();

  /** The number of the client's operation: a retry has the same number. */
  int opId();
}
