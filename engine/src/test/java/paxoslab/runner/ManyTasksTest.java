package paxoslab.runner;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import paxoslab.host.CarrierPool;
import paxoslab.host.PeerSource;
import paxoslab.rules.HostRules;
import paxoslab.trace.Finding;

/** Each waiting task costs a thread, so a peer that spawns thousands is stopped early, and once. */
@Tag("slow")
class ManyTasksTest {
  private static final int MOST_AT_FIRST = 2_100;

  @Test
  @DisabledOnOs(value = OS.MAC, disabledReason = "a small Mac allows only 2,048 threads")
  void thousandsOfTasksEndATestAtItsFirstSeed() {
    String code =
        """
        public void start(int seq, Object value) {
          for (int i = 0; i < 4_000; i++) {
            env.spawn(() -> env.await(new CompletableFuture<>()));
          }
        }
        """;
    try (CarrierPool pool = platformThreads()) {
      LessonRunner runner = new LessonRunner(PeerSource.peer(code), pool);
      LessonResult result = runner.run(OneStart.LESSON, new RunOptions(3, null, false));

      assertThat(result.runs()).hasSize(1);
      assertThat(result.firstFailure().flatMap(SeedRun::failure).orElseThrow().rule())
          .isEqualTo(HostRules.TASK_LEAK.id());
      assertThat(new FailureShortener().shorten(runner, result).shortest()).isNull();
      assertThat(pool.live()).isBetween(1_000, MOST_AT_FIRST);
    }
  }

  @Test
  void tasksBelowTheLimitMayWaitAndTheirThreadsAreReleasedLater() {
    String code =
        """
        public void start(int seq, Object value) {
          for (int i = 0; i < 500; i++) {
            env.spawn(() -> env.await(new CompletableFuture<>()));
          }
        }
        """;
    try (CarrierPool pool = platformThreads()) {
      LessonRunner runner = new LessonRunner(PeerSource.peer(code), pool);

      assertThat(runner.run(OneStart.LESSON, 1).failure().orElseThrow().rule())
          .isNotEqualTo(HostRules.TASK_LEAK.id());
      assertThat(pool.idle()).isGreaterThanOrEqualTo(500);

      LessonRunner modest = new LessonRunner(PeerSource.peer(""), pool);
      modest.run(OneStart.LESSON, 1);
      modest.run(OneStart.LESSON, 2);
      assertThat(pool.idle()).isLessThan(110);
    }
  }

  /** A pool counts only platform threads, which runs use if they show their output. */
  private static CarrierPool platformThreads() {
    CarrierPool pool = new CarrierPool();
    pool.quiet(false);
    return pool;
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
  @DisabledOnOs(value = OS.MAC, disabledReason = "a small Mac allows only 2,048 threads")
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

    assertThat(full.rule()).isEqualTo(HostRules.TASK_LEAK.id());
    assertThat(full.peer()).isZero();
    assertThat(full.where()).endsWith("PaxosPeer.java:4");
    assertThat(full.evidence()).as("a request and its arrival").hasSize(2);
  }

  @Tag("ci")
  @Test
  @DisabledOnOs(value = OS.MAC, disabledReason = "a small Mac allows only 2,048 threads")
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

    assertThat(full.rule()).isEqualTo(HostRules.TASK_LEAK.id());
    assertThat(full.peer()).isZero();
    assertThat(full.where()).endsWith("PaxosPeer.java:4");
  }
}
