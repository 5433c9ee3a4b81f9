package paxoslab.host;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The threads of this process that the {@link Watchdog} has given up. Java can't stop them. */
public final class StuckThreads {
  private static final Set<Thread> ABANDONED = ConcurrentHashMap.newKeySet();

  private StuckThreads() {}

  static void add(Thread thread) {
    ABANDONED.add(thread);
  }

  /** The number of them that still use a processor. */
  public static int running() {
    return (int)
        ABANDONED.stream().filter(thread -> thread.getState() == Thread.State.RUNNABLE).count();
  }
}
