package paxoslab.visualizer.branch;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;

/**
 * A message that a lecture's note offers for a what-if.
 *
 * @param note the event that has the note
 * @param message the message with its fates, as of the last event after which they can be chosen
 */
public record NamedMessage(int note, InFlightMessage message) {
  /** The messages in the order of their notes, without those that have no other fate. */
  public static List<NamedMessage> allIn(Timeline lecture, Branch original) {
    List<NamedMessage> named = new ArrayList<>();
    for (Mention mention : mentionsIn(lecture)) {
      findMessage(mention.event(), original)
          .ifPresent(message -> named.add(new NamedMessage(mention.note(), message)));
    }
    return named;
  }

  /**
   * A note's {@code whatIf}, which may or may not name a message.
   *
   * @param note the event that has the note
   * @param event the event by which the note names its message
   */
  public record Mention(int note, int event) {}

  /** The what-ifs that a lecture's notes ask for, in the order of the notes. */
  public static List<Mention> mentionsIn(Timeline lecture) {
    List<Mention> mentions = new ArrayList<>();
    LectureStops.of(lecture)
        .withBookmarks()
        .forEach((event, note) -> {
          if (note.whatIf() != null) {
            mentions.add(new Mention(event, note.whatIf()));
          }
        });
    return mentions;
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
        .reduce(named.getFirst(), (_, later) -> later);
  }

  /** The index of the event after which its fate is chosen. */
  public int decisionIndex() {
    return message.fates().getFirst().lastSharedEvent();
  }
}
