package backup;

import backup.api.CopyArgs;
import backup.api.DepositArgs;
import java.util.HashMap;
import java.util.Map;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;

/**
 * Tracks the acknowledged state transfers of each bank server, to decide whether its reply to a
 * client is backed by a second server. Such a reply is safe, whoever is the primary by now.
 */
final class ReplicatedDeposits {
  private record ClientAtServer(String server, int clientId) {}

  /** By server: when it last received an acknowledgement of a state transfer. */
  private final Map<String, Moment> lastAcknowledgements = new HashMap<>();

  /**
   * The client's highest opId in the server's earlier replies, and in the acknowledged transfers
   * that the server has sent or received.
   */
  private final Map<ClientAtServer, Integer> highestOpIds = new HashMap<>();

  private ReplicatedDeposits() {}

  /** Returns a new tracker, and adds the handlers that keep it up to date to an invariant. */
  static ReplicatedDeposits trackedBy(Law law) {
    ReplicatedDeposits deposits = new ReplicatedDeposits();
    law.receivesAnswer(
            CopyArgs.class,
            (now, transfer, reply) -> {
              if (reply.ok()) {
                deposits.lastAcknowledgements.put(now.node(), now);
                deposits.recordTransfer(now.node(), transfer);
              }
            })
        .answers(
            CopyArgs.class,
            (now, transfer, reply) -> {
              if (reply.ok()) {
                deposits.recordTransfer(now.node(), transfer);
              }
            });
    return deposits;
  }

  private void recordTransfer(String server, CopyArgs transfer) {
    for (CopyArgs.Done row : transfer.done()) {
      highestOpIds.merge(new ClientAtServer(server, row.clientId()), row.opId(), Math::max);
    }
  }

  /**
   * Records a server's ok reply to a deposit, and returns whether it is safe. It is safe if the
   * deposit was in an acknowledged transfer or an earlier reply, or if the server has received an
   * acknowledgement since the request arrived. Call this only once for each reply.
   */
  boolean recordAndCheckSafe(Moment reply, DepositArgs deposit) {
    ClientAtServer client = new ClientAtServer(reply.node(), deposit.clientId());
    boolean alreadyKnown = highestOpIds.getOrDefault(client, 0) >= deposit.opId();
    highestOpIds.merge(client, deposit.opId(), Math::max);
    Moment acknowledgement = lastAcknowledgements.get(reply.node());
    // For a reply, follows() compares with the arrival of its request.
    return alreadyKnown || (acknowledgement != null && !reply.follows(acknowledgement));
  }
}
