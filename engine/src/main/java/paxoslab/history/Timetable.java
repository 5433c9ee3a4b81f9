package paxoslab.history;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import paxoslab.history.LinearizationProblem.Precedence;

/**
 * Orders the invocations and completions of a {@link LinearizationProblem} by time, with indexes
 * for the search.
 */
final class Timetable {
  /** An operation with its position in the order of time. */
  static final class Entry {
    private static final Entry[] NONE = {};

    final Call call;
    final boolean read;
    final boolean reset;

    final Operation operation;

    /** The bit that stands for it while it is in progress; later another operation uses it. */
    long bit;

    /** The number of the event at which it began. */
    int begin;

    /** The number of the event at which it must have taken effect. */
    int deadline = Integer.MAX_VALUE;

    /** The operations that come first although they were completed in the same microsecond. */
    Entry[] after = NONE;

    /** False if no get shows it; null until it is needed. */
    private @Nullable Boolean shown;

    Entry(Call call) {
      this.call = call;
      operation = call.operation();
      read = call.isRead();
      reset = call.isReset();
    }
  }

  final Entry[] events;

  /** By event: true if the operation is invoked there, false if it is completed. */
  final boolean[] invocations;

  /** By event: the first one from there on at which a get is completed, or {@link #size}. */
  final int[] nextRead;

  /** By event: the first one from there on at which a get is invoked or a put completed. */
  final int[] nextReadOrPut;

  /** By event: the first one from there on at which a put is invoked. */
  final int[] nextPut;

  private final int[] lastOfReads;

  /** True if some operation began in the very microsecond in which one that precedes it ended. */
  boolean ties;

  /** The first time at which too many operations were concurrent; null if there was none. */
  @Nullable Long crowdedAt;

  Timetable(LinearizationProblem problem, int mostConcurrent) {
    List<Entry> begins = new ArrayList<>(problem.required().size());
    problem.required().forEach(call -> begins.add(new Entry(call)));
    Entry[] ends = begins.toArray(Entry[]::new);
    for (Call call : problem.optional()) {
      // An optional write that no result shows can be ignored.
      if (!call.isRead()
          && problem.required().stream().anyMatch(o -> o.isAnswered() && call.isShownIn(o))) {
        begins.add(new Entry(call));
      }
    }
    begins.sort((a, b) -> Call.BY_INVOCATION.compare(a.call, b.call));
    Arrays.sort(ends, (a, b) -> Call.BY_COMPLETION.compare(a.call, b.call));
    events = new Entry[begins.size() + ends.length];
    invocations = new boolean[events.length];
    merge(begins, ends);
    if (!problem.precedences().isEmpty()) {
      keep(problem.precedences(), begins);
    }
    assignBits(mostConcurrent);
    nextRead = new int[events.length + 1];
    nextReadOrPut = new int[events.length + 1];
    nextPut = new int[events.length + 1];
    lastOfReads = new int[events.length + 1];
    countAhead();
  }

  /** An operation that begins in the microsecond in which another ends is concurrent with it. */
  private void merge(List<Entry> begins, Entry[] ends) {
    int b = 0;
    int e = 0;
    for (int i = 0; i < events.length; i++) {
      boolean invocation =
          b < begins.size()
              && (e == ends.length || begin(begins.get(b)) <= ends[e].call.operation().end());
      invocations[i] = invocation;
      if (invocation) {
        events[i] = begins.get(b++);
        events[i].begin = i;
      } else {
        events[i] = ends[e++];
        events[i].deadline = i;
        tie(events[i], begins, b);
      }
    }
  }

  private static long begin(Entry entry) {
    return entry.call.operation().begin();
  }

  /** Searches the operations invoked when this one was completed for its client's next. */
  private void tie(Entry completed, List<Entry> begins, int end) {
    long time = completed.call.operation().end();
    for (int i = end - 1; i >= 0 && begin(begins.get(i)) == time; i--) {
      Entry next = begins.get(i);
      if (completed.call.isProgramOrder(next.call)) {
        // Completions of the same time come by index: the last is the nearest.
        next.after = new Entry[] {completed};
        ties = true;
      }
    }
  }

  private void keep(List<Precedence> precedences, List<Entry> entries) {
    Map<Call, @Nullable Entry> byCall = new HashMap<>();
    precedences.forEach(pair -> byCall.put(pair.earlier(), null));
    precedences.forEach(pair -> byCall.put(pair.later(), null));
    entries.forEach(entry -> byCall.replace(entry.call, entry));
    for (Precedence pair : precedences) {
      Entry earlier = byCall.get(pair.earlier());
      Entry later = byCall.get(pair.later());
      if (earlier != null && later != null) {
        later.after = Arrays.copyOf(later.after, later.after.length + 1);
        later.after[later.after.length - 1] = earlier;
        ties = true;
      }
    }
  }

  private void assignBits(int mostConcurrent) {
    long used = 0;
    for (int i = 0; i < events.length; i++) {
      Entry entry = events[i];
      if (!invocations[i]) {
        used &= ~entry.bit;
      } else if (Long.bitCount(used) == mostConcurrent) {
        crowdedAt = entry.operation.invoked();
        return;
      } else {
        entry.bit = Long.lowestOneBit(~used);
        used |= entry.bit;
      }
    }
  }

  private void countAhead() {
    nextRead[events.length] = events.length;
    nextReadOrPut[events.length] = events.length;
    nextPut[events.length] = events.length;
    for (int i = events.length - 1; i >= 0; i--) {
      nextRead[i] = !invocations[i] && events[i].read ? i : nextRead[i + 1];
      nextPut[i] = invocations[i] && events[i].reset ? i : nextPut[i + 1];
      boolean counts = invocations[i] ? events[i].read : events[i].reset;
      nextReadOrPut[i] = counts ? i : nextReadOrPut[i + 1];
    }
    for (int i = 0; i < events.length; i++) {
      int last = invocations[i] && events[i].read ? events[i].deadline : 0;
      lastOfReads[i + 1] = Math.max(lastOfReads[i], last);
    }
  }

  /**
   * True if some get may show a write: its result contains the value, and no put must have hidden
   * it.
   */
  boolean isShown(Entry write) {
    Boolean known = write.shown;
    if (known == null) {
      known = findShown(write);
      write.shown = known;
    }
    return known;
  }

  private boolean findShown(Entry write) {
    int last = lastOfReads[hiddenAt(write)];
    for (int i = nextRead[write.begin]; i <= last && i < events.length; i = nextRead[i + 1]) {
      if (write.call.isShownIn(events[i].call)) {
        return true;
      }
    }
    return false;
  }

  /** The event at which a later put must have taken effect: gets that begin then are too late. */
  private int hiddenAt(Entry write) {
    int put = write.deadline < events.length ? nextPut[write.deadline] : events.length;
    while (put < events.length && events[put].deadline > events.length) {
      put = nextPut[put + 1];
    }
    return put < events.length ? events[put].deadline : events.length;
  }

  int size() {
    return events.length;
  }
}
