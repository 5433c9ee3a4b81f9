package paxoslab.host;

import java.lang.management.ManagementFactory;
import java.util.concurrent.ThreadFactory;
import jdk.management.VirtualThreadSchedulerMXBean;
import org.jspecify.annotations.Nullable;

/**
 * Creates the tasks' threads, and gives Java's scheduler one platform thread for each run in
 * progress. Each hand-over of the baton would wake a spare one in vain, which doubles its cost.
 */
final class VirtualThreads {
  static {
    System.getProperties().putIfAbsent("jdk.virtualThreadScheduler.parallelism", "1");
  }

  private static final ThreadFactory FACTORY = Thread.ofVirtual().name("task-", 0).factory();

  /** Looked up only once runs overlap, because that slows a short command down. */
  private static @Nullable VirtualThreadSchedulerMXBean scheduler;

  private static int runs;

  private VirtualThreads() {}

  static Thread create(Runnable body) {
    return FACTORY.newThread(body);
  }

  /** Called before a run hands the baton to a task's thread. */
  static void runContinues() {
    countRuns(1);
  }

  /** Called once none of a run's threads uses the scheduler. */
  static void runPauses() {
    countRuns(-1);
  }

  private static synchronized void countRuns(int change) {
    int before = runs;
    runs += change;
    if (Math.max(before, runs) > 1) {
      if (scheduler == null) {
        scheduler = ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
      }
      scheduler.setParallelism(runs);
    }
  }
}
