package paxoslab.child;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import paxoslab.graded.GradedSuite;
import paxoslab.host.CarrierPool;
import paxoslab.host.GoodPeer;
import paxoslab.host.PeerSource;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.RunOptions;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionCompiler;
import paxoslab.solution.Sources;
import paxoslab.solution.UncheckedSolution;

/** Tests when the child process that hosts the peers is reused, and when it is replaced. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class ChildHostsTest {
  private static final LessonMethod LESSON = GradedSuite.lessons().getFirst();
  private static final RunOptions ONE_SEED = new RunOptions(1, null, false);

  private static final Map<String, String> FILES = Map.of("PaxosPeer.java", GoodPeer.source());

  private final CarrierPool pool = new CarrierPool();

  @AfterAll
  void end() {
    pool.close();
  }

  @Test
  void oneChildProcessRunsAllTests() {
    Solution solution = GoodPeer.solution();
    try (ChildHosts hosts = new ChildHosts(solution, Jail.NONE, ChildLimits.DEFAULT)) {
      LessonRunner runner = new LessonRunner(solution, pool, hosts);
      assertThat(runner.run(LESSON, ONE_SEED).passed()).isTrue();
      assertThat(runner.run(LESSON, ONE_SEED).passed()).isTrue();
      assertThat(hosts.startedChildren()).isEqualTo(1);
    }
  }

  /** Compiling runs no student code, so the same process may then host the peers. */
  @Tag("ci")
  @Test
  void peersStartInTheProcessThatCompiledThem() {
    Sources sources = new Sources("ada", SolutionCompiler.STUDENT_PACKAGE, FILES, List.of());
    ChildLimits limits = ChildLimits.DEFAULT;
    try (ChildCompiler compiler = new ChildCompiler(Jail.NONE, limits)) {
      Solution solution = compiler.compile(sources);
      try (ChildHosts hosts = compiler.hosts(solution)) {
        assertThat(new LessonRunner(solution, pool, hosts).run(LESSON, ONE_SEED).passed()).isTrue();
        assertThat(hosts.startedChildren()).as("new processes").isZero();
      }
    }
  }

  @Tag("ci")
  @Test
  void peersWithASmallerHeapThanTheCompilerGetANewProcess() {
    Sources sources = new Sources("ada", SolutionCompiler.STUDENT_PACKAGE, FILES, List.of());
    ChildLimits limits = ChildLimits.DEFAULT;
    try (ChildCompiler compiler = new ChildCompiler(Jail.NONE, limits.withHeap(112))) {
      Solution solution = compiler.compile(sources);
      try (ChildHosts hosts = compiler.hosts(solution)) {
        assertThat(new LessonRunner(solution, pool, hosts).run(LESSON, ONE_SEED).passed()).isTrue();
        assertThat(hosts.startedChildren()).as("new processes").isEqualTo(1);
      }
    }
  }

  @Test
  void lostChildIsReplacedForTheNextRun() {
    String exits = "public void start(int seq, Object value) { System.exit(0); }";
    Solution solution = UncheckedSolution.compile(PeerSource.files("", exits));
    try (ChildHosts hosts = new ChildHosts(solution, Jail.NONE, ChildLimits.DEFAULT)) {
      LessonRunner runner = new LessonRunner(solution, pool, hosts);
      for (long seed : List.of(1L, 2L, 3L)) {
        assertThat(runner.run(LESSON, seed).failure().orElseThrow().ruleId())
            .isEqualTo(ChildHosts.RULE.id());
        assertThat(hosts.startedChildren()).isEqualTo((int) seed);
      }
    }
  }
}
