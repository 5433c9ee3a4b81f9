package paxoslab.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import paxoslab.host.PeerSource;
import paxoslab.solution.Solution;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Note;

class NodePausesTest {
  private static final long SECOND = 1_000_000;

  /** start(0, _) sleeps for 100 ms, and start(1, _) calls peer 1. Each logs its time in seconds. */
  private static final Solution PEER =
      PeerSource.peer(
          """
          public void start(int seq, Object value) {
            env.spawn(() -> {
              if (seq == 0) {
                env.sleep(Duration.ofMillis(100));
                env.log("wakes at %d", env.now().toSeconds());
              } else {
                boolean replied = ask(1, 1).await().isPresent();
                env.log("%s at %d", replied ? "reply" : "timeout", env.now().toSeconds());
              }
            });
          }
          public PrepareReply prepare(PrepareArgs args) {
            env.log("handles at %d", env.now().toSeconds());
            return super.prepare(args);
          }
          """);

  @Test
  void timersAndRequestsWaitWhileTheClockRuns() {
    try (Rig rig = new Rig(2, PEER, 1)) {
      rig.start(1, 0, "x").world().pause(1, 2 * SECOND);
      rig.start(0, 1, "x").run(Duration.ofSeconds(3));

      assertThat(rig.logs(0)).containsExactly("timeout at 0");
      assertThat(rig.logs(1)).containsExactlyInAnyOrder("handles at 2", "wakes at 2");
      assertThat(rig.events(Note.class))
          .extracting(Note::peer, Note::t)
          .containsExactly(tuple(1, 0L), tuple(1, 2 * SECOND));
    }
  }

  @Test
  void pausedCallerGetsEitherTheReplyOrTheTimeout() {
    for (long seed = 1; seed <= 6; seed++) {
      try (Rig rig = new Rig(2, PEER, seed)) {
        rig.start(0, 1, "x").world().pause(0, 2 * SECOND);
        rig.run(Duration.ofSeconds(3));

        boolean repliesLag = !rig.choices().isEmpty();
        assertThat(rig.logs(0)).containsExactly(repliesLag ? "timeout at 2" : "reply at 2");
        assertThat(rig.events(TraceEvent.Timeout.class)).hasSize(repliesLag ? 1 : 0);
      }
    }
  }

  @Test
  void crashEndsAPause() {
    try (Rig rig = new Rig(2, PEER, 1)) {
      rig.start(1, 0, "x").world().pause(1, 2 * SECOND);
      rig.run(Duration.ofMillis(200)).world().crash(1, 0);
      rig.world().restart(1);
      rig.start(0, 1, "x").run(Duration.ofSeconds(3));

      assertThat(rig.logs()).containsExactly("handles at 0", "reply at 0");
      assertThat(rig.events(Note.class)).hasSize(1);
    }
  }
}
