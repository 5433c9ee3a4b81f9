package paxoslab.child;

/** Signals that no child JVM could be started, which is never caused by the student's code. */
public final class ChildStartException extends RuntimeException {
  private final String reason;

  ChildStartException(String reason) {
    super("the grader can't start the process in which peers run: " + reason);
    this.reason = reason;
  }

  /** How the process failed, with what it printed. */
  String reason() {
    return reason;
  }
}
