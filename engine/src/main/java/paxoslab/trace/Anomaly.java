package paxoslab.trace;

import java.util.Locale;

/**
 * The way in which a client's wrong result contradicts the history. It describes what clients saw,
 * not its cause. A duplicate is a rule of its own ({@link Finding.Kind#REPEATED}).
 */
public enum Anomaly {
  NONE(""),
  /** An operation that changes nothing returned what was correct only before it began. */
  STALE_READ("Stale read"),
  /** A result lacks the effect of a completed write, and is not a stale read. */
  LOST_WRITE("Lost write");

  private final String title;

  Anomaly(String title) {
    this.title = title;
  }

  /** Puts this anomaly's name, if it has one, before a sentence. */
  public String before(String sentence) {
    return this == NONE ? sentence : title + ": " + sentence;
  }

  /** Its id in traces, such as {@code stale-read}; "" for {@link #NONE}. */
  String id() {
    return title.toLowerCase(Locale.ROOT).replace(' ', '-');
  }

  /** The anomaly with this id; {@link #NONE} for one that only a later version knows. */
  static Anomaly withId(String id) {
    for (Anomaly anomaly : values()) {
      if (anomaly.id().equals(id)) {
        return anomaly;
      }
    }
    return NONE;
  }
}
