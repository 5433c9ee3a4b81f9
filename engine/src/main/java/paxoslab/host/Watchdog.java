package paxoslab.host;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The last resort against code that neither ends nor waits in virtual time and that counts did not
 * catch, such as a loop inside the JDK. Measures CPU time, and the time that the suspect is really
 * blocked, never the length of a turn, so a slow machine raises no alarm. Off while a debugger is
 * attached.
 */
final class Watchdog {
  private static final long CPU_LIMIT_NANOS = 20_000_000_000L;
  private static final int BLOCKED_LIMIT_LOOKS = 200;

  /** A thread that runs may wait for the machine; one that a JDK lock blocks can't. */
  private static final int IDLE_LIMIT_FACTOR = 3;

  /**
   * The CPU time from one look to the next that the JVM's own threads may use while all is idle.
   */
  private static final long MAX_IDLE_CPU_NANOS = 500_000L;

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

  /** The CPU time of each platform thread, by its id, when the present turn first seemed long. */
  private final Map<Long, Long> cpuAtStart = new HashMap<>();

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
   * @param waiting supplies the threads on which other tasks of the runner's node wait
   * @return null unless the runner is stuck
   */
  @Nullable Alarm look(Thread runner, long turns, Supplier<List<Thread>> waiting) {
    if (DEBUGGED) {
      return null;
    }
    if (runner != suspect || turns != turnsAtFirstLook) {
      suspect = runner;
      turnsAtFirstLook = turns;
      cpuAtStart.clear();
      cpuAtLastLook = 0;
      blockedLooks = 0;
      idleLooks = 0;
      return null;
    }
    long cpu = cpuOfBusiestThread();
    StackTraceElement[] stack = runner.getStackTrace();
    boolean runs = runner.getState() == Thread.State.RUNNABLE;
    blockedLooks = runs || rests(stack) ? 0 : blockedLooks + 1;
    boolean isIdle = cpu - cpuAtLastLook < MAX_IDLE_CPU_NANOS && !isInNativeCode(stack);
    idleLooks = runs && isIdle ? idleLooks + 1 : 0;
    cpuAtLastLook = cpu;
    Alarm holder = blockedLooks > 1 ? holder(stack, waiting.get()) : null;
    if (holder != null) {
      return holder;
    }
    boolean stuck =
        blockedLooks >= blockedLimitLooks
            || idleLooks >= IDLE_LIMIT_FACTOR * blockedLimitLooks
            || (runs && cpu > cpuLimitNanos);
    return stuck ? new Alarm(stack, false) : null;
  }

  /**
   * The most CPU time that another thread has used in this turn. Java doesn't measure virtual
   * threads, but one that never waits stays on one platform thread, and none is busier than that.
   */
  private long cpuOfBusiestThread() {
    long most = 0;
    for (long id : threads.getAllThreadIds()) {
      if (id != Thread.currentThread().threadId()) {
        long cpu = threads.getThreadCpuTime(id);
        most = Math.max(most, cpu - cpuAtStart.computeIfAbsent(id, _ -> cpu));
      }
    }
    return most;
  }

  /**
   * The task that waits for the baton with the lock that blocks the runner: that never ends. Java
   * doesn't say which virtual thread owns a lock, but the student's own locks never block, so the
   * owner waits in code that the blocked class of the JDK has called.
   */
  private static @Nullable Alarm holder(StackTraceElement[] blocked, List<Thread> waiting) {
    Set<String> lockingClasses =
        Stream.of(blocked)
            .takeWhile(frame -> frame.getModuleName() != null)
            .map(Watchdog::outermostClass)
            .collect(Collectors.toSet());
    return waiting.stream()
        .map(Thread::getStackTrace)
        .filter(stack -> callersInJdk(stack).anyMatch(lockingClasses::contains))
        .findFirst()
        .map(stack -> new Alarm(stack, true))
        .orElse(null);
  }

  /**
   * The JDK's classes on the stack of a waiting task, without those that run or park its thread.
   */
  private static Stream<String> callersInJdk(StackTraceElement[] stack) {
    return Stream.of(stack)
        .dropWhile(frame -> frame.getModuleName() != null)
        .takeWhile(frame -> !outermostClass(frame).equals(CarrierPool.class.getName()))
        .filter(frame -> frame.getModuleName() != null)
        .map(Watchdog::outermostClass);
  }

  /** A collection shares its lock with its views, which are nested classes. */
  private static String outermostClass(StackTraceElement frame) {
    return frame.getClassName().replaceFirst("\\$.*", "");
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
