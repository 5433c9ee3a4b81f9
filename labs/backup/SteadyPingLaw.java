package backup;

import static paxoslab.lab.ViolationMessage.headline;

import backup.api.PingArgs;
import backup.api.View;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;

/**
 * Detects a live backup that pings too rarely, so that the view service removes it. If the primary
 * then dies, no server can take over. This invariant only explains a run that has stalled in that
 * way, and never fails a run by itself.
 */
final class SteadyPingLaw {
  /** The time without a ping after which the view service considers a server dead. */
  private static final Duration PING_TIMEOUT = Duration.ofSeconds(2);

  /** A server should send eight pings in that time; fewer than this many may all be lost. */
  private static final int MIN_PINGS = 6;

  /** A view that removed the backup of the previous one. */
  private record Removal(String backup, View view, Moment announcement) {}

  private final Map<String, List<Moment>> pingsByServer = new HashMap<>();

  /** The latest view if it removed the backup, and otherwise null. */
  private @Nullable Removal removal;

  private SteadyPingLaw() {}

  static Law law() {
    SteadyPingLaw check = new SteadyPingLaw();
    Law law =
        Law.of(
                "steady-pings",
                "A server pings four times a second, even if its pings get no reply.")
            .notAboutSafety()
            .from("handout, \"What you write\"")
            .asks(
                "What determines the time between two pings of {p}, even if the first gets no reply?")
            .sends(
                PingArgs.class,
                (now, _) ->
                    check
                        .pingsByServer
                        .computeIfAbsent(now.node(), _ -> new ArrayList<>())
                        .add(now));
    return BackupLaws.onNewView(
            law, (now, view, previous) -> check.recordView(now, view, previous.view()))
        .stalls(check::explainStall);
  }

  private void recordView(Moment now, View view, View previous) {
    boolean removesBackup = view.backup().isEmpty() && view.primary().equals(previous.primary());
    removal = removesBackup ? new Removal(previous.backup(), view, now) : null;
  }

  private void explainStall(Moment end) {
    // A missing backup matters only if the primary has stopped pinging.
    if (removal == null || !recentPings(end, removal.view().primary()).isEmpty()) {
      return;
    }
    Moment announcement = removal.announcement();
    List<Moment> backupPings = recentPings(announcement, removal.backup());
    boolean aliveButRarelyPinging =
        !backupPings.isEmpty()
            && backupPings.size() < MIN_PINGS
            && !backupPings.getFirst().isDown();
    if (aliveButRarelyPinging && announcement.time().compareTo(PING_TIMEOUT) >= 0) {
      backupPings
          .getLast()
          .breaks(
              headline(
                      "%s sent only %d of its 8 pings in 2 s", removal.backup(), backupPings.size())
                  .clause(
                      "and %s began view %d without a backup",
                      announcement.node(), removal.view().number())
                  .sentence("The primary %s has sent no ping for 2 s", removal.view().primary()),
              announcement);
    }
  }

  /** The pings that a server sent in the two seconds before a moment. */
  private List<Moment> recentPings(Moment end, String server) {
    return pingsByServer.getOrDefault(server, List.of()).stream()
        .filter(end::follows)
        .filter(ping -> end.time().minus(ping.time()).compareTo(PING_TIMEOUT) < 0)
        .toList();
  }
}
