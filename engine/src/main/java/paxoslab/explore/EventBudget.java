package paxoslab.explore;

import java.util.function.LongSupplier;

/**
 * Limits the work of shrinking or explaining a failed run. It counts simulated events rather than
 * seconds, so that the result is the same on every machine.
 */
public final class EventBudget {
  private final long maxEvents;
  private final LongSupplier otherWork;
  private final long otherWorkBefore;
  private long spent;

  /** A budget that is also charged for every later increase of the counter {@code otherWork}. */
  public EventBudget(long maxEvents, LongSupplier otherWork) {
    this.maxEvents = maxEvents;
    this.otherWork = otherWork;
    this.otherWorkBefore = otherWork.getAsLong();
  }

  /** The events that are left: 0 if everything is spent. */
  public long remaining() {
    return Math.max(0, maxEvents - spent - (otherWork.getAsLong() - otherWorkBefore));
  }

  public boolean isSpent() {
    return remaining() == 0;
  }

  void spend(long cost) {
    spent += cost;
  }

  /** An unspent budget of the same size. */
  EventBudget renewed() {
    return new EventBudget(maxEvents, otherWork);
  }
}
