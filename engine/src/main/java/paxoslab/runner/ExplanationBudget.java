package paxoslab.runner;

import paxoslab.scenario.Supervisor;
import paxoslab.trace.Finding;

/**
 * Limits all work of one grading that only explains its failures: repeating runs, shrinking them,
 * searching for causes and lines, and describing them. The unit is that of {@link Effort}.
 */
public final class ExplanationBudget {
  /** About twice the cost of a lab's tests. */
  private static final long TOTAL = 2_000_000;

  /** Describing an event takes about this fraction of the time to simulate it. */
  private static final int DESCRIPTIONS_PER_RUN = 8;

  /** A run of up to this many events is described in milliseconds, and so even without budget. */
  private static final int MAX_ALWAYS_DESCRIBED = 10_000;

  /** A report shows three problems, and a later test's stall is listed under an earlier one. */
  private static final int MAX_TESTS_WITH_LONG_STALLS = 3;

  private long remaining = TOTAL;
  private int testsWithLongStalls;

  /** Changes only between tests, because a report may show any of a test's runs. */
  boolean coversLongStalls() {
    return testsWithLongStalls < MAX_TESTS_WITH_LONG_STALLS;
  }

  /** Charges for the causes that a finished test's runs have searched for. */
  void chargeLongStalls(LessonResult result) {
    long events =
        result.runs().stream()
            .filter(run -> run.failure().filter(Finding::isStall).isPresent())
            .mapToLong(SeedRun::events)
            .filter(length -> length > Supervisor.MAX_SHORT_STALL_EVENTS)
            .sum();
    if (events > 0 && coversLongStalls()) {
      testsWithLongStalls++;
      // One flood must not take the budget of all later problems.
      charge(Math.min(TOTAL / 10, Effort.runCost(result.lesson(), events) / 2));
    }
  }

  /** Charges for describing a failed test's run; false, without a charge, if that must wait. */
  public boolean tryToDescribe(LessonResult failed) {
    int events = failed.told().orElseThrow().length();
    long cost = Effort.runCost(failed.lesson(), events) / DESCRIPTIONS_PER_RUN;
    if (cost > remaining && events > MAX_ALWAYS_DESCRIBED) {
      return false;
    }
    charge(cost);
    return true;
  }

  /** Charges for a run. */
  public void charge(LessonMethod test, SeedRun run) {
    charge(Effort.runCost(test, run.events()));
  }

  void charge(long cost) {
    remaining -= cost;
  }

  long remaining() {
    return Math.max(0, remaining);
  }

  public boolean isSpent() {
    return remaining <= 0;
  }
}
