package paxoslab.guard;

import java.util.concurrent.CompletionException;
import paxoslab.api.NoReplyException;

/**
 * The failure of futures that depend on a reply that never came. It is an ordinary
 * CompletionException without a stack trace: that would show only the simulator's event loop, and
 * filling it in took a sixth of the time of a lossy run.
 */
final class NoReplyCompletionException extends CompletionException {
  NoReplyCompletionException(NoReplyException cause) {
    super(cause);
  }

  @Override
  public synchronized Throwable fillInStackTrace() {
    return this;
  }

  /** Names the class that the API promises, for students' logs. */
  @Override
  public String toString() {
    return CompletionException.class.getName() + ": " + getMessage();
  }
}
