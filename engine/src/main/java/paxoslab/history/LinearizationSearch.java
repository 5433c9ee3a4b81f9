package paxoslab.history;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.history.HistoryVerdict.Outcome;
import paxoslab.history.Model.State;
import paxoslab.history.Timetable.Entry;

/**
 * Searches for an order of one key's operations that explains every get. The method is that of Wing
 * and Gong (Testing and Verifying Concurrent Objects, 1993) with Lowe's improvements (Testing for
 * linearizability, 2017): operations take effect only when a completion demands it, configurations
 * that were visited before are skipped, and a get that fits takes effect immediately, since that
 * rules out no other order.
 *
 * <p>Properties of puts and appends keep the number of configurations small. All values that no
 * later get may see count as one. While the value is one of these, writes that no get shows take
 * effect immediately. And a configuration is abandoned as soon as some get can't return its result
 * any more.
 */
final class LinearizationSearch {
  /** A configuration counts once more for this many invocations and completions in the history. */
  private static final int EVENTS_PER_WEIGHT = 200;

  /**
   * A point of the search; everything that follows depends on it alone.
   *
   * @param position the completion that can't be passed yet
   * @param done the operations in progress that have taken effect
   */
  private record Configuration(int position, long done, State state) {}

  /** A configuration with the choices not tried there yet. */
  private static final class Branch {
    final Configuration from;
    final int ordered;
    long untried;
    int untriedFree;

    Branch(Configuration from, int ordered, long untried) {
      this.from = from;
      this.ordered = ordered;
      this.untried = untried;
    }
  }

  final Timetable times;
  private final List<Entry> free;
  private final boolean freeReset;
  private final List<Entry> reads = new ArrayList<>();
  private final SearchLimits limits;

  /** The number of configurations examined. */
  int configurations;

  private final Set<Configuration> seen = new HashSet<>();
  private final Deque<Branch> branches = new ArrayDeque<>();

  /** The operations in the order that was found. */
  final List<Call> order = new ArrayList<>();

  private final Entry[] byBit = new Entry[Long.SIZE];
  private int position;
  private long open;
  private long openReads;
  private long openPuts;
  private long done;

  /** The state after {@link #order}. */
  State state;

  /** Stands for all states that no result shows; null if the model knows none. */
  private final @Nullable State unseen;

  LinearizationSearch(LinearizationProblem problem, SearchLimits limits) {
    times = new Timetable(problem, limits.concurrent());
    state = problem.model().initial();
    unseen = problem.model().unseen();
    free =
        problem.free().stream()
            .map(Entry::new)
            .filter(write -> write.reset || changes(write))
            .toList();
    freeReset = free.stream().anyMatch(write -> write.reset);
    this.limits = limits;
    if (!free.isEmpty()) {
      for (int i = times.nextRead[0]; i < times.size(); i = times.nextRead[i + 1]) {
        reads.add(times.events[i]);
      }
    }
  }

  /** False for an append of nothing. */
  private boolean changes(Entry write) {
    return !state.equals(state.after(write.operation));
  }

  /** Searches; call it only once. */
  Outcome run() {
    if (times.crowdedAt != null || limits.isSpent()) {
      return Outcome.UNKNOWN;
    }
    Outcome outcome = search();
    // A lab's model copies its whole state at each step, and that state grows with the history.
    long weight = unseen == null ? 1 + times.size() / EVENTS_PER_WEIGHT : 1;
    limits.spend(weight * configurations);
    return outcome;
  }

  private Outcome search() {
    advance();
    while (position < times.size()) {
      if (unseen != null && !isUnseen() && !isSeen()) {
        // All such states count as one, which keeps the number of configurations small.
        state = unseen;
      }
      if (isUnseen() && hide()) {
        advance();
        continue;
      }
      if (!isHopeless()) {
        if (++configurations > limits.configurations()) {
          return Outcome.UNKNOWN;
        }
        note();
      }
      if (!step()) {
        return Outcome.NOT_LINEARIZABLE;
      }
      advance();
    }
    return Outcome.LINEARIZABLE;
  }

  @SuppressWarnings("ReferenceEquality") // unseen is a singleton
  private boolean isUnseen() {
    return state == unseen;
  }

  /**
   * Lets unseen writes take effect where that does no harm; returns true if the operation due did.
   */
  private boolean hide() {
    Entry due = times.events[position];
    for (long rest = open & ~done & ~openReads; rest != 0; rest &= rest - 1) {
      Entry write = byBit[Long.numberOfTrailingZeros(rest)];
      if (write.deadline < times.size() && isReady(write) && !times.isShown(write)) {
        done |= write.bit;
        order.add(write.call);
      }
    }
    return (done & due.bit) != 0;
  }

  /** Records a new configuration, with the choices to try there. */
  private void note() {
    Configuration here = new Configuration(position, done, state);
    if (seen.add(here)) {
      branches.push(new Branch(here, order.size(), open & ~done & ~openReads));
    }
  }

  /** Lets an untried write take effect; returns false if all were tried. */
  private boolean step() {
    while (!branches.isEmpty()) {
      Branch branch = branches.element();
      restore(branch);
      Entry write = next(branch);
      write = write == null ? nextFree(branch) : write;
      if (write == null) {
        branches.pop();
        continue;
      }
      State after = state.after(write.operation);
      if (after != null) {
        done |= write.bit; // A free write has none.
        state = after;
        order.add(write.call);
        settle();
        return true;
      }
    }
    return false;
  }

  /**
   * The likeliest write: one that the next get waits for, the one that is due, or the first to end.
   * Of equal writes in progress only the first to end is tried: in any order that begins with
   * another one the two can change places.
   */
  private @Nullable Entry next(Branch branch) {
    Entry best = null;
    boolean bestFits = false;
    Entry target = nextRead();
    for (long rest = branch.untried; rest != 0; rest &= rest - 1) {
      Entry entry = byBit[Long.numberOfTrailingZeros(rest)];
      if (!isReady(entry)) {
        branch.untried &= ~entry.bit;
        continue;
      }
      boolean fits = target != null && fits(entry, target);
      if (best == null
          || (fits && !bestFits)
          || (fits == bestFits && entry.deadline < best.deadline)) {
        best = entry;
        bestFits = fits;
      }
    }
    if (best != null) {
      forget(best, branch);
    }
    return best;
  }

  /** Operations of one client that have the same time must keep their order. */
  private void forget(Entry tried, Branch branch) {
    branch.untried &= ~tried.bit;
    for (long rest = times.ties ? 0 : branch.untried; rest != 0; rest &= rest - 1) {
      Entry other = byBit[Long.numberOfTrailingZeros(rest)];
      if (other.operation.isAlike(tried.operation)) {
        branch.untried &= ~other.bit;
      }
    }
  }

  private boolean fits(Entry write, Entry read) {
    return state.mayLeadTo(read.operation, write.operation);
  }

  /** A free write that leads towards the value of some later get: no other is useful. */
  private @Nullable Entry nextFree(Branch branch) {
    while (branch.untriedFree < free.size()) {
      Entry write = free.get(branch.untriedFree++);
      for (Entry read : reads) {
        if (!isDone(read) && fits(write, read)) {
          return write;
        }
      }
    }
    return null;
  }

  /** True if an operation in progress, or one that is over, has taken effect. */
  private boolean isDone(Entry entry) {
    return entry.deadline < position
        || ((done & entry.bit) != 0 && byBit[Long.numberOfTrailingZeros(entry.bit)] == entry);
  }

  private boolean isReady(Entry entry) {
    for (Entry earlier : entry.after) {
      if (!isDone(earlier)) {
        return false;
      }
    }
    return true;
  }

  /** True if a get in progress, or the next to end, can't return its result any more. */
  private boolean isHopeless() {
    if (freeReset) {
      return false;
    }
    for (long rest = openReads & ~done; rest != 0; rest &= rest - 1) {
      if (!isPossible(byBit[Long.numberOfTrailingZeros(rest)])) {
        return true;
      }
    }
    Entry next = nextRead();
    return next != null && next.begin >= position && !isPossible(next);
  }

  /** The get that ends first among those that have not taken effect. */
  private @Nullable Entry nextRead() {
    int read = times.nextRead[position];
    while (read < times.size() && isDone(times.events[read])) {
      read = times.nextRead[read + 1];
    }
    return read < times.size() ? times.events[read] : null;
  }

  /** True if appends, or a put that can still come, may lead to the get's result. */
  private boolean isPossible(Entry read) {
    if (state.mayLeadTo(read.operation)) {
      return true;
    }
    for (long rest = openPuts & ~done; rest != 0; rest &= rest - 1) {
      if (byBit[Long.numberOfTrailingZeros(rest)].call.isShownIn(read.call)) {
        return true;
      }
    }
    int put = times.nextPut[position];
    while (put < read.deadline && !times.events[put].call.isShownIn(read.call)) {
      put = times.nextPut[put + 1];
    }
    return put < read.deadline;
  }

  /** True if some get may see this value, or one that appends make from it, before the next put. */
  private boolean isSeen() {
    for (long rest = openReads & ~done; rest != 0; rest &= rest - 1) {
      if (state.mayLeadTo(byBit[Long.numberOfTrailingZeros(rest)].operation)) {
        return true;
      }
    }
    int event = times.nextReadOrPut[position];
    while (event < times.size()) {
      Entry entry = times.events[event];
      if (entry.reset && !isDone(entry)) {
        return false;
      }
      if (entry.read && state.mayLeadTo(entry.operation)) {
        return true;
      }
      event = times.nextReadOrPut[event + 1];
    }
    return false;
  }

  /** Advances to the next completion of an operation that has not taken effect. */
  private void advance() {
    while (position < times.size()) {
      Entry entry = times.events[position];
      if (times.invocations[position]) {
        begin(entry);
        position++;
        if (entry.read) {
          settle();
        }
      } else if ((done & entry.bit) != 0) {
        end(entry);
        done &= ~entry.bit;
        position++;
      } else {
        return;
      }
    }
  }

  /** Backtracks to an earlier choice. */
  private void restore(Branch branch) {
    Configuration to = branch.from;
    while (position > to.position) {
      position--;
      if (times.invocations[position]) {
        end(times.events[position]);
      } else {
        begin(times.events[position]);
      }
    }
    done = to.done;
    state = to.state;
    while (order.size() > branch.ordered) {
      order.remove(order.size() - 1);
    }
  }

  private void begin(Entry entry) {
    byBit[Long.numberOfTrailingZeros(entry.bit)] = entry;
    open |= entry.bit;
    openReads |= entry.read ? entry.bit : 0;
    openPuts |= entry.reset ? entry.bit : 0;
  }

  private void end(Entry entry) {
    open &= ~entry.bit;
    openReads &= ~entry.bit;
    openPuts &= ~entry.bit;
  }

  /** Lets every get that fits take effect. */
  private void settle() {
    boolean again;
    do {
      again = false;
      for (long rest = openReads & ~done; rest != 0; rest &= rest - 1) {
        Entry read = byBit[Long.numberOfTrailingZeros(rest)];
        if (state.after(read.operation) != null && isReady(read)) {
          done |= read.bit;
          order.add(read.call);
          again = times.ties;
        }
      }
    } while (again);
  }
}
