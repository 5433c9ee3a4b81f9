package paxoslab.visualizer.branch;

/** Thrown when a run can't be branched. The message gives the reason and the remedy. */
public final class NoWhatIfException extends Exception {
  private static final long serialVersionUID = 1L;

  public NoWhatIfException(String message) {
    super(message);
  }
}
