package paxoslab.host;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Detects peers that use too much memory. The JVM would notice only when the heap is full, after
 * minutes of garbage collection.
 */
final class HeapWatch {
  /** More than the peers and the simulator together need for the largest test. */
  static final long MOST_BYTES = 500L << 20;

  private final long mostBytes;
  private final String tooMuch;
  private long usedBefore;
  private long turn = -1;
  private long usedBeforeTurn;
  private volatile @Nullable String excess;

  // Written before the volatile field above, and constant once that is set.
  private long usedAtLook;

  /**
   * A watch over one run.
   *
   * @param mostBytes what the peers may keep; a fifth of it while no time passes, so that a loop
   *     that keeps on taking memory ends early
   * @param alone false if other runs share the heap. Then the limit applies to all together, so
   *     that the memory which they release can't hide what this one takes
   */
  HeapWatch(long mostBytes, boolean alone) {
    this.usedBefore = alone ? used() : 0;
    this.mostBytes = mostBytes;
    this.tooMuch = Limits.tooMuchMemory(mostBytes);
  }

  /**
   * Measures the heap; called several times a second while tasks run. If the measurement itself
   * runs out of memory, the tasks have exceeded the limit.
   *
   * @param now the number of the current {@linkplain Host turn}
   * @return true once the tasks retain too much
   */
  boolean look(long now) {
    try {
      measure(now);
    } catch (OutOfMemoryError e) {
      excess = tooMuch;
    }
    return excess != null;
  }

  private void measure(long now) {
    if (excess != null) {
      return;
    }
    usedAtLook = used();
    // The garbage of earlier runs must not raise this run's limit once it is collected.
    usedBefore = Math.min(usedBefore, usedAtLook);
    if (now != turn) {
      turn = now;
      usedBeforeTurn = usedAtLook;
    }
    if (excess(usedAtLook) != null) {
      FullCollection.run();
      usedAtLook = kept();
      excess = excess(usedAtLook);
      usedBeforeTurn = Math.min(usedBeforeTurn, usedAtLook);
    }
  }

  /**
   * True if tasks that exceed the limit must stop immediately. Until then they may take a few more
   * steps, which locate their loop.
   */
  boolean isOverrun(long now) {
    return excess != null && (now != turn || used() - usedAtLook > mostBytes / 2);
  }

  private @Nullable String excess(long used) {
    if (used - usedBefore > mostBytes) {
      return tooMuch;
    }
    return used - usedBeforeTurn > mostBytes / 5
        ? Limits.tooMuchMemory(mostBytes / 5) + ", taken while no time passed"
        : null;
  }

  @Nullable String excess() {
    return excess;
  }

  /** The memory that the latest collection left in use; the tasks have used more since. */
  private static long kept() {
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
