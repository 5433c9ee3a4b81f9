package paxoslab.correct;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.host.CarrierPool;
import paxoslab.junit.TestLevel;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.RunOptions;
import paxoslab.solution.SolutionCompiler;
import paxoslab.store.Part;

/**
 * A solution that takes every "may", "needn't" and "within" of its handout to the limit passes
 * every test. The three solutions are in {@code tests/src/test/limits}.
 *
 * <p>Each test but the longest runs with its first seed; the nightly build runs them all in full.
 */
@Tag("slow")
class SolutionsAtTheLimitsTest {
  private static final RunOptions SEEDS =
      TestLevel.NIGHTLY ? RunOptions.defaults() : new RunOptions(1, null, false);
  private static final Set<String> LONGEST = Set.of("D08", "E03", "G08", "N07", "N12", "N13");

  /** Part D's peer reports done without a decision, so it also runs part A's tests of that. */
  @ParameterizedTest(name = "solution {0} in part {1}")
  @CsvSource({"A, A", "B, B", "D, D", "D, A"})
  void solutionPassesEveryTest(Part solved, Part tested) {
    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner =
          new LessonRunner(SolutionCompiler.compile(Styles.atTheLimits(solved)), pool);

      List<String> failures =
          tested.lessons().stream()
              .filter(test -> TestLevel.NIGHTLY || !LONGEST.contains(test.id()))
              .filter(test -> solved == tested || test.id().startsWith("F"))
              .flatMap(test ->
                  runner.run(test, SEEDS).runs().stream()
                      .flatMap(run ->
                          Styles.violation(run).stream()
                              .map(found ->
                                  Styles.describeFailure("limits", test.id(), run.seed(), found))))
              .toList();

      assertThat(failures).isEmpty();
    }
  }
}
