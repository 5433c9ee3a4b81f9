package paxoslab.diagnose;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.VirtualTime;

/** The peers that live and can talk to each other after some events of a run. */
public final class Reachability {
  private final int peers;

  /** By peer, the event that ended it. */
  private final Map<Integer, TraceEvent> dead = new HashMap<>();

  /** Null if nothing is cut but links in one direction: peers may get round those. */
  private TraceEvent.@Nullable Partition partition;

  /**
   * The network before the first event.
   *
   * @param peers their number; the nodes above are clients
   */
  public Reachability(int peers) {
    this.peers = peers;
  }

  public static Reachability after(List<TraceEvent> events, int peers) {
    Reachability network = new Reachability(peers);
    events.forEach(network::see);
    return network;
  }

  public void see(TraceEvent event) {
    if (event instanceof TraceEvent.Kill kill) {
      dead.put(kill.peer(), kill);
    } else if (event instanceof TraceEvent.Restart restart) {
      dead.remove(restart.peer());
    } else if (event instanceof TraceEvent.Partition cut) {
      partition = cut.groups().contains(">") ? partition : cut;
    } else if (event instanceof TraceEvent.Heal) {
      partition = null;
    }
  }

  public boolean isDead(int peer) {
    return dead.containsKey(peer);
  }

  /** A peer that a partition doesn't name is alone, and such a client reaches everybody. */
  public boolean join(int one, int other) {
    Optional<String> here = group(one);
    Optional<String> there = group(other);
    return partition == null
        || one == other
        || (one >= peers && here.isEmpty())
        || (other >= peers && there.isEmpty())
        || (here.isPresent() && here.equals(there));
  }

  /** The event since which a client's requests don't reach a server; null if they may. */
  public @Nullable TraceEvent parted(int client, int server) {
    TraceEvent killed = dead.get(server);
    return killed == null && !join(client, server) ? partition : killed;
  }

  private Optional<String> group(int peer) {
    return Stream.ofNullable(partition)
        .flatMap(cut -> Stream.of(cut.groups().split("\\|")))
        .filter(group -> List.of(group.strip().split("\\s+")).contains(String.valueOf(peer)))
        .findFirst();
  }

  /** The number of live peers that a peer reaches, itself included. */
  public long reached(int peer) {
    return IntStream.range(0, peers).filter(p -> !isDead(p) && join(peer, p)).count();
  }

  /** A clause that says that a server is cut off from a majority; empty if it isn't. */
  public String alone(int server) {
    return alone(server, IntStream.range(0, peers).boxed().toList());
  }

  /** The same for a majority of the server's group. */
  public String alone(int server, List<Integer> group) {
    long reached = group.stream().filter(peer -> !isDead(peer) && join(server, peer)).count();
    String of = group.size() + (group.size() < peers ? " servers of its group" : " servers");
    return partition == null || 2 * reached > group.size()
        ? ""
        : ": after the partition at %s, it now reaches only %d of %s, itself included"
            .formatted(VirtualTime.of(partition.t()), reached, of);
  }

  /** The partition in force, or null. */
  public @Nullable TraceEvent partition() {
    return partition;
  }
}
