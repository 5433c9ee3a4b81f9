package paxoslab.explore;

import paxoslab.sim.Channel;
import paxoslab.sim.Choices;
import paxoslab.sim.World;

/**
 * Injects network faults (latencies, partitions and clogged links) to provoke violations, with a
 * strategy that the seed selects.
 *
 * <pre>{@code
 * Adversary adversary = Adversary.inTime(world);
 * world.channel(adversary.channel());
 * for (int fault = 0; fault < Adversary.FAULTS; fault++) {
 *   adversary.fault(fault);
 * }
 * }</pre>
 */
public final class Adversary {
  /** The most partitions or clogged links of a run. */
  public static final int FAULTS = 3;

  private static final long MILLI = 1_000;

  private final World world;
  private final Strategy strategy;
  private boolean faultsStopped;

  Adversary(World world, Strategy strategy) {
    this.world = world;
    this.strategy = strategy;
  }

  /** An adversary that uses the world's choices; messages arrive in the order of time. */
  public static Adversary inTime(World world) {
    return new Adversary(world, Strategy.inTime(world.choices()));
  }

  /** The latencies of messages. */
  public Channel channel() {
    return strategy.channel(world.choices());
  }

  /** Stops injecting new faults. */
  void stopFaults() {
    faultsStopped = true;
  }

  /**
   * Starts a partition or a clogged link, for a while; nothing if the strategy has neither.
   *
   * @param number the fault's number; each happens once
   */
  public void fault(int number) {
    boolean partitions = strategy == Strategy.PARTITIONS;
    if (world.peers() == 1 || !(partitions || strategy == Strategy.CLOGGED_LINKS)) {
      return;
    }
    Choices choices = world.choices();
    long begins = world.now() + choices.drawn("fault-at/" + number, u -> (long) (u * 400 * MILLI));
    long ends = begins + choices.drawn("fault-for/" + number, u -> (long) (u * 1_500 * MILLI));
    long which = choices.drawn("fault/" + number, u -> (long) (u * (1 << 20)));
    if (partitions) {
      at(begins, () -> world.partition(groups(which)));
      at(ends, world::heal);
    } else {
      int from = (int) (which % world.peers());
      int to = (from + 1 + (int) (which / world.peers() % (world.peers() - 1))) % world.peers();
      at(begins, () -> world.clog(from, to));
      at(ends, () -> world.unclog(from, to));
    }
  }

  private void at(long micros, Runnable change) {
    world.at(
        micros,
        () -> {
          if (!faultsStopped) {
            change.run();
          }
        });
  }

  /** Two groups, neither empty: bit i of the mask gives the group of peer i. */
  private String groups(long which) {
    int masks = (1 << world.peers()) - 2;
    long left = 1 + which % masks;
    StringBuilder one = new StringBuilder();
    StringBuilder other = new StringBuilder();
    for (int peer = 0; peer < world.peers(); peer++) {
      ((left >> peer & 1) == 1 ? one : other).append(peer).append(' ');
    }
    return one + "| " + other.toString().strip();
  }
}
