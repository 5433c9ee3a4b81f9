package backup;

import backup.CopyLaws.Copy;
import backup.api.CopyArgs;
import backup.api.DepositArgs;
import java.util.HashMap;
import java.util.Map;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;

/**
 * Detects a former primary that keeps its own accounts instead of the new primary's state. The bug
 * shows only as a wrong result, after that server has taken over again.
 */
final class IgnoredStateTransfer {
  /** A server's earlier state, and the transfer that it may have ignored because of its version. */
  private record Ignored(Copy had, Copy copy) {}

  /** By server: the transfer with the highest version that it has sent or acknowledged. */
  private final Map<String, Copy> own = new HashMap<>();

  private final Map<String, Ignored> ignored = new HashMap<>();

  private IgnoredStateTransfer() {}

  static Law law() {
    IgnoredStateTransfer all = new IgnoredStateTransfer();
    return Law.of(
            "later-copy",
            "A backup that takes over continues from the state that it acknowledged in the latest view.")
        .from("handout, \"Views\"")
        .asks(
            "What does a state transfer of a later view tell {p} about its own accounts, and its own role?")
        .sends(
            CopyArgs.class,
            (now, args) ->
                all.own.put(
                    now.node(),
                    new Copy(args, now.step("{p} sends {other} a state of view %d", args.view()))))
        .answers(
            CopyArgs.class,
            (now, args, answer) -> {
              if (answer.ok()) {
                all.takes(
                    new Copy(args, now.step("{p} gets {other}'s state of view %d", args.view())));
              }
            })
        .answers(
            DepositArgs.class,
            (now, deposit, answer) -> {
              Ignored its = all.ignored.get(now.node());
              if (answer.ok() && its != null) {
                explain(now, its, deposit, answer.balance());
              }
            });
  }

  private void takes(Copy copy) {
    String server = copy.since().node();
    Copy had = own.get(server);

    int view = copy.args().view();
    if (had == null || copy.args().version() > had.args().version()) {
      own.put(server, copy);
      ignored.remove(server);
    } else if (view > had.args().view()) {
      ignored.put(server, new Ignored(had, copy));
    }
  }

  private static void explain(Moment now, Ignored its, DepositArgs deposit, int balance) {
    Copy had = its.had();
    Copy copy = its.copy();
    if (balance != had.least(deposit)
        || balance == deposit.amount() // A server without any state returns that, too.
        || balance == copy.least(deposit)
        || copy.least(deposit) == Integer.MIN_VALUE) {
      return;
    }

    copy.since()
        .cause("{p} gets {other}'s state of view %d", copy.args().view())
        .label("gets the state")
        .at(".version()")
        .explains(
            now.step("{p} returns %d", balance),
            "%s returned %d, which matches a state transfer of view %d: it had since acknowledged %s's state of view %d, which gives %d and whose version was no higher."
                .formatted(
                    now.node(),
                    balance,
                    had.args().view(),
                    copy.since().other(),
                    copy.args().view(),
                    copy.least(deposit)),
            had.since());
  }
}
