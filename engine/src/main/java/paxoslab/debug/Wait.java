package paxoslab.debug;

import java.util.List;
import paxoslab.wire.Place;

/**
 * A waiting task.
 *
 * @param task such as {@code the handler of WriteArgs}, or the name of the task's method
 * @param since the event that its node was handling when the task began to wait
 * @param stack the task's call stack as source locations, innermost first
 */
public record Wait(String task, Kind kind, int since, List<Place> stack) {
  /** The kind of thing that a task waits for. */
  public enum Kind {
    REPLY,
    SLEEP,
    DISK,
    FUTURE
  }

  /** Returns a phrase such as {@code waits for a reply}. */
  public String text() {
    return switch (kind) {
      case REPLY -> "waits for a reply";
      case SLEEP -> "sleeps";
      case DISK -> "waits for the disk";
      case FUTURE -> "waits for a future";
    };
  }
}
