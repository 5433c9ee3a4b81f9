package paxoslab.junit;

import java.util.List;
import java.util.stream.IntStream;
import paxoslab.scenario.WaitCondition;
import paxoslab.sim.World;
import paxoslab.trace.TraceEvent;

/** A wait condition that holds once {@code min()} has reached a given number at every live peer. */
record MinReachedCondition(World world, int min, List<String> names) implements WaitCondition {
  @Override
  public boolean getAsBoolean() {
    return laggingPeers().findAny().isEmpty();
  }

  private IntStream laggingPeers() {
    return IntStream.range(0, world.peers())
        .filter(peer -> !world.isDead(peer) && world.knowledge().min(peer) < min);
  }

  @Override
  public String missing() {
    int lowest = laggingPeers().map(world.knowledge()::min).min().orElse(min);
    List<String> atLowest =
        laggingPeers()
            .filter(peer -> world.knowledge().min(peer) == lowest)
            .mapToObj(names::get)
            .toList();
    boolean isEveryPeer = names.size() > 2 && atLowest.size() == names.size();
    String peers = isEveryPeer ? "every peer" : String.join(", ", atLowest);
    return "min() is %d, not %d, at %s".formatted(lowest, min, peers);
  }

  /** The last instance that all peers must be done with. */
  @Override
  public int instance() {
    return min - 1;
  }

  @Override
  public int node() {
    return laggingPeers().findFirst().orElse(TraceEvent.NONE);
  }
}
