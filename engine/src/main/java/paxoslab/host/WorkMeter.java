package paxoslab.host;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Adds up the work of runs that their events don't show, so that a search for an explanation can be
 * charged for it. The unit is the cost of one Paxos event. Amounts are rounded down to whole
 * blocks, because an event's own price covers ordinary work.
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
    long all = steps + reads * STEPS_PER_READ + characters / CHARACTERS_PER_STEP;
    add(all / STEPS_PER_BLOCK * COST_OF_STEP_BLOCK);
  }

  /** Adds the configurations that a run's linearizability checks examined. */
  public void addChecks(long configurations) {
    add(configurations / CONFIGURATIONS_PER_BLOCK * COST_OF_CONFIGURATION_BLOCK);
  }
}
