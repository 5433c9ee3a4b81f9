package paxoslab.host;

import org.jspecify.annotations.Nullable;
import paxoslab.wire.Location;

/**
 * A task that waits.
 *
 * @param handler true if it handles a request
 * @param plain true if it waits for a future that only the peer itself can complete
 * @param at the student's line, or null
 * @param sinceMicros virtual time at which it began to wait
 */
public record WaitingTask(
    boolean handler, boolean plain, @Nullable Location at, long sinceMicros, Life life) {
  /**
   * Links a task to the events of its run.
   *
   * @param startInput the number of the {@linkplain Stimulus.Input input} that started it
   * @param spawnLine the student's line that spawned it, or null
   * @param waitInput the number of the input at which its latest wait began
   * @param waits how often in a row it has waited at the same line
   * @param lastCall the number of its latest call, as in {@link Effect.SendRequest}, or -1
   */
  public record Life(
      int startInput, @Nullable Location spawnLine, int waitInput, int waits, int lastCall) {}
}
