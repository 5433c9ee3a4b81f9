package paxoslab.explore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.explore.ExhaustiveSearch.Gap;
import paxoslab.host.CarrierPool;
import paxoslab.host.GoodPeer;
import paxoslab.host.local.LocalHosts;
import paxoslab.solution.Solution;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;

/** Tests the exhaustive search on real peers. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class ExhaustiveSearchTest {
  private final CarrierPool pool = new CarrierPool();
  private final Solution good = GoodPeer.solution();

  @AfterAll
  void closeThePool() {
    pool.close();
  }

  private static void play(ExhaustiveSearch all) {
    assertThat(all.run(() -> true, _ -> {})).isEmpty();
    assertThat(all.isComplete()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"2, 1, 1", "2, 2, 1", "3, 1, 1"})
  void reducedSearchFindsAsManyDistinctSchedulesAsFullEnumeration(
      int peers, int proposers, int ballots) {
    Scope scope = new Scope(peers, proposers, ballots);
    Set<Map<Integer, List<Integer>>> distinct = new HashSet<>();
    play(new ExhaustiveSearch(good, pool, new LocalHosts(good), scope, distinct::add));
    ExhaustiveSearch reduced = new ExhaustiveSearch(good, pool, new LocalHosts(good), scope);
    play(reduced);
    assertThat(reduced.completedSchedules()).isEqualTo(distinct.size());
  }

  @Test
  void searchThatRunsOutOfBudgetIsIncomplete() {
    ExhaustiveSearch limited =
        new ExhaustiveSearch(good, pool, new LocalHosts(good), new Scope(3, 2, 1));
    assertThat(limited.run(() -> limited.completedSchedules() < 50, _ -> {})).isEmpty();
    assertThat(limited.isComplete()).isFalse();
    assertThat(limited.completedSchedules()).isEqualTo(50);
  }

  @Test
  void bugIsFoundShrunkAndReplayed() {
    Solution flawed = GoodPeer.but("if (args.n() < slot.np)", "if (false)");
    ExhaustiveSearch all =
        new ExhaustiveSearch(flawed, pool, new LocalHosts(flawed), new Scope(3, 2, 1));
    RunResult failing = all.run(() -> true, _ -> {}).orElseThrow();
    assertThat(failing.failure()).map(Finding::ruleId).contains("promise-kept");
    ShrinkResult shrunk = new ScheduleRunner(flawed, pool, new Scope(3, 2, 1)).shrink(failing);
    assertThat(shrunk.steps()).isLessThanOrEqualTo(10);
    assertThat(
            ScheduleRunner.replay(
                    flawed, pool, new LocalHosts(flawed), shrunk.trace(), (_, _) -> {})
                .events())
        .isEqualTo(shrunk.trace().events());
  }

  @Test
  void failingScheduleReplaysWithTheSameEventsAndViolations() {
    Solution flawed = GoodPeer.but("if (args.n() < slot.np)", "if (false)");
    ExhaustiveSearch all =
        new ExhaustiveSearch(flawed, pool, new LocalHosts(flawed), new Scope(3, 2, 1));
    RunResult failing = all.run(() -> true, _ -> {}).orElseThrow();
    assertThat(
            ScheduleRunner.replay(
                    flawed, pool, new LocalHosts(flawed), failing.trace(), (_, _) -> {})
                .findings())
        .isEqualTo(failing.trace().findings());
    assertThat(
            ScheduleRunner.replay(
                    flawed, pool, new LocalHosts(flawed), failing.trace(), (_, _) -> {})
                .events())
        .isEqualTo(failing.trace().events());
  }

  @Test
  void scopeWithoutABallotLimitIsRejected() {
    assertThatThrownBy(
            () -> new ExhaustiveSearch(good, pool, new LocalHosts(good), new Scope(3, 2, 0)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("ballots");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 100})
  void bugBehindASleepIsFoundAndReplays(int millis) {
    Solution flawed =
        GoodPeer.but(
            "Object v = best[0];",
            "Object v = wish[0]; env.sleep(Duration.ofMillis(" + millis + "));");
    Scope scope = new Scope(3, 2, 1);

    RunResult failing =
        new ExhaustiveSearch(flawed, pool, new LocalHosts(flawed), scope)
            .run(() -> true, _ -> {})
            .orElseThrow();

    Trace shortest = new ScheduleRunner(flawed, pool, scope).shrink(failing).trace();
    Trace replayed =
        ScheduleRunner.replay(flawed, pool, new LocalHosts(flawed), shortest, (_, _) -> {});
    assertThat(replayed.events()).isEqualTo(shortest.events());
    assertThat(replayed.failure()).isEqualTo(shortest.failure());
  }

  @ParameterizedTest
  @CsvSource({"1, TIMERS", "1000, TIMERS", "1000000, TIMERS", "60000000, NO_DECISION"})
  void searchOfAPeerThatSleepsIsIncomplete(long micros, Gap gap) {
    Solution sleeper =
        GoodPeer.but("best[0] = null;", "env.sleep(Duration.ofNanos(" + micros + "000L));");
    ExhaustiveSearch all =
        new ExhaustiveSearch(sleeper, pool, new LocalHosts(sleeper), new Scope(2, 1, 1));

    assertThat(all.run(() -> true, _ -> {})).isEmpty();

    assertThat(all.gaps()).containsExactly(gap);
  }

  @Test
  void bugThatNeedsALateStartIsFoundAndReplays() {
    Solution flawed =
        GoodPeer.but("slot(seq).busy = true;", "slot(seq).busy = true; slot(seq).na = -1;");
    ExhaustiveSearch all =
        new ExhaustiveSearch(flawed, pool, new LocalHosts(flawed), new Scope(3, 2, 1));
    Trace failing = all.run(() -> true, _ -> {}).orElseThrow().trace();
    assertThat(
            ScheduleRunner.replay(flawed, pool, new LocalHosts(flawed), failing, (_, _) -> {})
                .failure())
        .isEqualTo(failing.failure());
  }
}
