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
 * Searches for an order of one key's operations that explains every result. This is the algorithm
 * of Wing and Gong (Testing and Verifying Concurrent Objects, 1993) with Lowe's improvements
 * (Testing for linearizability, 2017).
 *
 * <p>The search walks through the invocations and completions in a {@link Timetable}. An operation
 * is <em>open</em> between these two events, and <em>linearized</em> once it has been added to the
 * order. An open read is linearized as soon as its result matches the state, since that rules out
 * no other order. The walk stops at the completion of an operation that isn't linearized yet. There
 * the search tries each open write in turn, depth first, and skips configurations that it has
 * visited before.
 *
 * <p>The built-in key-value model can tell which writes a result reflects, so with it the search
 * also prunes. It merges all states that no later read can observe, and it backtracks as soon as
 * some read can no longer get its result. A model that a lab defines can't tell that. A
 * <em>put</em> here is any write that replaces the whole state.
 *
 * <p>A <em>required</em> operation has completed, and must be in the order. An <em>optional</em>
 * write is still pending, and may be left out. A <em>free</em> write may take effect at any time,
 * and any number of times; it stands for the writes that a {@link SubHistory} omits.
 *
 * <p>Sets of open operations are bit masks; see {@link Entry#bit}.
 */
final class LinearizationSearch {
  /** With a lab's model, a configuration costs one more unit of budget per this many events. */
  private static final int EVENTS_PER_WEIGHT = 200;

  /** The cost of storing and branching from a configuration; see {@link ProofBudget}. */
  private static final int STEPS_PER_CONFIGURATION = 20;

  /**
   * A point of the search; everything that follows depends on it alone.
   *
   * @param position the index of the completion at which the walk has stopped
   * @param linearized the open operations that are already in the order
   */
  private record Configuration(int position, long linearized, State state) {}

  /** A configuration with the choices not tried there yet. */
  private static final class Branch {
    final Configuration configuration;

    /** The length of the order at this point, to which backtracking cuts it. */
    final int orderSize;

    long untriedWrites;

    /** The index of the first free write that hasn't been tried here. */
    int nextFreeIndex;

    Branch(Configuration configuration, int orderSize, long untriedWrites) {
      this.configuration = configuration;
      this.orderSize = orderSize;
      this.untriedWrites = untriedWrites;
    }
  }

  final Timetable timetable;

  /** The free writes that some read may observe. */
  private final List<Entry> freeWrites;

  private final boolean hasFreePut;

  /** All reads, for choosing among the free writes; empty if there are no free writes. */
  private final List<Entry> reads = new ArrayList<>();

  private final SearchLimits limits;

  /** The number of configurations examined. */
  int configurations;

  private final Set<Configuration> visited = new HashSet<>();
  private final Deque<Branch> branches = new ArrayDeque<>();

  /** The operations linearized so far; the whole order after a successful search. */
  final List<Call> order = new ArrayList<>();

  /** The open operations, by the index of their bit. */
  private final Entry[] byBit = new Entry[Long.SIZE];

  /** The index of the walk's next event. */
  private int position;

  // The open operations, and three subsets of them.
  private long open;
  private long openReads;
  private long openPuts;
  private long linearized;

  /** The state after {@link #order}. */
  State state;

  /** Represents all states that no read observes; null if the model doesn't support that. */
  private final @Nullable State unobservedState;

  LinearizationSearch(LinearizationProblem problem, SearchLimits limits) {
    timetable = new Timetable(problem, limits);
    state = problem.model().initial();
    unobservedState = problem.model().unobservedState();
    this.limits = limits;
    if (!problem.free().isEmpty()) {
      for (int i = timetable.nextRead[0]; i < timetable.size(); i = timetable.nextRead[i + 1]) {
        reads.add(timetable.events[i]);
      }
    }
    freeWrites =
        problem.free().stream()
            .takeWhile(_ -> !limits.isOutOfSteps())
            .filter(
                write -> reads.stream().anyMatch(read -> timetable.mayObserve(read.call, write)))
            .map(Entry::new)
            .filter(write -> write.isPut || changesState(write))
            .toList();
    hasFreePut = freeWrites.stream().anyMatch(write -> write.isPut);
  }

  /** False for a write without effect, such as an append of the empty string. */
  private boolean changesState(Entry write) {
    return !state.equals(state.after(write.operation));
  }

  /** Searches; call it only once. */
  Outcome run() {
    if (timetable.tooConcurrentAt != null || limits.isSpent()) {
      return Outcome.UNKNOWN;
    }
    Outcome outcome = search();
    limits.spend(weight() * configurations);
    return outcome;
  }

  /** A lab's model copies its whole state at each step, and that state grows with the history. */
  private long weight() {
    boolean isLabModel = unobservedState == null;
    return isLabModel ? 1 + timetable.size() / EVENTS_PER_WEIGHT : 1;
  }

  private Outcome search() {
    advance();
    while (position < timetable.size()) {
      limits.spendSteps(weight() * STEPS_PER_CONFIGURATION);
      if (limits.isOutOfSteps()) {
        return Outcome.UNKNOWN;
      }
      if (unobservedState != null && !isStateUnobserved() && !mayStateBeObserved()) {
        state = unobservedState;
      }
      if (isStateUnobserved() && linearizeUnobservedWrites()) {
        advance();
        continue;
      }
      if (!isDeadEnd()) {
        if (++configurations > limits.configurations()) {
          return Outcome.UNKNOWN;
        }
        pushBranchIfNew();
      }
      if (!linearizeNextWrite()) {
        return branches.isEmpty() ? Outcome.NOT_LINEARIZABLE : Outcome.UNKNOWN;
      }
      advance();
    }
    return Outcome.LINEARIZABLE;
  }

  @SuppressWarnings("ReferenceEquality") // the unobserved state is a singleton
  private boolean isStateUnobserved() {
    return state == unobservedState;
  }

  /**
   * Linearizes the required open writes that no read observes. While the state is unobserved too,
   * their order doesn't matter. Returns true if the walk can now continue.
   */
  private boolean linearizeUnobservedWrites() {
    Entry due = timetable.events[position];
    for (long bits = open & ~linearized & ~openReads; bits != 0; bits &= bits - 1) {
      Entry write = firstOf(bits);
      boolean isRequired = write.completionIndex < timetable.size();
      if (isRequired && isReady(write) && !timetable.mayBeObserved(write)) {
        linearized |= write.bit;
        order.add(write.call);
      }
    }
    return (linearized & due.bit) != 0;
  }

  /** Records a new configuration, with the choices to try there. */
  private void pushBranchIfNew() {
    Configuration here = new Configuration(position, linearized, state);
    if (visited.add(here)) {
      branches.push(new Branch(here, order.size(), open & ~linearized & ~openReads));
    }
  }

  /**
   * Linearizes an untried write, backtracking as needed; returns false if none is left, or no steps
   * are.
   */
  private boolean linearizeNextWrite() {
    while (!branches.isEmpty() && !limits.isOutOfSteps()) {
      Branch branch = branches.element();
      backtrackTo(branch);
      Entry write = takeLikeliestWrite(branch);
      write = write == null ? takeFreeWrite(branch) : write;
      if (write == null) {
        branches.pop();
        continue;
      }
      State after = state.after(write.operation);
      if (after != null) {
        linearized |= write.bit; // The bit of a free write is 0.
        state = after;
        order.add(write.call);
        linearizeMatchingReads();
        return true;
      }
    }
    return false;
  }

  /** Prefers a write that leads towards the next read's result, and then the first to complete. */
  private @Nullable Entry takeLikeliestWrite(Branch branch) {
    Entry best = null;
    boolean bestHelpsRead = false;
    Entry target = nextRead();
    for (long bits = branch.untriedWrites; bits != 0; bits &= bits - 1) {
      Entry entry = firstOf(bits);
      if (!isReady(entry)) {
        branch.untriedWrites &= ~entry.bit;
        continue;
      }
      boolean helpsRead = target != null && leadsTowards(entry, target);
      if (best == null
          || (helpsRead && !bestHelpsRead)
          || (helpsRead == bestHelpsRead && entry.completionIndex < best.completionIndex)) {
        best = entry;
        bestHelpsRead = helpsRead;
      }
    }
    if (best != null) {
      markTried(best, branch);
    }
    return best;
  }

  /**
   * Marks a write as tried, together with all identical writes, which are interchangeable with it
   * unless some operations have predecessors.
   */
  private void markTried(Entry tried, Branch branch) {
    branch.untriedWrites &= ~tried.bit;
    if (timetable.hasPredecessors) {
      return;
    }
    for (long bits = branch.untriedWrites; bits != 0; bits &= bits - 1) {
      Entry other = firstOf(bits);
      if (other.operation.hasSameCallAndResult(tried.operation)) {
        branch.untriedWrites &= ~other.bit;
      }
    }
  }

  private boolean leadsTowards(Entry write, Entry read) {
    return state.mayLeadTo(read.operation, write.operation);
  }

  /** The next free write that leads towards the result of a remaining read; others are useless. */
  private @Nullable Entry takeFreeWrite(Branch branch) {
    while (branch.nextFreeIndex < freeWrites.size()) {
      Entry write = freeWrites.get(branch.nextFreeIndex++);
      limits.spendSteps(reads.size());
      for (Entry read : reads) {
        if (!isLinearized(read) && leadsTowards(write, read)) {
          return write;
        }
      }
    }
    return null;
  }

  /** The open operation with the lowest bit in a non-empty set. */
  private Entry firstOf(long bits) {
    return byBit[Long.numberOfTrailingZeros(bits)];
  }

  private boolean isLinearized(Entry entry) {
    // Bits are reused, so a set bit counts only if it belongs to this entry now.
    return entry.completionIndex < position
        || ((linearized & entry.bit) != 0 && firstOf(entry.bit) == entry);
  }

  /** True if all operations that must precede this one are linearized. */
  private boolean isReady(Entry entry) {
    for (Entry earlier : entry.predecessors) {
      if (!isLinearized(earlier)) {
        return false;
      }
    }
    return true;
  }

  /** True if an open read, or the next read to complete, can no longer get its result. */
  private boolean isDeadEnd() {
    if (hasFreePut) {
      return false; // It could replace the state at any time.
    }
    for (long bits = openReads & ~linearized; bits != 0; bits &= bits - 1) {
      if (!canStillReturn(firstOf(bits))) {
        return true;
      }
    }
    Entry next = nextRead();
    return next != null && next.invocationIndex >= position && !canStillReturn(next);
  }

  /** The read that completes first among those that aren't linearized, or null. */
  private @Nullable Entry nextRead() {
    int read = timetable.nextRead[position];
    while (read < timetable.size() && isLinearized(timetable.events[read])) {
      read = timetable.nextRead[read + 1];
    }
    return read < timetable.size() ? timetable.events[read] : null;
  }

  /**
   * True if the current state, or a put that can still precede the read, may lead to its result.
   */
  private boolean canStillReturn(Entry read) {
    if (state.mayLeadTo(read.operation)) {
      return true;
    }
    for (long bits = openPuts & ~linearized; bits != 0; bits &= bits - 1) {
      if (timetable.mayObserve(read.call, firstOf(bits).call)) {
        return true;
      }
    }
    int put = timetable.nextPut[position];
    while (put < read.completionIndex
        && !timetable.mayObserve(read.call, timetable.events[put].call)) {
      put = timetable.nextPut[put + 1];
    }
    return put < read.completionIndex;
  }

  /** True if some read may observe this state, or an extension of it, before a put replaces it. */
  private boolean mayStateBeObserved() {
    for (long bits = openReads & ~linearized; bits != 0; bits &= bits - 1) {
      if (state.mayLeadTo(firstOf(bits).operation)) {
        return true;
      }
    }
    int event = timetable.nextReadOrPut[position];
    while (event < timetable.size()) {
      limits.spendSteps(1);
      Entry entry = timetable.events[event];
      if (entry.isPut && !isLinearized(entry)) {
        return false;
      }
      if (entry.isRead && state.mayLeadTo(entry.operation)) {
        return true;
      }
      event = timetable.nextReadOrPut[event + 1];
    }
    return false;
  }

  /** Walks to the next completion of an operation that isn't linearized. */
  private void advance() {
    while (position < timetable.size()) {
      Entry entry = timetable.events[position];
      if (timetable.isInvocation[position]) {
        markOpen(entry);
        position++;
        if (entry.isRead) {
          linearizeMatchingReads();
        }
      } else if ((linearized & entry.bit) != 0) {
        markClosed(entry);
        linearized &= ~entry.bit;
        position++;
      } else {
        return;
      }
    }
  }

  private void backtrackTo(Branch branch) {
    Configuration target = branch.configuration;
    // The walk has made these steps forwards too.
    limits.spendSteps(2L * (position - target.position));
    while (position > target.position) {
      position--;
      if (timetable.isInvocation[position]) {
        markClosed(timetable.events[position]);
      } else {
        markOpen(timetable.events[position]);
      }
    }
    linearized = target.linearized;
    state = target.state;
    while (order.size() > branch.orderSize) {
      order.remove(order.size() - 1);
    }
  }

  private void markOpen(Entry entry) {
    byBit[Long.numberOfTrailingZeros(entry.bit)] = entry;
    open |= entry.bit;
    openReads |= entry.isRead ? entry.bit : 0;
    openPuts |= entry.isPut ? entry.bit : 0;
  }

  private void markClosed(Entry entry) {
    open &= ~entry.bit;
    openReads &= ~entry.bit;
    openPuts &= ~entry.bit;
  }

  /** Linearizes every open read whose result matches the current state. */
  private void linearizeMatchingReads() {
    boolean mayUnblockOthers;
    do {
      mayUnblockOthers = false;
      for (long bits = openReads & ~linearized; bits != 0; bits &= bits - 1) {
        Entry read = firstOf(bits);
        boolean resultMatches = state.after(read.operation) != null;
        if (resultMatches && isReady(read)) {
          linearized |= read.bit;
          order.add(read.call);
          mayUnblockOthers = timetable.hasPredecessors;
        }
      }
    } while (mayUnblockOthers);
  }
}
