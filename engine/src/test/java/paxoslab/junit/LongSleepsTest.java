package paxoslab.junit;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.child.ChildHosts;
import paxoslab.child.ChildLimits;
import paxoslab.child.Jail;
import paxoslab.host.CarrierPool;
import paxoslab.host.PeerSource;
import paxoslab.rules.HostRules;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.SeedRun;
import paxoslab.solution.Solution;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;

/**
 * The simulator skips idle wake-ups of tasks to save time, and that must not fail a correct peer.
 */
class LongSleepsTest {
  private static final String NEVER_ENDS =
      """
      public void start(int seq, Object value) {
        max = seq;
        env.spawn(() -> {
          while (true) env.sleep(Duration.ofMillis(5 + env.random().nextInt(10))); // here
        });
      }
      """;

  private final CarrierPool pool = new CarrierPool();

  @Topic(value = "Long", stage = 1)
  static class Lessons {
    @Lesson(id = "T01", points = 1, title = "A second start after a long time")
    void waits(@Peers(1) Cluster cluster) {
      cluster.peer(0).start(0, "x");
      cluster.run(ofSeconds(30).plus(ofMillis(3)));
      cluster.peer(0).start(1, "y");
      cluster.run(ofSeconds(1));
    }

    @Lesson(id = "T02", points = 1, title = "Tasks end")
    void tasksEnd(@Peers(1) Cluster cluster) {
      cluster.peer(0).start(0, "x");
      cluster.settle(ofSeconds(30));
      cluster.expectNoTaskLeak(0, 1);
    }

    @Lesson(id = "T03", points = 1, title = "Ten minutes pass")
    void tenMinutes(@Peers(1) Cluster cluster) {
      cluster.peer(0).start(0, "x");
      cluster.run(ofMinutes(10));
    }

    @Lesson(id = "T04", points = 1, title = "A long wait for a decision")
    void longWait(@Peers(1) Cluster cluster) {
      cluster.peer(0).start(0, "x");
      cluster.awaitDecided(0, 1, ofMinutes(40));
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

  private static List<Long> timesOfLogLines(SeedRun run) {
    return RunIndex.eventsOfType(run.trace().events(), TraceEvent.Log.class)
        .map(TraceEvent::t)
        .toList();
  }

  @Test
  void idleTaskSkipsMostOfItsWakesAndTheRunReplays() {
    LessonRunner runner = runner(NEVER_ENDS);
    SeedRun run = runner.runFirst(lesson(0), 1);

    assertThat(run.passed()).isTrue();
    assertThat(run.events()).isLessThan(500);
    assertThat(runner.replay(lesson(0), run.trace()).trace().events())
        .isEqualTo(run.trace().events());
  }

  @Test
  void taskThatLooksAtAFieldSeesItChangeOnTime() {
    String code =
        """
        public void start(int seq, Object value) {
          max = seq;
          if (seq == 0) env.spawn(() -> {
            while (max == 0) env.sleep(Duration.ofMillis(10));
            env.log("seen");
          });
        }
        """;
    SeedRun run = runner(code).run(lesson(0), 1);

    assertThat(run.events()).isLessThan(500);
    assertThat(timesOfLogLines(run)).containsExactly(30_010_000L);
  }

  @Test
  void taskThatCountsItsWakesActsOnTime() {
    String code =
        """
        public void start(int seq, Object value) {
          max = seq;
          if (seq == 0) env.spawn(() -> {
            for (int i = 0; i < 333; i++) env.sleep(Duration.ofMillis(10));
            env.log("counted");
          });
        }
        """;

    assertThat(timesOfLogLines(runner(code).run(lesson(0), 1))).containsExactly(3_330_000L);
  }

  @Test
  void taskThatEndsAfterManyWakesIsNotReportedAsALeak() {
    String code =
        """
        public void start(int seq, Object value) {
          max = seq;
          env.spawn(() -> {
            for (int i = 0; i < 2_000; i++) env.sleep(Duration.ofMillis(10));
          });
        }
        """;

    assertThat(runner(code).run(lesson(1), 1).failure()).isEmpty();
  }

  @Test
  void leakIsReportedFromRunsThatSkipNoWakes() {
    LessonRunner runner = runner(NEVER_ENDS);
    SeedRun first = runner.run(lesson(1), 1);
    SeedRun second = runner.run(lesson(1), 2);

    assertThat(first.events()).isGreaterThan(2_500);
    assertThat(second.events()).isGreaterThan(2_500);
    assertThat(List.of(first, second))
        .extracting(run -> run.failure().orElseThrow())
        .allMatch(leak -> leak.rule().equals(HostRules.TASK_LEAK.id()))
        .allMatch(leak -> PeerSource.here(NEVER_ENDS).equals(leak.where()));
  }

  /** Waits in the given way, and sends a request, forever. */
  private static String sendsAfterEach(String wait) {
    return """
        public void start(int seq, Object value) {
          max = seq;
          Duration tick = Duration.ofMillis(10);
          env.spawn(() -> {
            while (true) {
              Duration began = env.now();
              %s
              env.call(peers.get(0), new SeqArgs(me, -1));
            }
          });
        }
        """
        .formatted(wait);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "for (int i = 0; i < 1_000; i++) env.sleep(tick);",
        "while (env.now().minus(began).toSeconds() < 10) env.sleep(tick);"
      })
  void pollingLoopSkipsMostWakesAndActsNeitherEarlyNorMuchLater(String tenSeconds) {
    LessonRunner runner = runner(sendsAfterEach(tenSeconds));

    SeedRun run = runner.run(lesson(2), 1);

    assertThat(run.failure()).isEmpty();
    assertThat(run.events()).isLessThan(5_000);
    List<Long> times =
        RunIndex.eventsOfType(run.trace().events(), TraceEvent.Send.class)
            .map(TraceEvent::t)
            .toList();
    assertThat(times).hasSizeGreaterThan(55);
    for (int i = 1; i < times.size(); i++) {
      assertThat(times.get(i)).isGreaterThanOrEqualTo((i + 1) * 10_000_000L);
      assertThat(times.get(i) - times.get(i - 1)).isLessThanOrEqualTo(10_500_000L);
    }
    assertThat(runner.replay(lesson(2), run.trace()).trace().events())
        .isEqualTo(run.trace().events());
  }

  @Tag("ci")
  @Test
  void missedTicksGiveTheSameRunInAChildAndWithOutput() {
    String wait = "for (int i = 0; i < 1_000; i++) { env.sleep(tick); %s }";
    Solution logging =
        PeerSource.peer(sendsAfterEach(wait.formatted("if (i % 20 == 0) env.log(\"tick\");")));

    SeedRun local = new LessonRunner(logging, pool).run(lesson(2), 1);

    assertThat(local.events())
        .isEqualTo(runner(sendsAfterEach(wait.formatted(""))).run(lesson(2), 1).events());
    try (ChildHosts hosts = new ChildHosts(logging, Jail.best(), ChildLimits.DEFAULT)) {
      assertThat(new LessonRunner(logging, pool, hosts).run(lesson(2), 1).trace().events())
          .isEqualTo(local.trace().events());
    }
  }

  @Tag("ci")
  @ParameterizedTest
  @CsvSource({"10, true", "1, false"})
  void onlyARunawayLoopReachesTheLimitOnEvents(int tickMillis, boolean waitsToTheEnd) {
    String code = NEVER_ENDS.replace("5 + env.random().nextInt(10)", String.valueOf(tickMillis));

    List<TraceEvent> events = runner(code).run(lesson(3), 1).trace().events();

    long lastMicros = events.get(events.size() - 1).t();
    assertThat(lastMicros > ofMinutes(39).toNanos() / 1_000).isEqualTo(waitsToTheEnd);
  }
}
