package paxoslab.visualizer.view;

import java.util.BitSet;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.playback.selection.HappenedBefore;
import paxoslab.visualizer.view.run.LanesView;
import paxoslab.visualizer.view.run.RunScreen;

/**
 * Highlights events by dimming all others, in the diagrams of both {@link DeskView} and {@link
 * SlideView}.
 */
record Spotlight(PlaybackController player, LanesView lanes, SlideView slide) {
  private void highlight(@Nullable BitSet events) {
    lanes.light(events);
    slide.light(events);
  }

  void off() {
    highlight(null);
  }

  /** The indexes of the highlighted events; null if nothing is dimmed. */
  @Nullable BitSet lit() {
    return lanes.lit();
  }

  /** Toggles dimming everything except the current event's causal past and future. */
  void toggleCauses() {
    RunScreen run = player.run();
    if (lit() != null || run.timeline().size() == 0) {
      off();
    } else {
      highlight(new HappenedBefore(run.timeline()).around(run.index()));
    }
  }
}
