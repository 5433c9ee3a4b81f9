package paxoslab.visualizer.playback;

import java.util.Optional;
import paxoslab.trace.TraceEvent;

/** The place in a run that is being watched. Not thread-safe. */
public final class Playhead {
  private final Timeline timeline;
  private int index;

  public Playhead(Timeline timeline) {
    this.timeline = timeline;
  }

  /** The index of the present event; 0 in an empty trace. */
  public int index() {
    return index;
  }

  public Optional<TraceEvent> event() {
    return timeline.size() == 0 ? Optional.empty() : Optional.of(timeline.event(index));
  }

  /** Goes to an index; one outside the run goes to the nearest end. */
  public void seek(int newIndex) {
    index = Math.max(0, Math.min(newIndex, timeline.size() - 1));
  }

  /** True at the last event. */
  public boolean atEnd() {
    return index >= timeline.size() - 1;
  }

  /** Goes to the next finding after the present event, or to the one before, if there is one. */
  public void toFinding(boolean forwards) {
    var all = timeline.findingIndexes();
    Optional.ofNullable(forwards ? all.higher(index) : all.lower(index)).ifPresent(this::seek);
  }
}
