package paxoslab.explore;

import java.util.function.LongSupplier;

/**
 * The work that a search for an explanation may still do. It counts events rather than seconds, so
 * that the same run always shrinks to the same result.
 */
public final class Budget {
  private final long events;
  private final LongSupplier otherWork;
  private final long otherWorkBefore;
  private long spent;

  /** A budget for runs that cost only their events. */
  public Budget(long events) {
    this(events, () -> 0);
  }

  /** A budget that also pays for each rise of {@code otherWork} from now on. */
  public Budget(long events, LongSupplier otherWork) {
    this.events = events;
    this.otherWork = otherWork;
    this.otherWorkBefore = otherWork.getAsLong();
  }

  /** The events that are left: 0 if everything is spent. */
  public long left() {
    return Math.max(0, events - spent - (otherWork.getAsLong() - otherWorkBefore));
  }

  public boolean isSpent() {
    return left() == 0;
  }

  void spend(long cost) {
    spent += cost;
  }

  /** An unspent budget of the same size. */
  Budget renewed() {
    return new Budget(events, otherWork);
  }
}
