package paxoslab.sim;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.TraceEvent;

/**
 * The coming events in order of virtual time; items due at the same time keep their order of entry.
 */
final class Agenda {
  sealed interface Item {
    /** The peer that it concerns; the first peer if it concerns none. */
    int peer();
  }

  /** A call under way; {@code call} is its number at the caller's host. */
  static final class Rpc {
    final TraceEvent.Send sent;
    final int call;
    boolean open = true;

    /**
     * For {@link RequestLoopThrottle}: the time since the call that it repeats, and its reply's
     * delay.
     */
    long period;

    long delay;

    Rpc(TraceEvent.Send sent, int call) {
      this.sent = sent;
      this.call = call;
    }
  }

  /**
   * A message arrives.
   *
   * @param sent its Send or Reply
   */
  record Arrival(Rpc rpc, Message message, TraceEvent sent) implements Item {
    @Override
    public int peer() {
      return message.to();
    }
  }

  /** A timer runs out; {@code life} is the event with which the peer's life began that set it. */
  record TimerRings(int peer, int timer, int setBy, int life) implements Item {}

  /** A sync ends: all writes up to a number are safe. */
  record DiskSynced(int peer, int timer, long upTo, int sync) implements Item {}

  record CallExpires(Rpc rpc) implements Item {
    @Override
    public int peer() {
      return rpc.sent.from();
    }
  }

  record Act(Runnable action) implements Item {
    @Override
    public int peer() {
      return 0;
    }
  }

  /**
   * An item with its time and its order of entry.
   *
   * @param chain how many items, each caused by the one before, led to it while no time passed
   */
  record Due(long time, long order, int chain, Item item) implements Comparable<Due> {
    @Override
    public int compareTo(Due other) {
      int byTime = Long.compare(time, other.time);
      return byTime != 0 ? byTime : Long.compare(order, other.order);
    }
  }

  private final PriorityQueue<Due> queue = new PriorityQueue<>();

  /** All calls expire equally long after they began, so their order is that of entry. */
  private final ArrayDeque<Due> expiries = new ArrayDeque<>();

  private final @Nullable PendingMessages picked;
  private long order;
  private @Nullable Due next;

  Agenda(@Nullable PendingMessages picked) {
    this.picked = picked;
  }

  void add(long time, int chain, Item item) {
    queue.add(new Due(time, order++, chain, item));
  }

  void addExpiry(long time, Rpc rpc) {
    expiries.add(new Due(time, order++, 0, new CallExpires(rpc)));
  }

  @Nullable Due peek(long now) {
    Due due = earliest();
    // Items with a time come first, so that no two ever happen at the same time: a run without a
    // picker would order those differently.
    if (picked == null || (due != null && due.time() <= now + 1)) {
      return due;
    }
    if (next == null) {
      Item item = picked.next(now);
      next = item == null ? null : new Due(now + 1, order++, 0, item);
    }
    // The picker may have scheduled an action instead.
    return next == null ? earliest() : next;
  }

  boolean isEmpty() {
    return earliest() == null && next == null && (picked == null || picked.isEmpty());
  }

  private @Nullable Due earliest() {
    while (!expiries.isEmpty() && !((CallExpires) expiries.peek().item()).rpc().open) {
      expiries.poll();
    }
    Due item = queue.peek();
    Due expiry = expiries.peek();
    if (item == null || expiry == null) {
      return item == null ? expiry : item;
    }
    return item.compareTo(expiry) <= 0 ? item : expiry;
  }

  int size() {
    return queue.size();
  }

  /** The items before this time, in order; of the expiring calls, only the first. */
  List<Due> dueBefore(long time) {
    List<Due> items = new ArrayList<>(queue);
    if (!expiries.isEmpty()) {
      items.add(expiries.peek());
    }
    items.removeIf(due -> due.time() >= time);
    Collections.sort(items);
    return items;
  }

  /** A node's pending timers, the earliest first. */
  List<Due> timersOf(int node) {
    return queue.stream()
        .filter(due -> due.item() instanceof TimerRings ring && ring.peer() == node)
        .sorted()
        .toList();
  }

  /** See {@link World#nextTimer}. */
  long nextTimer() {
    long earliest = Long.MAX_VALUE;
    for (Due due : queue) {
      if (due.item() instanceof TimerRings || due.item() instanceof DiskSynced) {
        earliest = Math.min(earliest, due.time());
      }
    }
    return earliest;
  }

  /** Makes items due earlier. */
  void advance(List<Due> items, long micros) {
    for (Due due : items) {
      queue.remove(due);
      queue.add(new Due(due.time() - micros, due.order(), due.chain(), due.item()));
    }
  }

  /** Removes the item that {@link #peek} returned. */
  void take(Due due) {
    if (due == next) {
      next = null;
    } else if (due == queue.peek()) {
      queue.poll();
    } else {
      expiries.poll();
    }
  }
}
