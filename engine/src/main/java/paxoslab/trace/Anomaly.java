package paxoslab.trace;

import java.util.Locale;

/**
 * Classifies a wrong result that a client received. An anomaly describes what clients observed, not
 * the bug that caused it. An operation that was executed twice isn't listed here, because it
 * violates a separate rule ({@link Finding.Kind#REPEATED}).
 */
public enum Anomaly {
  NONE(""),
  /** A read-only operation returned a result that was already out of date when it began. */
  STALE_READ("Stale read"),
  /** A result lacks the effect of a completed write, and is not a stale read. */
  LOST_WRITE("Lost write");

  private final String title;

  Anomaly(String title) {
    this.title = title;
  }

  /** Puts this anomaly's name, if it has one, before a sentence. */
  public String prependTitle(String sentence) {
    return this == NONE ? sentence : title + ": " + sentence;
  }

  /** Its id in traces, such as {@code stale-read}; "" for {@link #NONE}. */
  String id() {
    return title.toLowerCase(Locale.ROOT).replace(' ', '-');
  }

  /**
   * Returns the anomaly with this id, or {@link #NONE} if the id is unknown, as it may be in a
   * newer version's trace.
   */
  static Anomaly fromId(String id) {
    for (Anomaly anomaly : values()) {
      if (anomaly.id().equals(id)) {
        return anomaly;
      }
    }
    return NONE;
  }
}
