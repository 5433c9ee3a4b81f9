package backup.api;

import java.util.List;
import paxoslab.api.Request;

/**
 * State transfer: the primary sends its backup its whole state.
 *
 * @param view the number of the view in which the sender is the primary
 * @param version rises with each change, so that the backup can recognize a stale transfer
 * @param accounts all accounts
 * @param done the duplicate table: the latest operation of each client
 */
public record CopyArgs(int view, int version, List<Account> accounts, List<Done> done)
    implements Request<CopyReply> {
  /** Rejects null in place of a list. */
  public CopyArgs {
    if (accounts == null || done == null) {
      throw new IllegalArgumentException("a list of CopyArgs is null: use an empty list");
    }
  }

  /** An account and its balance. */
  public record Account(String name, int balance) {}

  /** An operation that took effect, and the balance that it returned. */
  public record Done(int clientId, int opId, int balance) {}
}
