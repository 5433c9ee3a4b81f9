package paxoslab.cli.explore;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import paxoslab.cli.common.Progress;
import paxoslab.rules.LabRules;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.RunPlan;
import paxoslab.runner.SeedRun;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;

/** Runs a test with one seed after another, until a run violates a rule. */
final class SeedSearch {
  private final LessonRunner runner;
  private final LessonMethod test;
  private final SearchStatistics statistics = new SearchStatistics();
  private int runs;
  private int uncheckedRuns;

  SeedSearch(LessonRunner runner, LessonMethod test) {
    this.runner = runner;
    this.test = test;
  }

  /** The runs so far. */
  CheckedRuns checkedRuns() {
    return new CheckedRuns(runs, uncheckedRuns);
  }

  /** The operations and crashes that the runs have exercised. */
  SearchStatistics statistics() {
    return statistics;
  }

  /**
   * Returns the first run that violates a rule, together with a shrunk version of it.
   *
   * @param hasTime polled before each run, by one thread at a time
   */
  Optional<LessonResult> firstFailure(
      long firstSeed, int maxRuns, BooleanSupplier hasTime, int jobs, Progress progress) {
    runner.useJobs(jobs, new SeedPlan(firstSeed, maxRuns, hasTime, progress));
    // When the time is up, still collect the runs that parallel jobs have already made.
    while (runs < maxRuns
        && (hasTime.getAsBoolean() || runner.hasRunAhead(test, firstSeed + runs))) {
      showProgress(runs, progress);
      SeedRun run = runner.run(test, firstSeed + runs++);
      run.trace().events().forEach(statistics::record);
      run.keptEvents().forEach(statistics::record);
      if (run.trace().findings().stream().anyMatch(SeedSearch::isUndecided)) {
        uncheckedRuns++;
      }
      // A history that is too concurrent to check says nothing about the solution.
      if (run.failure().filter(finding -> !isUndecided(finding)).isPresent()) {
        progress.found(run.failure().orElseThrow());
        return Optional.of(new LessonResult(test, List.of(run), runner.shrink(test, run)));
      }
    }
    return Optional.empty();
  }

  private static boolean isUndecided(Finding finding) {
    return finding.violates(LabRules.UNDECIDED);
  }

  private static void showProgress(long runs, Progress progress) {
    progress.now(() -> "%,d runs, no rule is violated".formatted(runs));
  }

  /** Tells the runner's parallel jobs which seeds they may run in advance. */
  private record SeedPlan(long first, int maxRuns, BooleanSupplier hasTime, Progress progress)
      implements RunPlan {
    @Override
    public Stream<Run> from(LessonMethod test, long seed) {
      return LongStream.range(seed - first, maxRuns)
          .takeWhile(_ -> hasTime.getAsBoolean())
          .mapToObj(index -> new Run(test, first + index, false));
    }

    @Override
    public void onRunStarted(Run run) {
      showProgress(run.seed() - first, progress);
    }

    @Override
    public boolean keepsEvent(TraceEvent event) {
      return SearchStatistics.isCounted(event);
    }
  }
}
