package paxoslab.explore;

import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs one seed after another until a rule is violated.
 *
 * <pre>{@code
 * Search search = new Search(new Schedules(solution, pool, new Scope(3, 2, 0)));
 * Optional<RunResult> failing = search.run(1, () -> search.coverage().runs() < 1000, c -> {});
 * }</pre>
 */
public final class Search {
  private final Schedules schedules;
  private final int atATime;
  private final Coverage coverage = new Coverage();

  /** A search that runs one schedule at a time. */
  public Search(Schedules schedules) {
    this(schedules, 1);
  }

  /** A search that runs schedules in parallel; the result doesn't depend on their number. */
  public Search(Schedules schedules, int atATime) {
    this.schedules = schedules;
    this.atATime = atATime;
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
    if (atATime == 1) {
      long[] seed = {firstSeed - step};
      return run(() -> schedules.play(seed[0] += step), shouldContinue, listener);
    }
    try (ParallelRunner players = new ParallelRunner(atATime, schedules, firstSeed, step)) {
      return run(players::next, shouldContinue, listener);
    }
  }

  private Optional<RunResult> run(
      Supplier<RunResult> next, BooleanSupplier shouldContinue, Consumer<Coverage> listener) {
    while (shouldContinue.getAsBoolean()) {
      RunResult attempt = next.get();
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
