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

  /**
   * Waiting tasks of all nodes together, each with a thread. A computer may allow fewer (a Mac with
   * 8 GB allows 2,048), so a test must keep correct solutions far below that.
   */
  public static final int MAX_WAITING_TASKS = 10_000;

  /**
   * The limit on waiting tasks when a run begins. A thread costs a millisecond, so a run whose
   * first handler spawns thousands of tasks should end early.
   */
  public static final int INITIAL_MAX_WAITING = 2_000;

  /** How much that limit rises with each turn, up to {@link #MAX_WAITING_TASKS}. */
  public static final int WAITING_PER_TURN = 10;

  private NodeLimits() {}

  /** The message for peers that have filled this JVM's heap. */
  public static String fullHeapMessage() {
    return memoryLimitMessage(Runtime.getRuntime().maxMemory());
  }

  static String memoryLimitMessage(long bytes) {
    // Each run builds this message, and String.format would cost more than a short run.
    return "the run takes up more than " + (bytes >> 20) + " MB of memory";
  }
}
