package backup;

import static paxoslab.lab.ViolationMessage.headline;

import backup.api.CopyArgs;
import backup.api.CopyReply;
import backup.api.DepositArgs;
import backup.api.DepositReply;
import backup.api.PingArgs;
import backup.api.View;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;

/**
 * The invariant that a primary reports that it is ready for a view only after its backup has
 * acknowledged the whole state.
 *
 * <p>It is checked when the view service promotes the backup. There is a violation only if that
 * server then lacks a deposit which the old primary had received before it reported that it was
 * ready, and has confirmed to the client.
 */
final class CopyBeforeReadyLaw {
  private final Map<OperationAtServer, Moment> firstArrivals = new HashMap<>();

  /**
   * By server: the deposits other than reads that it has confirmed, each with its first arrival.
   */
  private final Map<String, Map<DepositArgs, Moment>> confirmedDeposits = new HashMap<>();

  /** By server and client: the highest opId in the transfers that the server has acknowledged. */
  private final Map<List<Object>, Integer> transferredOpIds = new HashMap<>();

  /** By sender and receiver: when the latest acknowledged state transfer was sent. */
  private final Map<List<String>, Moment> latestTransfers = new HashMap<>();

  /**
   * By server and view number: the server's first ping that says that it is ready for that view.
   */
  private final Map<List<Object>, Moment> readyPings = new HashMap<>();

  private CopyBeforeReadyLaw() {}

  static Law law() {
    CopyBeforeReadyLaw check = new CopyBeforeReadyLaw();
    Law law =
        Law.of(
                "copy-before-ready",
                "A primary reports that it is ready for a view only after its backup has acknowledged the whole state.")
            .from("handout, \"Views\"")
            .asks("What must the backup have acknowledged before {p} says that it is ready?")
            .receives(DepositArgs.class, check::recordArrival)
            .answers(DepositArgs.class, check::recordDepositReply)
            .answers(CopyArgs.class, check::recordTransferReply)
            .sends(PingArgs.class, check::recordPing);
    return BackupLaws.onNewView(
        law, (now, view, previous) -> check.checkPromotion(now, view, previous.view()));
  }

  private void recordArrival(Moment now, DepositArgs deposit) {
    firstArrivals.putIfAbsent(OperationAtServer.of(now.node(), deposit), now);
  }

  private void recordDepositReply(Moment now, DepositArgs deposit, DepositReply reply) {
    if (reply.ok() && deposit.amount() != 0) {
      confirmedDeposits
          .computeIfAbsent(now.node(), _ -> new LinkedHashMap<>())
          .put(deposit, firstArrivals.get(OperationAtServer.of(now.node(), deposit)));
    }
  }

  private void recordTransferReply(Moment now, CopyArgs transfer, CopyReply reply) {
    if (reply.ok()) {
      for (CopyArgs.Done row : transfer.done()) {
        transferredOpIds.merge(List.of(now.node(), row.clientId()), row.opId(), Math::max);
      }
      latestTransfers.merge(
          List.of(now.other(), now.node()),
          now.sent(),
          (old, next) -> next.follows(old) ? next : old);
    }
  }

  private void recordPing(Moment now, PingArgs ping) {
    readyPings.putIfAbsent(List.of(now.node(), ping.ready()), now);
  }

  private void checkPromotion(Moment now, View view, View previous) {
    String oldPrimary = previous.primary();
    String newPrimary = view.primary();
    Moment readyPing = readyPings.get(List.of(oldPrimary, previous.number()));
    Moment transferSent = latestTransfers.get(List.of(oldPrimary, newPrimary));
    boolean promotesBackup = !newPrimary.equals(oldPrimary) && newPrimary.equals(previous.backup());
    if (readyPing == null || !promotesBackup) {
      return;
    }
    for (Map.Entry<DepositArgs, Moment> deposit :
        confirmedDeposits.getOrDefault(oldPrimary, Map.of()).entrySet()) {
      Moment arrival = deposit.getValue();
      // The duplicate table counts too, because a primary may repeat a result that its backup has
      // from an earlier transfer.
      boolean backupHasDeposit =
          wasInDuplicateTable(newPrimary, deposit.getKey())
              || (transferSent != null && transferSent.follows(arrival));
      if (!backupHasDeposit && readyPing.follows(arrival)) {
        report(now, view, previous, readyPing, arrival);
        return;
      }
    }
  }

  private boolean wasInDuplicateTable(String receiver, DepositArgs deposit) {
    return deposit.opId()
        <= transferredOpIds.getOrDefault(List.of(receiver, deposit.clientId()), Integer.MIN_VALUE);
  }

  private static void report(
      Moment now, View view, View previous, Moment readyPing, Moment depositArrival) {
    readyPing
        .step(
            "{p} says that it is ready, although %s has not acknowledged that deposit",
            view.primary())
        .label("is ready too early")
        .breaks(
            headline("%s said that it was ready for view %d", previous.primary(), previous.number())
                .clause(
                    "but its backup %s had not acknowledged %s's deposit",
                    view.primary(), depositArrival.other())
                .sentence("Then %s was made the primary of view %d", view.primary(), view.number()),
            depositArrival.step("{p} gets {other}'s deposit"),
            now.step("{p} announces %s as the primary of view %d", view.primary(), view.number()));
  }
}
