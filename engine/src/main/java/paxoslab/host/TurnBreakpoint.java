package paxoslab.host;

/**
 * One {@linkplain Host turn} of a replay, in which a debugger stops before the student's first
 * line.
 */
public final class TurnBreakpoint {
  private final int node;
  private final int position;
  private final long micros;
  private boolean due;
  private boolean reached;
  private boolean hit;

  /**
   * The first turn of a node that begins with this event.
   *
   * @param position the event's id in a run without output; -1 for the node's construction
   * @param micros the event's virtual time
   */
  public TurnBreakpoint(int node, int position, long micros) {
    this.node = node;
    this.position = position;
    this.micros = micros;
  }

  /** Call this before each turn of any node. */
  public void turnBegins(int turnNode, int turnPosition, long now) {
    due = !reached && turnNode == node && turnPosition == position && now == micros;
    reached |= due;
  }

  /** True during that turn, until the debugger has stopped. */
  public boolean isDue() {
    return due;
  }

  public void hit() {
    due = false;
    hit = true;
  }

  /** True if the run had that turn. */
  public boolean wasReached() {
    return reached;
  }

  /** True if the student's code ran in it. */
  public boolean wasHit() {
    return hit;
  }
}
