package paxoslab.junit.swarm;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Isolates a server and a client in the middle of a request for minutes, while the others make
 * progress. Another client waits as long to retry a completed operation. This detects code that
 * gives up, skips work or discards state after a timeout.
 */
record LongOutage(SwarmNetwork network, SwarmFaults faults, SwarmWorkload workload) {
  /** Longer than a timeout of two minutes. Heartbeats make more time expensive. */
  private static final Duration LENGTH = Duration.ofSeconds(125);

  /** Microseconds in which a client tries five servers in turn. */
  private static final long TO_FIND_SERVER = 2_500_000;

  private static final int SMALLEST_GROUP = 3;

  void play(SwarmRandom random) {
    List<Integer> group = faults.target(random);
    if (!faults.groups().contains(group) || group.size() < SMALLEST_GROUP) {
      return; // The others could make no progress.
    }
    int server = faults.busiest(group);
    List<Integer> clients = random.some(workload.clients(), workload.clients().size());
    if (clients.size() > 2) {
      faults.disconnect(clients.get(1), workload, random.fork());
      network.run(TO_FIND_SERVER);
    }
    List<Integer> stranded = clients.stream().limit(1).toList();
    List<Integer> served = new ArrayList<>(faults.connectedClients());
    served.removeAll(stranded);
    List<Integer> others = SwarmFaults.others(server, network.servers());
    List<Integer> mainSide = joined(others, served);

    network.partition(List.of(joined(List.of(server), stranded), mainSide));
    workload.write(stranded.isEmpty() ? server : stranded.get(0), random.fork());
    network.run(TO_FIND_SERVER);
    // Each further retry could leave a waiting handler, and so a thread, at the server.
    network.partition(List.of(List.of(server), stranded, mainSide));
    network.noteHealed(others);
    workload.demandOneEach(others, served, random.fork());
    network.player().runUpTo(LENGTH);
    workload.demandOneEach(others, served, random.fork());

    faults.reconnectClients();
    faults.healAll();
    network.noteHealed(network.servers());
    workload.demandOneEach(network.servers(), clients, random.fork());
    workload.revisit(network.servers(), random.fork());
  }

  private static List<Integer> joined(List<Integer> some, List<Integer> more) {
    List<Integer> all = new ArrayList<>(some);
    all.addAll(more);
    return all;
  }
}
