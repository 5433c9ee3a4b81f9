package backup;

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
 * Detects a server that pings too rarely, so that the view service considers it dead. This only
 * explains why clients wait for a dead primary, and never fails a run by itself.
 */
final class PingLaws {
  private static final Duration SILENCE = Duration.ofSeconds(2);

  /** A server should send eight pings in that time; fewer than this many may all be lost. */
  private static final int ENOUGH = 6;

  /** A view that removed the backup of the previous one. */
  private record Removal(String backup, View view, Moment begun) {}

  private final Map<String, List<Moment>> pings = new HashMap<>();

  /** Null unless the latest view is such a view. */
  private @Nullable Removal removal;

  private PingLaws() {}

  static Law steadyPings() {
    PingLaws all = new PingLaws();
    Law law =
        Law.of(
                "steady-pings",
                "A server pings four times a second, even if its pings get no reply.")
            .from("handout, \"What you write\"")
            .asks(
                "What determines the time between two pings of {p}, even if the first gets no reply?")
            .sends(
                PingArgs.class,
                (now, ping) ->
                    all.pings.computeIfAbsent(now.node(), any -> new ArrayList<>()).add(now));
    return BackupLaws.begins(law, (now, view, last) -> all.begins(now, view, last.view()))
        .stalls(all::stalled);
  }

  private void begins(Moment now, View view, View last) {
    boolean removes = view.backup().isEmpty() && view.primary().equals(last.primary());
    removal = removes ? new Removal(last.backup(), view, now) : null;
  }

  private void stalled(Moment end) {
    if (removal == null || !before(end, removal.view().primary()).isEmpty()) {
      return;
    }
    Moment begun = removal.begun();
    List<Moment> sent = before(begun, removal.backup());
    if (!sent.isEmpty()
        && sent.size() < ENOUGH
        && !sent.get(0).isDown()
        && begun.time().compareTo(SILENCE) >= 0) {
      sent.get(sent.size() - 1)
          .breaks(
              "%s sent only %d of its 8 pings in 2 s, and %s began view %d without a backup. The primary %s has sent no ping for 2 s."
                  .formatted(
                      removal.backup(),
                      sent.size(),
                      begun.node(),
                      removal.view().number(),
                      removal.view().primary()),
              begun);
    }
  }

  /** The pings that a server sent in the two seconds before a moment. */
  private List<Moment> before(Moment end, String server) {
    return pings.getOrDefault(server, List.of()).stream()
        .filter(end::follows)
        .filter(ping -> end.time().minus(ping.time()).compareTo(SILENCE) < 0)
        .toList();
  }
}
