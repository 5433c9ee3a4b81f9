package paxoslab.trace;

import java.util.List;
import org.jspecify.annotations.Nullable;
import paxoslab.wire.Location;

/**
 * The values that the student's code saw where a run failed, taken from the debugger's recording.
 *
 * @param node the node that ran the code
 * @param event the event of the step in which the code last ran; {@link TraceEvent#NONE} for the
 *     start of the run
 * @param waitsAt the line at which the task still waits; null unless the scene is a loop or a wait
 * @param readings in the order of execution
 * @param changes the last changes of the fields that those lines read, in the order of time
 */
public record SeenValues(
    int node,
    Scene scene,
    int event,
    @Nullable Location waitsAt,
    List<Reading> readings,
    List<FieldChange> changes) {

  /** The kind of code that saw the values. */
  public enum Scene {
    /** The code that ran for one message, timer or call. */
    STEP,
    /** The last round of a loop that is still waiting. */
    LOOP,
    /** A task that is still waiting for the first time at its line, and its callbacks. */
    WAIT,
    /** A task that the simulator stopped, because of an exception or an endless loop. */
    STOPPED
  }

  /**
   * What one line saw.
   *
   * @param text such as {@code seq = 7, done = 7; skips lines 41–45}
   * @param isKey true for the few readings that a summary shows
   */
  public record Reading(Location line, String text, boolean isKey) {}

  /**
   * A change of a field.
   *
   * @param text such as {@code next 38 → 39}
   * @param line null if it is unknown
   */
  public record FieldChange(int event, String text, @Nullable Location line) {}

  public SeenValues {
    readings = List.copyOf(readings);
    changes = List.copyOf(changes);
  }
}
