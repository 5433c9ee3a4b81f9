package paxoslab.visualizer.playback.file;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.CRC32;
import paxoslab.trace.RunIndex;
import paxoslab.trace.StoredIds;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceWriter;

/**
 * Identifies a run's events by their contents, so that a lecturer's notes can find their events
 * after the run was recorded again and the event ids have changed.
 */
final class EventAnchors {
  /** The fields that change if other events are added or delayed, or if the code is edited. */
  private static final List<String> UNSTABLE_FIELDS =
      List.of("id", "t", "rpc", "send", "cause", "at");

  /**
   * The saved description of an event.
   *
   * @param event its id in the trace file that the note was written on
   * @param micros its virtual time
   * @param checksum covers its kind, its nodes, its values and the messages that it is about
   * @param position its place among the events with that checksum, from 0
   * @param count the number of those events
   */
  record Anchor(int event, long micros, long checksum, int position, int count) {
    private static final Pattern TEXT =
        Pattern.compile("(\\d{1,9}) (\\d{1,18}) ([0-9a-f]{1,8}) (\\d{1,9})/(\\d{1,9})");

    static Optional<Anchor> parse(String text) {
      return Optional.of(TEXT.matcher(text))
          .filter(Matcher::matches)
          .map(parts ->
              new Anchor(
                  Integer.parseInt(parts.group(1)),
                  Long.parseLong(parts.group(2)),
                  Long.parseLong(parts.group(3), 16),
                  Integer.parseInt(parts.group(4)),
                  Integer.parseInt(parts.group(5))))
          .filter(anchor -> anchor.position < anchor.count);
    }

    String text() {
      return "%s %s %x %s/%s".formatted(event, micros, checksum, position, count);
    }
  }

  private final List<TraceEvent> events;
  private final RunIndex index;
  private final StoredIds storedIds;

  /** Filled on demand, because only a changed run needs the checksums of all its events. */
  private final Map<Long, List<TraceEvent>> byChecksum = new HashMap<>();

  EventAnchors(Trace run, StoredIds storedIds) {
    this.storedIds = storedIds;
    events = run.events();
    index = new RunIndex(events);
  }

  /** The anchor of an event; empty if the run has none with this id in its file. */
  Optional<Anchor> anchorOf(int storedId) {
    return storedEvent(storedId).map(this::anchor);
  }

  private Optional<TraceEvent> storedEvent(int storedId) {
    return index.event(storedIds.id(storedId).orElse(TraceEvent.NONE));
  }

  private Anchor anchor(TraceEvent event) {
    long checksum = checksum(event);
    List<TraceEvent> sameChecksum =
        events.stream()
            .filter(other -> other.getClass() == event.getClass() && other.peer() == event.peer())
            .filter(other -> checksum(other) == checksum)
            .toList();
    return new Anchor(
        storedIds.storedId(event.id()),
        event.t(),
        checksum,
        sameChecksum.indexOf(event),
        sameChecksum.size());
  }

  /**
   * Finds a saved event in this run. Empty if the event is gone, or if the number of identical
   * events has changed, so that its position among them no longer identifies it.
   */
  Optional<Anchor> find(Anchor saved) {
    if (storedEvent(saved.event)
        .filter(event -> event.t() == saved.micros && checksum(event) == saved.checksum)
        .isPresent()) {
      return Optional.of(saved);
    }
    if (byChecksum.isEmpty()) {
      byChecksum.putAll(events.stream().collect(Collectors.groupingBy(this::checksum)));
    }
    List<TraceEvent> sameChecksum = byChecksum.getOrDefault(saved.checksum, List.of());
    return sameChecksum.size() == saved.count
        ? Optional.of(anchor(sameChecksum.get(saved.position)))
        : Optional.empty();
  }

  private long checksum(TraceEvent event) {
    CRC32 sum = new CRC32();
    sum.update(content(event));
    index.request(event).ifPresent(request -> sum.update(content(request)));
    index.reply(event).ifPresent(reply -> sum.update(content(reply)));
    return sum.getValue();
  }

  /**
   * The event's stable fields. They are in the trace file format, which later versions preserve.
   */
  private static byte[] content(TraceEvent event) {
    JsonObject line = JsonParser.parseString(TraceWriter.line(event)).getAsJsonObject();
    UNSTABLE_FIELDS.forEach(line::remove);
    return line.toString().getBytes(StandardCharsets.UTF_8);
  }
}
