package paxoslab.child;

import java.io.IOException;

/** Signals a malformed frame; the message gives the reason, for a report. */
public final class BrokenFrameException extends IOException {
  BrokenFrameException(String message) {
    super(message);
  }
}
