package paxoslab.correct;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.explore.RandomSearch;
import paxoslab.explore.ScheduleRunner;
import paxoslab.explore.Scope;
import paxoslab.host.CarrierPool;
import paxoslab.junit.TestLevel;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionCompiler;
import paxoslab.trace.Finding;

/**
 * No rule fails a correct peer in random runs, whatever its style.
 *
 * <p>{@code lab.random.runs} says how many random runs each style gets; {@code lab.random.seed}
 * runs only one of them.
 */
@Tag("slow")
class CorrectPeersAtRandomTest {
  private static final int RUNS = Integer.getInteger("lab.random.runs", 100);
  private static final Long ONLY = Long.getLong("lab.random.seed");
  private static final int MAX_REPORTED_ALARMS = 5;
  private static final int EXPLORED = TestLevel.NIGHTLY ? 200 : 25;

  private final CarrierPool pool = new CarrierPool();

  @AfterEach
  void close() {
    pool.close();
  }

  static List<String> styles() {
    return Styles.names();
  }

  @ParameterizedTest
  @MethodSource("styles")
  void correctPeerPassesRandomRuns(String style) {
    Solution solution = Styles.solution(style);
    List<String> alarms = new ArrayList<>();
    LongStream seeds = ONLY == null ? LongStream.rangeClosed(1, RUNS) : LongStream.of(ONLY);
    seeds
        .takeWhile(_ -> alarms.size() < MAX_REPORTED_ALARMS)
        .forEach(seed ->
            RandomRun.play(solution, pool, seed).stream()
                .limit(1)
                .forEach(finding ->
                    alarms.add(Styles.describeFailure(style, "random run", seed, finding))));
    assertThat(alarms).isEmpty();
  }

  /**
   * Two of four peers propose. The others may have to start the instance too, to learn a decision
   * that they missed.
   */
  @Tag("ci")
  @ParameterizedTest
  @MethodSource("styles")
  void correctPeerPassesExploredSchedules(String style) {
    RandomSearch search =
        new RandomSearch(new ScheduleRunner(Styles.solution(style), pool, new Scope(4, 2, 0)));
    assertThat(search.run(1, () -> search.coverage().runs() < EXPLORED, _ -> {}))
        .map(failing -> failing.trace().findings())
        .isEmpty();
  }

  /** Shows that the random runs do enough to expose a bug, so that passing them means something. */
  @Test
  void randomRunsFindAnAcceptorThatBreaksItsPromise() throws IOException {
    Map<String, String> broken =
        Combination.of(Freedom.CALLS_ITSELF_DIRECTLY, Freedom.FINISHES_ITS_ROUND).sources();
    broken.computeIfPresent(
        "Acceptor.java", (_, text) -> text.replace(" && n >= instance.promised", ""));
    Solution solution = SolutionCompiler.compile("broken", broken);
    assertThat(LongStream.rangeClosed(1, 300).boxed())
        .flatMap(seed -> RandomRun.play(solution, pool, seed))
        .extracting(Finding::ruleId)
        .contains("promise-kept", "choose-earned");
  }
}
