package paxoslab.host;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The last resort against code that neither ends nor waits in virtual time and that counts did not
 * catch, such as a loop inside the JDK. Measures the suspect's CPU time and the time that it is
 * really blocked, never the length of a turn, so a slow machine raises no alarm. Off while a
 * debugger is attached.
 */
final class Watchdog {
  private static final long CPU_LIMIT_NANOS = 20_000_000_000L;
  private static final int BLOCKED_LIMIT_LOOKS = 200;

  /** A thread that runs may wait for the machine; one that a JDK lock blocks can't. */
  private static final int IDLE_LIMIT_FACTOR = 3;

  static final boolean DEBUGGED =
      ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
          .anyMatch(a -> a.contains("jdwp"));

  /** Native methods in which a thread waits for another one to initialize a class. */
  private static final Set<String> INITIALIZING =
      Set.of("forName0", "ensureClassInitialized0", "invoke0", "newInstance0");

  private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
  private final long cpuLimitNanos;
  private final int blockedLimitLooks;
  private @Nullable Thread suspect;
  private long turnsAtFirstLook = -1;
  private long cpuAtFirstLook;
  private long cpuAtLastLook;
  private int blockedLooks;
  private int idleLooks;

  /**
   * The result of a check.
   *
   * @param stack the stack of the thread to blame
   * @param holdsLock true if that thread waits for its turn, and holds a lock that the suspect
   *     needs
   */
  record Alarm(StackTraceElement[] stack, boolean holdsLock) {}

  Watchdog() {
    this(CPU_LIMIT_NANOS, BLOCKED_LIMIT_LOOKS);
  }

  /**
   * The second limit is the number of looks in a row at which a turn may be blocked in real time.
   */
  Watchdog(long cpuLimitNanos, int blockedLimitLooks) {
    this.cpuLimitNanos = cpuLimitNanos;
    this.blockedLimitLooks = blockedLimitLooks;
  }

  /**
   * Called several times a second while the main thread waits for the baton.
   *
   * @param turns rises when a turn begins or ends: while it rises, nothing is stuck
   * @return null unless the runner is stuck
   */
  @Nullable Alarm look(Thread runner, long turns) {
    if (DEBUGGED) {
      return null;
    }
    long cpu = threads.getThreadCpuTime(runner.threadId());
    if (runner != suspect || turns != turnsAtFirstLook) {
      suspect = runner;
      turnsAtFirstLook = turns;
      cpuAtFirstLook = cpu;
      cpuAtLastLook = cpu;
      blockedLooks = 0;
      idleLooks = 0;
      return null;
    }
    StackTraceElement[] stack = runner.getStackTrace();
    boolean runs = runner.getState() == Thread.State.RUNNABLE;
    blockedLooks = runs || rests(stack) ? 0 : blockedLooks + 1;
    idleLooks = runs && cpu == cpuAtLastLook && !isInNativeCode(stack) ? idleLooks + 1 : 0;
    cpuAtLastLook = cpu;
    Alarm holder = blockedLooks > 0 ? holder(runner) : null;
    if (holder != null) {
      return holder;
    }
    boolean stuck =
        blockedLooks >= blockedLimitLooks
            || idleLooks >= IDLE_LIMIT_FACTOR * blockedLimitLooks
            || cpu - cpuAtFirstLook > cpuLimitNanos;
    return stuck ? new Alarm(stack, false) : null;
  }

  /** The thread that waits for the baton with the lock that its holder needs: that never ends. */
  private @Nullable Alarm holder(Thread blocked) {
    ThreadInfo info = threads.getThreadInfo(blocked.threadId());
    if (info == null || info.getLockOwnerId() < 0) {
      return null;
    }
    ThreadInfo owner = threads.getThreadInfo(info.getLockOwnerId(), Integer.MAX_VALUE);
    return owner != null && rests(owner.getStackTrace())
        ? new Alarm(owner.getStackTrace(), true)
        : null;
  }

  /**
   * True if a thread may wait for something outside this process, such as a reader of its output.
   * Java reports such a thread as running, and also one that waits for a class that another task
   * initializes.
   */
  private static boolean isInNativeCode(StackTraceElement[] stack) {
    return stack.length == 0
        || (stack[0].isNativeMethod() && !INITIALIZING.contains(stack[0].getMethodName()));
  }

  private static boolean rests(StackTraceElement[] stack) {
    for (StackTraceElement frame : stack) {
      if (frame.getClassName().equals(Carrier.class.getName())) {
        return true;
      }
    }
    return false;
  }
}
