package paxoslab.host;

/** Signals that a peer's child process has ended or violated the protocol. */
public final class LostHostException extends RuntimeException {
  private final int peer;

  /** Creates the exception; {@code reason} is a sentence that a report can show. */
  public LostHostException(int peer, String reason) {
    super(reason);
    this.peer = peer;
  }

  public int peer() {
    return peer;
  }
}
