package paxoslab.scenario;

/**
 * Ends a run without the checks that judge a whole run: it has become longer than the run that it
 * should shorten, or it is a live run that the user may continue.
 */
public final class RunAbandoned extends RuntimeException {
  public RunAbandoned() {
    super("the run was abandoned", null, false, false);
  }
}
