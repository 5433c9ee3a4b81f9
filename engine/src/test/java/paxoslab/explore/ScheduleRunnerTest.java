package paxoslab.explore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.host.CarrierPool;
import paxoslab.host.GoodPeer;
import paxoslab.solution.Solution;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceHash;

/** Random schedules of peers that run real code. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class ScheduleRunnerTest {
  private static final Scope DUEL = new Scope(3, 3, 0);

  private final CarrierPool pool = new CarrierPool();
  private final Solution good = GoodPeer.solution();

  @AfterAll
  void closeThePool() {
    pool.close();
  }

  @Test
  void aCorrectPeerBreaksNoRuleAndTheRunsAreNotVacuous() {
    RandomSearch search = new RandomSearch(new ScheduleRunner(good, pool, DUEL));
    assertThat(search.run(1, () -> search.coverage().runs() < 300, _ -> {})).isEmpty();
    assertThat(search.coverage().runsBySituation())
        .allSatisfy((goal, runs) ->
            assertThat(runs > 0)
                .as(goal.description())
                .isEqualTo(goal != RequiredCoverage.CAME_BACK)); // No peer crashes here.
    assertThat(search.coverage().runsByStrategy())
        .hasSize(5)
        .allSatisfy((strategy, runs) -> assertThat(runs).as(strategy).isPositive());
    assertThat(search.coverage().acceptorStates()).isGreaterThan(100);
  }

  @Test
  void runsWithCrashesAreCountedAtTheStrategyThatTheyUse() {
    ScheduleRunner schedules = new ScheduleRunner(good, pool, new Scope(3, 3, 0, true));
    Coverage coverage = new Coverage();
    for (long seed = 1; seed <= 20; seed++) {
      coverage.add(schedules.run(seed));
    }
    assertThat(coverage.runsByStrategy()).containsEntry(Strategy.PCTCP.description, 0);
  }

  @Test
  void decisionsAreAnnouncedSoLateThatNearlyEveryRunAdoptsAValue() {
    RandomSearch search = new RandomSearch(new ScheduleRunner(good, pool, DUEL));
    search.run(1, () -> search.coverage().runs() < 200, _ -> {});
    assertThat(search.coverage().runsBySituation().get(RequiredCoverage.ADOPTED))
        .isGreaterThan(180);
  }

  @Test
  void runOfEachStrategyReplaysFromItsChoicesAlone() {
    ScheduleRunner schedules = new ScheduleRunner(good, pool, DUEL);
    for (long seed = 1; seed <= 60; seed++) {
      RunResult first = schedules.run(seed);
      RunResult replayed = schedules.replay(seed, first.trace().choiceValues(), Integer.MAX_VALUE);
      assertThat(replayed.trace().events()).as("seed %d", seed).isEqualTo(first.trace().events());
    }
  }

  @Test
  void theSameSeedGivesTheSameTrace() {
    ScheduleRunner schedules = new ScheduleRunner(good, pool, DUEL);
    for (long seed = 1; seed <= 20; seed++) {
      assertThat(TraceHash.of(schedules.run(seed).trace()))
          .isEqualTo(TraceHash.of(schedules.run(seed).trace()));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"slot.np = slot.na = args.n();", "if (args.n() < slot.np)"})
  void aBrokenAcceptorIsFoundByItsRuleAndShrunk(String line) {
    String broken = line.startsWith("if") ? "if (false)" : "slot.na = args.n();";
    ScheduleRunner schedules = new ScheduleRunner(GoodPeer.but(line, broken), pool, DUEL);
    RandomSearch search = new RandomSearch(schedules);
    RunResult failing = search.run(1, () -> search.coverage().runs() < 500, _ -> {}).orElseThrow();
    String rule = failing.failure().map(Finding::ruleId).orElseThrow();
    assertThat(rule).isIn("promise-kept", "promise-rises");
    ShrinkResult shrunk = schedules.findShortest(failing);
    assertThat(shrunk.steps()).isLessThanOrEqualTo(14);
    assertThat(shrunk.steps()).isLessThanOrEqualTo(schedules.shrink(failing).steps());
    assertThat(shrunk.trace().findings()).extracting(Finding::ruleId).contains(rule);
  }

  @Test
  void aPeerThatGivesUpFailsTheLivenessPhase() {
    Solution flawed =
        GoodPeer.but(
            "for (int round = 1; !over(seq); round++)", "for (int round = 1; round < 2; round++)");
    RandomSearch search = new RandomSearch(new ScheduleRunner(flawed, pool, DUEL));
    RunResult failing = search.run(1, () -> search.coverage().runs() < 500, _ -> {}).orElseThrow();
    assertThat(failing.failure()).map(Finding::ruleId).contains("decides-after-heal");
  }

  @Test
  void exceptionInAPeerIsReportedAsAViolation() {
    Solution flawed =
        GoodPeer.but("slot.np = args.n();", "slot.np = args.n() / (args.n() > 3 ? 0 : 1);");
    RandomSearch search = new RandomSearch(new ScheduleRunner(flawed, pool, DUEL));
    RunResult failing = search.run(1, () -> search.coverage().runs() < 500, _ -> {}).orElseThrow();
    assertThat(failing.failure()).map(Finding::ruleId).contains("exception-escaped");
  }

  @Test
  void ballotsBeyondTheScopeAreNotDelivered() {
    ScheduleRunner schedules = new ScheduleRunner(good, pool, new Scope(3, 2, 1));
    RunResult attempt = schedules.run(3);
    assertThat(attempt.failure()).as("later ballots travel once the network heals").isEmpty();
  }

  @Test
  void traceListsTheParametersInAFixedOrder() {
    assertThat(new Scope(5, 2, 1).params().keySet())
        .containsExactly("peers", "proposers", "ballots");
    assertThat(Scope.fromParams(new Scope(5, 2, 1).params())).isEqualTo(new Scope(5, 2, 1));
  }

  @Test
  void invalidScopesAreRejected() {
    assertThatThrownBy(() -> new Scope(3, 4, 0)).hasMessageContaining("proposers must be 1 to 3");
    assertThatThrownBy(() -> new Scope(10, 1, 0)).hasMessageContaining("not 10");
    assertThatThrownBy(() -> Scope.fromParams(Map.of("peers", "x"))).hasMessageContaining("\"x\"");
  }
}
