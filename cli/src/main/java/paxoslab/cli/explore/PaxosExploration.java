package paxoslab.cli.explore;

import java.io.IOException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.Progress;
import paxoslab.cli.common.Surroundings;
import paxoslab.cli.explore.ExploreText.FailingRun;
import paxoslab.course.grading.Shard;
import paxoslab.explore.Coverage;
import paxoslab.explore.ExhaustiveSearch;
import paxoslab.explore.RandomSearch;
import paxoslab.explore.RunResult;
import paxoslab.explore.ScheduleRunner;
import paxoslab.explore.Scope;
import paxoslab.explore.ShrinkResult;
import paxoslab.host.CarrierPool;
import paxoslab.host.HostFactory;
import paxoslab.solution.Solution;
import paxoslab.util.Phrases;

/**
 * Runs one search of {@code ./lab explore} on a Paxos solution, and shows its progress. The search
 * tries <i>schedules</i>, which are orders of message deliveries and faults. The first run that
 * violates a rule is shrunk and saved as a trace.
 *
 * @param pool the threads on which the solution's code runs
 * @param scope the numbers of peers, proposers and ballots
 */
record PaxosExploration(
    Surroundings surroundings,
    Solution solution,
    CarrierPool pool,
    HostFactory hosts,
    Scope scope) {
  /**
   * Tries a random schedule for each of the shard's seeds. The seeds of the whole search begin at
   * {@code seed}.
   */
  ExploreText searchRandomSchedules(ExploreBudget budget, long seed, Shard shard, int jobs)
      throws IOException {
    ScheduleRunner schedules = new ScheduleRunner(solution, pool, hosts, scope);
    RandomSearch search = new RandomSearch(schedules, jobs);
    Coverage coverage = search.coverage();
    BooleanSupplier shouldContinue = budget.allowsAnotherRun(coverage::runs, shard);
    long firstSeed = seed + shard.index() - 1;
    int seedStride = shard.of();
    RunResult failing;
    try (Progress progress = new Progress(surroundings)) {
      failing =
          search
              .run(
                  firstSeed,
                  seedStride,
                  shouldContinue,
                  soFar -> progress.now(() -> ExploreText.progress(soFar)))
              .orElse(null);
    }
    FailingRun failure =
        failing == null
            ? null
            : shrinkAndSave(
                failing, schedules::findShortest, String.valueOf(failing.trace().header().seed()));
    return ExploreText.ofRandomSearch(scope, coverage, failure);
  }

  /** Tries every schedule. Without a budget, it runs to the end, however long that takes. */
  ExploreText searchAllSchedules(@Nullable ExploreBudget budget) throws IOException {
    ExhaustiveSearch search = new ExhaustiveSearch(solution, pool, hosts, scope);
    BooleanSupplier shouldContinue =
        budget == null
            ? () -> true
            : budget.allowsAnotherRun(search::completedSchedules, Shard.WHOLE);
    RunResult failing;
    try (Progress progress = new Progress(surroundings)) {
      failing =
          search
              .run(shouldContinue, count -> progress.now(() -> Phrases.count(count, "schedule")))
              .orElse(null);
    }
    ScheduleRunner schedules = new ScheduleRunner(solution, pool, hosts, scope);
    FailingRun failure = failing == null ? null : shrinkAndSave(failing, schedules::shrink, "all");
    return ExploreText.ofExhaustiveSearch(scope, search, failure);
  }

  private FailingRun shrinkAndSave(
      RunResult failing, Function<RunResult, ShrinkResult> shrinker, String traceName)
      throws IOException {
    // Announce the violation first, because shrinking takes a while.
    try (Progress progress = new Progress(surroundings)) {
      progress.found(failing.failure().orElseThrow());
    }
    return FailingRun.write(failing, shrinker.apply(failing), surroundings.output(), traceName);
  }
}
