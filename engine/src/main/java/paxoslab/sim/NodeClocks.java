package paxoslab.sim;

import java.util.List;

/**
 * Keeps each node's clock. A clock shows virtual time until the user forces its node to time out
 * early, and is ahead from then on. Firing a timer early wouldn't be enough, because most code then
 * compares its deadline with the clock.
 */
final class NodeClocks {
  /** A node that only polls never acts, so its clock jumps by at most this much. */
  private static final long MAX_JUMP_MICROS = 5_000_000;

  private final World world;

  /** By node: how far its clock is ahead of virtual time. */
  private final long[] aheadMicros;

  /** The node that most recently {@linkplain #recordActivity acted}, or -1. */
  private int lastActiveNode = -1;

  NodeClocks(World world) {
    this.world = world;
    this.aheadMicros = new long[world.nodes()];
  }

  long now(int node) {
    return world.now() + aheadMicros[node];
  }

  /** Records that the node has sent a request, or has begun the disk write that precedes one. */
  void recordActivity(int node) {
    lastActiveNode = node;
  }

  /**
   * Moves a node's clock forward from timer to timer until the node acts. No virtual time passes.
   */
  void timeOut(int node) {
    if (world.dead[node]) {
      return;
    }
    if (world.agenda.timersOf(node).isEmpty()) {
      world.note(node, "has no timer to fire");
      return;
    }
    world.noteTimingFault(node, "is made to time out");
    long limit = aheadMicros[node] + MAX_JUMP_MICROS;
    lastActiveNode = -1;
    while (lastActiveNode != node) {
      List<Agenda.Due> timers = world.agenda.timersOf(node);
      long jump = timers.isEmpty() ? 0 : timers.getFirst().time() - world.now();
      if (jump <= 0 || aheadMicros[node] + jump > limit) {
        return;
      }
      aheadMicros[node] += jump;
      world.agenda.advance(timers, jump);
      world.run(0);
    }
  }
}
