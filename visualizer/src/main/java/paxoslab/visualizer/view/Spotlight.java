package paxoslab.visualizer.view;

import java.util.BitSet;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.playback.selection.HappenedBefore;
import paxoslab.visualizer.view.run.LanesView;
import paxoslab.visualizer.view.run.OpenRun;

/**
 * Highlights events by dimming all others, in the diagrams of both {@link DeskView} and {@link
 * SlideView}.
 */
record Spotlight(PlaybackController player, LanesView lanes, SlideView slide) {
  private void highlight(@Nullable BitSet events) {
    lanes.highlight(events);
    slide.highlight(events);
  }

  void clear() {
    highlight(null);
  }

  /** The indexes of the highlighted events; null if nothing is dimmed. */
  @Nullable BitSet highlightedEvents() {
    return lanes.highlightedEvents();
  }

  /** Toggles dimming everything except the current event's causal past and future. */
  void toggleCauses() {
    OpenRun run = player.run();
    if (highlightedEvents() != null || run.timeline().size() == 0) {
      clear();
    } else {
      highlight(new HappenedBefore(run.timeline()).pastAndFuture(run.index()));
    }
  }
}
