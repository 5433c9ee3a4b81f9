package paxoslab.scenario;

import java.util.List;
import paxoslab.api.Fate;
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
  private final int peers;
  private int at;

  public FirstUndecided(World world, List<TraceEvent> events, int from, int end, int peers) {
    this.world = world;
    this.events = events;
    this.at = from;
    this.end = end;
    this.peers = peers;
  }

  @Override
  public boolean getAsBoolean() {
    while (at < end && world.knowledge().chosenCount(at) >= peers) {
      at++;
    }
    return at == end;
  }

  @Override
  public String missing() {
    int decided = world.knowledge().chosenCount(at);
    if (decided >= peers) {
      return "instance %d is decided, but a peer still proposes in it".formatted(at);
    }
    // A peer that has crashed, or has forgotten the instance, no longer counts.
    boolean known =
        RunIndex.all(events, TraceEvent.Result.class)
            .anyMatch(status -> status.seq() == at && status.fate() == Fate.CHOSEN);
    return !known
        ? "no peer has reported instance %d as CHOSEN".formatted(at)
        : "instance %d is decided at only %d of the %d peers needed".formatted(at, decided, peers);
  }

  @Override
  public int instance() {
    return at;
  }
}
