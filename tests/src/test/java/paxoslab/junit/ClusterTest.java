package paxoslab.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static paxoslab.graded.Durations.seconds;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import paxoslab.api.ChooseArgs;
import paxoslab.api.Fate;
import paxoslab.graded.MessageFilter;
import paxoslab.host.CarrierPool;
import paxoslab.host.GoodPeer;
import paxoslab.host.PeerSource;
import paxoslab.rules.Cause;
import paxoslab.rules.Rules;
import paxoslab.rules.Severity;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.RunOptions;
import paxoslab.runner.SeedRun;
import paxoslab.sim.Channel;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionCompiler;
import paxoslab.trace.Choice;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceHash;
import paxoslab.wire.Value;

/** What a lesson expects, and what becomes of it when a peer doesn't do it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class ClusterTest {
  private final CarrierPool pool = new CarrierPool();
  private Solution good;

  @BeforeAll
  void compileTheGoodPeer() {
    good = GoodPeer.solution();
  }

  @AfterAll
  void closeThePool() {
    pool.close();
  }

  @Topic(value = "Cluster", stage = 1)
  static class Scenarios {
    @Lesson(id = "decide", points = 3, seeds = 2, title = "A decision")
    void decide(@Peers(3) Cluster cluster) {
      cluster.partition("0 | 1 2");
      cluster.peer(0).start(0, "x");
      cluster.run(Duration.ofSeconds(2));
      cluster.expectUndecided(0);
      cluster.heal();
      cluster.awaitDecided(0, 3);
      cluster.expect(
          cluster.decision(0).orElseThrow().equals(new Value.Text("x")), "lesson", "not x");
      cluster.expect(cluster.peer(1).fate(0) == Fate.CHOSEN, "lesson", "not chosen");
    }

    @Lesson(id = "all", points = 1, seeds = 1, title = "Many instances")
    void all(@Peers(3) Cluster cluster) {
      for (int seq = 0; seq < 5; seq++) {
        cluster.peer(seq % 3).start(seq, seq);
      }
      cluster.awaitAllDecided(5, 3, Duration.ofSeconds(5));
    }

    @Lesson(id = "rivals", points = 1, seeds = 1, title = "Three start one instance")
    void rivals(@Peers(3) Cluster cluster) {
      for (int peer = 0; peer < 3; peer++) {
        cluster.peer(peer).start(0, peer);
      }
      cluster.awaitDecided(0, 3, Duration.ofSeconds(10));
    }

    @Lesson(id = "budget", points = 1, seeds = 1, title = "Few calls")
    void budget(@Peers(3) Cluster cluster) {
      cluster.peer(0).start(0, "x");
      cluster.awaitDecided(0, 3);
      long since = cluster.remoteCalls();
      cluster.peer(0).start(1, "y");
      cluster.awaitDecided(1, 3);
      cluster.run(Duration.ofSeconds(1));
      cluster.expectRemoteCalls(since, 6);
    }

    @Lesson(id = "forget", points = 1, seeds = 1, title = "Forgetting")
    void forget(@Peers(3) Cluster cluster) {
      cluster.followValues();
      for (int seq = 0; seq < 3; seq++) {
        cluster.peer(0).start(seq, "value " + seq);
      }
      cluster.awaitAllDecided(3, 3, Duration.ofSeconds(5));
      for (int peer = 0; peer < 3; peer++) {
        cluster.peer(peer).done(1);
      }
      cluster.peer(0).start(3, "next");
      cluster.awaitDecided(3, 3);
      cluster.awaitMin(2);
      cluster.run(Duration.ofSeconds(5));
      cluster.expectValuesReleased();
    }

    @Lesson(id = "late", points = 1, seeds = 1, title = "A choose comes too late")
    void late(@Peers(3) Cluster cluster) {
      cluster.followValues();
      cluster.rule(MessageFilter.requests(ChooseArgs.class).below(1).to(2).late(seconds(20)));
      cluster.peer(0).start(0, "value 0");
      cluster.awaitDecided(0, 2);
      for (int peer = 0; peer < 3; peer++) {
        cluster.peer(peer).done(0);
      }
      cluster.peer(0).start(1, "next");
      cluster.awaitMin(1);
      cluster.run(seconds(30));
      cluster.expectValuesReleased();
    }

    @Lesson(id = "disk", points = 1, seeds = 1, title = "Empty disks")
    void disk(@Peers(1) Cluster cluster) {
      cluster.peer(0).start(0, "value 0");
      cluster.run(seconds(1));
      cluster.peer(0).done(0);
      cluster.disks().expectBelow(1);
    }

    @Lesson(id = "assertion", points = 1, seeds = 1, title = "A bare assertion")
    void assertion(@Peers(1) Cluster cluster) {
      assertThat(cluster.size()).as("peers").isEqualTo(2);
    }

    @Lesson(id = "lossy", points = 1, seeds = 3, title = "A lossy network")
    void lossy(@Peers(3) Cluster cluster) {
      cluster.channel(Channel.hostile());
      cluster.peer(0).start(0, "x" + cluster.random().nextInt(1000));
      cluster.peer(1).start(0, "y");
      cluster.run(Duration.ofSeconds(10));
    }
  }

  private static LessonMethod lesson(String id) {
    return LessonMethod.in(List.of(Scenarios.class)).stream()
        .filter(l -> l.id().equals(id))
        .findFirst()
        .orElseThrow();
  }

  private LessonResult play(String id, Solution solution) {
    return new LessonRunner(solution, pool).run(lesson(id), RunOptions.defaults());
  }

  private Finding failure(String id, Solution solution) {
    return play(id, solution).firstFailure().orElseThrow().failure().orElseThrow();
  }

  @Test
  void goodPeerPassesThemAll() {
    for (String id : List.of("decide", "all", "budget", "forget", "lossy")) {
      LessonResult result = play(id, good);
      assertThat(result.firstFailure().flatMap(SeedRun::failure)).as(id).isEmpty();
      assertThat(result.earned()).isEqualTo(lesson(id).points());
      assertThat(result.runs()).allMatch(r -> r.trace().events().isEmpty() && r.events() > 0);
    }
  }

  @Test
  void peerThatGivesUpMissesTheDecision() {
    LessonResult result =
        play(
            "decide",
            GoodPeer.but(
                "for (int round = 1; !over(seq); round++)",
                "for (int round = 1; round < 3; round++)"));
    assertThat(result.runs()).as("the second seed would take as long to fail").hasSize(1);
    assertThat(result.earned()).isZero();
    Finding failure = result.firstFailure().orElseThrow().failure().orElseThrow();
    assertThat(failure.ruleId()).isEqualTo("decides-after-heal");
    assertThat(failure.text())
        .startsWith("p0 has not proposed in instance 0 for a second or more. It last sent prepare");
    assertThat(failure.cause()).isEqualTo(Cause.GAVE_UP);
  }

  @Test
  void instanceThatIsMissingIsNamed() {
    Finding failure =
        failure(
            "all", GoodPeer.but("round = 1; !over(seq);", "round = 1; seq != 3 && !over(seq);"));
    assertThat(failure.ruleId()).isEqualTo("decides-after-heal");
    assertThat(failure.text())
        .isEqualTo(
            "p0 was asked to start instance 3 at 0 s but has sent no prepare for it. No peer has reported instance 3 as CHOSEN after 5 s of virtual time.");
  }

  @Test
  void refusalOfTheVeryBallotThatWasPromisedIsNamedAsTheLikelyCause() {
    Finding failure =
        failure("all", GoodPeer.but("if (args.n() < slot.np)", "if (args.n() <= slot.np)"));
    assertThat(failure.ruleId()).isEqualTo("decides-after-heal");
    assertThat(failure.causingRule()).contains(Rules.REFUSES_FRESH_BALLOT);
    assertThat(failure.text()).contains(" rejects accept ");
    assertThat(failure.where()).asString().startsWith("PaxosPeer.java:");
    assertThat(failure.evidence()).isNotEmpty();
  }

  @Test
  void refusalWithoutReasonIsNamedRatherThanALivelock() {
    String hasty =
        GoodPeer.source()
            .replace("50 + env.random().nextInt(100", "5 + env.random().nextInt(10")
            .replace("if (args.n() < slot.np)", "if (args.n() <= slot.np)");
    Finding failure =
        failure("rivals", SolutionCompiler.compile("hasty", Map.of("PaxosPeer.java", hasty)));
    assertThat(failure.causingRule()).contains(Rules.REFUSES_FRESH_BALLOT);
  }

  @Test
  void callsAboveTheBudgetAreCounted() {
    Finding failure =
        failure("budget", GoodPeer.but("spread(seq, v);", "spread(seq, v); spread(seq, v);"));
    assertThat(failure.ruleId()).isEqualTo("rpc-budget");
    assertThat(failure.facts().budget().total()).isEqualTo(8);
    assertThat(failure.facts().budget().limit()).isEqualTo(6);
    assertThat(failure.severity()).isEqualTo(Severity.BOUND);
  }

  @Test
  void minThatDoesNotRiseIsNoticed() {
    Finding failure = failure("forget", GoodPeer.but("env.spawn(this::tellDone)", "max = max"));
    assertThat(failure.ruleId()).isEqualTo("min-progress");
    assertThat(failure.text())
        .matches(
            "p1 never reported its done\\(1\\) .* min\\(\\) is 0, not 2, at every peer after 10 s .*");
    assertThat(failure.peer()).isEqualTo(1);
    assertThat(failure.evidence()).containsExactly(failure.at());
  }

  @Test
  void diskMayKeepAValueInAShortenedRunThatOmitsDone() {
    String spawn = "env.spawn(() -> propose(seq, wish));";
    String save = "env.spawn(() -> { env.disk().write(\"v\", value); env.disk().sync(); });";
    LessonRunner runner = new LessonRunner(GoodPeer.but(spawn, spawn + save), pool);
    SeedRun whole = runner.run(lesson("disk"), 1);
    List<Choice> withoutDone = List.of(new Choice("omit/done/0/0/0", 1));
    Trace shortened = new Trace(whole.trace().header(), withoutDone, List.of(), List.of());

    assertThat(whole.failure().orElseThrow().ruleId()).isEqualTo(Rules.VALUES_RELEASED.id());
    assertThat(runner.replay(lesson("disk"), shortened).failure()).isEmpty();
  }

  @Test
  void whoWasToldOfEveryDoneAndLeavesMinIsNamedWithItsLine() {
    Finding failure =
        failure("forget", GoodPeer.but("done[peer] = Math", "if (peer == me) done[peer] = Math"));
    assertThat(failure.cause()).isEqualTo(Cause.DONE_UNUSED);
    assertThat(failure.evidence()).hasSize(2);
    int line = Integer.parseInt(String.valueOf(failure.where()).replace("PaxosPeer.java:", ""));
    assertThat(GoodPeer.source().lines().toList().get(line - 1)).contains("learnDone(args");
    assertThat(failure.origin().event()).isEqualTo(failure.at());
  }

  @Test
  void missingValueOfAForgottenInstanceIsToldFromOthers() {
    Finding failure =
        failure(
            "forget",
            GoodPeer.but(
                "void spread(int seq, Object v) {",
                "void spread(int seq, Object v) {"
                    + " if (min() > 0) env.call(peers.get(0), new ChooseArgs(0, null));"));
    assertThat(failure.cause()).isEqualTo(Cause.FORGOTTEN_VALUE);
    assertThat(failure.text()).endsWith("has forgotten that instance: min() is 2");
    assertThat(Cause.FORGOTTEN_VALUE.question())
        .as("nobody started the instance after it was forgotten")
        .doesNotContain("start");
  }

  @Test
  void valueKeptAfterForgettingIsShownWithItsPath() {
    Finding failure =
        failure(
            "forget",
            GoodPeer.but(
                "slot(args.seq()).chosen = args.v();",
                "slot(args.seq()).chosen = args.v(); archive.add(args.v());"));
    assertThat(failure.ruleId()).isEqualTo("values-released");
    assertThat(failure.text()).contains("instance 0", "PaxosPeer.archive → ArrayList[0]");
    failure = failure("forget", GoodPeer.but("slots.headMap(min()).clear();", "min();"));
    assertThat(failure.text()).contains("PaxosPeer.slots → TreeMap.get(0) → PaxosPeer.Slot.");
    failure =
        failure(
            "forget",
            GoodPeer.but(
                "slot(args.seq()).chosen = args.v();",
                "slot(args.seq()).chosen = args.v(); archive.add((Runnable) args::v);"));
    assertThat(failure.text())
        .contains("PaxosPeer.archive → ArrayList[0] → PaxosPeer.lambda.arg$1 → ChooseArgs.v");
  }

  @Test
  void valueKeptBecauseOnlyDoneRemovesIsShownWithItsFieldAndALine() {
    String removes = "slots.headMap(min()).clear();";
    Solution keeps = GoodPeer.but(removes, "if (peer == me)\n" + removes);
    SeedRun run = play("forget", keeps).firstFailure().orElseThrow();
    Finding failure = run.failure().orElseThrow();

    assertThat(failure.ruleId()).isEqualTo("values-released");
    assertThat(failure.text()).contains("PaxosPeer.slots");
    assertThat(failure.where()).asString().startsWith("PaxosPeer.java:");
    assertThat(new RunIndex(run.trace().events()).event(failure.at()).orElseThrow())
        .isInstanceOfSatisfying(
            TraceEvent.MinIs.class, min -> assertThat(min.peer()).isEqualTo(failure.peer()));
  }

  @Test
  void valueThatComesLateIsShownWithTheMessageThatBroughtIt() {
    String refusal = "if (args.seq() < min()) return new ChooseReply(false);";
    String keeper =
        "if (args.seq() < min()) { archive.add(args.v()); return new ChooseReply(false); }";
    Finding failure = failure("late", GoodPeer.but(refusal, keeper));
    assertThat(failure.text()).contains("choose", "PaxosPeer.archive → ArrayList[0]");
    assertThat(failure.cause()).isEqualTo(Cause.STORED_LATE);
    assertThat(failure.where()).asString().startsWith("PaxosPeer.java:");
  }

  @Test
  void valueKeptByAWaitingTaskIsShownWithItsLine() {
    Finding failure =
        failure(
            "forget",
            GoodPeer.but(
                "slot(args.seq()).chosen = args.v();",
                "slot(args.seq()).chosen = args.v(); Object v = args.v(); env.spawn(() -> {"
                    + " env.sleep(Duration.ofHours(1)); v.hashCode(); });"));
    assertThat(failure.ruleId()).isEqualTo("values-released");
    assertThat(failure.text()).contains("still waits");
    assertThat(failure.where()).asString().startsWith("PaxosPeer.java:");
  }

  @Test
  void linesOfWaitingTasksAreThoseThatAreKnown() {
    Finding failure =
        failure(
            "forget",
            GoodPeer.but(
                "slot(args.seq()).chosen = args.v();",
                "slot(args.seq()).chosen = args.v(); archive.add(args.v());"
                    + " env.spawn(new CompletableFuture<Integer>()::join);"));
    assertThat(failure.ruleId()).isEqualTo("values-released");
    assertThat(failure.text()).contains("PaxosPeer.archive → ArrayList[0]").doesNotContain("null");
  }

  @Test
  void bareAssertionIsTheLessonsOwnRule() {
    Finding failure = failure("assertion", good);
    assertThat(failure.ruleId()).isEqualTo("lesson");
    assertThat(failure.text()).contains("[peers]").contains("1").contains("2");
  }

  @Test
  void brokenRuleEndsTheLessonAtItsEvent() {
    SeedRun run =
        play("decide", GoodPeer.but("slot(seq).chosen = v;", "slot(seq).chosen = v + \"!\";"))
            .firstFailure()
            .orElseThrow();
    Finding failure = run.failure().orElseThrow();
    assertThat(failure.severity()).isEqualTo(Severity.HARD);
    assertThat(failure.ruleId()).isEqualTo("value-proposed");
    assertThat(failure.evidence()).isNotEmpty();
    // The turn in which it broke is told to its end, and nothing after it.
    List<TraceEvent> events = run.trace().events();
    assertThat(events.get(failure.at()).t()).isEqualTo(events.get(events.size() - 1).t());
  }

  @Test
  void notImplementedStopsAfterOneSeed() {
    LessonResult result =
        play(
            "decide",
            PeerSource.peer(
                "public void start(int seq, Object value) { throw new"
                    + " UnsupportedOperationException(\"not implemented yet: start\"); }"));
    assertThat(result.runs()).hasSize(1);
  }

  @Test
  void recordedRunIsPlayedAgainExactly() {
    LessonRunner runner = new LessonRunner(good, pool);
    SeedRun first = runner.run(lesson("lossy"), 3);
    assertThat(first.trace().choices()).isNotEmpty();
    SeedRun again = runner.replay(lesson("lossy"), first.trace());
    assertThat(TraceHash.of(again.trace())).isEqualTo(TraceHash.of(first.trace()));
    assertThat(TraceHash.of(runner.run(lesson("lossy"), 4).trace()))
        .isNotEqualTo(TraceHash.of(first.trace()));
  }
}
