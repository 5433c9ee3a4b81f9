package paxoslab.runner;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import paxoslab.host.CarrierPool;
import paxoslab.host.PeerSource;
import paxoslab.rules.HostRules;
import paxoslab.trace.Finding;

/** A peer that spawns thousands of waiting tasks is stopped early, and once. */
@Tag("slow")
class ManyTasksTest {
  @Test
  void thousandsOfTasksEndATestAtItsFirstSeed() {
    String code =
        """
        public void start(int seq, Object value) {
          for (int i = 0; i < 4_000; i++) {
            env.spawn(() -> env.await(new CompletableFuture<>()));
          }
        }
        """;
    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner = new LessonRunner(PeerSource.peer(code), pool);
      LessonResult result = runner.run(OneStart.LESSON, new RunOptions(3, null, false));

      assertThat(result.runs()).hasSize(1);
      assertThat(result.firstFailure().flatMap(SeedRun::failure).orElseThrow().ruleId())
          .isEqualTo(HostRules.TASK_LEAK.id());
      assertThat(new FailureShortener().shorten(runner, result).shortest()).isNull();
    }
  }

  private static Finding failure(String code) {
    try (CarrierPool pool = new CarrierPool()) {
      return new LessonRunner(PeerSource.peer(code), pool)
          .run(OneStart.LESSON, 1)
          .failure()
          .orElseThrow();
    }
  }

  @Tag("nightly")
  @Test
  void floodingSenderIsBlamedForPiledUpHandlers() {
    Finding full =
        failure(
            """
            public void start(int seq, Object value) {
              for (int i = 0; i < 12_000; i++) env.call(peers.get(1), new PrepareArgs(0, 0));
              super.start(seq, value);
            }
            public PrepareReply prepare(PrepareArgs args) {
              max = 0;
              env.sleep(Duration.ofMillis(2));
              return super.prepare(args);
            }
            """);

    assertThat(full.ruleId()).isEqualTo(HostRules.TASK_LEAK.id());
    assertThat(full.peer()).isZero();
    assertThat(full.where()).asString().endsWith("PaxosPeer.java:4");
    assertThat(full.evidence()).as("a request and its arrival").hasSize(2);
  }

  @Tag("ci")
  @Test
  void peerThatOnlyReachesTheLimitIsNotBlamedForAnotherPeersTasks() {
    Finding full =
        failure(
            """
            public void start(int seq, Object value) {
              for (int i = 0; i < 1_800; i++) env.spawn(() -> env.sleep(Duration.ofDays(1)));
              ask(1, 0);
            }
            public PrepareReply prepare(PrepareArgs args) {
              for (int i = 0; i < 900; i++) env.spawn(() -> env.sleep(Duration.ofDays(1)));
              return super.prepare(args);
            }
            """);

    assertThat(full.ruleId()).isEqualTo(HostRules.TASK_LEAK.id());
    assertThat(full.peer()).isZero();
    assertThat(full.where()).asString().endsWith("PaxosPeer.java:4");
  }
}
