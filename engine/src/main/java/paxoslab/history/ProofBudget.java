package paxoslab.history;

/**
 * The work that all proofs for one history may take together. It counts <em>steps</em>, such as one
 * comparison of two operations, because the cost of a configuration grows with the history.
 */
public final class ProofBudget {
  /** The steps to sort and index one operation for a search. */
  static final int STEPS_PER_OPERATION = 50;

  /** The steps for a short history, which take a few seconds. */
  private static final long MIN_STEPS = 200_000_000;

  /** A long history gets enough steps for this many more searches of all its operations. */
  private static final int WHOLE_SEARCHES = 100;

  private long remaining;

  ProofBudget(int operations) {
    remaining = MIN_STEPS + (long) operations * STEPS_PER_OPERATION * WHOLE_SEARCHES;
  }

  void spend(long steps) {
    remaining -= steps;
  }

  boolean isSpent() {
    return remaining < 0;
  }
}
