package backup;

import static java.util.Objects.requireNonNull;
import static paxoslab.lab.ViolationMessage.headline;

import backup.api.PingArgs;
import backup.api.View;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;

/**
 * Explains a stalled run of the primary-backup lab by a view change that should have happened and
 * didn't. This invariant never fails a run by itself.
 *
 * <p>During the run, it records the view service's replies to pings. If the run stalls, {@link
 * #explainStall} looks for the reason in the last view, and reports for example "v0 keeps b0 as the
 * primary of view 2, although it last answered a ping from that server 9000 ms ago."
 *
 * <p>A view may change only after its primary has reported in a ping that it is <i>ready</i> for
 * that view. A server is <i>idle</i> if it pings but has no role.
 *
 * <p>A {@link Moment} is one event at one node, which its texts call {@code {p}}. {@code breaks}
 * reports it as a violation. {@code at(...)} helps the report find the student's line.
 */
final class StuckViewDiagnosis {
  /** Milliseconds without a ping after which the handout considers a server dead. */
  private static final int PING_TIMEOUT_MILLIS = 2_000;

  /** Milliseconds until a view change is overdue: twice the handout's timeout. */
  private static final int OVERDUE_MILLIS = 2 * PING_TIMEOUT_MILLIS;

  /** Milliseconds after which an idle server should be the backup. */
  private static final int MAX_IDLE_MILLIS = 2_000;

  /** The view in the latest reply to a ping. In a view, "" means that no server has that role. */
  private View view = new View(0, "", "");

  /** The view that the view service announced before the current one. */
  private View previousView = view;

  /** The first reply with the current view. */
  private @Nullable Moment firstAnnounced;

  /** The latest reply with the current view. */
  private @Nullable Moment lastAnnounced;

  /** When the primary sent the first answered ping in which it is ready for the current view. */
  private @Nullable Moment readyPing;

  /** By server: the view service's latest reply to one of its pings. */
  private final Map<String, Moment> lastPingReplies = new HashMap<>();

  /** When the primary sent its latest ping that was answered with the current view. */
  private @Nullable Moment lastPrimaryPing;

  /** The first reply to an idle server after the primary was ready, if the view has no backup. */
  private @Nullable Moment firstIdleReply;

  /**
   * If the current view removed the backup before its ping timeout, the last reply to that server
   * before the removal. Otherwise null.
   */
  private @Nullable Moment earlyRemovedBackupReply;

  /** The reply since which no reply has named a primary; null if the latest one names a primary. */
  private @Nullable Moment noPrimarySince;

  private StuckViewDiagnosis() {}

  static Law law() {
    StuckViewDiagnosis check = new StuckViewDiagnosis();
    return Law.of(
            "view-ends",
            "The first server that pings becomes the primary. A primary reports that it is ready for its view. After that, the view service starts a new view if the primary or the backup stops pinging, or if there is no backup and a server is idle.")
        .notAboutSafety()
        .from("handout, \"Views\"")
        .asks(
            "What must happen before {p} puts the view's number into its pings, and which server must do that?")
        .answers(
            PingArgs.class, (now, ping, reply) -> check.recordPingReply(now, ping, reply.view()))
        .stalls(_ -> check.explainStall());
  }

  private void recordPingReply(Moment now, PingArgs ping, View announced) {
    if (!announced.equals(view)) {
      recordNewView(now, announced);
    }
    lastAnnounced = now;
    if (!announced.primary().isEmpty()) {
      noPrimarySince = null;
    } else if (noPrimarySince == null) {
      noPrimarySince = now;
    }
    lastPingReplies.put(ping.server(), now);
    if (ping.server().equals(view.primary())) {
      if (readyPing == null && ping.ready() == view.number()) {
        readyPing = now.sent();
      }
      lastPrimaryPing = now.sent();
    } else if (readyPing != null
        && firstIdleReply == null
        && view.backup().isEmpty()
        && ping.server().equals(now.other())) {
      // The ready primary lacks a backup, and another server has pinged under its own name.
      firstIdleReply = now;
    }
  }

  private void recordNewView(Moment now, View announced) {
    previousView = view;
    view = announced;
    firstAnnounced = now;
    readyPing = null;
    lastPrimaryPing = null;
    firstIdleReply = null;
    Moment backupReply = lastPingReplies.get(previousView.backup());
    boolean onlyPrimaryLeft =
        view.primary().equals(previousView.primary()) && view.backup().isEmpty();
    boolean removedEarly =
        onlyPrimaryLeft
            && backupReply != null
            && now.millisSince(backupReply) < PING_TIMEOUT_MILLIS;
    earlyRemovedBackupReply = removedEarly ? backupReply : null;
  }

  private void explainStall() {
    if (noPrimarySince != null
        && lastAnnounced != null
        && lastAnnounced.millisSince(noPrimarySince) > OVERDUE_MILLIS) {
      reportNoPrimary(noPrimarySince, lastAnnounced);
      return;
    }
    if (firstAnnounced == null || lastAnnounced == null) {
      return;
    }
    if (earlyRemovedBackupReply != null
        && lastAnnounced.millisSince(firstAnnounced) <= MAX_IDLE_MILLIS) {
      // There has hardly been time to get a new backup, so the removal is to blame.
      reportEarlyRemoval(firstAnnounced, earlyRemovedBackupReply);
    } else if (readyPing == null) {
      explainUnreadyPrimary(firstAnnounced, lastAnnounced);
    } else if (firstIdleReply != null) {
      explainMissingBackup(firstAnnounced, readyPing, firstIdleReply);
    } else {
      explainDeadServer(lastAnnounced);
    }
  }

  /**
   * Blames the primary if both servers stayed alive long enough for it to become ready. Otherwise,
   * if one has fallen silent, asks why the view was started.
   */
  private void explainUnreadyPrimary(Moment viewStart, Moment now) {
    if (lastPrimaryPing != null
        && lastPrimaryPing.millisSince(viewStart) > OVERDUE_MILLIS
        && !isSilent(view.backup(), lastPrimaryPing)) {
      reportReadyOverdue(viewStart, lastPrimaryPing);
    } else if (isSilent(view.primary(), now) || isSilent(view.backup(), now)) {
      reportNeverReady(viewStart, now);
    }
  }

  /**
   * Blames the view service if the idle server and the primary both kept pinging for long enough.
   */
  private void explainMissingBackup(Moment viewStart, Moment readyReport, Moment firstReply) {
    Moment lastReply = lastReplyTo(firstReply.other());
    if (lastReply.millisSince(firstReply) > MAX_IDLE_MILLIS
        && lastReplyTo(view.primary()).millisSince(firstReply) > MAX_IDLE_MILLIS) {
      reportIdleServer(viewStart, readyReport, firstReply, lastReply);
    }
  }

  /** Blames the view service if exactly one of the view's two servers has stopped pinging. */
  private void explainDeadServer(Moment now) {
    boolean primaryIsSilent = isSilent(view.primary(), now);
    boolean backupIsSilent = isSilent(view.backup(), now);
    if (primaryIsSilent == backupIsSilent || view.backup().isEmpty()) {
      return;
    }
    if (primaryIsSilent) {
      reportDeadServerKept(now, "primary", lastReplyTo(view.primary()));
    } else {
      reportDeadServerKept(now, "backup", lastReplyTo(view.backup()));
    }
  }

  /** Whether a server has pinged before, but not for so long that a view change is overdue. */
  private boolean isSilent(String server, Moment now) {
    return lastPingReplies.containsKey(server)
        && now.millisSince(lastReplyTo(server)) > OVERDUE_MILLIS;
  }

  private Moment lastReplyTo(String server) {
    return requireNonNull(lastPingReplies.get(server));
  }

  private void reportReadyOverdue(Moment viewStart, Moment ping) {
    long waited = ping.millisSince(viewStart);
    ping.step("%d ms later, {p} still does not report that it is ready", waited)
        .breaks(
            "%s has gone %d ms without reporting that it is ready for view %d, so the view must not change."
                .formatted(view.primary(), waited, view.number()),
            viewStart.step("{p} announces view %d", view.number()));
  }

  private void reportDeadServerKept(Moment now, String role, Moment lastReply) {
    now.step("{p} still keeps view %d", view.number())
        .asks("What should {p} do when the primary or the backup stops pinging?")
        .breaks(
            headline(
                    "%s keeps %s as the %s of view %d",
                    now.node(), lastReply.other(), role, view.number())
                .clause(
                    "although it last answered a ping from that server %d ms ago",
                    now.millisSince(lastReply)),
            lastReply.step("{p} answers a ping from {other} for the last time"));
  }

  private static void reportNoPrimary(Moment first, Moment last) {
    last.step("%d ms later, {p} still names no primary", last.millisSince(first))
        .label("still no primary")
        .asks("When does {p} start a view, and which server does it make the primary?")
        .breaks(
            "{p} named no primary in its replies to pings for %d ms."
                .formatted(last.millisSince(first)),
            first.step("{p} answers a ping from {other} without a primary").label("no primary"));
  }

  private void reportEarlyRemoval(Moment viewStart, Moment lastReply) {
    viewStart
        .step("{p} announces view %d, without a backup", view.number())
        .asks("When does {p} consider a server dead, and how long had the backup been silent?")
        .breaks(
            headline("%s removed the backup %s", viewStart.node(), previousView.backup())
                .clause(
                    "although it had answered a ping from %s only %d ms earlier",
                    previousView.backup(), viewStart.millisSince(lastReply))
                .sentence(
                    "It announced %s after %s",
                    ViewNumberLaw.describe(view), ViewNumberLaw.describe(previousView)),
            lastReply.step("{p} answers a ping from the backup %s", previousView.backup()));
  }

  /**
   * Reports a view that lost a server before its primary was ready. The view service is right to
   * keep it, so the report asks why it was started.
   */
  private void reportNeverReady(Moment viewStart, Moment now) {
    String silent = isSilent(view.primary(), now) ? view.primary() : view.backup();
    Moment lastReply = lastReplyTo(silent);
    String viewChange =
        previousView.number() == 0
            ? ""
            : "%s announced %s after %s"
                .formatted(
                    now.node(), ViewNumberLaw.describe(view), ViewNumberLaw.describe(previousView));
    now.step("{p} still keeps view %d", view.number())
        .asks("Why did {p} start this view, and when does its primary report that it is ready?")
        .breaks(
            headline(
                    "%s hasn't heard that %s is ready for view %d",
                    now.node(), view.primary(), view.number())
                .detail(
                    "the view must not change, although %s last answered a ping from %s %d ms ago",
                    now.node(), silent, now.millisSince(lastReply))
                .sentence("%s", viewChange),
            viewStart.step("{p} announces view %d", view.number()),
            lastReply.step("{p} answers a ping from {other} for the last time"));
  }

  private void reportIdleServer(
      Moment viewStart, Moment readyReport, Moment firstReply, Moment lastReply) {
    long waited = lastReply.millisSince(firstReply);
    lastReply
        .step("%d ms later, %s still has no backup", waited, view.primary())
        .label("still no backup")
        .asks("When does {p} consider the primary ready, and how does it then find an idle server?")
        .breaks(
            headline("{p} gave %s no backup", view.primary())
                .clause("although %s was idle", firstReply.other())
                .detail(
                    "%s had reported that it was ready for view %d, and {p} answered two pings from %s, %d ms apart, with that view",
                    view.primary(), view.number(), firstReply.other(), waited),
            viewStart
                .step("{p} announces view %d: %s is the primary", view.number(), view.primary())
                .label("no backup yet"),
            readyReport
                .step("{p} reports that it is ready for view %d", view.number())
                .label("is ready"),
            firstReply
                .cause("{other} is idle, but {p} doesn't make it the backup")
                .label("leaves {other} idle")
                .at(".backup()"));
  }
}
