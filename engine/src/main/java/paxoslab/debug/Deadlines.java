package paxoslab.debug;

import java.math.BigDecimal;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import paxoslab.trace.RunIndex;

/**
 * Finds a node's timeout, such as its election timer, without knowing the field's name: it is a
 * {@link java.time.Duration} that the node sets repeatedly, and always to a time in the future.
 */
public final class Deadlines {
  /** The tape's format of a duration; a string would have quotes. */
  private static final Pattern DURATION = Pattern.compile("(-?\\d{1,12}(?:\\.\\d+)?) ms");

  /** By event: the time on the node's clock, and the virtual time. */
  private final NavigableMap<Integer, Reading> clock = new TreeMap<>();

  /** By the event at which the node sets it: the deadline on the node's clock. */
  private NavigableMap<Integer, Long> deadlines = new TreeMap<>();

  private record Reading(long own, long virtual) {}

  /** A running timeout, in virtual microseconds. */
  public record Countdown(long start, long end) {}

  public Deadlines(Recording recording, NodeFields fields, RunIndex run) {
    clock.put(Integer.MIN_VALUE, new Reading(0, 0));
    for (Turn turn : recording.turns()) {
      if (!turn.events.isEmpty()) {
        run.event(turn.event)
            .ifPresent(event -> clock.put(event.id(), new Reading(turn.clockMicros, event.t())));
      }
    }
    for (String path : fields.durations(clock.lastKey())) {
      NavigableMap<Integer, Long> values = futureValues(recording, path);
      if (values.size() > Math.max(1, deadlines.size())) {
        deadlines = values;
      }
    }
  }

  /** A field's values by event; none if one of them was not in the future. */
  private NavigableMap<Integer, Long> futureValues(Recording recording, String path) {
    NavigableMap<Integer, Long> values = new TreeMap<>();
    for (Sample sample : recording.values(path)) {
      long value = sample.text() == null ? 0 : micros(sample.text()).orElse(0);
      if (value > reading(sample.event()).own()) {
        values.put(sample.event(), value);
      } else if (value != 0) {
        return new TreeMap<>();
      }
    }
    return values;
  }

  static OptionalLong micros(String text) {
    Matcher duration = DURATION.matcher(text);
    return duration.matches()
        ? OptionalLong.of(new BigDecimal(duration.group(1)).movePointRight(3).longValue())
        : OptionalLong.empty();
  }

  private Reading reading(int event) {
    return clock.floorEntry(event).getValue();
  }

  /** The timeout that the node has set last, up to an event. */
  public Optional<Countdown> at(int event) {
    Map.Entry<Integer, Long> set = deadlines.floorEntry(event);
    if (set == null) {
      return Optional.empty();
    }
    long ahead = reading(event).own() - reading(event).virtual();
    return Optional.of(new Countdown(reading(set.getKey()).virtual(), set.getValue() - ahead));
  }
}
