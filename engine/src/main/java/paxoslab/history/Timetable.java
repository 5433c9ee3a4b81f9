package paxoslab.history;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import paxoslab.history.LinearizationProblem.Precedence;
import paxoslab.wire.Value;

/**
 * The input of a {@link LinearizationSearch}: the invocations and completions of one key's
 * operations, sorted by time. Both are called <em>events</em> here, and are identified by their
 * index in {@link #events}. A <em>required</em> operation has two events. An <em>optional</em> one
 * is a pending write, which may never take effect, and has no completion.
 *
 * <p>Several arrays let the search jump from any event to the next one of some kind. They hold
 * {@link #size} where there is no such event. A <em>put</em> is any write that replaces the whole
 * state.
 */
final class Timetable {
  private static final int CHARACTERS_PER_STEP = 20;

  /** An operation with the indexes of its events. */
  static final class Entry {
    private static final Entry[] NO_ENTRIES = {};
    private static final int NO_COMPLETION = Integer.MAX_VALUE;

    final Call call;
    final boolean isRead;

    /** True if the operation is a put. */
    final boolean isPut;

    final Operation operation;

    /** Its single bit in the search's bit masks. The bit is reused once the operation completes. */
    long bit;

    /** The index of its invocation. */
    int invocationIndex;

    /** The index of its completion, by which it must take effect. */
    int completionIndex = NO_COMPLETION;

    /** The operations that must precede this one, although the events show them as concurrent. */
    Entry[] predecessors = NO_ENTRIES;

    /** Caches {@link Timetable#mayBeObserved}; null until it is computed. */
    private @Nullable Boolean observed;

    Entry(Call call) {
      this.call = call;
      operation = call.operation();
      isRead = call.isRead();
      isPut = call.isReset();
    }
  }

  /** By event: the operation that is invoked or completed there. */
  final Entry[] events;

  /** By event: true if the operation is invoked there, false if it is completed. */
  final boolean[] isInvocation;

  /** By event: the first completion of a read at or after it. */
  final int[] nextRead;

  /** By event: the first invocation of a read or completion of a put at or after it. */
  final int[] nextReadOrPut;

  /** By event: the first invocation of a put at or after it. */
  final int[] nextPut;

  /** By event: the last completion of any read that was invoked before it, or 0. */
  private final int[] lastReadCompletion;

  /** True if some entry has {@linkplain Entry#predecessors predecessors}. */
  boolean hasPredecessors;

  /** The first time at which too many operations were concurrent; null if there was none. */
  @Nullable Long tooConcurrentAt;

  private final SearchLimits limits;

  Timetable(LinearizationProblem problem, SearchLimits limits) {
    this.limits = limits;
    long operations =
        (long) problem.required().size() + problem.optional().size() + problem.free().size();
    limits.spendSteps(operations * ProofBudget.STEPS_PER_OPERATION);
    List<Entry> byInvocation = new ArrayList<>(problem.required().size());
    problem.required().forEach(call -> byInvocation.add(new Entry(call)));
    Entry[] byCompletion = byInvocation.toArray(Entry[]::new);
    for (Call call : problem.optional()) {
      // An optional write that no result shows can be ignored.
      if (!call.isRead()
          && problem.required().stream()
              .anyMatch(other -> other.hasResult() && mayObserve(other, call))) {
        byInvocation.add(new Entry(call));
      }
    }
    byInvocation.sort((a, b) -> Call.BY_INVOCATION.compare(a.call, b.call));
    Arrays.sort(byCompletion, (a, b) -> Call.BY_COMPLETION.compare(a.call, b.call));
    events = new Entry[byInvocation.size() + byCompletion.length];
    isInvocation = new boolean[events.length];
    mergeEvents(byInvocation, byCompletion);
    if (!problem.precedences().isEmpty()) {
      addPrecedences(problem.precedences(), byInvocation);
    }
    assignBits(limits.concurrent());
    nextRead = new int[events.length + 1];
    nextReadOrPut = new int[events.length + 1];
    nextPut = new int[events.length + 1];
    lastReadCompletion = new int[events.length + 1];
    buildIndexes();
  }

  /** Fills in the events. At equal times invocations come first, so the operations overlap. */
  private void mergeEvents(List<Entry> byInvocation, Entry[] byCompletion) {
    int invokedCount = 0;
    int completedCount = 0;
    for (int i = 0; i < events.length; i++) {
      boolean invocation =
          invokedCount < byInvocation.size()
              && (completedCount == byCompletion.length
                  || invocationTime(byInvocation.get(invokedCount))
                      <= byCompletion[completedCount].call.operation().end());
      isInvocation[i] = invocation;
      if (invocation) {
        events[i] = byInvocation.get(invokedCount++);
        events[i].invocationIndex = i;
      } else {
        events[i] = byCompletion[completedCount++];
        events[i].completionIndex = i;
        preserveClientOrder(events[i], byInvocation, invokedCount);
      }
    }
  }

  private static long invocationTime(Entry entry) {
    return entry.call.operation().begin();
  }

  /**
   * If a client invokes an operation at the time when its previous one completes, the two overlap
   * in the events. This keeps them in order, by making the completed one a predecessor.
   */
  private void preserveClientOrder(Entry completed, List<Entry> byInvocation, int invokedCount) {
    long time = completed.call.operation().end();
    for (int i = invokedCount - 1; i >= 0 && invocationTime(byInvocation.get(i)) == time; i--) {
      Entry next = byInvocation.get(i);
      if (completed.call.precedesInSameClient(next.call)) {
        // Simultaneous completions come in history order, so the direct predecessor is set last.
        next.predecessors = new Entry[] {completed};
        hasPredecessors = true;
      }
    }
  }

  /** Makes the earlier operation of each pair a predecessor of the later one. */
  private void addPrecedences(List<Precedence> precedences, List<Entry> entries) {
    // Only the few calls that the pairs name are indexed. Those without an entry stay null.
    Map<Call, @Nullable Entry> byCall = new HashMap<>();
    precedences.forEach(pair -> byCall.put(pair.earlier(), null));
    precedences.forEach(pair -> byCall.put(pair.later(), null));
    entries.forEach(entry -> byCall.replace(entry.call, entry));
    for (Precedence pair : precedences) {
      Entry earlier = byCall.get(pair.earlier());
      Entry later = byCall.get(pair.later());
      if (earlier != null && later != null) {
        later.predecessors = Arrays.copyOf(later.predecessors, later.predecessors.length + 1);
        later.predecessors[later.predecessors.length - 1] = earlier;
        hasPredecessors = true;
      }
    }
  }

  /** Gives each operation a bit that no concurrent one has; stops if too many are concurrent. */
  private void assignBits(int maxConcurrent) {
    long usedBits = 0;
    for (int i = 0; i < events.length; i++) {
      Entry entry = events[i];
      if (!isInvocation[i]) {
        usedBits &= ~entry.bit;
      } else if (Long.bitCount(usedBits) == maxConcurrent) {
        tooConcurrentAt = entry.operation.invoked();
        return;
      } else {
        entry.bit = Long.lowestOneBit(~usedBits);
        usedBits |= entry.bit;
      }
    }
  }

  private void buildIndexes() {
    nextRead[events.length] = events.length;
    nextReadOrPut[events.length] = events.length;
    nextPut[events.length] = events.length;
    for (int i = events.length - 1; i >= 0; i--) {
      nextRead[i] = !isInvocation[i] && events[i].isRead ? i : nextRead[i + 1];
      nextPut[i] = isInvocation[i] && events[i].isPut ? i : nextPut[i + 1];
      boolean readBeginsOrPutEnds = isInvocation[i] ? events[i].isRead : events[i].isPut;
      nextReadOrPut[i] = readBeginsOrPutEnds ? i : nextReadOrPut[i + 1];
    }
    for (int i = 0; i < events.length; i++) {
      int last = isInvocation[i] && events[i].isRead ? events[i].completionIndex : 0;
      lastReadCompletion[i + 1] = Math.max(lastReadCompletion[i], last);
    }
  }

  /**
   * True if some read may observe a write: the read's result contains the written value, and the
   * read may have come before a later put replaced that value.
   */
  boolean mayBeObserved(Entry write) {
    Boolean cached = write.observed;
    if (cached == null) {
      cached = computeObserved(write);
      write.observed = cached;
    }
    return cached;
  }

  /** As {@link Call#mayBeObservedBy}, which may search the whole result, so its work is counted. */
  boolean mayObserve(Call read, Call write) {
    int length =
        read.operation().answer() instanceof Value.Text result ? result.text().length() : 0;
    limits.spendSteps(1 + length / CHARACTERS_PER_STEP);
    return write.mayBeObservedBy(read);
  }

  private boolean computeObserved(Entry write) {
    int last = lastReadCompletion[overwrittenAt(write)];
    for (int i = nextRead[write.invocationIndex];
        i <= last && i < events.length;
        i = nextRead[i + 1]) {
      if (mayObserve(events[i].call, write.call)) {
        return true;
      }
    }
    return false;
  }

  /**
   * The completion of the first required put that follows a write, or {@link #size}. Reads that
   * begin after it can't observe the write.
   */
  private int overwrittenAt(Entry write) {
    int put =
        write.completionIndex < events.length ? nextPut[write.completionIndex] : events.length;
    while (put < events.length && events[put].completionIndex == Entry.NO_COMPLETION) {
      put = nextPut[put + 1];
    }
    return put < events.length ? events[put].completionIndex : events.length;
  }

  int size() {
    return events.length;
  }
}
