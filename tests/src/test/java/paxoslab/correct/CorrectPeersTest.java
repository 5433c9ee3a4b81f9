package paxoslab.correct;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.graded.GradedSuite;
import paxoslab.host.CarrierPool;
import paxoslab.host.ClassCopy;
import paxoslab.host.Host;
import paxoslab.host.HostFactory;
import paxoslab.host.NodeList;
import paxoslab.host.Stage;
import paxoslab.host.local.LocalHosts;
import paxoslab.junit.TestLevel;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.RunOptions;
import paxoslab.runner.SeedRun;
import paxoslab.solution.Solution;
import paxoslab.trace.Finding;

/**
 * No graded test fails a correct peer, whatever its style.
 *
 * <p>Each style runs a few tests with their first seed, because {@link GeneratedPeersTest} covers
 * the suite. The nightly build runs every test with every style and seed.
 */
@Tag("slow")
class CorrectPeersTest {
  private static final RunOptions SEEDS =
      TestLevel.NIGHTLY ? RunOptions.defaults() : new RunOptions(1, null, false);

  /** The distance between the tests that one style runs. */
  private static final int STEP = 24;

  /** For some styles, these tests take more than half of the suite's time. */
  private static final Set<String> LONGEST = Set.of("D08", "E03", "G08");

  /**
   * By style: the test that it must fail, with the rule. This peer is safe but waits for every
   * other one, and C04 wants a decision sooner than a call to a dead peer can fail.
   */
  private static final Map<String, Map<String, String>> WASTEFUL =
      Map.of("waitall", Map.of("C04", "decides-after-heal"));

  private final CarrierPool pool = new CarrierPool();

  @AfterEach
  void close() {
    pool.close();
  }

  static List<String> styles() {
    return Styles.names();
  }

  private static List<LessonMethod> lessons(String style) {
    List<LessonMethod> all = GradedSuite.lessons();
    int first = styles().indexOf(style) % STEP;
    return IntStream.range(0, all.size())
        .filter(i -> TestLevel.NIGHTLY || i % STEP == first && !LONGEST.contains(all.get(i).id()))
        .mapToObj(all::get)
        .toList();
  }

  /**
   * Adds the checks for peers that share a process, which a peer passes if it learns only from
   * messages.
   */
  private record CloselyWatched(HostFactory peers) implements HostFactory {
    @Override
    public List<Host> hosts(Stage stage, NodeList cast, List<Long> seeds, ClassCopy copy) {
      return peers.hosts(stage, cast, seeds, copy);
    }

    @Override
    public boolean keepsPeersApart() {
      return false;
    }
  }

  @Test
  void thereAreManyStyles() {
    assertThat(styles()).hasSizeGreaterThanOrEqualTo(STEP / 2).containsAll(WASTEFUL.keySet());
  }

  @ParameterizedTest
  @MethodSource("styles")
  void stylePassesEveryTest(String style) {
    Solution solution = Styles.solution(style);
    assertThat(solution.refusals()).isEmpty();
    LessonRunner runner =
        new LessonRunner(solution, pool, new CloselyWatched(new LocalHosts(solution)));
    Map<String, String> mustFail = WASTEFUL.getOrDefault(style, Map.of());
    List<String> alarms = new ArrayList<>();
    for (LessonMethod lesson : lessons(style)) {
      List<SeedRun> runs = runner.run(lesson, SEEDS).runs();
      if (mustFail.containsKey(lesson.id())) {
        assertThat(runs.getFirst().failure().map(Finding::ruleId))
            .contains(mustFail.get(lesson.id()));
        continue;
      }
      for (SeedRun run : runs) {
        assertThat(run.advice())
            .extracting(Finding::ruleId)
            .doesNotContain("rounds-after-decision");
        Styles.violation(run)
            .ifPresent(finding ->
                alarms.add(Styles.describeFailure(style, lesson.id(), run.seed(), finding)));
      }
    }
    assertThat(alarms).isEmpty();
  }
}
