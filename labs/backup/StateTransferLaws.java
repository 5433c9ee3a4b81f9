package backup;

import static java.util.Objects.requireNonNull;
import static paxoslab.lab.ViolationMessage.headline;

import backup.api.CopyArgs;
import backup.api.CopyReply;
import backup.api.DepositArgs;
import backup.api.DepositReply;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;

/**
 * Two invariants on state transfers ({@code CopyArgs}): a backup must keep the newest state, and
 * that state must include the duplicate table.
 *
 * <p>The invariants see only messages, and not a server's fields. So they note a suspicious
 * transfer, and report it once a later message shows that it did harm. {@link
 * StateTransfer#minResult} is the lowest balance that a server with the transferred state may
 * return for a deposit.
 *
 * <p>A {@link Moment} is one event at one node, which its texts call {@code {p}}. {@code breaks}
 * reports it as a violation. {@code a.follows(b)} means that b came before a or, if a is a reply,
 * before its request arrived. {@code at(...)} helps the report find the student's line.
 */
final class StateTransferLaws {
  private StateTransferLaws() {}

  static Law newestCopy() {
    NewestStateCheck check = new NewestStateCheck();
    return Law.of(
            "newest-copy",
            "A backup continues from the newest state that it has acknowledged, even if an older one arrives later.")
        .from("handout, \"Suggested order\"")
        .asks(
            "What does {p} compare when a state transfer arrives, before it replaces its accounts?")
        .receives(CopyArgs.class, check::recordArrival)
        .answers(CopyArgs.class, check::recordAcknowledgement)
        .sends(CopyArgs.class, check::checkSentState)
        .receives(DepositArgs.class, check::recordDeposit)
        .answers(DepositArgs.class, check::checkResult);
  }

  static Law wholeCopy() {
    DuplicateTableCheck check = new DuplicateTableCheck();
    return Law.of(
            "whole-copy", "A state transfer includes the duplicate table, not only the balances.")
        .from("handout, \"Suggested order\"")
        .asks("What must the next primary know when a client retries after a lost reply?")
        .receives(DepositArgs.class, check::recordDeposit)
        .answers(CopyArgs.class, check::recordAcknowledgement)
        .answers(DepositArgs.class, check::checkResult);
  }

  /**
   * Detects a backup that let a delayed, older transfer overwrite a newer one. That shows when the
   * server later sends the older state on, or returns a balance that only the older state allows.
   */
  private static final class NewestStateCheck {
    private record Delivery(String receiver, CopyArgs args) {}

    private final Map<Delivery, Moment> lastArrivals = new HashMap<>();

    /** By server: the newest transfer that it has acknowledged. */
    private final Map<String, StateTransfer> newestTransfers = new HashMap<>();

    /** By server: an older transfer that arrived after its newest one. */
    private final Map<String, StateTransfer> staleTransfers = new HashMap<>();

    void recordArrival(Moment now, CopyArgs args) {
      StateTransfer transfer = new StateTransfer(args, now);
      lastArrivals.put(new Delivery(now.node(), args), now);
      if (isStaleAt(now.node(), transfer)) {
        staleTransfers.put(now.node(), transfer);
      }
    }

    void recordAcknowledgement(Moment now, CopyArgs args, CopyReply reply) {
      Moment arrival = requireNonNull(lastArrivals.get(new Delivery(now.node(), args)));
      StateTransfer transfer = new StateTransfer(args, arrival);
      if (reply.ok() && !isStaleAt(now.node(), transfer)) {
        newestTransfers.put(now.node(), transfer);
        staleTransfers.remove(now.node());
      }
    }

    private boolean isStaleAt(String server, StateTransfer transfer) {
      StateTransfer newest = newestTransfers.get(server);
      return newest != null && transfer.wasSentBefore(newest);
    }

    void recordDeposit(Moment now, DepositArgs deposit) {
      // After a withdrawal, a low balance no longer proves that the server has an older state.
      if (deposit.amount() < 0) {
        staleTransfers.remove(now.node());
      }
    }

    void checkSentState(Moment now, CopyArgs args) {
      StateTransfer stale = staleTransfers.get(now.node());
      StateTransfer newest = newestTransfers.get(now.node());
      if (stale != null
          && newest != null
          && stale.hasSameStateAs(args)
          && !newest.hasSameStateAs(args)) {
        report(
            newest,
            stale,
            "passed on an older state than it had acknowledged",
            now.step("{p} sends {other} the older state"));
      }
    }

    void checkResult(Moment now, DepositArgs deposit, DepositReply reply) {
      StateTransfer stale = staleTransfers.get(now.node());
      StateTransfer newest = newestTransfers.get(now.node());
      if (!reply.ok() || stale == null || newest == null) {
        return;
      }
      int balance = reply.balance();
      if (balance >= stale.minResult(deposit) && balance < newest.minResult(deposit)) {
        report(
            newest,
            stale,
            "returned %d, less than its newest acknowledged state allows".formatted(balance),
            now.step("{p} returns %d", balance));
      }
    }

    private static void report(
        StateTransfer newest, StateTransfer stale, String symptom, Moment symptomStep) {
      String staleBalances = stale.describeBalances();
      String newestBalances = newest.describeBalances();
      stale
          .moment()
          .cause("An older state with %s arrives late at {p}", staleBalances)
          .label("gets the older state")
          .at(".version()", ".accounts()")
          .breaks(
              headline("%s %s", symptomStep.node(), symptom)
                  .detail(
                      "%s had arrived, and then %s, which %s had sent earlier",
                      newestBalances, staleBalances, stale.moment().other()),
              newest
                  .moment()
                  .step("{p} gets a state with %s", newestBalances)
                  .label("gets %s", newestBalances),
              symptomStep);
    }
  }

  /**
   * Detects a transfer whose balances include a deposit that its duplicate table lacks. Servers may
   * share executed operations in other ways, so this is a violation only once the receiver returns
   * more than the sum of all deposits, which means that it has counted one twice.
   */
  private static final class DuplicateTableCheck {
    private record OperationId(int clientId, int opId) {}

    private final Map<OperationAtServer, Moment> firstArrivals = new HashMap<>();
    private final Map<OperationId, Moment> firstOkReplies = new HashMap<>();

    /** The deposits that have reached any server. */
    private final Set<DepositArgs> deposits = new HashSet<>();

    /** By server: the transfers that it has acknowledged, in order. */
    private final Map<String, List<StateTransfer>> acknowledged = new HashMap<>();

    void recordDeposit(Moment now, DepositArgs deposit) {
      firstArrivals.putIfAbsent(OperationAtServer.of(now.node(), deposit), now);
      deposits.add(deposit);
    }

    void recordAcknowledgement(Moment now, CopyArgs args, CopyReply reply) {
      if (reply.ok()) {
        acknowledged
            .computeIfAbsent(now.node(), _ -> new ArrayList<>())
            .add(new StateTransfer(args, now));
      }
    }

    void checkResult(Moment now, DepositArgs deposit, DepositReply reply) {
      if (!reply.ok()) {
        return;
      }
      Moment firstReply =
          firstOkReplies.computeIfAbsent(
              new OperationId(deposit.clientId(), deposit.opId()), _ -> now);
      int maxBalance = totalDeposited(deposit.account());
      List<StateTransfer> transfers = acknowledged.getOrDefault(now.node(), List.of());
      if (reply.balance() <= maxBalance
          || transfers.stream().anyMatch(transfer -> transfer.recordsAsExecuted(deposit))) {
        return;
      }
      for (StateTransfer transfer : transfers) {
        // Adding the deposit to this state exceeds the sum, so the state must already include it.
        boolean balanceIncludesDeposit = transfer.minResult(deposit) > maxBalance;
        if (balanceIncludesDeposit && senderHadReceived(transfer, deposit)) {
          report(now, transfer.moment().sent(), firstReply, deposit.amount(), reply.balance());
          return;
        }
      }
    }

    /** The sum of the positive deposits to an account, which no correct balance exceeds. */
    private int totalDeposited(String account) {
      return deposits.stream()
          .filter(deposit -> deposit.account().equals(account))
          .mapToInt(deposit -> Math.max(0, deposit.amount()))
          .sum();
    }

    private boolean senderHadReceived(StateTransfer transfer, DepositArgs deposit) {
      Moment sent = transfer.moment().sent();
      Moment arrival = firstArrivals.get(OperationAtServer.of(sent.node(), deposit));
      return arrival != null && sent.follows(arrival);
    }

    private static void report(
        Moment now, Moment transferSent, Moment firstReply, int amount, int balance) {
      transferSent
          .cause("{p} sends {other} a state whose duplicate table lacks the deposit")
          .label("omits the deposit")
          .at("new CopyArgs")
          .breaks(
              headline(
                      "%s's state transfer to %s didn't record %s's deposit of %d as executed",
                      transferSent.node(), now.node(), now.other(), amount)
                  .detail("it sent %s", transferSent.words())
                  .sentence(
                      "Then %s returned %d for that deposit, more than all deposits to the account together",
                      now.node(), balance),
              firstReply,
              now.step("{p} returns %d for the deposit", balance));
    }
  }
}
