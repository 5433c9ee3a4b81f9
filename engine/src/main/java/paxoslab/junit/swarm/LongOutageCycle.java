package paxoslab.junit.swarm;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A cycle of a swarm test that isolates a server and a client for minutes in the middle of a
 * request, while the others make progress. Another client waits as long to retry a completed
 * operation. This detects code that gives up, skips work or discards state after a timeout.
 */
record LongOutageCycle(SwarmNetwork network, SwarmFaults faults, SwarmWorkload workload) {
  /** Just outlasts a timeout of two minutes. A longer outage would simulate too many heartbeats. */
  private static final Duration OUTAGE_TIME = Duration.ofSeconds(125);

  /** Microseconds in which a client tries five servers in turn. */
  private static final long FIND_SERVER_MICROS = 2_500_000;

  private static final int MIN_GROUP_SIZE = 3;

  void run(SwarmRandom random) {
    List<Integer> group = faults.pickTarget(random);
    if (!faults.groups().contains(group) || group.size() < MIN_GROUP_SIZE) {
      return; // The others could make no progress.
    }
    int server = faults.busiest(group);
    List<Integer> clients = random.sample(workload.clients(), workload.clients().size());
    if (clients.size() > 2) {
      faults.disconnect(clients.get(1), workload, random.fork());
      network.run(FIND_SERVER_MICROS);
    }
    List<Integer> strandedClients = clients.stream().limit(1).toList();
    List<Integer> servedClients = new ArrayList<>(faults.connectedClients());
    servedClients.removeAll(strandedClients);
    List<Integer> others = SwarmFaults.allExcept(server, network.servers());
    List<Integer> mainSide = concat(others, servedClients);

    network.partition(List.of(concat(List.of(server), strandedClients), mainSide));
    workload.write(strandedClients.isEmpty() ? server : strandedClients.getFirst(), random.fork());
    network.run(FIND_SERVER_MICROS);
    // Cut off the client too, because each retry could block another thread at the server.
    network.partition(List.of(List.of(server), strandedClients, mainSide));
    network.noteHealed(others);
    workload.requireOneRequestEach(others, servedClients, random.fork());
    network.player().runUpTo(OUTAGE_TIME);
    workload.requireOneRequestEach(others, servedClients, random.fork());

    faults.reconnectClients();
    faults.healAll();
    network.noteHealed(network.servers());
    workload.requireOneRequestEach(network.servers(), clients, random.fork());
    workload.revisit(network.servers(), random.fork());
  }

  private static List<Integer> concat(List<Integer> first, List<Integer> second) {
    List<Integer> all = new ArrayList<>(first);
    all.addAll(second);
    return all;
  }
}
