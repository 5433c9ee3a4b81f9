package paxoslab.visualizer.playback.file;

import com.google.gson.JsonObject;
import java.util.Comparator;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import paxoslab.config.JsonFile.Fields;
import paxoslab.util.Phrases;

/**
 * The picture that was on the screen when a lecturer wrote a note. Such a note is an
 * <i>annotation</i>: it captions that picture among the run's other slides, whereas the notes of a
 * lecture are all of its slides, and have their own pictures.
 *
 * @param ordinal which of the event's pictures of this kind it is, from 0
 * @param micros on the ring, the virtual time from the event to the moment that is shown
 */
public record NotePlace(int event, Picture picture, int ordinal, int micros)
    implements Comparable<NotePlace> {
  /** The keys of a note that give its place, besides its event. */
  static final Set<String> FIELDS = Set.of("on", "ordinal", "micros");

  private static final Comparator<NotePlace> ORDER =
      Comparator.comparingInt(NotePlace::event)
          .thenComparing(NotePlace::picture)
          .thenComparingInt(NotePlace::ordinal)
          .thenComparingInt(NotePlace::micros);

  /** The kinds of picture, in the order in which a talk shows those of one event. */
  public enum Picture {
    OVERVIEW,
    /** The space-time diagram at the level of events. */
    EVENT,
    /** A step of the Paxos below a store. */
    BALLOTS,
    /** A step of a failing run as a whole. */
    DETAIL,
    /** A step of a passing run, or one that leads to a violation. */
    STEP,
    /** The cluster view. */
    RING,
    CHAPTER,
    PROOF,
    CODE;

    /** Its name in a notes file. */
    String word() {
      return name().toLowerCase(Locale.ROOT);
    }

    private static Optional<Picture> parse(String word) {
      return Stream.of(values()).filter(picture -> picture.word().equals(word)).findFirst();
    }
  }

  public NotePlace(int event, Picture picture) {
    this(event, picture, /* ordinal= */ 0, /* micros= */ 0);
  }

  NotePlace withEvent(int newEvent) {
    return new NotePlace(newEvent, picture, ordinal, micros);
  }

  /** Reads the place of a note; empty if the note names no picture. */
  static Optional<NotePlace> parse(int event, Fields note) {
    String advice =
        "write " + Phrases.joinWithOr(Stream.of(Picture.values()).map(Picture::word).toList());
    Picture picture = note.value("on", advice, Picture::parse);
    if (picture == Picture.OVERVIEW && note.has("ask")) {
      note.reportError("ask", "the overview shows the whole run; ask on a later slide");
    }
    int ordinal = Objects.requireNonNullElse(note.integer("ordinal", 0), 0);
    int micros = Objects.requireNonNullElse(note.integer("micros", Integer.MIN_VALUE), 0);
    return Optional.ofNullable(picture).map(on -> new NotePlace(event, on, ordinal, micros));
  }

  /** A note at this place as JSON. */
  JsonObject toJson(Note note) {
    JsonObject json = note.toJson(event);
    json.addProperty("on", picture.word());
    if (ordinal != 0) {
      json.addProperty("ordinal", ordinal);
    }
    if (micros != 0) {
      json.addProperty("micros", micros);
    }
    return json;
  }

  @Override
  public int compareTo(NotePlace other) {
    return ORDER.compare(this, other);
  }
}
