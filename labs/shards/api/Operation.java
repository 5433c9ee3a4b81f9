package shards.api;

import paxoslab.api.Request;

/** A request about a key, sent to the group that owns the key's shard. */
public interface Operation extends Request<StoreReply> {
  /** The number of the client. */
  int clientId();

  /** The number of the client's operation: a retry has the same number. */
  int opId();

  String key();
}
