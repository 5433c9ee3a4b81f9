package paxoslab.host;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import jdk.management.VirtualThreadSchedulerMXBean;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether runs may try virtual threads, between which the baton passes without the kernel.
 */
final class VirtualThreads {
  /** A virtual thread has the JVM's default stack, which the launcher sets to that of a carrier. */
  static final boolean HAVE_FULL_STACKS =
      ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
          .filter(argument -> argument.startsWith("-Xss"))
          .toList()
          .equals(List.of("-Xss" + CarrierPool.STACK_MEGABYTES + "m"));

  private static volatile @Nullable ThreadFactory factory =
      Watchdog.DEBUGGED ? null : createFactory();

  /** The runs that are on virtual threads now. */
  private static int runs;

  private VirtualThreads() {}

  private static ThreadFactory createFactory() {
    System.getProperties().putIfAbsent("jdk.virtualThreadScheduler.parallelism", "1");
    return Thread.ofVirtual().factory();
  }

  /**
   * Counts a run that begins (1) or ends (-1), and gives the scheduler one thread for each run.
   * Each hand-over would wake a spare thread in vain, which doubles its cost.
   */
  static synchronized void countRun(int change) {
    int before = runs;
    runs += change;
    if (Math.max(before, runs) > 1) {
      ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class).setParallelism(runs);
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
