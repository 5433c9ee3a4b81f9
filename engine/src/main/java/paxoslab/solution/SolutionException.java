package paxoslab.solution;

/** A solution can't be used at all: it is missing, doesn't compile, or isn't a peer. */
public class SolutionException extends RuntimeException {
  private final String full;

  public SolutionException(String message) {
    this(message, message);
  }

  /**
   * An error with two forms.
   *
   * @param message has a line for each error, for tables and pages
   * @param full also quotes the source, for a terminal
   */
  public SolutionException(String message, String full) {
    super(message);
    this.full = full;
  }

  /** The message with the source line and a caret below each compile error. */
  public String inFull() {
    return full;
  }

  SolutionException(String message, Throwable cause) {
    super(message, cause);
    this.full = message;
  }
}
