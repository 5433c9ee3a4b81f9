package paxoslab.host;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Detects peers that use too much memory. The JVM would notice only when the heap is full, after
 * minutes of garbage collection.
 */
final class HeapWatch {
  private final long maxBytes;
  private final String limitMessage;
  private long usedBeforeRun;
  private long sampledTurn = -1;
  private long usedBeforeTurn;

  /** The memory that the simulator has taken for itself in this run. */
  private final AtomicLong ownBytes = new AtomicLong();

  private long ownBeforeTurn;

  /** The message for the limit that was exceeded; null until that happens. */
  private volatile @Nullable String excess;

  // Written before the volatile field above, and constant once that is set.
  private long usedAtLastSample;

  /**
   * Creates the watch for one run.
   *
   * @param maxBytes the memory that the peers may retain. One turn may add only a fifth of it, so
   *     that a loop that keeps allocating ends early
   * @param isOnlyRun false if other runs share the heap. The limit then applies to all runs
   *     together, because memory that the others release could hide this run's growth
   */
  HeapWatch(long maxBytes, boolean isOnlyRun) {
    this.usedBeforeRun = isOnlyRun ? used() : 0;
    this.maxBytes = maxBytes;
    this.limitMessage = NodeLimits.memoryLimitMessage(maxBytes);
  }

  /** Called by the thread that has the baton, before it takes the memory or soon after. */
  void countOwnBytes(long bytes) {
    ownBytes.lazySet(ownBytes.get() + bytes);
  }

  /** As {@link #sample}, but only for the whole run's limit, because no task is running. */
  boolean sampleBetweenTurns() {
    sampledTurn = -1;
    return sample(/* currentTurn= */ 0);
  }

  /**
   * Measures the heap; called several times a second while tasks run. If the measurement itself
   * runs out of memory, the tasks have exceeded the limit.
   *
   * @param currentTurn the number of the current {@linkplain Host turn}
   * @return true once the tasks retain too much
   */
  boolean sample(long currentTurn) {
    try {
      measure(currentTurn);
    } catch (OutOfMemoryError _) {
      excess = limitMessage;
    }
    return excess != null;
  }

  private void measure(long currentTurn) {
    if (excess != null) {
      return;
    }
    usedAtLastSample = used();
    // The garbage of earlier runs must not raise this run's limit once it is collected.
    usedBeforeRun = Math.min(usedBeforeRun, usedAtLastSample);
    if (currentTurn != sampledTurn) {
      sampledTurn = currentTurn;
      usedBeforeTurn = usedAtLastSample;
      ownBeforeTurn = ownBytes.get();
    }
    if (describeExcess(usedAtLastSample) != null) {
      System.gc();
      usedAtLastSample = usedAfterCollection();
      excess = describeExcess(usedAtLastSample);
      usedBeforeTurn = Math.min(usedBeforeTurn, usedAtLastSample);
    }
  }

  /**
   * True if tasks that exceed the limit must stop immediately. Until then they may take a few more
   * steps, which locate their loop.
   */
  boolean isOverrun(long currentTurn) {
    return excess != null
        && (currentTurn != sampledTurn || used() - usedAtLastSample > maxBytes / 2);
  }

  private @Nullable String describeExcess(long used) {
    // The record of a run has the same limit as its nodes, because a grader's memory is finite too.
    long own = ownBytes.get();
    if (used - usedBeforeRun - Math.min(own, maxBytes) > maxBytes) {
      return limitMessage;
    }
    return used - usedBeforeTurn - (own - ownBeforeTurn) > maxBytes / NodeLimits.RUN_TO_TURN_BYTES
        ? NodeLimits.memoryLimitMessage(maxBytes / NodeLimits.RUN_TO_TURN_BYTES)
            + ", taken while no time passed"
        : null;
  }

  @Nullable String excess() {
    return excess;
  }

  /** The memory that the latest collection left in use; the tasks have used more since. */
  private static long usedAfterCollection() {
    return ManagementFactory.getMemoryPoolMXBeans().stream()
        .filter(pool -> pool.getType() == MemoryType.HEAP)
        .map(MemoryPoolMXBean::getCollectionUsage)
        .filter(Objects::nonNull)
        .mapToLong(MemoryUsage::getUsed)
        .sum();
  }

  static long used() {
    Runtime java = Runtime.getRuntime();
    return java.totalMemory() - java.freeMemory();
  }
}
