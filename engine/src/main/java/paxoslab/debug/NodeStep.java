package paxoslab.debug;

import java.util.List;
import java.util.stream.Stream;
import paxoslab.wire.Place;

/**
 * One node's execution after one stimulus, until all its tasks waited.
 *
 * @param event the event that woke the node; -1 for the start of the run
 * @param events all of the node's events in this step
 * @param earlierLines the lines that this step's tasks ran before they waited for a reply, a future
 *     or the disk
 * @param lines in order of execution, including repetitions
 * @param changes the changes of this step, including those whose line is unknown
 */
public record NodeStep(
    int event,
    List<Integer> events,
    List<ExecutedLine> earlierLines,
    List<ExecutedLine> lines,
    List<VariableChange> changes,
    List<DebugNotice> notices) {

  /**
   * The pseudo event id of the twin check, which compares a state machine with a restored copy (its
   * twin) after the run. Its step begins with the restore that failed, and shows that twin's
   * fields.
   */
  public static final int TWIN_CHECK = Integer.MAX_VALUE - 1;

  /** True if the step has an execution of the line, perhaps among its earlier lines. */
  public boolean ran(Place place) {
    return Stream.concat(earlierLines.stream(), lines.stream())
        .anyMatch(line -> line.place().equals(place));
  }
}
