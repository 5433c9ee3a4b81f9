package paxoslab.child;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.config.ProjectRoot;
import paxoslab.graded.GradedSuite;
import paxoslab.host.CarrierPool;
import paxoslab.host.Effect;
import paxoslab.host.GoodPeer;
import paxoslab.host.SoloDifference;
import paxoslab.junit.TestLevel;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.RunOptions;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionFinder;
import paxoslab.solution.UncheckedSolution;
import paxoslab.store.Part;
import paxoslab.trace.Finding;

/**
 * A peer that is replayed alone must behave as it did among the others. Otherwise it has used
 * information that came in no message.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class SoloReplayTest {
  private static final SoloPlan PEER_1 = (_, _) -> OptionalInt.of(1);

  private final CarrierPool pool = new CarrierPool();
  private final Solution good = GoodPeer.solution();
  private final ChildHosts goodPeers = child(good);
  private final ChildHosts elsewhereGood = child(good);

  @AfterAll
  void end() {
    goodPeers.close();
    elsewhereGood.close();
    pool.close();
  }

  /**
   * These tests cover message loss, forgetting and values of every type. The nightly build adds a
   * memory check, a killed peer and a search.
   */
  static List<String> lessons() {
    String always = "A09 D04 F05";
    return List.of((TestLevel.NIGHTLY ? always + " B05 B14 E03 F14" : always).split(" "));
  }

  @ParameterizedTest
  @MethodSource("lessons")
  void correctPeerBehavesTheSameWhenReplayedAlone(String id) {
    GradedHosts hosts = new GradedHosts(goodPeers, PEER_1, elsewhereGood);
    LessonResult result = play(good, hosts, id);
    assertThat(result.firstFailure().flatMap(run -> run.failure())).isEmpty();
    assertThat(hosts.replayCount()).isEqualTo(result.runs().size()).isPositive();
  }

  /** A waiting task leads to the simulator's threads, whose number differs between processes. */
  @Tag("ci")
  @Test
  void serverHasTheSameMemoryWhenReplayedAlone() {
    Solution store = SolutionFinder.find("reference", ProjectRoot.ofProcess());
    LessonMethod test = Part.find("O03", ProjectRoot.ofProcess()).orElseThrow();
    try (ChildHosts servers = child(store);
        ChildHosts elsewhere = child(store)) {
      GradedHosts hosts = new GradedHosts(servers, (_, _) -> OptionalInt.of(2), elsewhere);

      assertThat(new LessonRunner(store, pool, hosts).run(test, 1).failure()).isEmpty();
      assertThat(hosts.replayAlone()).isEmpty();
    }
  }

  /** This peer passes the tests of competing proposers, and no invariant on messages detects it. */
  @Tag("ci")
  @Test
  void ballotsFromACounterInSharedMemoryAreCaught() {
    Solution gossip =
        unchecked(
            "done = new int[peers.size()];",
            "done = new int[peers.size()]; if (me == 0) System.getProperties().put(\"rounds\", 0);",
            "return (Math.max(0, slot(seq).np) / peers.size() + 1) * peers.size() + me;",
            "int rounds = System.getProperties().merge(\"rounds\", 1, (a, b) -> (int) a + (int) b)"
                + " instanceof Integer i ? i : 0; return (Math.max(0, slot(seq).np) / peers.size()"
                + " + rounds) * peers.size() + me;");
    try (ChildHosts peers = child(gossip);
        ChildHosts elsewhere = child(gossip)) {
      GradedHosts none = new GradedHosts(peers, (_, _) -> OptionalInt.empty(), elsewhere);
      assertThat(play(gossip, none, "B05").passed()).as("without a replay").isTrue();
      assertThat(none.replayCount()).isZero();

      GradedHosts hosts = new GradedHosts(peers, PEER_1, elsewhere);
      LessonResult result = play(gossip, hosts, "B05");
      Finding failure = result.firstFailure().orElseThrow().failure().orElseThrow();
      assertThat(failure.ruleId()).isEqualTo("solo-replay");
      assertThat(failure.peer()).isEqualTo(1);
      assertThat(failure.at()).isNotNegative();
      assertThat(failure.where()).asString().contains("PaxosPeer.java");
      assertThat(failure.text())
          .startsWith("replayed alone with the same input, p1 behaved differently at event ")
          .containsPattern(
              "it was \"p1 sends prepare \\d+ .*\", and is \"p1 sends prepare \\d+ .*\"$")
          .doesNotContain("\n");
      assertThat(result.earned()).isZero();
    }
  }

  /** Each build tries only one of these, because the comparison is the same for all. */
  static List<String> impurities() {
    List<String> all =
        List.of(
            "System.nanoTime()",
            "System.identityHashCode(new Object())",
            "ProcessHandle.current().pid()",
            "Math.random()");
    return TestLevel.NIGHTLY ? all : all.subList(0, 1);
  }

  @ParameterizedTest
  @MethodSource("impurities")
  void useOfClockRandomnessOrMemoryIsCaught(String source) {
    Solution impure =
        unchecked(
            "public ChooseReply choose(ChooseArgs args) {",
            "public ChooseReply choose(ChooseArgs args) { env.disk().write(\"x\", \"\" + "
                + source
                + ");");
    SoloDifference difference = difference(impure);
    assertThat(difference.peer()).isEqualTo(1);
    assertThat(difference.original()).isInstanceOf(Effect.DiskWrite.class);
    assertThat(difference.replayed()).isInstanceOf(Effect.DiskWrite.class);
  }

  /** This peer ends its process if it can't see the others, so that the grader seems at fault. */
  @Test
  void peerThatExitsWhenReplayedAloneIsCaught() {
    Solution shy =
        unchecked(
            "done = new int[peers.size()];",
            "done = new int[peers.size()]; System.setProperty(\"peer\" + me, \"\");",
            "public AcceptReply accept(AcceptArgs args) {",
            "public AcceptReply accept(AcceptArgs args) {"
                + " if (System.getProperty(\"peer0\") == null) System.exit(0);");
    assertThat(difference(shy).replayed())
        .isInstanceOfSatisfying(
            Effect.Fault.class, fault -> assertThat(fault.text()).contains("ended with status 0"));
  }

  /** The stimuli up to the limit can still be replayed. */
  @Test
  void recordingStopsAtItsMemoryLimit() {
    SoloRecording recording = new SoloRecording(0, 1_000);
    for (int turn = 0; turn < 100; turn++) {
      recording.add(turn, new paxoslab.host.Stimulus.Done(turn), List.of());
    }
    assertThat(recording.turnCount()).isBetween(10, 14);
  }

  private SoloDifference difference(Solution solution) {
    try (ChildHosts peers = child(solution);
        ChildHosts elsewhere = child(solution)) {
      GradedHosts hosts = new GradedHosts(peers, PEER_1, elsewhere);
      assertThat(new LessonRunner(solution, pool, hosts).run(lesson("A01"), 1).failure()).isEmpty();
      return hosts.replayAlone().orElseThrow();
    }
  }

  private LessonResult play(Solution solution, GradedHosts hosts, String id) {
    return new LessonRunner(solution, pool, hosts).run(lesson(id), RunOptions.defaults());
  }

  private static ChildHosts child(Solution solution) {
    return new ChildHosts(solution, Jail.NONE, ChildLimits.DEFAULT);
  }

  /** The correct peer with some code replaced, compiled without the scan for forbidden code. */
  private static Solution unchecked(String... textAndReplacement) {
    String source = GoodPeer.source();
    for (int i = 0; i < textAndReplacement.length; i += 2) {
      assertThat(source).containsOnlyOnce(textAndReplacement[i]);
      source = source.replace(textAndReplacement[i], textAndReplacement[i + 1]);
    }
    return UncheckedSolution.compile(Map.of("PaxosPeer.java", source));
  }

  private static LessonMethod lesson(String id) {
    List<LessonMethod> lessons = GradedSuite.lessons();
    return lessons.stream().filter(l -> l.id().equals(id)).findFirst().orElseThrow();
  }
}
