package paxoslab.diagnose;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;
import paxoslab.trace.SeenValues;
import paxoslab.trace.SeenValues.FieldChange;
import paxoslab.trace.SeenValues.Reading;
import paxoslab.trace.TraceEvent;
import paxoslab.util.LineWrap;
import paxoslab.wire.Brief;
import paxoslab.wire.Location;

/**
 * Formats the values that the failing code saw.
 *
 * <pre>
 * Values          in s0's loop that waits at Server.java:67 (event 2087)
 *   Server.java:34  log.size() = 39, next = 39; skips lines 35–43
 * Last changes    of the fields read by this code
 *    367  next 38 → 39                                          Server.java:43
 * </pre>
 */
public record SeenValuesText(SeenValues values, TraceIndex index) {
  private static final int MIN_CHANGE_WIDTH = 20;
  private static final int GAP = 2;

  /** The most that fits into so many rows, but at least the key readings. */
  public String within(int maxRows) {
    return Stream.of(readings() + changes(), keyReadings() + changes(), readings())
        .filter(text -> text.lines().count() <= maxRows)
        .findFirst()
        .orElseGet(this::keyReadings);
  }

  /** Only the rows that a summary shows too. */
  String keyReadings() {
    return readings(values.readings().stream().filter(Reading::isKey).toList());
  }

  String readings() {
    return readings(values.readings());
  }

  private String readings(List<Reading> readings) {
    if (readings.isEmpty()) {
      return "";
    }
    StringBuilder text = new StringBuilder(Block.paragraph("Values", "in " + scene()));
    for (Reading reading : readings) {
      String prefix = StoryTable.INDENT + reading.line() + "  ";
      text.append(LineWrap.behind(prefix, StoryTable.INDENT + "    ", reading.text(), Block.WIDTH));
      text.append('\n');
    }
    return text.toString();
  }

  private String scene() {
    String event = values.event() == TraceEvent.NONE ? "the start" : "event " + values.event();
    return switch (values.scene()) {
      case STEP -> "%s's step of %s".formatted(node(), event);
      case LOOP -> "%s's loop that waits at %s (%s)".formatted(node(), values.waitsAt(), event);
      case WAIT -> "%s's task that waits at %s (%s)".formatted(node(), values.waitsAt(), event);
      case STOPPED -> "%s's failed task (step of %s)".formatted(node(), event);
    };
  }

  /** The changes, below the readings. */
  String changes() {
    return values.readings().isEmpty() ? changesAlone() : changes("by this code");
  }

  String changesAlone() {
    return changes("in " + scene());
  }

  private String changes(String where) {
    if (values.changes().isEmpty()) {
      return "";
    }
    StringBuilder text =
        new StringBuilder(Block.paragraph("Last changes", "of the fields read " + where));
    for (FieldChange change : values.changes()) {
      String event = "%s%5d  ".formatted(StoryTable.INDENT, change.event());
      String line = Objects.toString(change.line(), "");
      int room = Math.max(MIN_CHANGE_WIDTH, Block.WIDTH - event.length() - line.length() - GAP);
      String row = event + StringUtils.rightPad(Brief.fit(change.text(), room), room + GAP) + line;
      text.append(row.stripTrailing()).append('\n');
    }
    return text.toString();
  }

  /**
   * One sentence for a summary; empty if no reading is important enough.
   *
   * @param quotedLine the line that the summary has just quoted
   */
  public Optional<String> summary(Optional<Location> quotedLine) {
    return values.readings().stream()
        .filter(Reading::isKey)
        .findFirst()
        .map(reading ->
            quotedLine.filter(reading.line()::isSameLineAs).isPresent()
                ? "There: " + reading.text()
                : "%s at %s: %s".formatted(subject(), reading.line(), reading.text()));
  }

  private String subject() {
    return switch (values.scene()) {
      case LOOP -> node() + "'s waiting loop";
      case WAIT -> node() + "'s waiting task";
      case STEP, STOPPED -> node();
    };
  }

  private String node() {
    return index.name(values.node());
  }
}
