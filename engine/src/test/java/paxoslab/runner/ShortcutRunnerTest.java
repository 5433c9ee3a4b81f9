package paxoslab.runner;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import paxoslab.child.ChildHosts;
import paxoslab.child.ChildLimits;
import paxoslab.child.Jail;
import paxoslab.host.CarrierPool;
import paxoslab.host.PeerSource;
import paxoslab.junit.Cluster;
import paxoslab.junit.Lesson;
import paxoslab.junit.Peers;
import paxoslab.junit.Topic;
import paxoslab.rules.HostRules;
import paxoslab.rules.Rules;
import paxoslab.solution.Solution;
import paxoslab.trace.Finding;

/** Shortcuts change no verdict. */
@Tag("slow")
class ShortcutRunnerTest {
  /** Repeats a request as many times as the value says. */
  private static final String REPEATS =
      """
      public void start(int seq, Object value) {
        max = seq;
        env.spawn(() -> {
          for (int i = 0; i < (Integer) value; i++) env.call(peers.get(1), new SeqArgs(me, -1)).await();
        });
      }
      """;

  /** The same without a task: each reply sends the next request, in as many chains as starts. */
  private static final String CHAINS =
      """
      public void start(int seq, Object value) { max = seq; again(); again(); again(); }
      void again() { env.call(peers.get(1), new SeqArgs(me, -1)).thenAccept(reply -> again()); }
      """;

  private static final String SPINS =
      """
      public void start(int seq, Object value) {
        max = seq;
        for (int i = 0; i < (Integer) value; i++) max = seq; // here
      }
      """;

  /** Never decides, and never sends the same request twice. */
  private static final String STALLS =
      """
      public void start(int seq, Object value) {
        max = seq;
        env.spawn(() -> {
          for (int n = 0; ; n += 2) {
            ask(1, n).await();
            env.sleep(Duration.ofMillis(1));
          }
        });
      }
      """;

  private final CarrierPool pool = new CarrierPool();

  @Topic(value = "Shortcuts", stage = 1)
  static class Lessons {
    @Lesson(id = "T00", points = 1)
    void endless(@Peers(2) Cluster cluster) {
      cluster.peer(0).start(0, Integer.MAX_VALUE);
      cluster.run(ofMinutes(1));
    }

    @Lesson(id = "T01", points = 1)
    void manyTimesAndThenQuiet(@Peers(2) Cluster cluster) {
      cluster.peer(0).start(0, 3_000);
      cluster.run(ofSeconds(10));
      cluster.expectNoTaskLeak(0, 1);
    }

    @Lesson(id = "T02", points = 1)
    void fewCalls(@Peers(2) Cluster cluster) {
      cluster.peer(0).start(0, Integer.MAX_VALUE);
      cluster.run(ofSeconds(8));
      cluster.expectRemoteCalls(0, 3_000);
    }

    @Lesson(id = "T03", points = 1, seeds = 1)
    void longLoop(@Peers(2) Cluster cluster) {
      cluster.peer(0).start(0, 1_000_000);
    }

    @Lesson(id = "T04", points = 1, seeds = 6)
    void decides(@Peers(2) Cluster cluster) {
      cluster.peer(0).start(0, "x");
      cluster.awaitDecided(0, 1);
    }

    @Lesson(id = "T05", points = 1)
    void endlessForLong(@Peers(2) Cluster cluster) {
      endless(cluster);
      cluster.run(ofMinutes(10));
    }

    @Lesson(id = "T06", points = 1, noted = "task-leak")
    void onlyNotesALeak(@Peers(2) Cluster cluster) {
      manyTimesAndThenQuiet(cluster);
    }
  }

  private static LessonMethod lesson(int index) {
    return LessonMethod.in(List.of(Lessons.class)).get(index);
  }

  @AfterEach
  void close() {
    pool.close();
  }

  private LessonRunner runner(String code) {
    return new LessonRunner(PeerSource.peer(code), pool);
  }

  private static Finding failure(LessonResult result) {
    return result.firstFailure().flatMap(SeedRun::failure).orElseThrow();
  }

  @Test
  void requestLoopCausesFewEventsButCountsAllItsCalls() {
    LessonRunner runner = runner(REPEATS);
    SeedRun run = runner.runFirst(lesson(0), 1);

    assertThat(run.passed()).isTrue();
    assertThat(run.events()).isLessThan(6_000);
    assertThat(run.remoteCalls()).isBetween(29_900L, 30_200L); // A call takes 2 ms.
    assertThat(runner.replay(lesson(0), run.trace()).trace().events())
        .isEqualTo(run.trace().events());
  }

  @Test
  void overlappingLoopsAreSlowedAlikeInAChild() {
    Solution chains = PeerSource.peer(CHAINS);
    SeedRun here = new LessonRunner(chains, pool).run(lesson(0), 1);

    assertThat(here.events()).isLessThan(10_000);
    assertThat(here.remoteCalls()).isBetween(89_500L, 90_500L);
    try (ChildHosts hosts = new ChildHosts(chains, Jail.best(), ChildLimits.DEFAULT)) {
      assertThat(new LessonRunner(chains, pool, hosts).run(lesson(0), 1).trace().events())
          .isEqualTo(here.trace().events());
    }
  }

  @Test
  void loopThatEndsInTimeByItselfPasses() {
    SeedRun run = runner(REPEATS).run(lesson(1), 1);

    assertThat(run.failure()).isEmpty();
    assertThat(ShortcutRunner.isTakenBy(run)).isFalse();
  }

  @Test
  void violationThatOnlyTheShortcutCausesIsNotNoted() {
    SeedRun run = runner(REPEATS).run(lesson(6), 1);

    assertThat(run.notedViolations()).isEmpty();
    assertThat(ShortcutRunner.isTakenBy(run)).isFalse();
  }

  @Test
  void slowedLoopStillExceedsABudgetOfCalls() {
    assertThat(runner(REPEATS).run(lesson(2), 1).failure().map(Finding::ruleId))
        .contains(Rules.RPC_BUDGET.id());
  }

  @Tag("ci")
  @Test
  void endlessLoopStillReachesTheLimitOnEventsAndIsNamed() {
    Finding failure = runner(CHAINS).run(lesson(5), 1).failure().orElseThrow();

    assertThat(failure.ruleId()).isEqualTo(HostRules.RUN_LIMITS.id());
    assertThat(failure.text()).contains("SeqArgs", "p1");
  }

  @Test
  void stallRunsToItsEndHoweverOftenItHasFailedBefore() {
    LessonRunner runner = runner(STALLS);
    int events = runner.run(lesson(4), 1).events();

    for (int i = 0; i < 5; i++) {
      assertThat(runner.run(lesson(4), RunOptions.defaults()).runs())
          .extracting(SeedRun::events)
          .containsExactly(events);
    }
  }

  @Test
  void costlyFailureSkipsNoSeedThatCouldShowASafetyViolation() {
    LessonResult result = runner(SPINS).run(lesson(0), RunOptions.defaults());

    assertThat(failure(result).ruleId()).isEqualTo(HostRules.BUSY_LOOP.id());
    assertThat(result.runs()).hasSize(lesson(0).seeds());
  }

  @Test
  void finiteLoopIsNotMistakenForAnEndlessLoopOnAnotherLine() {
    LessonRunner runner =
        runner(
            """
            public void start(int seq, Object value) {
              max = seq;
              while ((Integer) value == Integer.MAX_VALUE) max = seq;
              for (int i = 0; i < (Integer) value; i++) max = seq;
            }
            """);
    runner.run(lesson(0), RunOptions.defaults());

    assertThat(runner.run(lesson(3), RunOptions.defaults()).passed()).isTrue();
  }
}
