package paxoslab.visualizer.branch;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;

/**
 * A message that a lecture's note offers for a what-if.
 *
 * @param note the index of the note's event
 * @param message the message with its fates, as of the last event after which they can be chosen
 */
public record NamedMessage(int note, InFlightMessage message) {
  /** The messages in the order of their notes, without those that have no other fate. */
  public static List<NamedMessage> allIn(Timeline lecture, Branch original) {
    List<NamedMessage> named = new ArrayList<>();
    eventIdsByNote(lecture)
        .forEach((note, eventId) ->
            findMessage(eventId, original)
                .ifPresent(message -> named.add(new NamedMessage(note, message))));
    return named;
  }

  /**
   * Maps the event index of each note that offers a what-if to the event id by which the note names
   * its message.
   */
  public static Map<Integer, Integer> eventIdsByNote(Timeline lecture) {
    Map<Integer, Integer> events = new TreeMap<>();
    LectureStops.of(lecture)
        .withBookmarks()
        .forEach((index, note) -> {
          Integer eventId = note.whatIf();
          if (eventId != null) {
            events.put(index, eventId);
          }
        });
    return events;
  }

  /** The message that is sent, delivered or dropped at the event with an id. */
  static Optional<InFlightMessage> findMessage(int eventId, Branch original) {
    Timeline run = original.timeline();
    Arrow arrow = run.has(eventId) ? run.arrows().at(eventId).orElse(null) : null;
    if (arrow == null) {
      return Optional.empty();
    }
    // Search backwards. Duplicating a message at an earlier point would also make it arrive sooner,
    // which is a second change.
    for (int lastEvent = Math.max(arrow.start(), arrow.end());
        lastEvent >= arrow.start();
        lastEvent--) {
      for (InFlightMessage message : original.optionsAt(lastEvent).waiting()) {
        if (message.sendId() == arrow.start()) {
          return Optional.of(message);
        }
      }
    }
    return Optional.empty();
  }

  /** The message that a slide offers: the last one that was named by then, or else the first. */
  public static NamedMessage offeredAt(int index, List<NamedMessage> named) {
    return named.stream()
        .filter(candidate -> candidate.note <= index)
        .reduce(named.get(0), (earlier, later) -> later);
  }

  /** The index of the event after which its fate is chosen. */
  public int decisionIndex() {
    return message.fates().get(0).lastSharedEvent();
  }
}
