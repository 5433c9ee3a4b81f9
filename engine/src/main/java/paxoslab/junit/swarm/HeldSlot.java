package paxoslab.junit.swarm;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import paxoslab.sim.Verdict;

/**
 * Holds up the instance or slot of one write, while a second write at the same server takes a later
 * one. Then a client reads at another server. This detects code that replies or executes above a
 * hole. Times are microseconds.
 */
record HeldSlot(SwarmNetwork network, SwarmFaults faults, SwarmWorkload workload) {
  /** A client tries five servers in turn within this time. */
  private static final long TO_FIND_SERVER = 2_500_000;

  /** A server has synced and sent its first requests for a write within this time. */
  private static final long TO_PROPOSE = 15_000;

  private static final long OPERATION = 200_000;

  void play(SwarmRandom random) {
    List<Integer> group = faults.target(random);
    List<Integer> clients = workload.clients();
    int server = faults.busiest(group);
    if (clients.isEmpty()) {
      holdFirstWrite(server, server, server, random);
    } else if (clients.size() >= 3) {
      List<Integer> three = random.some(clients, 3);
      int reader = three.get(2);
      network.rule(
          (m, choices) -> {
            boolean request = clients.contains(m.from()) && group.contains(m.to());
            boolean wanted = m.from() == reader ? m.to() != server : m.to() == server;
            return choices.happensIf("drop-route", m, request && !wanted)
                ? Verdict.DROP
                : Verdict.PASS;
          });
      three.forEach(client -> workload.read(client, random.fork()));
      network.runUntil(
          () -> three.subList(0, 2).stream().allMatch(workload::isIdle), TO_FIND_SERVER);
      // Where only the leader serves, the reader finds no other server.
      network.runUntil(workload::isIdle, 3 * OPERATION);
      holdFirstWrite(server, three.get(0), three.get(1), random);
      workload.read(reader, random.fork());
      network.runUntil(() -> workload.isIdle(reader), OPERATION);
    } else {
      return;
    }
    faults.endRules();
    network.noteHealed(network.servers());
    workload.demandOneEach(network.servers(), clients, random.fork());
  }

  private void holdFirstWrite(int server, int first, int second, SwarmRandom random) {
    long proposedBy = network.world().now() + TO_PROPOSE;
    Set<Object> held = new HashSet<>();
    network.rule(
        (m, choices) -> {
          if (m.reply() || m.from() != server) {
            return Verdict.PASS;
          }
          // Only Paxos's requests name their instance. In other labs a retry equals the first
          // request.
          Object slot = m.seq() >= 0 ? m.seq() : m.request();
          if (network.world().now() < proposedBy) {
            held.add(slot);
          }
          return choices.happensIf("drop-slot", m, held.contains(slot))
              ? Verdict.DROP
              : Verdict.PASS;
        });
    workload.write(first, random.fork());
    network.run(TO_PROPOSE);
    workload.write(second, random.fork());
    network.runUntil(() -> workload.isIdle(second), OPERATION);
  }
}
