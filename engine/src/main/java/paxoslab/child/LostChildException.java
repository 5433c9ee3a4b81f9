package paxoslab.child;

/**
 * Signals that a child no longer answers, or sent an invalid answer; a report shows the message.
 */
final class LostChildException extends Exception {
  LostChildException(String reason) {
    super(reason);
  }
}
