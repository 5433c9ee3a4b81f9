package paxoslab.diagnose;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.NetworkCut;
import paxoslab.trace.TraceEvent;

/** Tracks which peers are alive and can reach each other as a run's events are applied. */
public final class Reachability {
  private final int peers;

  /** The kill event of each dead peer. */
  private final Map<Integer, TraceEvent> dead = new HashMap<>();

  /** The current partition, or null. One-way cuts are ignored, as peers may route around them. */
  private TraceEvent.@Nullable Partition partition;

  /** The sides of that partition, while there is one. */
  private NetworkCut sides = new NetworkCut.Sides(List.of());

  /**
   * Creates the state before the first event.
   *
   * @param peers the number of peers; nodes with higher indices are clients
   */
  public Reachability(int peers) {
    this.peers = peers;
  }

  public static Reachability after(List<TraceEvent> events, int peers) {
    Reachability network = new Reachability(peers);
    events.forEach(network::apply);
    return network;
  }

  public void apply(TraceEvent event) {
    if (event instanceof TraceEvent.Kill kill) {
      dead.put(kill.peer(), kill);
    } else if (event instanceof TraceEvent.Restart restart) {
      dead.remove(restart.peer());
    } else if (event instanceof TraceEvent.Partition next) {
      NetworkCut cut = next.cut();
      if (!(cut instanceof NetworkCut.OneWay)) {
        partition = next;
        sides = cut;
      }
    } else if (event instanceof TraceEvent.Heal) {
      partition = null;
    }
  }

  public boolean isDead(int peer) {
    return dead.containsKey(peer);
  }

  /**
   * True if no partition separates two nodes. A peer that the partition doesn't list is isolated,
   * and an unlisted client reaches every node.
   */
  public boolean areConnected(int node, int other) {
    int nodeSide = sides.groupOf(node);
    int otherSide = sides.groupOf(other);
    return partition == null
        || node == other
        || (node >= peers && nodeSide < 0)
        || (other >= peers && otherSide < 0)
        || (nodeSide >= 0 && nodeSide == otherSide);
  }

  /** Returns the kill or partition that keeps a client from reaching a server, or null. */
  public @Nullable TraceEvent separatingFault(int client, int server) {
    TraceEvent killed = dead.get(server);
    return killed == null && !areConnected(client, server) ? partition : killed;
  }

  /** The number of live peers that a peer reaches, itself included. */
  public long countReachable(int peer) {
    return IntStream.range(0, peers).filter(p -> !isDead(p) && areConnected(peer, p)).count();
  }

  /** The partition in force, or null. */
  public @Nullable TraceEvent partition() {
    return partition;
  }
}
