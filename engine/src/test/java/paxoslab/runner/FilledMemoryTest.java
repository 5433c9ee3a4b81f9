package paxoslab.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import paxoslab.host.CarrierPool;
import paxoslab.host.HostFactory;
import paxoslab.host.PeerSource;
import paxoslab.host.local.LocalHosts;
import paxoslab.rules.Cause;
import paxoslab.rules.Severity;
import paxoslab.solution.Solution;
import paxoslab.trace.Finding;

/** The memory limit holds, and is the same for every test. */
@Isolated("fills the heap")
@Tag("slow")
class FilledMemoryTest {
  private static final String FILLS =
      """
      List<byte[]> kept = new ArrayList<>();
      public void start(int seq, Object value) {
        while (seq == 0) {
          kept.add(new byte[1_000_000]); // here
        }
      }
      """;

  @Test
  void taskThatSleepsBetweenAllocationsIsStoppedAtTheStatedLimit() {
    String code =
        """
        List<long[]> kept = new ArrayList<>();
        public void start(int seq, Object value) {
          super.start(seq, value);
          env.spawn(() -> {
            while (true) { kept.add(new long[1_000_000]); env.sleep(Duration.ofMillis(1)); } // here
          });
        }
        """;
    try (CarrierPool pool = new CarrierPool()) {
      Finding full = play(new LessonRunner(PeerSource.peer(code), pool)).failure().orElseThrow();

      assertThat(full.cause()).isEqualTo(Cause.MEMORY_FILLED);
      assertThat(full.text()).contains(" 500 MB");
      assertThat(full.where()).asString().endsWith(PeerSource.here(code));
    }
  }

  @Tag("ci")
  @Test
  void testsThatFilledTheMemoryLeaveLaterOnesTheirWholeLimit() {
    Solution large =
        PeerSource.peer(
            """
            List<byte[]> kept = new ArrayList<>();
            public void start(int seq, Object value) {
              super.start(seq, value);
              env.spawn(() -> {
                while (kept.size() < 300_000) {
                  for (int i = 0; i < 1_000; i++) kept.add(new byte[1_000]);
                  env.sleep(Duration.ofMillis(1));
                }
              });
            }
            """);
    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner = new LessonRunner(PeerSource.peer(FILLS), pool);
      for (int test = 0; test < 6; test++) {
        assertThat(play(runner).failure().orElseThrow().where())
            .asString()
            .endsWith(PeerSource.here(FILLS));
      }

      // This peer decides nothing, so the run lasts until the test stops waiting.
      assertThat(play(new LessonRunner(large, pool)).failure().map(Finding::severity))
          .contains(Severity.BOUND);
    }
  }

  @Test
  void simulatorOutOfMemoryFailsOnlyTheCurrentTest() {
    Solution peers = PeerSource.peer(FILLS);
    List<OutOfMemoryError> full = new ArrayList<>(List.of(new OutOfMemoryError("as if")));
    HostFactory hosts =
        (stage, cast, seeds, copy) -> {
          if (!full.isEmpty()) {
            throw full.remove(0);
          }
          return new LocalHosts(peers).hosts(stage, cast, seeds, copy);
        };
    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner = new LessonRunner(peers, pool, hosts);

      Finding first = play(runner).failure().orElseThrow();
      assertThat(first.cause()).isEqualTo(Cause.MEMORY_FILLED);
      assertThat(first.where()).isNull();

      assertThat(play(runner).failure().orElseThrow().where())
          .asString()
          .endsWith(PeerSource.here(FILLS));
    }
  }

  private static SeedRun play(LessonRunner runner) {
    List<SeedRun> runs = runner.run(OneStart.LESSON, RunOptions.defaults()).runs();
    assertThat(runs).hasSize(1);
    return runs.getFirst();
  }
}
