package paxoslab.child;

/**
 * Signals that a child no longer responds, or sent an invalid reply; a report shows the message.
 */
final class LostChildException extends Exception {
  LostChildException(String reason) {
    super(reason);
  }
}
