package paxoslab.runner;

/**
 * Limits the work that failing runs may cause before a grading stops without a total, so that a
 * solution that stalls gets its answer soon. The unit is that of {@link Effort}, so the grading
 * stops at the same seed on every computer.
 */
public final class FailureBudget {
  /** About two thirds of the cost of a lab's tests. */
  private static final long USUAL = 500_000;

  private long remaining;
  private boolean hasSkippedSeeds;

  private FailureBudget(long total) {
    remaining = total;
  }

  public static FailureBudget usual() {
    return new FailureBudget(USUAL);
  }

  /** For a grading whose points count. */
  public static FailureBudget unlimited() {
    return new FailureBudget(Long.MAX_VALUE);
  }

  void charge(long cost) {
    remaining -= cost;
  }

  public boolean isSpent() {
    return remaining < 0;
  }

  /** Asked before a test's further seed; true if that must be skipped. */
  boolean skipsSeed() {
    hasSkippedSeeds |= isSpent();
    return isSpent();
  }

  /** True if the latest test lacks some seeds, so that its points and safety are unknown. */
  public boolean hasSkippedSeeds() {
    return hasSkippedSeeds;
  }
}
