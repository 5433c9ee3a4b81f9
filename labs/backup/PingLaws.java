package backup;

import backup.api.PingArgs;
import backup.api.ViewArgs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;

/** Detects a server that pings too rarely, so that the view service considers it dead. */
final class PingLaws {
  private static final Duration SILENCE = Duration.ofSeconds(2);

  /** A server should send eight pings in that time; fewer than this many may all be lost. */
  private static final int ENOUGH = 6;

  private PingLaws() {}

  /** Only explains why clients wait for a dead primary, and never fails a run by itself. */
  static Law steadyPings() {
    Map<String, List<Moment>> pings = new HashMap<>();
    Map<String, Moment> dropped = new HashMap<>();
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
                    pings.computeIfAbsent(now.node(), any -> new ArrayList<>()).add(now));
    return BackupLaws.begins(
            law,
            (now, view, last) -> {
              dropped.clear();
              if (view.backup().isEmpty() && view.primary().equals(last.view().primary())) {
                dropped.put(last.view().backup(), now);
              }
            })
        .answers(
            ViewArgs.class,
            (now, asked, answer) -> {
              if (since(pings, answer.view().primary(), now).isEmpty()) {
                dropped.forEach(
                    (server, begun) -> {
                      List<Moment> sent = since(pings, server, begun);
                      if (!sent.isEmpty()
                          && sent.size() < ENOUGH
                          && !sent.get(0).isDown()
                          && begun.time().compareTo(SILENCE) >= 0) {
                        sent.get(sent.size() - 1)
                            .explains(
                                now,
                                "%s sent only %d of its 8 pings in 2 s, and %s began view %d without a backup. The primary %s has sent no ping for 2 s."
                                    .formatted(
                                        server,
                                        sent.size(),
                                        now.node(),
                                        answer.view().number(),
                                        answer.view().primary()),
                                begun);
                      }
                    });
              }
            });
  }

  /** The pings that a server sent in the two seconds before a moment. */
  private static List<Moment> since(Map<String, List<Moment>> pings, String server, Moment end) {
    return pings.getOrDefault(server, List.of()).stream()
        .filter(end::follows)
        .filter(ping -> end.time().minus(ping.time()).compareTo(SILENCE) < 0)
        .toList();
  }
}
