package backup;

import backup.api.CopyArgs;
import backup.api.DepositArgs;
import java.util.List;
import java.util.Set;
import paxoslab.lab.Moment;

/**
 * A state transfer that an invariant has observed.
 *
 * @param args the primary's state: its accounts, and its duplicate table {@code done}
 * @param moment the event in which a server sent, received or acknowledged the transfer
 */
record StateTransfer(CopyArgs args, Moment moment) {
  /** The result of {@link #minResult} if this state doesn't constrain the reply. */
  static final int NO_LOWER_BOUND = Integer.MIN_VALUE;

  /** Whether both transfers hold the same accounts and duplicate table, in any order. */
  boolean hasSameStateAs(CopyArgs other) {
    return Set.copyOf(args.accounts()).equals(Set.copyOf(other.accounts()))
        && Set.copyOf(args.done()).equals(Set.copyOf(other.done()));
  }

  /** Whether the duplicate table has this deposit, or a later one of the same client. */
  boolean recordsAsExecuted(DepositArgs deposit) {
    return args.done().stream().anyMatch(row -> isSameOrLater(row, deposit));
  }

  /**
   * The lowest balance that a server with this state may return for a deposit, provided that no
   * other deposit is negative. If the client has moved on to a later operation, nobody reads the
   * reply, so there is {@link #NO_LOWER_BOUND}.
   */
  int minResult(DepositArgs deposit) {
    for (CopyArgs.Done row : args.done()) {
      if (isSameOrLater(row, deposit)) {
        return row.opId() == deposit.opId() ? row.balance() : NO_LOWER_BOUND;
      }
    }
    for (CopyArgs.Account account : args.accounts()) {
      if (account.name().equals(deposit.account())) {
        return account.balance() + deposit.amount();
      }
    }
    return deposit.amount();
  }

  private static boolean isSameOrLater(CopyArgs.Done row, DepositArgs deposit) {
    return row.clientId() == deposit.clientId() && row.opId() >= deposit.opId();
  }

  /** Whether both transfers belong to the same view, and this one was sent first. */
  boolean wasSentBefore(StateTransfer other) {
    return args.view() == other.args.view() && other.moment.sent().follows(moment.sent());
  }

  /** The balances for a report, such as "balance 5, 7" or "no account". */
  String describeBalances() {
    List<String> balances =
        args.accounts().stream().map(account -> String.valueOf(account.balance())).toList();
    return balances.isEmpty() ? "no account" : "balance " + String.join(", ", balances);
  }
}
