package paxoslab.runner;

/**
 * Limits all work of one grading that only explains its failures: repeating runs, shrinking them,
 * searching for causes and lines, and describing them. The unit is that of {@link Effort}.
 */
public final class ExplanationBudget {
  /** About twice the cost of a lab's tests. */
  private static final long TOTAL = 2_000_000;

  private long remaining = TOTAL;

  /** Charges for a run, or for another pass over its events. */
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
