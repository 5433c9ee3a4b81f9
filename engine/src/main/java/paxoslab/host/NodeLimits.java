package paxoslab.host;

/**
 * Limits on a peer's work in one turn, which handles one input while no virtual time passes, and on
 * the text that it may produce in one run. They are far above a correct solution's needs. They
 * depend only on counts, so a peer reaches a limit at the same line on every machine. Memory can't
 * be counted, so {@link HeapWatch} samples it.
 */
public final class NodeLimits {

  /** Characters of a log line that are kept. */
  public static final int MAX_LINE_LENGTH = 10_000;

  /**
   * Characters that a peer may log and print while no time passes, which only an endless loop
   * reaches; of each line at most {@link #MAX_LINE_LENGTH} count.
   */
  public static final int MAX_PRINTED_PER_TURN = 20_000_000;

  /** Lines of a node's output that a trace keeps, counted from the node's latest start. */
  public static final int MAX_OUTPUT_LINES = 50_000;

  /** Characters of a node's output that a trace keeps, counted like {@link #MAX_OUTPUT_LINES}. */
  public static final int MAX_OUTPUT_CHARACTERS = 5_000_000;

  /** Characters that a peer may send in one run, and as many that it may write to its disk. */
  public static final int MAX_SENT_PER_RUN = 1_000_000_000;

  /** Characters that a peer may send and write, together, while no time passes. */
  public static final int MAX_SENT_PER_TURN = 30_000_000;

  /** Loop iterations and calls while no time passes; reached within a second. */
  public static final int MAX_STEPS_PER_TURN = 20_000_000;

  /**
   * The limit on the new tasks of one turn, and also on its effects, such as messages and timers.
   */
  public static final int MAX_EFFECTS_PER_TURN = 100_000;

  /** Waiting tasks of all nodes together. */
  public static final int MAX_WAITING_TASKS = 10_000;

  /**
   * The limit on waiting tasks when a run begins, so that a run whose first handler spawns
   * thousands of tasks ends early.
   */
  public static final int INITIAL_MAX_WAITING = 2_000;

  /** How much that limit rises with each turn, up to {@link #MAX_WAITING_TASKS}. */
  public static final int WAITING_PER_TURN = 10;

  /** The memory of all nodes together; more than they need for the largest test. */
  static final long MAX_BYTES = 500L << 20;

  /** One turn may add only this fraction of a run's memory. */
  static final int RUN_TO_TURN_BYTES = 5;

  private NodeLimits() {}

  /**
   * The message for an {@link OutOfMemoryError}. It names the limits, because one allocation may
   * have failed in an almost empty heap.
   */
  public static String fullHeapMessage() {
    long heap = Runtime.getRuntime().maxMemory();
    return heap < MAX_BYTES
        ? "the run asks for more memory than Java's heap of " + (heap >> 20) + " MB has left"
        : "the run asks for more memory than it may take: "
            + (MAX_BYTES >> 20)
            + " MB in all, and "
            + (MAX_BYTES / RUN_TO_TURN_BYTES >> 20)
            + " MB while no time passes";
  }

  /**
   * False under a debugger, whose breakpoints should be hit once and in order, and in a heap so
   * small that it could be full before {@link HeapWatch} stops the run that fills it.
   */
  public static boolean allowParallelRuns() {
    return !Watchdog.DEBUGGED && Runtime.getRuntime().maxMemory() > MAX_BYTES * 3 / 2;
  }

  static String memoryLimitMessage(long bytes) {
    // Each run builds this message, and String.format would cost more than a short run.
    return "the run takes up more than " + (bytes >> 20) + " MB of memory";
  }
}
