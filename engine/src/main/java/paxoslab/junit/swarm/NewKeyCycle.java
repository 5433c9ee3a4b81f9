package paxoslab.junit.swarm;

import java.util.List;
import java.util.stream.Stream;

/**
 * A cycle of a swarm test that isolates the busiest server of each group. A client creates a key at
 * the other servers, and then reads it at the isolated ones. This detects a server that trusts its
 * own state when it lacks a key.
 */
record NewKeyCycle(SwarmNetwork network, SwarmFaults faults, SwarmWorkload workload) {
  /** Microseconds in which a client tries five servers in turn, or a new leader is elected. */
  private static final long OPERATION_TIME = 2_500_000;

  /** A single random write may leave the key empty. */
  private static final int WRITES = 2;

  void run(SwarmRandom random) {
    if (!workload.hasKeys()) {
      return;
    }
    int client = random.pick(workload.clients());
    faults.healAll();
    workload.competeForNewKey();
    if (random.onceIn(2)) {
      // A server may remember that the key is missing.
      workload.read(client, random.fork());
    }
    network.settle();

    List<Integer> isolated = faults.groups().stream().map(faults::busiest).toList();
    List<Integer> others = network.servers().stream().filter(s -> !isolated.contains(s)).toList();
    network.partition(List.of(isolated, with(client, others)));
    for (int i = 0; i < WRITES; i++) {
      workload.write(client, random.fork());
    }
    network.runUntil(workload::isIdle, WRITES * OPERATION_TIME);
    network.partition(List.of(with(client, isolated), others));
    workload.read(client, random.fork());
    network.runUntil(workload::isIdle, OPERATION_TIME);

    faults.healAll();
    network.noteHealed(network.servers());
    workload.requireOneRequestEach(network.servers(), List.of(client), random.fork());
  }

  private static List<Integer> with(int client, List<Integer> servers) {
    return Stream.concat(servers.stream(), Stream.of(client)).toList();
  }
}
