package paxoslab.child;

/** Signals that no child JVM could be started, which is never caused by the student's code. */
public final class ChildStartException extends RuntimeException {
  ChildStartException(String message) {
    super(message);
  }
}
