package paxoslab.explore;

import paxoslab.sim.Channel;
import paxoslab.sim.Choices;
import paxoslab.sim.World;

/**
 * Injects network faults (latencies, partitions and clogged links) to provoke violations, with a
 * strategy that the seed selects.
 *
 * <pre>{@code
 * Adversary adversary = Adversary.latencyBased(world);
 * world.channel(adversary.channel());
 * for (int fault = 0; fault < Adversary.MAX_FAULTS; fault++) {
 *   adversary.scheduleFault(fault);
 * }
 * }</pre>
 */
public final class Adversary {
  /** The maximum number of partitions or clogged links in a run. */
  public static final int MAX_FAULTS = 3;

  private static final long MILLI = 1_000;

  private final World world;
  private final Strategy strategy;
  private boolean faultsStopped;

  Adversary(World world, Strategy strategy) {
    this.world = world;
    this.strategy = strategy;
  }

  /**
   * Returns an adversary whose strategy, drawn from the world's choices, works by latencies and not
   * by picking the next message.
   */
  public static Adversary latencyBased(World world) {
    return new Adversary(world, Strategy.chooseLatencyBased(world.choices()));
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
   * Schedules a temporary partition or clogged link. Does nothing if the strategy uses neither.
   *
   * @param number identifies the fault's random choices; use each number only once
   */
  public void scheduleFault(int number) {
    boolean partitions = strategy == Strategy.PARTITIONS;
    if (world.peers() == 1 || !(partitions || strategy == Strategy.CLOGGED_LINKS)) {
      return;
    }
    Choices choices = world.choices();
    long startTime =
        world.now() + choices.drawn("fault-at/" + number, u -> (long) (u * 400 * MILLI));
    long endTime =
        startTime + choices.drawn("fault-for/" + number, u -> (long) (u * 1_500 * MILLI));
    long selector = choices.drawn("fault/" + number, u -> (long) (u * (1 << 20)));
    if (partitions) {
      schedule(startTime, () -> world.partition(partitionFor(selector)));
      schedule(endTime, world::heal);
    } else {
      int from = (int) (selector % world.peers());
      int to = (from + 1 + (int) (selector / world.peers() % (world.peers() - 1))) % world.peers();
      schedule(startTime, () -> world.clog(from, to));
      schedule(endTime, () -> world.unclog(from, to));
    }
  }

  private void schedule(long micros, Runnable change) {
    world.at(
        micros,
        () -> {
          if (!faultsStopped) {
            change.run();
          }
        });
  }

  /** Two groups, neither empty: bit i of the mask gives the group of peer i. */
  private String partitionFor(long selector) {
    int maskCount = (1 << world.peers()) - 2;
    long mask = 1 + selector % maskCount;
    StringBuilder firstGroup = new StringBuilder();
    StringBuilder secondGroup = new StringBuilder();
    for (int peer = 0; peer < world.peers(); peer++) {
      ((mask >> peer & 1) == 1 ? firstGroup : secondGroup).append(peer).append(' ');
    }
    return firstGroup + "| " + secondGroup.toString().strip();
  }
}
