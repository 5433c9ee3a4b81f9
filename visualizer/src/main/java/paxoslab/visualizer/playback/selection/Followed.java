package paxoslab.visualizer.playback.selection;

import java.util.BitSet;
import java.util.Optional;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import paxoslab.api.SeqArgs;
import paxoslab.visualizer.playback.EventMessages;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.ValueLabel;

/**
 * The events that the user follows through a run: those of one instance, ballot or value.
 *
 * @param words a description, such as {@code ballot 5 of instance 0}
 * @param events the event indexes
 */
public record Followed(String words, BitSet events) {
  private static final int VALUE = 20;

  public enum By {
    INSTANCE,
    BALLOT,
    VALUE
  }

  /** The events with the same instance, ballot or value as an event; empty if it has none. */
  public static Optional<Followed> from(Timeline timeline, int index, By by) {
    EventMessages matter = timeline.matter();
    IntFunction<@Nullable Object> thread =
        switch (by) {
          case INSTANCE -> i -> instance(matter, i);
          case BALLOT -> i -> ballot(matter, i);
          case VALUE -> matter::value;
        };
    Object followed = timeline.size() == 0 ? null : thread.apply(index);
    if (followed == null) {
      return Optional.empty();
    }
    BitSet events = new BitSet();
    for (int i = 0; i < timeline.size(); i++) {
      events.set(i, followed.equals(thread.apply(i)));
    }
    String words =
        by == By.VALUE ? "value " + ValueLabel.of(followed, VALUE, timeline) : (String) followed;
    return Optional.of(new Followed(words, events));
  }

  private static @Nullable String instance(EventMessages matter, int index) {
    int seq = matter.instance(index);
    return seq < 0 || matter.asked(index) instanceof SeqArgs ? null : "instance " + seq;
  }

  private static @Nullable String ballot(EventMessages matter, int index) {
    int ballot = matter.ballot(index);
    return ballot < 0 ? null : "ballot " + ballot + " of " + instance(matter, index);
  }
}
