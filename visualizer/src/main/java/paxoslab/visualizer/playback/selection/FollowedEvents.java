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
 * @param description a description, such as {@code ballot 5 of instance 0}
 * @param events the event indexes
 */
public record FollowedEvents(String description, BitSet events) {
  private static final int MAX_VALUE_LENGTH = 20;

  public enum By {
    INSTANCE,
    BALLOT,
    VALUE
  }

  /** The events with the same instance, ballot or value as an event; empty if it has none. */
  public static Optional<FollowedEvents> from(Timeline timeline, int index, By by) {
    EventMessages messages = timeline.matter();
    IntFunction<@Nullable Object> thread =
        switch (by) {
          case INSTANCE -> i -> instance(messages, i);
          case BALLOT -> i -> ballot(messages, i);
          case VALUE -> messages::value;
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
        by == By.VALUE
            ? "value " + ValueLabel.of(followed, MAX_VALUE_LENGTH, timeline)
            : (String) followed;
    return Optional.of(new FollowedEvents(words, events));
  }

  private static @Nullable String instance(EventMessages messages, int index) {
    int seq = messages.instance(index);
    return seq < 0 || messages.asked(index) instanceof SeqArgs ? null : "instance " + seq;
  }

  private static @Nullable String ballot(EventMessages messages, int index) {
    int ballot = messages.ballot(index);
    return ballot < 0 ? null : "ballot " + ballot + " of " + instance(messages, index);
  }
}
