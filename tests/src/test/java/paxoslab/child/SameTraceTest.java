package paxoslab.child;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.host.CarrierPool;
import paxoslab.host.GoodPeer;
import paxoslab.host.PeerSource;
import paxoslab.junit.TestLevel;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.SeedRun;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionFinder;
import paxoslab.store.Part;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceHash;

/** A run gives the same trace, byte for byte, whether its peers run in this JVM or in a child. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class SameTraceTest {
  private final CarrierPool pool = new CarrierPool();
  private final Solution reference = reference();
  private ChildHosts hosts;

  @BeforeAll
  void begin() {
    hosts = new ChildHosts(reference, Jail.NONE, ChildLimits.DEFAULT);
  }

  @AfterAll
  void end() {
    hosts.close();
    pool.close();
  }

  @Tag("ci")
  @Test
  void limitIsReachedAtTheSameLineInTheChild() {
    String code =
        """
        public void start(int seq, Object value) {
          while (true) env.log("x".repeat(1_000));
        }
        """;
    Solution endless = PeerSource.peer(code);
    try (ChildHosts elsewhere = new ChildHosts(endless, Jail.NONE, ChildLimits.DEFAULT)) {
      SeedRun here = new LessonRunner(endless, pool).run(lesson("A01"), 7);
      SeedRun there = new LessonRunner(endless, pool, elsewhere).run(lesson("A01"), 7);
      assertThat(here.failure().orElseThrow().ruleId()).isEqualTo("run-limits");
      assertThat(there.trace()).isEqualTo(here.trace());
    }
  }

  @Tag("ci")
  @Test
  @DisabledOnOs(value = OS.MAC, disabledReason = "a small Mac allows only 2,048 threads")
  void limitOnTasksIsExplainedAlikeInTheChild() {
    String code =
        """
        public void start(int seq, Object value) {
          for (int i = 0; i < 4_000; i++) env.spawn(() -> env.sleep(Duration.ofDays(1)));
        }
        """;
    Solution many = PeerSource.peer(code);
    try (ChildHosts elsewhere = new ChildHosts(many, Jail.NONE, ChildLimits.DEFAULT)) {
      SeedRun here = new LessonRunner(many, pool).run(lesson("A01"), 7);
      SeedRun there = new LessonRunner(many, pool, elsewhere).run(lesson("A01"), 7);
      assertThat(here.failure().orElseThrow().ruleId()).isEqualTo("task-leak");
      assertThat(there.trace()).isEqualTo(here.trace());
    }
  }

  /**
   * These tests cover values of every type, forgetting, message loss and a store. The nightly build
   * adds partitions, a flood, a search, a memory check and a store under random faults.
   */
  static List<String> lessons() {
    String always = "A09 D04 F05 M05";
    String more = always + " A01 B05 C03 E03 F14 G02 N09 O03";
    return List.of((TestLevel.NIGHTLY ? more : always).split(" "));
  }

  @ParameterizedTest
  @MethodSource("lessons")
  void sameSeedGivesTheSameTraceInTheChild(String id) {
    LessonMethod lesson = lesson(id);
    assumeTrue(reference.hasStore() || !lesson.isStore(), "needs the reference store");
    SeedRun here = new LessonRunner(reference, pool).run(lesson, 7);
    SeedRun there = new LessonRunner(reference, pool, hosts).run(lesson, 7);
    assertThat(there.failure()).isEmpty();
    assertThat(there.events()).isEqualTo(here.events()).isPositive();
    assertThat(there.trace().events()).isEqualTo(here.trace().events());
    assertThat(TraceHash.of(there.trace())).isEqualTo(TraceHash.of(here.trace()));

    GradedHosts graded = new GradedHosts(hosts, (_, _) -> OptionalInt.empty(), hosts);
    SeedRun inGrading = new LessonRunner(reference, pool, graded).run(lesson, 7);
    assertThat(inGrading.failure()).isEmpty();
    assertThat(inGrading.trace().events()).isEqualTo(here.trace().events());
    assertThat(TraceHash.of(inGrading.trace())).isEqualTo(TraceHash.of(here.trace()));
  }

  static List<String> crashes() {
    return TestLevel.NIGHTLY ? List.of("P04", "S03") : List.of("P04");
  }

  @Tag("ci")
  @ParameterizedTest
  @MethodSource("crashes")
  void crashedPeersGiveTheSameTraceInTheChild(String id) {
    Path root = Path.of(System.getProperty("lab.root", "."));
    assumeTrue(
        Files.isDirectory(root.resolve(SolutionFinder.REFERENCE_SOURCES)), "needs the reference");
    Solution durable = SolutionFinder.find(SolutionFinder.DURABLE, root);
    SeedRun here = new LessonRunner(durable, pool).run(lesson(id), 7);
    assertThat(here.failure()).isEmpty();
    assertThat(here.trace().events()).hasAtLeastOneElementOfType(TraceEvent.Restart.class);
    try (ChildHosts own = new ChildHosts(durable, Jail.NONE, ChildLimits.DEFAULT);
        ChildHosts elsewhere = new ChildHosts(durable, Jail.NONE, ChildLimits.DEFAULT)) {
      SeedRun there = new LessonRunner(durable, pool, own).run(lesson(id), 7);
      assertThat(there.trace()).isEqualTo(here.trace());

      GradedHosts graded = new GradedHosts(own, (_, _) -> OptionalInt.of(1), elsewhere);
      SeedRun inGrading = new LessonRunner(durable, pool, graded).run(lesson(id), 7);
      assertThat(inGrading.trace()).isEqualTo(here.trace());
      assertThat(graded.replayAlone()).isEmpty();
      assertThat(graded.replayCount()).isOne();
    }
  }

  static List<String> audits() {
    return TestLevel.NIGHTLY ? List.of("F14", "F19") : List.of("F14");
  }

  /** A task that has ended holds no value, though its carrier may still be reading the pipe. */
  @Tag("ci")
  @ParameterizedTest
  @MethodSource("audits")
  void valuesAreReleasedInTheChildToo(String id) {
    Solution spawning = GoodPeer.solution();
    try (ChildHosts own = new ChildHosts(spawning, Jail.NONE, ChildLimits.DEFAULT)) {
      LessonRunner runner = new LessonRunner(spawning, pool, own);
      assertThat(runner.run(lesson(id), 1).failure()).isEmpty();
    }
  }

  /** A violation's line, stack frames and message reach the parent process unchanged. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "if (seq >= 0) throw new IllegalStateException(\"never \\ud83d\\ude00 \\ud83d\");",
        "env.spawn(() -> { while (true) slot(0); });",
        "env.await(new java.util.concurrent.CompletableFuture<Object>());",
      })
  void sameViolationIsFoundInTheChild(String code) {
    String start = "public void start(int seq, Object value) {";
    Solution flawed = GoodPeer.but(start, start + code);
    LessonMethod lesson = lesson("A01");
    try (ChildHosts own = new ChildHosts(flawed, Jail.NONE, ChildLimits.DEFAULT)) {
      Finding here = new LessonRunner(flawed, pool).run(lesson, 1).failure().orElseThrow();
      Finding there = new LessonRunner(flawed, pool, own).run(lesson, 1).failure().orElseThrow();
      assertThat(there).isEqualTo(here);
    }
  }

  /** A student's tree has no reference solution, so another correct peer is used there. */
  private static Solution reference() {
    Path root = Path.of(System.getProperty("lab.root", "."));
    return Files.isDirectory(root.resolve(SolutionFinder.REFERENCE_SOURCES))
        ? SolutionFinder.find("reference", root)
        : SolutionFinder.find(root.resolve("tests/src/test/peers/callbacks").toString(), root);
  }

  private static LessonMethod lesson(String id) {
    List<LessonMethod> lessons = Part.all();
    return lessons.stream().filter(l -> l.id().equals(id)).findFirst().orElseThrow();
  }
}
