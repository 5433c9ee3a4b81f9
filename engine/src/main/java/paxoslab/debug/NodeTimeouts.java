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
 * {@link java.time.Duration} that the node sets repeatedly, and always to a time in the future. If
 * several fields qualify, the one that is set most often wins.
 */
public final class NodeTimeouts {
  /** The tape's format of a duration; a string would have quotes. */
  private static final Pattern DURATION = Pattern.compile("(-?\\d{1,12}(?:\\.\\d+)?) ms");

  /** The time of each of the node's turns, by event. Its clock may differ from the simulator's. */
  private final NavigableMap<Integer, ClockReading> clock = new TreeMap<>();

  /** The deadlines on the node's clock, by the event at which each was set. */
  private NavigableMap<Integer, Long> deadlines = new TreeMap<>();

  private record ClockReading(long nodeMicros, long virtualMicros) {}

  /** A running timeout, in virtual microseconds. */
  public record Countdown(long start, long end) {}

  public NodeTimeouts(Recording recording, NodeFields fields, RunIndex run) {
    clock.put(Integer.MIN_VALUE, new ClockReading(0, 0));
    for (Turn turn : recording.turns()) {
      if (!turn.events.isEmpty()) {
        run.event(turn.event)
            .ifPresent(
                event -> clock.put(event.id(), new ClockReading(turn.clockMicros, event.t())));
      }
    }
    for (String path : fields.durationPaths(clock.lastKey())) {
      NavigableMap<Integer, Long> values = futureValues(recording, path);
      if (values.size() > Math.max(1, deadlines.size())) {
        deadlines = values;
      }
    }
  }

  /** A field's nonzero values by event; empty if any of them was not in the future when set. */
  private NavigableMap<Integer, Long> futureValues(Recording recording, String path) {
    NavigableMap<Integer, Long> values = new TreeMap<>();
    for (VariableSample sample : recording.values(path)) {
      long value = sample.text() == null ? 0 : parseDurationMicros(sample.text()).orElse(0);
      if (value > clockAt(sample.event()).nodeMicros()) {
        values.put(sample.event(), value);
      } else if (value != 0) {
        return new TreeMap<>();
      }
    }
    return values;
  }

  static OptionalLong parseDurationMicros(String text) {
    Matcher duration = DURATION.matcher(text);
    return duration.matches()
        ? OptionalLong.of(new BigDecimal(duration.group(1)).movePointRight(3).longValue())
        : OptionalLong.empty();
  }

  private ClockReading clockAt(int event) {
    return clock.floorEntry(event).getValue();
  }

  /** The timeout that the node has set last, up to an event. */
  public Optional<Countdown> at(int event) {
    Map.Entry<Integer, Long> latest = deadlines.floorEntry(event);
    if (latest == null) {
      return Optional.empty();
    }
    long clockOffset = clockAt(event).nodeMicros() - clockAt(event).virtualMicros();
    return Optional.of(
        new Countdown(clockAt(latest.getKey()).virtualMicros(), latest.getValue() - clockOffset));
  }
}
