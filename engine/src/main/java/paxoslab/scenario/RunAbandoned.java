package paxoslab.scenario;

/**
 * Ends a run without its final checks. It is thrown when a shrinking attempt has become longer than
 * the original run, and when a live run pauses so that the user can continue it.
 */
public final class RunAbandoned extends RuntimeException {
  public RunAbandoned() {
    super("the run was abandoned", null, false, false);
  }
}
