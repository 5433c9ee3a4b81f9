package backup;

import static java.util.Objects.requireNonNull;
import static paxoslab.lab.ViolationMessage.headline;

import backup.api.CopyArgs;
import backup.api.CopyReply;
import backup.api.DepositArgs;
import backup.api.DepositReply;
import backup.api.View;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;

/**
 * The invariant that a primary with a backup replies to a client only after the backup has
 * acknowledged the operation.
 *
 * <p>{@link #checkReply} decides from the server's latest view and its acknowledged state
 * transfers. The three maps only add details to the report.
 */
final class BackupFirstLaw {
  private final KnownViews views;
  private final ReplicatedDeposits replicated;
  private final Map<OperationAtServer, Moment> firstArrivals = new HashMap<>();

  /** By server: when it last received a rejection of a state transfer. */
  private final Map<String, Moment> lastRejections = new HashMap<>();

  /** By server: the state transfer of the highest view that it has acknowledged. */
  private final Map<String, StateTransfer> highestViewTransfers = new HashMap<>();

  private BackupFirstLaw(Law law) {
    views = KnownViews.trackedBy(law);
    replicated = ReplicatedDeposits.trackedBy(law);
  }

  static Law law() {
    Law law =
        Law.of(
                "backup-first",
                "A primary replies only after its backup has acknowledged the operation, even a read.")
            .from("handout, \"Preventing split brain\"")
            .asks("What if another server has already become the primary when {p} replies?");
    BackupFirstLaw check = new BackupFirstLaw(law);
    return law.receives(DepositArgs.class, check::recordArrival)
        .answers(CopyArgs.class, check::recordAcknowledgement)
        .receivesAnswer(CopyArgs.class, check::recordRejection)
        .answers(DepositArgs.class, check::checkReply);
  }

  private void recordArrival(Moment now, DepositArgs deposit) {
    firstArrivals.putIfAbsent(OperationAtServer.of(now.node(), deposit), now);
  }

  private void recordAcknowledgement(Moment now, CopyArgs transfer, CopyReply reply) {
    if (reply.ok()) {
      highestViewTransfers.merge(
          now.node(),
          new StateTransfer(transfer, now),
          (old, next) -> next.args().view() > old.args().view() ? next : old);
    }
  }

  private void recordRejection(Moment now, CopyArgs transfer, CopyReply reply) {
    if (!reply.ok()) {
      lastRejections.put(now.node(), now);
    }
  }

  private void checkReply(Moment now, DepositArgs deposit, DepositReply reply) {
    if (!reply.ok() || replicated.recordAndCheckSafe(now, deposit)) {
      return;
    }
    KnownViews.Known latest = views.latest(now.node()).orElse(null);
    // A reply follows() only the events that preceded the arrival of its request.
    if (latest != null
        && now.follows(latest.since())
        && latest.view().primary().equals(now.node())
        && !latest.view().backup().isEmpty()) {
      report(now, deposit, latest);
    }
  }

  private void report(Moment now, DepositArgs deposit, KnownViews.Known latest) {
    View view = latest.view();
    List<Moment> proof = new ArrayList<>(List.of(latest.learnedStep()));
    StateTransfer transfer = highestViewTransfers.get(now.node());
    String reason;
    if (transfer != null
        && transfer.args().view() > view.number()
        && now.follows(transfer.moment())) {
      int laterView = transfer.args().view();
      reason =
          "%s is the backup of view %d, and %s had even acknowledged %s's state transfer of the later view %d"
              .formatted(
                  view.backup(), view.number(), now.node(), transfer.moment().other(), laterView);
      proof.add(
          transfer
              .moment()
              .step("{p} acknowledges {other}'s state transfer of view %d", laterView)
              .label("hears of view %d", laterView));
    } else {
      reason =
          "%s is the backup of view %d, so %s needs that server's acknowledgement, or must wait for view %d"
              .formatted(view.backup(), view.number(), now.node(), view.number() + 1);
    }
    String request = (isRetry(now, deposit) ? "repeated " : "") + PrimaryLaws.describeKind(deposit);
    String circumstance =
        wasRejectedDuringRequest(now, view.backup())
            ? "despite a rejection by its backup"
            : "without an acknowledgement from its backup";
    now.cause("{p} answers {other}'s %s without an acknowledgement from %s", request, view.backup())
        .label("replies without %s", view.backup())
        .at("new DepositReply")
        .breaks(
            headline(
                    "%s answered %s's %s %s %s",
                    now.node(), now.other(), request, circumstance, view.backup())
                .detail("%s", reason),
            proof);
  }

  /** Whether the deposit had reached this server before the request that it now replies to. */
  private boolean isRetry(Moment reply, DepositArgs deposit) {
    return reply.follows(
        requireNonNull(firstArrivals.get(OperationAtServer.of(reply.node(), deposit))));
  }

  /**
   * Whether the server's last rejection came from the backup, after the client's request arrived.
   */
  private boolean wasRejectedDuringRequest(Moment reply, String backup) {
    Moment rejection = lastRejections.get(reply.node());
    return rejection != null && !reply.follows(rejection) && rejection.other().equals(backup);
  }
}
