package paxoslab.visualizer.view;

import java.util.BitSet;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.playback.selection.FollowedEvents;
import paxoslab.visualizer.playback.selection.HappenedBefore;
import paxoslab.visualizer.view.run.LanesView;
import paxoslab.visualizer.view.run.RunScreen;
import paxoslab.visualizer.view.widgets.Notice;

/**
 * Highlights events by dimming all others, in the diagrams of both {@link DeskView} and {@link
 * SlideView}.
 */
record Spotlight(PlaybackController player, Notice notice, LanesView lanes, SlideView slide) {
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

  /** Toggles dimming the events that don't share the current event's instance, ballot or value. */
  void follow(FollowedEvents.By by) {
    RunScreen run = player.run();
    FollowedEvents thread = FollowedEvents.from(run.timeline(), run.index(), by).orElse(null);
    boolean again = thread != null && thread.events().equals(lit());
    on(thread == null || again ? null : thread.events());
    if (thread == null) {
      notice.say("This event has no " + by.name().toLowerCase(Locale.ROOT) + ".");
    } else {
      notice.say(again ? "" : "Following " + thread.description() + "; the same key ends that.");
    }
  }
}
