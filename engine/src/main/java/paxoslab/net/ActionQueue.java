package paxoslab.net;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The pending work of a {@link Reactor}: actions that are due at a time, and those that other
 * threads post. An action that is due comes first. Only {@link #post} is thread-safe.
 */
final class ActionQueue<A> {
  private final LongSupplier clock;
  private final BlockingQueue<A> inbox = new LinkedBlockingQueue<>();
  private final PriorityQueue<Scheduled<A>> agenda =
      new PriorityQueue<>(
          Comparator.<Scheduled<A>>comparingLong(Scheduled::time)
              .thenComparingLong(Scheduled::order));

  /** Numbers the scheduled actions, so that those due at the same time keep their order. */
  private long scheduledCount;

  private record Scheduled<A>(long time, long order, A action) {}

  /** Creates an empty queue; the clock counts microseconds. */
  ActionQueue(LongSupplier clock) {
    this.clock = clock;
  }

  void post(A action) {
    inbox.add(action);
  }

  void schedule(long dueMicros, A action) {
    agenda.add(new Scheduled<>(dueMicros, scheduledCount++, action));
  }

  /** Waits until an action is due or posted, and removes it. */
  A take() {
    while (true) {
      Scheduled<A> earliest = agenda.peek();
      long waitMicros = earliest == null ? Long.MAX_VALUE : earliest.time() - clock.getAsLong();
      if (waitMicros <= 0) {
        return agenda.remove().action();
      }
      try {
        A posted = inbox.poll(waitMicros, TimeUnit.MICROSECONDS);
        if (posted != null) {
          return posted;
        }
      } catch (InterruptedException _) {
        // An interrupted task may have left the flag set; nothing interrupts this wait itself.
      }
    }
  }
}
