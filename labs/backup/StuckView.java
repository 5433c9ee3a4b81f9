package backup;

import static java.util.Objects.requireNonNull;

import backup.api.PingArgs;
import backup.api.View;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;

/** Attributes a stalled run to a view change that should have happened and didn't. */
final class StuckView {
  /** Milliseconds without a ping after which the handout considers a server dead. */
  private static final int SILENCE = 2_000;

  /** Milliseconds until a view change is overdue: twice the handout's timeout. */
  private static final int OVERDUE = 2 * SILENCE;

  /** Milliseconds after which an idle server should be the backup. */
  private static final int IDLE = 2_000;

  private View view = new View(0, "", "");

  /** The view that the view service announced before the current one. */
  private View before = view;

  /** When the view service first and last announced the current view. */
  private @Nullable Moment begun;

  private @Nullable Moment lastAnnounced;

  /** The first answered ping in which the primary is ready for that view. */
  private @Nullable Moment ready;

  private final Map<String, Moment> heard = new HashMap<>();

  /** The primary's latest ping in this view, if it knew the view by then. */
  private @Nullable Moment unready;

  /** The first ping of an idle server since the primary of this view is ready. */
  private @Nullable Moment idle;

  /** The former backup's last ping before this view, if the view removed it too soon after. */
  private @Nullable Moment removed;

  /** The first of the latest replies to pings that all name no primary. */
  private @Nullable Moment vacant;

  private StuckView() {}

  static Law law() {
    StuckView all = new StuckView();
    return Law.of(
            "view-ends",
            "The first server that pings becomes the primary. A primary reports that it is ready for its view. After that, the view service starts a new view if the primary or the backup stops pinging, or if there is no backup and a server is idle.")
        .from("handout, \"Views\"")
        .asks(
            "What must happen before {p} puts the view's number into its pings, and which server must do that?")
        .answers(PingArgs.class, (now, ping, answer) -> all.pinged(now, ping, answer.view()))
        .stalls(end -> all.stalled());
  }

  private void pinged(Moment now, PingArgs ping, View answer) {
    if (!answer.equals(view)) {
      before = view;
      view = answer;
      begun = now;
      ready = null;
      unready = null;
      idle = null;
      Moment last = heard.get(before.backup());
      boolean alone = view.primary().equals(before.primary()) && view.backup().isEmpty();
      removed = alone && last != null && now.millisSince(last) < SILENCE ? last : null;
    }
    lastAnnounced = now;
    if (!answer.primary().isEmpty()) {
      vacant = null;
    } else if (vacant == null) {
      vacant = now;
    }
    heard.put(ping.server(), now);
    if (ping.server().equals(view.primary())) {
      if (ready == null && ping.ready() == view.number()) {
        ready = now.sent();
      }
      unready = now.sent();
    } else if (ready != null
        && idle == null
        && view.backup().isEmpty()
        && ping.server().equals(now.other())) {
      idle = now;
    }
  }

  private void stalled() {
    if (vacant != null && lastAnnounced != null && lastAnnounced.millisSince(vacant) > OVERDUE) {
      lacksPrimary(vacant, lastAnnounced);
    } else if (begun == null || lastAnnounced == null) {
      return;
    } else if (removed != null && lastAnnounced.millisSince(begun) <= IDLE) {
      removedEarly(begun, removed);
    } else if (ready == null) {
      if (unready != null
          && unready.millisSince(begun) > OVERDUE
          && !isSilent(view.backup(), unready)) {
        unready
            .step(
                "%d ms later, {p} still does not report that it is ready",
                unready.millisSince(begun))
            .breaks(
                "%s has gone %d ms without reporting that it is ready for view %d, so the view must not change."
                    .formatted(view.primary(), unready.millisSince(begun), view.number()),
                begun.step("{p} announces view %d", view.number()));
      } else if (isSilent(view.primary(), lastAnnounced)
          || isSilent(view.backup(), lastAnnounced)) {
        neverReady(begun, lastAnnounced);
      }
    } else if (idle != null) {
      lacksBackup(begun, ready, idle);
    } else if (isSilent(view.primary(), lastAnnounced) != isSilent(view.backup(), lastAnnounced)
        && !view.backup().isEmpty()) {
      boolean primary = isSilent(view.primary(), lastAnnounced);
      Moment last = requireNonNull(heard.get(primary ? view.primary() : view.backup()));
      lastAnnounced
          .step("{p} still keeps view %d", view.number())
          .asks("What should {p} do when the primary or the backup stops pinging?")
          .breaks(
              "%s keeps %s as the %s of view %d, although it last answered a ping from that server %d ms ago."
                  .formatted(
                      lastAnnounced.node(),
                      last.other(),
                      primary ? "primary" : "backup",
                      view.number(),
                      lastAnnounced.millisSince(last)),
              last.step("{p} answers a ping from {other} for the last time"));
    }
  }

  private static void lacksPrimary(Moment first, Moment last) {
    last.step("%d ms later, {p} still names no primary", last.millisSince(first))
        .label("still no primary")
        .asks("When does {p} start a view, and which server does it make the primary?")
        .breaks(
            "{p} named no primary in its replies to pings for %d ms."
                .formatted(last.millisSince(first)),
            first.step("{p} answers a ping from {other} without a primary").label("no primary"));
  }

  /** The primary has hardly had time to get a new backup, so it is not to blame. */
  private void removedEarly(Moment began, Moment last) {
    began
        .step("{p} announces view %d, without a backup", view.number())
        .asks("When does {p} consider a server dead, and how long had the backup been silent?")
        .breaks(
            "%s removed the backup %s, although it had answered a ping from %s only %d ms earlier. It announced %s after %s."
                .formatted(
                    began.node(),
                    before.backup(),
                    before.backup(),
                    began.millisSince(last),
                    ViewNumbers.words(view),
                    ViewNumbers.words(before)),
            last.step("{p} answers a ping from the backup %s", before.backup()));
  }

  /** The view service is right to keep such a view, so the question is how it came about. */
  private void neverReady(Moment began, Moment now) {
    String silent = isSilent(view.primary(), now) ? view.primary() : view.backup();
    Moment last = requireNonNull(heard.get(silent));
    now.step("{p} still keeps view %d", view.number())
        .asks("Why did {p} start this view, and when does its primary report that it is ready?")
        .breaks(
            "%s hasn't heard that %s is ready for view %d: the view must not change, although %s last answered a ping from %s %d ms ago.%s"
                .formatted(
                    now.node(),
                    view.primary(),
                    view.number(),
                    now.node(),
                    silent,
                    now.millisSince(last),
                    before.number() == 0
                        ? ""
                        : " %s announced %s after %s."
                            .formatted(
                                now.node(), ViewNumbers.words(view), ViewNumbers.words(before))),
            began.step("{p} announces view %d", view.number()),
            last.step("{p} answers a ping from {other} for the last time"));
  }

  private void lacksBackup(Moment began, Moment reported, Moment first) {
    Moment last = requireNonNull(heard.get(first.other()));
    long waited = last.millisSince(first);
    if (waited > IDLE && requireNonNull(heard.get(view.primary())).millisSince(first) > IDLE) {
      last.step("%d ms later, %s still has no backup", waited, view.primary())
          .label("still no backup")
          .asks(
              "When does {p} consider the primary ready, and how does it then find an idle server?")
          .breaks(
              "{p} gave %s no backup, although %s was idle: %1$s had reported that it was ready for view %4$d, and {p} answered two pings from %2$s, %3$d ms apart, with that view."
                  .formatted(view.primary(), first.other(), waited, view.number()),
              began
                  .step("{p} announces view %d: %s is the primary", view.number(), view.primary())
                  .label("no backup yet"),
              reported
                  .step("{p} reports that it is ready for view %d", view.number())
                  .label("is ready"),
              first
                  .cause("{other} is idle, but {p} doesn't make it the backup")
                  .label("leaves {other} idle")
                  .at(".backup()"));
    }
  }

  private boolean isSilent(String server, Moment now) {
    return heard.containsKey(server) && now.millisSince(heard.get(server)) > OVERDUE;
  }
}
