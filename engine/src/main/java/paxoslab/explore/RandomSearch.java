package paxoslab.explore;

import java.util.Optional;
import java.util.PrimitiveIterator;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/**
 * Runs one seed after another until a rule is violated.
 *
 * <pre>{@code
 * Search search = new Search(new ScheduleRunner(solution, pool, new Scope(3, 2, 0)));
 * Optional<RunResult> failing = search.run(1, () -> search.coverage().runs() < 1000, c -> {});
 * }</pre>
 */
public final class RandomSearch {
  private final ScheduleRunner schedules;
  private final int threads;
  private final Coverage coverage = new Coverage();

  /** A search that runs one schedule at a time. */
  public RandomSearch(ScheduleRunner schedules) {
    this(schedules, 1);
  }

  /**
   * A search that runs schedules in parallel. The result doesn't depend on the number of threads.
   */
  public RandomSearch(ScheduleRunner schedules, int threads) {
    this.schedules = schedules;
    this.threads = schedules.allowsParallelRuns() ? threads : 1;
  }

  /** Runs each seed from the first on, as {@link #run(long, int, BooleanSupplier, Consumer)}. */
  public Optional<RunResult> run(
      long firstSeed, BooleanSupplier shouldContinue, Consumer<Coverage> listener) {
    return run(firstSeed, 1, shouldContinue, listener);
  }

  /**
   * Searches until a run fails or the budget is spent.
   *
   * @param step the distance from one seed to the next; more than 1 leaves the others to other
   *     machines
   * @param shouldContinue checked before each run
   * @param listener receives the coverage after each run
   * @return the run that failed
   */
  public Optional<RunResult> run(
      long firstSeed, int step, BooleanSupplier shouldContinue, Consumer<Coverage> listener) {
    if (threads == 1) {
      PrimitiveIterator.OfLong seeds =
          LongStream.iterate(firstSeed, seed -> seed + step).iterator();
      return run(() -> schedules.run(seeds.nextLong()), shouldContinue, listener);
    }
    try (ParallelRunner runner = new ParallelRunner(threads, schedules, firstSeed, step)) {
      return run(runner::next, shouldContinue, listener);
    }
  }

  private Optional<RunResult> run(
      Supplier<RunResult> nextRun, BooleanSupplier shouldContinue, Consumer<Coverage> listener) {
    while (shouldContinue.getAsBoolean()) {
      RunResult attempt = nextRun.get();
      coverage.add(attempt);
      listener.accept(coverage);
      if (attempt.failure().isPresent()) {
        return Optional.of(attempt);
      }
    }
    return Optional.empty();
  }

  public Coverage coverage() {
    return coverage;
  }
}
