package paxoslab.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.explore.ShrinkResult;
import paxoslab.host.CarrierPool;
import paxoslab.host.GoodPeer;
import paxoslab.host.local.LocalHosts;
import paxoslab.junit.Cluster;
import paxoslab.junit.Lesson;
import paxoslab.junit.Peers;
import paxoslab.junit.Topic;
import paxoslab.sim.Choices;
import paxoslab.solution.Solution;
import paxoslab.trace.Choice;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceHash;

/** Tests the shrinking of failing runs. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class ShortRunTest {
  private final CarrierPool pool = new CarrierPool();
  private LessonRunner runner;

  @BeforeAll
  void breakThePromise() {
    runner = new LessonRunner(GoodPeer.but("if (args.n() < slot.np)", "if (false)"), pool);
  }

  @AfterAll
  void closeThePool() {
    pool.close();
  }

  @Topic(value = "Noise", stage = 1)
  static class Scenarios {
    @Lesson(id = "noise", points = 3, seeds = 5, title = "Rivals, and much that has no part in it")
    void noise(@Peers(5) Cluster cluster) {
      cluster.swarm();
      for (int seq = 0; seq < 4; seq++) {
        for (int peer = 0; peer < 5; peer++) {
          cluster.peer(peer).start(seq, peer + "." + seq);
        }
      }
      cluster.run(Duration.ofSeconds(1));
      cluster.partition("0 1 | 2 3 4");
      cluster.run(Duration.ofSeconds(1));
      cluster.heal();
      cluster.awaitAllDecided(4, 5, Duration.ofSeconds(30));
      cluster.note("all agree on " + cluster.decision(3).orElseThrow());
    }

    @Lesson(id = "budget", points = 3, seeds = 1, title = "A budget of nothing")
    void budget(@Peers(3) Cluster cluster) {
      cluster.swarm();
      cluster.peer(0).start(0, "x");
      cluster.awaitDecided(0, 3);
      cluster.expectRemoteCalls(0, 0);
    }
  }

  private static LessonMethod lesson(String id) {
    return LessonMethod.in(List.of(Scenarios.class)).stream()
        .filter(l -> l.id().equals(id))
        .findFirst()
        .orElseThrow();
  }

  private SeedRun failing(LessonMethod lesson) {
    return runner.run(lesson, RunOptions.defaults()).firstFailure().orElseThrow();
  }

  @Test
  void brokenPromiseShrinksToAFewMessages() {
    SeedRun failing = failing(lesson("noise"));
    ShrinkResult shrunk = runner.shrink(lesson("noise"), failing);
    assertThat(failing.events()).isGreaterThan(200);
    assertThat(shrunk.trace().findings().getFirst().ruleId())
        .isEqualTo(failing.failure().orElseThrow().ruleId())
        .isEqualTo("promise-kept");
    // At most three of five acceptors promise one proposer, and one of them the other.
    assertThat(shrunk.steps()).isLessThanOrEqualTo(2 + 6 + 4);
    assertThat(shrunk.complete()).isTrue();
  }

  @Test
  void shrunkRunCanBeReplayed() {
    ShrinkResult shrunk = runner.shrink(lesson("noise"), failing(lesson("noise")));
    Trace replayed = runner.replay(lesson("noise"), shrunk.trace()).trace();
    assertThat(TraceHash.of(replayed)).isEqualTo(TraceHash.of(shrunk.trace()));
    assertThat(replayed.findings()).isEqualTo(shrunk.trace().findings());
  }

  @Test
  void expectationsAreIgnoredWhenStepsAreOmitted() {
    Solution good = GoodPeer.solution();
    ShrinkResult shrunk = runner.shrink(lesson("noise"), failing(lesson("noise")));
    SeedRun replayed = new LessonRunner(good, pool).replay(lesson("noise"), shrunk.trace());
    assertThat(replayed.failure()).isEmpty();
  }

  @Test
  void shrinkingAMissedBoundRemovesFaultsButNoSteps() {
    LessonRunner good = new LessonRunner(GoodPeer.solution(), pool);
    SeedRun failing =
        good.run(lesson("budget"), RunOptions.defaults()).firstFailure().orElseThrow();
    ShrinkResult shrunk = good.shrink(lesson("budget"), failing);
    assertThat(shrunk.trace().findings().getFirst().ruleId()).isEqualTo("rpc-budget");
    assertThat(shrunk.trace().choices())
        .hasSizeLessThan(failing.trace().choices().size())
        .extracting(Choice::key)
        .noneMatch(Choices::leavesOut);
  }

  @Test
  void sameBugIsShrunkAgainOnlyForAMuchShorterRun() {
    FailureShortener shortener = new FailureShortener();
    LessonResult result = runner.run(lesson("noise"), RunOptions.defaults());
    assertThat(shortener.shorten(runner, result).shortest()).isNotNull();
    assertThat(shortener.shorten(runner, result).shortest()).isNull();
    SeedRun run = result.firstFailure().orElseThrow();
    SeedRun sooner = new SeedRun(run.trace(), 1, run.remoteCalls());
    LessonResult clearer = new LessonResult(result.lesson(), List.of(sooner));
    assertThat(shortener.shorten(runner, clearer).shortest()).isNotNull();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"while (seq == 3) {}", "for (int i = 0; i < 10_000_000; i++) {} assert seq < 3;"})
  void loopsAreChargedToTheSearch(String loop) {
    LessonRunner slow =
        new LessonRunner(
            GoodPeer.but("slot(seq).busy = true;", "slot(seq).busy = true; " + loop), pool);
    SeedRun failing = slow.run(lesson("noise"), 1);
    ShrinkResult shrunk =
        slow.shrink(lesson("noise"), failing, slow.budget(lesson("noise"), 150_000));
    assertThat(shrunk.complete()).isFalse();
    assertThat(shrunk.runs()).isLessThan(5);
  }

  @Test
  void spentBudgetEndsAllReplaysAndLeavesTheVerdict() {
    List<String> calls = new ArrayList<>();
    Solution flawed = GoodPeer.but("if (args.n() < slot.np)", "if (false)");
    ExplanationBudget spent = new ExplanationBudget();
    spent.charge(spent.remaining());
    LessonRunner watched =
        new LessonRunner(flawed, pool, new LocalHosts(flawed), () -> calls.add("run"), spent);
    RunOptions oneSeed = new RunOptions(0, failing(lesson("noise")).seed(), false);

    LessonResult result = watched.run(lesson("noise"), oneSeed, _ -> calls.add("verdict"));

    assertThat(new FailureShortener().shorten(watched, result).shortest()).isNull();
    assertThat(result.passed()).isFalse();
    assertThat(calls).endsWith("verdict");
  }

  @Test
  void verdictComesBeforeAnyReplay() {
    List<String> calls = new ArrayList<>();
    Solution flawed = GoodPeer.but("if (args.n() < slot.np)", "if (false)");
    LessonRunner watched =
        new LessonRunner(
            flawed, pool, new LocalHosts(flawed), () -> calls.add("run"), new ExplanationBudget());
    RunOptions oneSeed = new RunOptions(0, failing(lesson("noise")).seed(), false);
    watched.run(lesson("noise"), oneSeed, _ -> calls.add("verdict"));
    // Platform threads repeat a run that has failed on virtual ones.
    assertThat(calls.indexOf("verdict")).isOne();
    assertThat(calls).containsSequence("verdict", "run");
  }
}
