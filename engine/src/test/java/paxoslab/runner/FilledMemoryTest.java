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
import paxoslab.solution.Solution;
import paxoslab.trace.Finding;

/** Peers that fill the memory in one lesson after another don't take minutes. */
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

  @Tag("ci")
  @Test
  void afterFiveLessonsTheOthersAreNotPlayed() {
    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner = new LessonRunner(PeerSource.peer(FILLS), pool);
      for (int lesson = 0; lesson < 5; lesson++) {
        Finding full = play(runner).failure().orElseThrow();
        assertThat(full.text()).startsWith("the run takes up more than");
        assertThat(full.where()).endsWith(PeerSource.here(FILLS));
      }

      LessonResult skipped = runner.run(OneStart.LESSON, RunOptions.defaults());
      SeedRun unplayed = skipped.runs().get(0);

      assertThat(skipped.wasSkipped()).isTrue();
      assertThat(unplayed.events()).isZero();
      assertThat(unplayed.failure().orElseThrow().text()).startsWith("not run:");
    }
  }

  @Test
  void lessonForWhichTheLabHasNoMemoryCostsNoOtherLesson() {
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
      assertThat(first.cause()).isEqualTo(Cause.MEMORY_FILLED.id());
      assertThat(first.where()).isNull();

      assertThat(play(runner).failure().orElseThrow().where()).endsWith(PeerSource.here(FILLS));
    }
  }

  private static SeedRun play(LessonRunner runner) {
    List<SeedRun> runs = runner.run(OneStart.LESSON, RunOptions.defaults()).runs();
    assertThat(runs).hasSize(1);
    return runs.get(0);
  }
}
