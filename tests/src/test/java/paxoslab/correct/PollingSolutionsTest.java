package paxoslab.correct;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.config.ProjectRoot;
import paxoslab.faults.FaultFile;
import paxoslab.faults.FaultTrial;
import paxoslab.graded.BuiltInLabs;
import paxoslab.host.CarrierPool;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.SeedRun;
import paxoslab.solution.SolutionCompiler;
import paxoslab.solution.Sources;
import paxoslab.store.Assignment;
import paxoslab.trace.Finding;

/** Every lab's reference passes in each {@link PollingStyle}, and polling hides no long backoff. */
@Tag("nightly")
class PollingSolutionsTest {
  private static final Path ROOT = ProjectRoot.ofProcess();

  private final CarrierPool pool = new CarrierPool();

  @AfterEach
  void close() {
    pool.close();
  }

  static List<Arguments> labsAndStyles() {
    List<Arguments> cases = new ArrayList<>();
    for (Assignment lab : BuiltInLabs.all()) {
      for (PollingStyle style : PollingStyle.values()) {
        cases.add(Arguments.of(lab.name(), style));
      }
    }
    return cases;
  }

  @ParameterizedTest
  @MethodSource("labsAndStyles")
  void pollingReferencePassesEveryTest(String name, PollingStyle style) throws IOException {
    Assignment lab = Assignment.of(name, ROOT);
    LessonRunner runner = new LessonRunner(style.compile(BuiltInLabs.reference(lab)), pool);

    assertThat(Styles.failures(runner, lab.lessons(), 1, 1)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "proposer-pauses-grow, LOOP_COUNTS_TICKS, 10",
    "proposer-pauses-grow, EACH_TASK_POLLS, 4",
    "proposer-pauses-grow, LOOP_COMPARES_DEADLINES, 1",
    "acceptor-promise-expires, LOOP_COUNTS_TICKS, 10",
    "acceptor-promise-expires, EACH_TASK_POLLS, 4",
    "acceptor-promise-expires, LOOP_COMPARES_DEADLINES, 1"
  })
  void pollingHidesNoBugThatNeedsTime(String name, PollingStyle style, int tickMillis)
      throws IOException {
    Assignment lab = Assignment.of("A", ROOT);
    FaultFile bug =
        FaultFile.read(ROOT.resolve("reference-solution/src/faults/" + name + ".fault"));
    Sources buggy = new FaultTrial(BuiltInLabs.reference(lab), List.of()).brokenSources(bug);
    Map<String, String> files = style.applyTo(buggy.files(), buggy.packageName());
    files.compute(
        "PollingEnv.java",
        (_, text) -> text.replace("ofMillis(10)", "ofMillis(" + tickMillis + ")"));
    LessonRunner runner = new LessonRunner(SolutionCompiler.compile(buggy.with(name, files)), pool);

    SeedRun run = runner.run(lab.lesson(bug.lesson(), ROOT).orElseThrow(), 1);

    assertThat(run.failure().map(Finding::ruleId)).contains(bug.rule());
  }
}
