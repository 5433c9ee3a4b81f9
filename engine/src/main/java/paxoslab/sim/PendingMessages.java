package paxoslab.sim;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Holds messages in flight until a {@link Picker} selects them for delivery. */
final class PendingMessages {
  private record Waiting(long sentAt, Agenda.Arrival arrival) {}

  private final Picker picker;
  private final Choices choices;
  private final List<Waiting> waiting = new ArrayList<>();

  /** The messages of {@link #waiting} as the picker sees them, in the same order. */
  private final List<Picker.MessageInFlight> candidates = new ArrayList<>();

  PendingMessages(Picker picker, Choices choices) {
    this.picker = picker;
    this.choices = choices;
  }

  void add(long now, Agenda.Arrival arrival) {
    Message message = arrival.message();
    waiting.add(new Waiting(now, arrival));
    candidates.add(
        new Picker.MessageInFlight(
            message.reply(), message.from(), message.to(), message.request(), arrival.sent().id()));
  }

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  /**
   * The message that arrives next, a microsecond from now, or null. Its latency is recorded in the
   * run's {@link Choices}, so that the same run can be replayed without a picker.
   */
  Agenda.@Nullable Item next(long now) {
    if (waiting.isEmpty()) {
      return null;
    }
    int index = picker.pick(candidates);
    if (index == Picker.NOTHING) {
      return null;
    }
    candidates.remove(index);
    Waiting picked = waiting.remove(index);
    recordLatency(picked, now + 1 - picked.sentAt());
    return picked.arrival();
  }

  /** Records that the messages still waiting never arrive. */
  void discardAll() {
    waiting.forEach(message -> recordLatency(message, Latency.NEVER_MICROS));
    waiting.clear();
    candidates.clear();
  }

  private void recordLatency(Waiting message, long micros) {
    choices.recordLatency(message.arrival().message(), micros);
  }
}
