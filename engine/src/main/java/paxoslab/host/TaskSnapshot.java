package paxoslab.host;

import java.util.List;
import org.jspecify.annotations.Nullable;
import paxoslab.wire.Location;

/**
 * A task's latest wait and its calls, for the report of a stall. Times are in virtual microseconds.
 *
 * @param handles the type of the request that it handles, or null
 * @param stack the student's lines at that wait, innermost first
 * @param began when the task began
 * @param waits how often in a row it has waited at this line
 * @param firstWait when the first of those waits began
 * @param since when it entered its state
 * @param length the length of a sleep or timer, or the time limit of a wait; else 0
 * @param calls the numbers of its calls, as in {@link Effect.SendRequest}
 */
public record TaskSnapshot(
    @Nullable String handles,
    State state,
    List<Location> stack,
    long began,
    int waits,
    long firstWait,
    long since,
    long length,
    List<Integer> calls) {
  /** What a task waits for, unless it has ended. */
  public enum State {
    REPLY,
    SLEEP,
    DISK,
    FUTURE,
    /** The server's replica group, to execute a command. */
    GROUP,
    /** A timer that will run a callback; no task waits for it. */
    TIMER,
    ENDED
  }
}
