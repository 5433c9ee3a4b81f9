package backup;

import static paxoslab.lab.ViolationMessage.headline;

import backup.api.CopyArgs;
import backup.api.DepositArgs;
import backup.api.DepositReply;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;

/**
 * Two invariants on the state transfers ({@code CopyArgs}) that a primary sends. They use {@link
 * Moment#explains}, so they are reported only if the client's result turns out to be wrong.
 */
final class SentTransferLaws {
  private SentTransferLaws() {}

  static Law newVersion() {
    VersionCheck check = new VersionCheck();
    return Law.of("new-version", "A primary increases the version of its state with each change.")
        .from("handout, \"Suggested order\"")
        .asks("How can the backup of {p} tell which of two states is newer?")
        .sends(CopyArgs.class, check::recordTransfer)
        .answers(DepositArgs.class, (now, _, reply) -> check.explainResult(now, reply));
  }

  static Law oneAnswer() {
    RecordedResultCheck check = new RecordedResultCheck();
    return Law.of(
            "one-answer", "A primary records one result for each deposit, and returns that result.")
        .from("handout, \"Suggested order\"")
        .aboutDuplicates()
        .asks("What does {p} remember of a deposit while it waits for its backup, and afterwards?")
        .sends(CopyArgs.class, check::recordTransfer)
        .receives(CopyArgs.class, (now, _) -> check.forgetResultsOf(now.node()))
        .answers(DepositArgs.class, check::explainResult);
  }

  /**
   * Blames a server's wrong result on a changed state that was sent to it without a higher version.
   */
  private static final class VersionCheck {
    /**
     * Two consecutive transfers in one view, in which the state changed but the version didn't
     * rise.
     */
    private record Conflict(StateTransfer earlier, StateTransfer later) {}

    private final Map<String, StateTransfer> lastSentByServer = new HashMap<>();
    private @Nullable Conflict firstConflict;

    void recordTransfer(Moment now, CopyArgs args) {
      StateTransfer transfer = new StateTransfer(args, now);
      StateTransfer previous = lastSentByServer.put(now.node(), transfer);
      if (firstConflict == null
          && previous != null
          && previous.args().view() == args.view()
          && previous.args().version() >= args.version()
          && !previous.hasSameStateAs(args)) {
        firstConflict = new Conflict(previous, transfer);
      }
    }

    void explainResult(Moment now, DepositReply reply) {
      if (!reply.ok() || firstConflict == null) {
        return;
      }
      Moment sent = firstConflict.later().moment();
      String receiver = sent.other();
      if (receiver.equals(now.node())) {
        sent.explains(
            now,
            headline(
                    "%s sent %s a changed state with version %d",
                    sent.node(), receiver, firstConflict.later().args().version())
                .clause("which is no higher than in its previous state transfer")
                .sentence("Later %s returned %d", receiver, reply.balance()),
            firstConflict.earlier().moment());
      }
    }
  }

  /** Compares a primary's replies with the duplicate table in the transfers that it has sent. */
  private static final class RecordedResultCheck {
    /**
     * An operation's result in a duplicate table, and when the transfer with that table was sent.
     */
    private record RecordedResult(int balance, Moment sent) {}

    private final Map<OperationAtServer, RecordedResult> firstResults = new HashMap<>();

    /** The earliest result that differs from the one in {@link #firstResults}. */
    private final Map<OperationAtServer, RecordedResult> conflictingResults = new HashMap<>();

    void recordTransfer(Moment now, CopyArgs transfer) {
      for (CopyArgs.Done row : transfer.done()) {
        OperationAtServer operation = new OperationAtServer(now.node(), row.clientId(), row.opId());
        RecordedResult result = new RecordedResult(row.balance(), now);
        RecordedResult first = firstResults.putIfAbsent(operation, result);
        if (first != null && first.balance() != row.balance()) {
          conflictingResults.putIfAbsent(operation, result);
        }
      }
    }

    /** Called when a server receives a transfer, which may rightly replace its results. */
    void forgetResultsOf(String server) {
      firstResults.keySet().removeIf(operation -> operation.server().equals(server));
      conflictingResults.keySet().retainAll(firstResults.keySet());
    }

    void explainResult(Moment now, DepositArgs deposit, DepositReply reply) {
      OperationAtServer operation = OperationAtServer.of(now.node(), deposit);
      RecordedResult first = firstResults.get(operation);
      if (!reply.ok() || first == null || first.balance() == reply.balance()) {
        return;
      }
      RecordedResult conflicting = conflictingResults.get(operation);
      if (conflicting != null) {
        conflicting
            .sent()
            .explains(
                now,
                headline("%s recorded two results for %s's deposit", now.node(), now.other())
                    .detail(
                        "the duplicate table in its state transfers had %d, and later %d",
                        first.balance(), conflicting.balance()),
                first.sent());
      } else if (!isSuperseded(deposit)) {
        now.explains(
            now,
            headline("%s didn't give %s the result that it had recorded", now.node(), now.other())
                .detail(
                    "it returned %d, but the duplicate table in its state transfer had %d",
                    reply.balance(), first.balance()),
            first.sent());
      }
    }

    /** Whether the client has a later operation, so that it no longer reads replies to this one. */
    private boolean isSuperseded(DepositArgs deposit) {
      return firstResults.keySet().stream()
          .anyMatch(
              other -> other.clientId() == deposit.clientId() && other.opId() > deposit.opId());
    }
  }
}
