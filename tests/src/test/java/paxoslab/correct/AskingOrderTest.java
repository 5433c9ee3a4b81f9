package paxoslab.correct;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.graded.GradedSuite;
import paxoslab.host.CarrierPool;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.RunOptions;
import paxoslab.runner.SeedRun;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionCompiler;
import paxoslab.trace.Finding;

/**
 * A proposer that calls one acceptor after another must adopt the highest promise, in any order.
 */
class AskingOrderTest {
  private static final String ORDER = "peers.get((me + i) % size)";
  private static final String HIGHEST = "if (binding == null || reply.get().na() > binding.na()) {";
  private static final Map<String, String> ORDERS =
      Map.of(
          "from itself on", ORDER,
          "rising", "peers.get(i)",
          "falling", "peers.get(size - 1 - i)");
  private static final Map<String, String> CHOICES =
      Map.of(
          "first", "if (binding == null || binding.na() < 0) {",
          "last", "if (binding == null || reply.get().na() >= 0) {",
          "highest", HIGHEST);

  private final CarrierPool pool = new CarrierPool();

  @AfterEach
  void close() {
    pool.close();
  }

  @ParameterizedTest
  @CsvSource({
    "from itself on, first", "rising, first", "falling, first",
    "from itself on, last", "rising, last", "falling, last"
  })
  void adoptingTheFirstOrLastPromisedValueFails(String order, String choice) {
    assertThat(broken(order, choice)).contains("value-adopted");
  }

  @ParameterizedTest
  @CsvSource({"from itself on", "rising", "falling"})
  void adoptingTheValueWithTheHighestBallotPasses(String order) {
    assertThat(broken(order, "highest")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"from itself on", "rising", "falling"})
  void aValueFromARejectionIsHarmlessUntilItIsAdopted(String order) {
    String rejection = "new PrepareReply(false, memory.np, -1, null)";
    String withValue = "new PrepareReply(false, memory.np, memory.na, memory.va)";
    String text = Styles.sources("sequential", rejection, withValue).get("PaxosPeer.java");
    String givesUp = "skipTo(reply.get().n());\n        return Optional.empty();";
    String ignores = "skipTo(reply.get().n()); continue;";
    String adopts = "if (reply.get().na() >= 0) { binding = reply.get(); } " + ignores;

    assertThat(violation("B25", order, text.replace(givesUp, ignores))).isEmpty();
    assertThat(violation("B25", order, text.replace(givesUp, adopts))).contains("value-adopted");
  }

  private Optional<String> broken(String order, String choice) {
    String text = Styles.sources("sequential", HIGHEST, CHOICES.get(choice)).get("PaxosPeer.java");
    return violation("B14", order, text);
  }

  private Optional<String> violation(String test, String order, String text) {
    String ordered = text.replace(ORDER, ORDERS.get(order));
    Solution solution = SolutionCompiler.compile(order, Map.of("PaxosPeer.java", ordered));
    LessonMethod lesson =
        GradedSuite.lessons().stream().filter(l -> l.id().equals(test)).findFirst().orElseThrow();
    List<SeedRun> runs = new LessonRunner(solution, pool).run(lesson, RunOptions.defaults()).runs();
    return runs.stream().flatMap(run -> run.failure().stream()).findFirst().map(Finding::ruleId);
  }
}
