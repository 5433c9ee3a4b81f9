package paxoslab.host;

import paxoslab.solution.Solution;

/**
 * Selects the copy of the solution's classes that a node gets. Each node has its own class loader,
 * and later runs reuse these copies.
 */
public enum ClassCopy {
  /** Any copy that no other node is using. */
  ANY,

  /**
   * A different copy than in the previous run, so that repeating the run exposes any dependence on
   * hash codes.
   */
  OTHER,

  /**
   * An instrumented copy that can stop before any line, for {@link Stimulus.StopAfter}, and invert
   * a condition.
   */
  STOPPING;

  /** The variant of the solution that provides this kind of copy. */
  public Solution variantOf(Solution solution) {
    return this == STOPPING ? solution.stopping() : solution;
  }
}
