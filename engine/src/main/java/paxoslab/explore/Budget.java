package paxoslab.explore;

/**
 * The number of events that shrinking may still simulate. It counts events rather than seconds, so
 * that the same run always shrinks to the same result.
 */
public final class Budget {
  private long left;

  public Budget(long events) {
    left = events;
  }

  /** The events that are left: 0 if everything is spent. */
  public long left() {
    return left;
  }

  void spend(long events) {
    left = Math.max(0, left - events);
  }

  boolean isSpent() {
    return left == 0;
  }
}
