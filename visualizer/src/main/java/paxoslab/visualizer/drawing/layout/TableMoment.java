package paxoslab.visualizer.drawing.layout;

import java.util.BitSet;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.Finding;
import paxoslab.visualizer.playback.MissedDeadline;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.ReconstructedDisks;
import paxoslab.visualizer.playback.state.StateTable;

/**
 * The moment whose state the table beside the lanes shows. That is usually the current event, but
 * at a violation it is the moment that the explanation describes.
 *
 * @param index the event after which the state is shown
 * @param legendNote a note that names this moment in the legend; null for the current event
 */
public record TableMoment(int index, @Nullable String legendNote) {

  public static TableMoment current(int present) {
    return new TableMoment(present, null);
  }

  /**
   * Chooses the moment for a diagram whose current event is {@code present}. At the violating
   * event, the table includes the disk writes that directly follow. If {@code min()} missed a
   * deadline, it shows the end of the trace.
   *
   * @param violation the violation that the diagram explains; null if there is none, or if the
   *     diagram must not reveal later events
   */
  public static TableMoment choose(
      Timeline run, int present, Content content, StateTable table, @Nullable Finding violation) {
    BitSet drawn = content.events();
    if (table instanceof StateTable.Promises promises
        && promises.hasBallots()
        && MissedDeadline.endsAt(present, run)
        && drawn != null) {
      // Rounds continue after the proof of a missed deadline, so show the table as of the last
      // drawn event. But an instance without any drawn event may not have begun by then.
      boolean isInstanceDrawn =
          drawn.stream().anyMatch(i -> Acceptors.of(run).instance(i) == promises.instance());
      return isInstanceDrawn ? after(drawn.length() - 1, run, present) : current(present);
    }
    if (violation == null || violation.at() != present || present == run.size() - 1) {
      return current(present);
    }
    return table instanceof StateTable.DoneAndMin && violation.facts().waited() > 0
        ? new TableMoment(run.size() - 1, "table at the end of the trace")
        : after(ReconstructedDisks.of(run).afterWrites(present), run, present);
  }

  private static TableMoment after(int index, Timeline run, int present) {
    return index == present
        ? current(present)
        : new TableMoment(index, "table after event " + index);
  }
}
