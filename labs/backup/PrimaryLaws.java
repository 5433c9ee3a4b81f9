package backup;

import static paxoslab.lab.ViolationMessage.headline;

import backup.api.CopyArgs;
import backup.api.DepositArgs;
import backup.api.DepositReply;
import backup.api.View;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;

/**
 * Two invariants that detect a bank server which acts in a role that its latest view doesn't give
 * it. Each has its own instance of this class, which tracks the views that servers have learned.
 *
 * <p>A reply to a client counts only if no second server backs it, and only views that the server
 * had learned before the request arrived are held against it. {@link Moment#follows} tests the
 * latter.
 */
final class PrimaryLaws {
  private final KnownViews views;
  private final ReplicatedDeposits replicated;

  private PrimaryLaws(Law law) {
    views = KnownViews.trackedBy(law);
    replicated = ReplicatedDeposits.trackedBy(law);
  }

  /**
   * Detects a server that returns to an old view, in which it was the primary without a backup,
   * because a reply of the view service was delayed.
   */
  static Law lateView() {
    Law law =
        Law.of(
                "late-view",
                "A server acts on the latest view that it has been told of, even if an older one arrives later.")
            .from("handout, \"Views\"")
            .asks("What does {p} compare when the reply to a ping arrives?");
    PrimaryLaws check = new PrimaryLaws(law);
    return law.answers(DepositArgs.class, check::checkStaleViewIgnored);
  }

  private void checkStaleViewIgnored(Moment now, DepositArgs deposit, DepositReply reply) {
    if (!reply.ok() || replicated.recordAndCheckSafe(now, deposit)) {
      return;
    }
    KnownViews.Known stale = views.staleInLastReply(now.node()).orElse(null);
    KnownViews.Known latest = views.latest(now.node()).orElse(null);
    if (stale != null
        && latest != null
        && now.follows(latest.since())
        && isPrimaryWithoutBackup(now.node(), stale.view())
        && !isPrimaryWithoutBackup(now.node(), latest.view())) {
      reportStaleView(now, deposit, stale, latest);
    }
  }

  private static boolean isPrimaryWithoutBackup(String server, View view) {
    return view.primary().equals(server) && view.backup().isEmpty();
  }

  private static void reportStaleView(
      Moment now, DepositArgs deposit, KnownViews.Known stale, KnownViews.Known latest) {
    int staleNumber = stale.view().number();
    int latestNumber = latest.view().number();
    Moment ping = stale.since().sent().step("{p} sends a ping");
    ping.breaks(
        headline(
                "%s answered %s's %s without another server's acknowledgement",
                now.node(), now.other(), describeKind(deposit))
            .clause("although it had been told of view %d", latestNumber)
            .sentence("The last reply from the view service had the older view %d", staleNumber),
        latest.since().step("{p} is told of view %d", latestNumber),
        stale
            .since()
            .cause("The reply to that ping brings the older view %d", staleNumber)
            .label("gets an old view")
            .at(".view()"),
        now.step("{p} replies to {other} without another server's acknowledgement"));
  }

  static Law onlyPrimary() {
    Law law =
        Law.of("only-primary", "Only the primary replies to clients and transfers state.")
            .from("handout, \"Views\"")
            .asks("Does {p} check that it is the primary before it replies or transfers state?");
    PrimaryLaws check = new PrimaryLaws(law);
    return law.sends(CopyArgs.class, check::checkSenderIsPrimary)
        .answers(DepositArgs.class, check::checkReplierIsPrimary);
  }

  /** Ignores views after the transfer's own, because a deposed primary may still be retrying it. */
  private void checkSenderIsPrimary(Moment now, CopyArgs transfer) {
    KnownViews.Known latest =
        views.latest(now.node(), known -> known.view().number() <= transfer.view()).orElse(null);
    boolean sendsToItself = now.other().equals(now.node());
    if (latest != null && !latest.view().primary().equals(now.node()) && !sendsToItself) {
      now.step("{p} sends {other} a state transfer")
          .breaks(
              headline(
                      "%s sent %s a state transfer of view %d",
                      now.node(), now.other(), transfer.view())
                  .clause("but had been told that %s", describePrimary(latest.view())),
              latest.learnedStep().label("not the primary"));
    }
  }

  private void checkReplierIsPrimary(Moment now, DepositArgs deposit, DepositReply reply) {
    if (!reply.ok() || replicated.recordAndCheckSafe(now, deposit)) {
      return;
    }
    KnownViews.Known latest =
        views.latest(now.node(), known -> now.follows(known.since())).orElse(null);
    if (latest != null && !latest.view().primary().equals(now.node())) {
      now.cause("{p} answers {other}'s %s", describeKind(deposit))
          .decidedAt(".primary()")
          .breaks(
              headline("%s answered %s's %s", now.node(), now.other(), describeKind(deposit))
                  .clause("but had been told that %s", describePrimary(latest.view())),
              latest.learnedStep().label("not the primary"));
    }
  }

  private static String describePrimary(View view) {
    return "%s was the primary of view %d"
        .formatted(view.primary().isEmpty() ? "nobody" : view.primary(), view.number());
  }

  static String describeKind(DepositArgs deposit) {
    return deposit.amount() == 0 ? "read (a deposit of 0)" : "deposit";
  }
}
