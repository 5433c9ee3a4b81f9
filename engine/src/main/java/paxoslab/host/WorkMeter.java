package paxoslab.host;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Adds up the work that a run's number of events doesn't reflect, such as the student's loops. The
 * search for a failure's explanation replays many runs, and this work counts against its budget.
 * The unit is the cost of simulating one Paxos event. Amounts are rounded down to whole blocks,
 * because the cost of an event already includes an ordinary amount of work.
 */
public final class WorkMeter {
  /** The cost of a run that got stuck or lost its process. It ends any search. */
  public static final int LOST_RUN = 10_000_000;

  private static final int CHARACTERS_PER_STEP = 10;
  private static final int STEPS_PER_READ = 10;
  private static final int STEPS_PER_BLOCK = 1_000;
  private static final int COST_OF_STEP_BLOCK = 5;
  private static final int CONFIGURATIONS_PER_BLOCK = 10_000;
  private static final int COST_OF_CONFIGURATION_BLOCK = 10_000;

  private final AtomicLong total = new AtomicLong();

  public long total() {
    return total.get();
  }

  public void add(long work) {
    if (work > 0) {
      total.addAndGet(work);
    }
  }

  /**
   * Adds a turn's loop iterations and calls, its disk reads, and its sent and written characters.
   */
  public void addTurn(long steps, long reads, long characters) {
    long weightedSteps = steps + reads * STEPS_PER_READ + characters / CHARACTERS_PER_STEP;
    add(weightedSteps / STEPS_PER_BLOCK * COST_OF_STEP_BLOCK);
  }

  /** Adds the configurations that a run's linearizability checks examined. */
  public void addChecks(long configurations) {
    add(configurations / CONFIGURATIONS_PER_BLOCK * COST_OF_CONFIGURATION_BLOCK);
  }
}
