package paxoslab.sim;

import java.util.List;

/**
 * The nodes' clocks, which show virtual time until the user makes a node time out early. Firing a
 * timer isn't enough for that, because most code then compares its deadline with the clock.
 */
final class Clocks {
  /** A node that only polls never acts, so its clock jumps by at most this much. */
  private static final long LONGEST_JUMP_MICROS = 5_000_000;

  private final World world;

  /** By node: how far its clock is ahead of virtual time. */
  private final long[] ahead;

  private int lastActive = -1;

  Clocks(World world) {
    this.world = world;
    this.ahead = new long[world.nodes()];
  }

  long now(int node) {
    return world.now() + ahead[node];
  }

  /** The node has sent a request, or has begun the disk write that precedes one. */
  void acted(int node) {
    lastActive = node;
  }

  /** See {@link World#timeOut}. */
  void timeOut(int node) {
    if (world.dead[node]) {
      return;
    }
    if (world.agenda.timersOf(node).isEmpty()) {
      world.note(node, "has no timer to fire");
      return;
    }
    world.noteTimingFault(node, "is made to time out");
    long limit = ahead[node] + LONGEST_JUMP_MICROS;
    lastActive = -1;
    while (lastActive != node) {
      List<Agenda.Due> timers = world.agenda.timersOf(node);
      long jump = timers.isEmpty() ? 0 : timers.get(0).time() - world.now();
      if (jump <= 0 || ahead[node] + jump > limit) {
        return;
      }
      ahead[node] += jump;
      world.agenda.advance(timers, jump);
      world.run(0);
    }
  }
}
