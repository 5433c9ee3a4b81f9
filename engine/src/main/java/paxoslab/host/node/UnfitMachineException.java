package paxoslab.host.node;

/**
 * Signals that a student's state machine saved a value that can't be sent. It has no stack trace,
 * because the bug isn't in the line that called the machine.
 */
public final class UnfitMachineException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  UnfitMachineException(String sentence) {
    super(sentence, null, false, false);
  }
}
