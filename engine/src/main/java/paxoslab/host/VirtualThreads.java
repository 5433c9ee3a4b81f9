package paxoslab.host;

import java.lang.management.ManagementFactory;
import java.lang.management.PlatformManagedObject;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether runs may try virtual threads, between which the baton passes without the kernel.
 * The project compiles for JDK 17, so it reaches their public API by reflection.
 */
final class VirtualThreads {
  /** The first JDK with long-term support on which a virtual thread can wait in a monitor. */
  private static final int MIN_JDK = 25;

  /** A virtual thread has the JVM's default stack, which the launcher sets to that of a carrier. */
  static final boolean HAVE_FULL_STACKS =
      ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
          .filter(argument -> argument.startsWith("-Xss"))
          .toList()
          .equals(List.of("-Xss" + CarrierPool.STACK_MEGABYTES + "m"));

  private static volatile @Nullable ThreadFactory factory =
      Runtime.version().feature() >= MIN_JDK && !Watchdog.DEBUGGED ? createFactory() : null;

  /** The runs that are on virtual threads now. */
  private static int runs;

  private VirtualThreads() {}

  private static ThreadFactory createFactory() {
    System.getProperties().putIfAbsent("jdk.virtualThreadScheduler.parallelism", "1");
    try {
      Object builder = Thread.class.getMethod("ofVirtual").invoke(null);
      return (ThreadFactory)
          Class.forName("java.lang.Thread$Builder").getMethod("factory").invoke(builder);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("this JDK lacks Thread.ofVirtual", e);
    }
  }

  /**
   * Counts a run that begins (1) or ends (-1), and gives the scheduler one thread for each run.
   * Each hand-over would wake a spare thread in vain, which doubles its cost.
   */
  static synchronized void countRun(int change) {
    int before = runs;
    runs += change;
    if (Math.max(before, runs) > 1) {
      setParallelism(runs);
    }
  }

  private static void setParallelism(int threads) {
    try {
      Class<? extends PlatformManagedObject> scheduler =
          Class.forName("jdk.management.VirtualThreadSchedulerMXBean")
              .asSubclass(PlatformManagedObject.class);
      scheduler
          .getMethod("setParallelism", int.class)
          .invoke(ManagementFactory.getPlatformMXBean(scheduler), threads);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("this JDK lacks VirtualThreadSchedulerMXBean", e);
    }
  }

  /** Null if tasks must run on platform threads. */
  static @Nullable ThreadFactory factory() {
    return factory;
  }

  /**
   * Ends their use in this process. A task that never waits keeps one of their scheduler's few
   * threads for good, so other runs might get none.
   */
  static void disable() {
    factory = null;
  }
}
