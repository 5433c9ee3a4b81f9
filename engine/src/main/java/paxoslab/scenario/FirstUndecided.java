package paxoslab.scenario;

import java.util.List;
import paxoslab.sim.World;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;

/**
 * Waits until every instance of a range is decided at enough peers, by tracking the first one that
 * isn't. Earlier instances are never rechecked, so waiting for many instances stays cheap.
 */
public final class FirstUndecided implements WaitCondition {
  private final World world;
  private final List<TraceEvent> events;
  private final int end;
  private final int requiredPeers;
  private final boolean isAwaitedByTest;
  private int firstUndecided;

  public FirstUndecided(
      World world, List<TraceEvent> events, int from, int end, int requiredPeers) {
    this(world, events, from, end, requiredPeers, /* isAwaitedByTest= */ true);
  }

  /** Describes an instance at all peers, although the test may wait for fewer, or not at all. */
  static FirstUndecided atAllPeers(World world, List<TraceEvent> events, int seq) {
    return new FirstUndecided(
        world, events, seq, seq + 1, world.peers(), /* isAwaitedByTest= */ false);
  }

  private FirstUndecided(
      World world,
      List<TraceEvent> events,
      int from,
      int end,
      int requiredPeers,
      boolean isAwaitedByTest) {
    this.isAwaitedByTest = isAwaitedByTest;
    this.world = world;
    this.events = events;
    this.firstUndecided = from;
    this.end = end;
    this.requiredPeers = requiredPeers;
  }

  @Override
  public boolean getAsBoolean() {
    while (firstUndecided < end && world.knowledge().chosenCount(firstUndecided) >= requiredPeers) {
      firstUndecided++;
    }
    return firstUndecided == end;
  }

  @Override
  public String missing() {
    int decided = world.knowledge().chosenCount(firstUndecided);
    if (decided >= requiredPeers) {
      return "Instance %d is decided, but a peer still proposes in it".formatted(firstUndecided);
    }
    // A peer that has crashed, or has forgotten the instance, no longer counts.
    boolean wasEverChosen =
        RunIndex.eventsOfType(events, TraceEvent.StatusIs.class)
            .anyMatch(status -> status.seq() == firstUndecided && status.isChosen());
    if (!wasEverChosen) {
      return "No peer has reported instance %d as CHOSEN".formatted(firstUndecided);
    }
    return "Instance %d is decided at only %d of the %d peers%s"
        .formatted(firstUndecided, decided, requiredPeers, isAwaitedByTest ? " needed" : "");
  }

  @Override
  public int instance() {
    return firstUndecided;
  }
}
