package paxoslab.cli.explore;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.Progress;
import paxoslab.cli.explore.ExploreText.FailingRun;
import paxoslab.diagnose.Hints;
import paxoslab.explore.RandomSearch;
import paxoslab.explore.RunResult;
import paxoslab.explore.ScheduleRunner;
import paxoslab.explore.Scope;
import paxoslab.host.CarrierPool;
import paxoslab.lab.InstalledLab;
import paxoslab.report.CodeLines;
import paxoslab.report.Palette;
import paxoslab.report.Report;
import paxoslab.report.RunAgain;
import paxoslab.report.TraceFolder;
import paxoslab.runner.ExplorationTests;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.runner.LessonRunner;
import paxoslab.solution.Solution;
import paxoslab.store.Assignment;
import paxoslab.store.LabAssignment;
import paxoslab.store.Part;

/**
 * Runs extra random schedules, as {@code ./lab explore} does, on a solution that passes all tests.
 * A bug that appears only there costs no points.
 */
public record ExtraSearch(
    Solution solution,
    Palette palette,
    RunAgain rerunCommands,
    Hints hints,
    TraceFolder traces,
    Path output) {
  private static final Duration TIME_BUDGET = Duration.ofSeconds(10);
  private static final Scope PAXOS = new Scope(3, 3, 0, false);
  private static final Scope PAXOS_WITH_CRASHES = new Scope(3, 3, 0, true);

  private static final String VIOLATION_NOTICE =
      "\nOne of the extra random runs violated a rule. That costs no points.\n\n";

  /** A condition that holds until the time budget, counted from now, is used up. */
  public static BooleanSupplier startTimeBudget() {
    long end = System.nanoTime() + TIME_BUDGET.toNanos();
    return () -> System.nanoTime() < end;
  }

  /** True if the test's lab has a random search; only the store of part B has none. */
  public static boolean isAvailableFor(LessonMethod test) {
    return Assignment.of(test) != Part.B;
  }

  /**
   * Searches until a run violates a rule, or the budget is used up.
   *
   * @param test any test of the lab
   * @param report explains the run that violated a rule
   * @param shouldContinue checked before each run
   * @return a paragraph for the end of the report
   */
  public String run(
      LessonMethod test, Report report, BooleanSupplier shouldContinue, Progress progress)
      throws IOException {
    try (CarrierPool pool = new CarrierPool()) {
      return switch (Assignment.of(test)) {
        case Part part ->
            searchPaxos(
                part == Part.D ? PAXOS_WITH_CRASHES : PAXOS, pool, shouldContinue, progress);
        case LabAssignment(InstalledLab lab) ->
            searchLab(lab, report, new LessonRunner(solution, pool), shouldContinue, progress);
      };
    } finally {
      progress.clear();
    }
  }

  private String searchLab(
      InstalledLab lab,
      Report report,
      LessonRunner runner,
      BooleanSupplier shouldContinue,
      Progress progress)
      throws IOException {
    Set<String> restartedRoles = ExplorationTests.crashingServerKinds(lab, runner);
    LessonMethod randomTest =
        restartedRoles.isEmpty()
            ? ExplorationTests.withoutCrashes(lab)
            : ExplorationTests.withCrashes(lab.withCrashableServers(restartedRoles));
    SeedSearch search = new SeedSearch(runner, randomTest);
    Optional<LessonResult> failure =
        search.firstFailure(
            /* firstSeed= */ 1, Integer.MAX_VALUE, shouldContinue, /* jobs= */ 1, progress);
    if (failure.isEmpty()) {
      return describePass(search.checkedRuns());
    }
    traces.put(failure.get(), false);
    return describeViolation(report.failure(failure.get()));
  }

  private String searchPaxos(
      Scope scope, CarrierPool pool, BooleanSupplier shouldContinue, Progress progress)
      throws IOException {
    ScheduleRunner schedules = new ScheduleRunner(solution, pool, scope);
    RandomSearch search = new RandomSearch(schedules);
    @Nullable RunResult failing =
        search
            .run(1, shouldContinue, coverage -> progress.now(() -> ExploreText.progress(coverage)))
            .orElse(null);
    if (failing == null) {
      return describePass(CheckedRuns.of(search.coverage()));
    }
    progress.found(failing.failure().orElseThrow());
    String name = String.valueOf(failing.trace().header().seed());
    var shortest = schedules.findShortest(failing);
    FailingRun failure = FailingRun.write(failing, shortest, output, name);
    return describeViolation(
        ExploreText.ofRandomSearch(scope, search.coverage(), failure)
            .explainFailure(failure, rerunCommands, hints, new CodeLines(solution.sources()))
            .text());
  }

  private static String describeViolation(String explanation) {
    return VIOLATION_NOTICE + explanation.strip() + "\n";
  }

  private String describePass(CheckedRuns checked) {
    return palette.good("\n%,d extra random runs violated no rule.\n".formatted(checked.runs()))
        + checked.caveat();
  }
}
