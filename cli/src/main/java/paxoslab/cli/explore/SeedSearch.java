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
  private final LessonMethod lesson;
  private final SearchStatistics reached = new SearchStatistics();
  private int runs;
  private int undecided;

  SeedSearch(LessonRunner runner, LessonMethod lesson) {
    this.runner = runner;
    this.lesson = lesson;
  }

  /** The runs so far. */
  CheckedRuns checked() {
    return new CheckedRuns(runs, undecided);
  }

  /** The operations and crashes that the runs have exercised. */
  SearchStatistics reached() {
    return reached;
  }

  /**
   * The first run that violates a rule, and the shortest that violates it in the same way.
   *
   * @param most the limit on the number of runs
   * @param hasTime asked before each run, by one thread at a time
   */
  Optional<LessonResult> firstFailure(
      long seed, int most, BooleanSupplier hasTime, int jobs, Progress progress) {
    runner.useJobs(jobs, new Seeds(seed, most, hasTime, progress));
    while (runs < most && (hasTime.getAsBoolean() || runner.hasRunAhead(lesson, seed + runs))) {
      show(runs, progress);
      SeedRun run = runner.run(lesson, seed + runs++);
      run.trace().events().forEach(reached::see);
      if (run.trace().findings().stream().anyMatch(SeedSearch::isUndecided)) {
        undecided++;
      }
      // A history that is too concurrent to check says nothing about the solution.
      if (run.failure().filter(found -> !isUndecided(found)).isPresent()) {
        progress.found(run.failure().orElseThrow());
        return Optional.of(new LessonResult(lesson, List.of(run), runner.shrink(lesson, run)));
      }
    }
    return Optional.empty();
  }

  private static boolean isUndecided(Finding finding) {
    return finding.rule().equals(LabRules.UNDECIDED.id());
  }

  private static void show(long runs, Progress progress) {
    progress.now(() -> "%,d runs, no rule is violated".formatted(runs));
  }

  private record Seeds(long first, int most, BooleanSupplier hasTime, Progress progress)
      implements RunPlan {
    @Override
    public Stream<Run> from(LessonMethod test, long seed) {
      return LongStream.range(seed - first, most)
          .takeWhile(any -> hasTime.getAsBoolean())
          .mapToObj(index -> new Run(test, first + index, false));
    }

    @Override
    public void begins(Run run) {
      show(run.seed() - first, progress);
    }

    @Override
    public boolean keeps(TraceEvent event) {
      return SearchStatistics.counts(event);
    }
  }
}
