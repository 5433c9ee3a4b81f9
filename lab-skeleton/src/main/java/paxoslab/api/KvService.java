package paxoslab.api;

/**
 * One server of a replicated key-value store: part B of the lab. Each server has its own Paxos
 * peer, and all servers apply the same operations in the same order: that of the instances
 * (Schneider, Implementing Fault-Tolerant Services Using the State Machine Approach, 1990).
 *
 * <p>Clients call the first three methods through {@link Env#call}, each in its own task; they may
 * wait. A server whose peer can't reach a majority never replies DONE, because other servers may
 * have applied newer operations.
 *
 * <p><b>Linearizability:</b> each operation appears to take effect at one moment between its call
 * and its return (Herlihy and Wing, Linearizability, 1990). <b>At most once:</b> an operation takes
 * effect once, even if the client retries it, at this server or another, because a reply was lost
 * or late. <b>Memory:</b> the store's own values, one result for each client, and the instances
 * that the peer can't forget yet; no more.
 */
public interface KvService {
  /**
   * Reads a key. A server must not reply from local state alone, because that may be stale.
   *
   * @param args the key, the client and the operation's number
   * @return DONE and the value, or RETRY
   */
  GetReply get(GetArgs args);

  /**
   * Replaces the value of a key.
   *
   * @param args the key and the value, the client and the operation's number
   * @return DONE once it has taken effect, or RETRY
   */
  PutReply put(PutArgs args);

  /**
   * Adds to the end of the value of a key.
   *
   * @param args the key and the string to append, the client and the operation's number
   * @return DONE once it has taken effect, or RETRY
   */
  AppendReply append(AppendArgs args);

  /** Stops this server permanently, and its peer too. The method may be empty. */
  void kill();
}
