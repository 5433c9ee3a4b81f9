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
  private void on(@Nullable BitSet events) {
    lanes.light(events);
    slide.light(events);
  }

  void off() {
    on(null);
  }

  /** The events that are not dimmed; null if none is. */
  @Nullable BitSet lit() {
    return lanes.lit();
  }

  /** Toggles dimming everything except the current event's causal past and future. */
  void toggleCauses() {
    RunScreen run = player.run();
    boolean off = lit() != null || run.timeline().size() == 0;
    on(off ? null : new HappenedBefore(run.timeline()).around(run.index()));
  }
}
