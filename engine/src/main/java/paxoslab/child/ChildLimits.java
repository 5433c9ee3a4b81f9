package paxoslab.child;

/**
 * Limits on a child's resources, far above a correct peer's needs. If a bug makes a peer slow or
 * large, the child's own host reports it, with its line, before these limits are reached.
 *
 * @param frameBytes the maximum length of one frame
 * @param runBytes the bytes that a child may send in one run: the parent keeps them until the run
 *     is over
 * @param cpuSeconds CPU time of the child's process for one stimulus
 * @param idleSeconds the continuous real time for which a child may use no CPU while a reply is
 *     pending
 * @param wallSeconds real time for one stimulus
 * @param heapMegabytes the child's heap
 */
public record ChildLimits(
    int frameBytes,
    long runBytes,
    int cpuSeconds,
    int idleSeconds,
    int wallSeconds,
    int heapMegabytes) {
  public static final ChildLimits DEFAULT = new ChildLimits(64 << 20, 1L << 30, 30, 60, 300, 768);

  /** A copy with another heap size, in megabytes. */
  public ChildLimits withHeap(int megabytes) {
    return new ChildLimits(frameBytes, runBytes, cpuSeconds, idleSeconds, wallSeconds, megabytes);
  }
}
