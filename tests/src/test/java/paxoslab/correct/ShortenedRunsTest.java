package paxoslab.correct;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.config.ProjectRoot;
import paxoslab.faults.FaultFile;
import paxoslab.faults.FaultTrial;
import paxoslab.graded.BuiltInLabs;
import paxoslab.host.CarrierPool;
import paxoslab.junit.TestLevel;
import paxoslab.rules.HostRules;
import paxoslab.rules.Severity;
import paxoslab.runner.FailureShortener;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.runner.LessonRunner;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionCompiler;
import paxoslab.solution.Sources;
import paxoslab.store.Assignment;
import paxoslab.store.Part;
import paxoslab.trace.Trace;

/**
 * A correct solution passes the replay of a bug's shortest run, even if it takes all the time that
 * the handout allows. The nightly build tries a seeded bug for each rule of each lab.
 */
@Tag("slow")
class ShortenedRunsTest {
  private static final Path ROOT = ProjectRoot.ofProcess();

  /**
   * Three bugs miss a deadline for memory or the disk. The shortest run of the last one loses the
   * messages that its test later relies on.
   */
  private static final Set<String> SAMPLE =
      Set.of(
          "forgetting-never-deletes",
          "forgetting-late-start-keeps-value",
          "disk-records-stay",
          "view-service-makes-the-primary-its-own-backup");

  record SeededBug(Assignment lab, FaultFile file) {
    @Override
    public String toString() {
      return lab.name() + "/" + file.name();
    }
  }

  static List<SeededBug> bugs() {
    Set<List<String>> seen = new HashSet<>();
    return BuiltInLabs.all().stream()
        .flatMap(lab -> BuiltInLabs.seededBugs(lab).stream().map(file -> new SeededBug(lab, file)))
        .filter(bug -> bug.file.severity() != Severity.ADVICE)
        .filter(bug -> !bug.file.rule().equals(HostRules.DETERMINISTIC.id())) // It needs two runs.
        .filter(bug ->
            SAMPLE.contains(bug.file.name())
                || (TestLevel.NIGHTLY && seen.add(List.of(bug.lab.name(), bug.file.rule()))))
        .toList();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("bugs")
  void correctSolutionPassesTheShortestRun(SeededBug bug) {
    LessonMethod test = bug.lab.lesson(bug.file.lesson(), ROOT).orElseThrow();
    FaultTrial trial = new FaultTrial(BuiltInLabs.reference(bug.lab), List.of(test));
    Solution buggy = SolutionCompiler.compile(trial.brokenSources(bug.file));
    long seed =
        Objects.requireNonNull(trial.run(bug.file, buggy, FaultTrial.Extent.DETECTING_RUN).run())
            .seed();

    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner = new LessonRunner(buggy, pool);
      LessonResult failed = new LessonResult(test, List.of(runner.run(test, seed)), null);
      Trace shortest = new FailureShortener().shorten(runner, failed).told().orElseThrow();

      assertThat(shortest.failure()).isPresent();
      for (Sources correct : correctSolutions(bug.lab)) {
        LessonRunner repaired = new LessonRunner(SolutionCompiler.compile(correct), pool);
        assertThat(repaired.replay(test, shortest).failure()).as(correct.name()).isEmpty();
      }
    }
  }

  private static List<Sources> correctSolutions(Assignment lab) {
    if (!(lab instanceof Part part)) {
      return List.of(BuiltInLabs.reference(lab));
    }
    if (part == Part.B) {
      return List.of(Styles.atTheLimits(part));
    }
    // A short run may end before a late report arrives, and so never test the late cleanup.
    Sources late = Styles.atTheLimits(Part.D);
    Map<String, String> files = new TreeMap<>(late.files());
    String report = "reportWithin(Limits.REPORT_AFTER_DONE);";
    String doneNumbers = Objects.requireNonNull(files.get("DoneNumbers.java"));
    assertThat(doneNumbers).containsOnlyOnce(report);
    files.put("DoneNumbers.java", doneNumbers.replace(report, "reportWithin(Duration.ZERO);"));
    return List.of(Styles.atTheLimits(part), late.with("reports immediately", files));
  }
}
