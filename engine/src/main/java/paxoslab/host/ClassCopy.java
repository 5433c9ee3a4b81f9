package paxoslab.host;

import paxoslab.solution.Solution;

/** Which copy of its classes each peer of a run gets. */
public enum ClassCopy {
  /** Any that is free. */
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
  public Solution of(Solution solution) {
    return this == STOPPING ? solution.stopping() : solution;
  }
}
