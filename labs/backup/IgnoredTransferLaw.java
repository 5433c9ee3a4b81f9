package backup;

import static paxoslab.lab.ViolationMessage.headline;

import backup.api.CopyArgs;
import backup.api.DepositArgs;
import java.util.HashMap;
import java.util.Map;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;

/**
 * Detects a former primary that keeps its own accounts instead of the new primary's state. The bug
 * shows only as a wrong result, after that server has taken over again. So this invariant notes a
 * suspicious transfer, and blames it for a wrong result that matches the server's old state.
 */
final class IgnoredTransferLaw {
  /** A server's earlier state, and the transfer that it may have ignored because of its version. */
  private record Suspect(StateTransfer oldState, StateTransfer transfer) {}

  /** By server: the transfer with the highest version that it has sent or acknowledged. */
  private final Map<String, StateTransfer> highestVersions = new HashMap<>();

  /** By server: a transfer that it acknowledged, with a later view but no higher version. */
  private final Map<String, Suspect> suspects = new HashMap<>();

  private IgnoredTransferLaw() {}

  static Law law() {
    IgnoredTransferLaw check = new IgnoredTransferLaw();
    return Law.of(
            "later-copy",
            "A backup that takes over continues from the state that it acknowledged in the latest view.")
        .from("handout, \"Views\"")
        .asks(
            "What does a state transfer of a later view tell {p} about its own accounts, and its own role?")
        .sends(
            CopyArgs.class,
            (now, args) ->
                check.highestVersions.put(
                    now.node(),
                    new StateTransfer(
                        args, now.step("{p} sends {other} a state of view %d", args.view()))))
        .answers(
            CopyArgs.class,
            (now, args, reply) -> {
              if (reply.ok()) {
                check.recordAcknowledgement(
                    new StateTransfer(
                        args, now.step("{p} gets {other}'s state of view %d", args.view())));
              }
            })
        .answers(
            DepositArgs.class,
            (now, deposit, reply) -> {
              Suspect suspect = check.suspects.get(now.node());
              if (reply.ok() && suspect != null) {
                explainResult(now, suspect, deposit, reply.balance());
              }
            });
  }

  private void recordAcknowledgement(StateTransfer transfer) {
    String server = transfer.moment().node();
    StateTransfer oldState = highestVersions.get(server);

    int view = transfer.args().view();
    if (oldState == null || transfer.args().version() > oldState.args().version()) {
      highestVersions.put(server, transfer);
      suspects.remove(server);
    } else if (view > oldState.args().view()) {
      suspects.put(server, new Suspect(oldState, transfer));
    }
  }

  private static void explainResult(Moment now, Suspect suspect, DepositArgs deposit, int balance) {
    StateTransfer oldState = suspect.oldState();
    StateTransfer transfer = suspect.transfer();
    if (balance != oldState.minResult(deposit)
        || balance == deposit.amount() // A server without any state returns that, too.
        || balance == transfer.minResult(deposit)
        || transfer.minResult(deposit) == StateTransfer.NO_LOWER_BOUND) {
      return;
    }

    transfer
        .moment()
        .cause("{p} gets {other}'s state of view %d", transfer.args().view())
        .label("gets the state")
        .at(".version()")
        .explains(
            now.step("{p} returns %d", balance),
            headline("%s returned %d", now.node(), balance)
                .clause("which matches a state transfer of view %d", oldState.args().view())
                .detail(
                    "it had since acknowledged %s's state of view %d, which gives %d and whose version was no higher",
                    transfer.moment().other(), transfer.args().view(), transfer.minResult(deposit)),
            oldState.moment());
  }
}
