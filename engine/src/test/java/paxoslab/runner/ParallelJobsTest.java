package paxoslab.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import paxoslab.host.CarrierPool;
import paxoslab.host.PeerSource;
import paxoslab.junit.Cluster;
import paxoslab.junit.Lesson;
import paxoslab.junit.Peers;
import paxoslab.junit.Topic;
import paxoslab.rules.Cause;
import paxoslab.rules.HostRules;
import paxoslab.solution.Solution;
import paxoslab.trace.Finding;

/** Parallel jobs change no result, whatever the solution does in one of them. */
@Isolated("fills the heap")
@Tag("slow")
class ParallelJobsTest {
  /** The instance that a test starts selects the bug. */
  private static final Solution PEER =
      PeerSource.peer(
          """
          List<byte[]> kept = new ArrayList<>();
          Map<Integer, Integer> cache = new ConcurrentHashMap<>();
          public void start(int seq, Object value) {
            super.start(seq, value);
            env.log("drew " + env.random().nextInt());
            if (seq == 1 && env.random().nextInt(8) == 0) throw new IllegalStateException("rare");
            while (seq == 2) kept.add(new byte[1_000_000]);
            for (int i = 0; seq == 4 && i < 2; i++) {
              env.spawn(() -> { while (true) env.sleep(Duration.ofMillis(1)); });
            }
            for (int i = 0; seq == 3 && i < 2; i++) {
              env.spawn(() -> cache.computeIfAbsent(1, this::slowly));
            }
          }
          int slowly(int key) { env.sleep(Duration.ofSeconds(1)); return key; }
          """);

  /** Enough short runs to end the warm-up, and some more. */
  private static final int MANY = 120;

  private static final Set<String> RAN_IN_A_JOB = ConcurrentHashMap.newKeySet();
  private static final AtomicInteger STALLS = new AtomicInteger();
  private static final AtomicInteger CALLS = new AtomicInteger();

  @Topic(value = "Jobs", stage = 1)
  public static class Tests {
    @Lesson(id = "J01", points = 1, seeds = MANY, title = "Passes")
    void before(@Peers(2) Cluster cluster) {
      start("J01", cluster, 0, "x");
    }

    @Lesson(id = "J02", points = 1, seeds = 30, title = "Fails with some seeds")
    void sometimes(@Peers(2) Cluster cluster) {
      start("J02", cluster, 1, "x");
    }

    @Lesson(id = "J03", points = 1, seeds = 3, title = "Fills the memory")
    void fills(@Peers(2) Cluster cluster) {
      start("J03", cluster, 2, "x");
    }

    @Lesson(id = "J04", points = 1, seeds = 3, title = "Gets stuck on a lock of the JDK")
    void stuck(@Peers(2) Cluster cluster) {
      start("J04", cluster, 3, "x");
    }

    @Lesson(id = "J05", points = 1, seeds = 3, title = "Finds no memory beside other jobs")
    void starved(@Peers(2) Cluster cluster) {
      start("J05", cluster, 0, "x");
      if (isJob()) {
        throw new OutOfMemoryError("as if another job had filled the heap");
      }
    }

    @Lesson(id = "J06", points = 1, seeds = 3, title = "Differs when it is repeated")
    void differs(@Peers(2) Cluster cluster) {
      start("J06", cluster, 0, "x" + CALLS.incrementAndGet());
    }

    @Lesson(id = "J07", points = 1, seeds = MANY, title = "Passes too")
    void after(@Peers(2) Cluster cluster) {
      start("J07", cluster, 0, "x");
    }

    @Lesson(id = "J08", points = 1, seeds = 1, title = "Stalls for long")
    void stalls(@Peers(2) Cluster cluster) {
      STALLS.incrementAndGet();
      start("J08", cluster, 4, "x");
      cluster.awaitDecided(4, 1);
    }

    private static void start(String test, Cluster cluster, int seq, String value) {
      if (isJob()) {
        RAN_IN_A_JOB.add(test);
      }
      cluster.peer(0).start(seq, value);
      cluster.run(Duration.ofSeconds(2));
    }

    private static boolean isJob() {
      return Thread.currentThread().getName().startsWith("paxoslab-job");
    }
  }

  @BeforeEach
  void reset() {
    RAN_IN_A_JOB.clear();
  }

  private static List<LessonResult> grade(int jobs, String... ids) {
    List<LessonMethod> tests =
        LessonMethod.in(List.of(Tests.class)).stream()
            .filter(test -> List.of(ids).contains(test.id()))
            .toList();
    List<LessonResult> results = new ArrayList<>();
    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner = new LessonRunner(PEER, pool);
      runner.useJobs(jobs, RunPlan.of(tests, RunOptions.defaults(), _ -> {}, _ -> false));
      tests.forEach(test -> results.add(runner.run(test, RunOptions.defaults())));
    }
    return results;
  }

  /** The result of a test between two that must pass; a job must have tried it. */
  private static LessonResult between(String id) {
    List<LessonResult> results = grade(3, "J01", id, "J07");
    assertThat(RAN_IN_A_JOB).contains(id);
    assertThat(results.get(0).passed()).isTrue();
    assertThat(results.get(2).passed()).isTrue();
    assertThat(results.get(2).runs()).hasSize(MANY);
    return results.get(1);
  }

  private static Finding failure(LessonResult result) {
    return result.firstFailure().orElseThrow().failure().orElseThrow();
  }

  @Test
  void resultsAreTheSameForAnyNumberOfJobs() {
    List<LessonResult> alone = grade(1, "J01", "J02", "J07");
    assertThat(RAN_IN_A_JOB).isEmpty();
    assertThat(alone).extracting(LessonResult::passed).containsExactly(true, false, true);

    for (int jobs : List.of(2, 5)) {
      RAN_IN_A_JOB.clear();
      assertThat(grade(jobs, "J01", "J02", "J07")).isEqualTo(alone);
      assertThat(RAN_IN_A_JOB).containsExactlyInAnyOrder("J01", "J02", "J07");
    }
  }

  @Test
  void longStallInAJobIsNotRunAgain() {
    LessonResult alone = grade(1, "J08").getFirst();
    int runsAlone = STALLS.getAndSet(0);

    assertThat(grade(3, "J01", "J08").getLast()).isEqualTo(alone);
    assertThat(RAN_IN_A_JOB).contains("J08");
    assertThat(STALLS).hasValue(runsAlone);
  }

  @Test
  void shortCommandStartsNoJob() {
    assertThat(grade(3, "J05").getFirst().passed()).isTrue();
    assertThat(RAN_IN_A_JOB).isEmpty();
  }

  @Test
  void fullMemoryFailsOnlyItsOwnTest() {
    assertThat(failure(between("J03")).cause()).isEqualTo(Cause.MEMORY_FILLED);
    assertThat(RAN_IN_A_JOB).doesNotContain("J07");
  }

  @Test
  void stuckTaskFailsOnlyItsOwnTest() {
    assertThat(between("J04")).isEqualTo(grade(1, "J04").getFirst());
    assertThat(RAN_IN_A_JOB).doesNotContain("J07");
  }

  @Test
  void runThatFailsOnlyInAJobPasses() {
    assertThat(between("J05").passed()).isTrue();
  }

  @Test
  void nondeterminismIsDetectedWithParallelJobs() {
    assertThat(failure(between("J06")).ruleId()).isEqualTo(HostRules.DETERMINISTIC.id());
  }
}
