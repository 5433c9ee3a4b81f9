package paxoslab.runner;

/**
 * Limits all work of one grading that only explains its failures: repeating runs, shrinking them,
 * and searching for causes and lines. The unit is that of {@link Effort}.
 */
public final class ExplanationBudget {
  /** About twice the cost of a lab's tests. */
  private static final long TOTAL = 2_000_000;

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
        result.runs().stream().filter(SeedRun::isLongStall).mapToLong(SeedRun::events).sum();
    if (events > 0 && coversLongStalls()) {
      testsWithLongStalls++;
      // One flood must not take the budget of all later problems.
      charge(Math.min(TOTAL / 10, Effort.runCost(result.lesson(), events) / 2));
    }
  }

  /** Charges for replaying a run, and then some of its nodes with traced classes. */
  void chargeRecording(LessonMethod test, int events) {
    // One long run must not take the budget of all later problems.
    charge(Math.min(TOTAL / 20, 2 * Effort.runCost(test, events)));
  }

  /** False if repeating the test's failing run would by itself cost more than the whole budget. */
  public static boolean allowsRepeating(LessonResult result) {
    return result.firstFailure().stream()
        .allMatch(run -> Effort.runCost(result.lesson(), run.events()) <= TOTAL);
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
