package paxoslab.junit.swarm;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import paxoslab.sim.Verdict;

/**
 * A cycle of a swarm test that leaves a hole in the log. It drops the requests for one write's
 * instance or slot, while a second write at the same server takes a later one. Then a client reads
 * at another server. This detects code that replies to or executes a command above a hole. Times
 * are in microseconds.
 */
record HeldSlotCycle(SwarmNetwork network, SwarmFaults faults, SwarmWorkload workload) {
  /** A client tries five servers in turn within this time. */
  private static final long FIND_SERVER_TIME = 2_500_000;

  /** A server has synced and sent its first requests for a write within this time. */
  private static final long PROPOSE_TIME = 15_000;

  private static final long OPERATION_TIME = 200_000;

  void run(SwarmRandom random) {
    List<Integer> group = faults.pickTarget(random);
    List<Integer> clients = workload.clients();
    int server = faults.busiest(group);
    if (clients.isEmpty()) {
      // Paxos has no clients, so the peer makes both proposals itself.
      holdFirstWrite(server, server, server, random);
    } else if (clients.size() >= 3) {
      List<Integer> participants = random.sample(clients, 3);
      int reader = participants.get(2);
      // The writers reach only this server, and the reader reaches only the others.
      network.addRule((m, choices) -> {
        boolean isClientRequest = clients.contains(m.from()) && group.contains(m.to());
        boolean isAllowedRoute = m.from() == reader ? m.to() != server : m.to() == server;
        return choices.happensIf("drop-route", m, isClientRequest && !isAllowedRoute)
            ? Verdict.DROP
            : Verdict.PASS;
      });
      participants.forEach(client -> workload.read(client, random.fork()));
      network.runUntil(
          () -> participants.subList(0, 2).stream().allMatch(workload::isIdle), FIND_SERVER_TIME);
      // Where only the leader serves, the reader finds no other server.
      network.runUntil(workload::isIdle, 3 * OPERATION_TIME);
      holdFirstWrite(server, participants.get(0), participants.get(1), random);
      workload.read(reader, random.fork());
      network.runUntil(() -> workload.isIdle(reader), OPERATION_TIME);
    } else {
      return;
    }
    faults.endRules();
    network.noteHealed(network.servers());
    workload.requireOneRequestEach(network.servers(), clients, random.fork());
  }

  private void holdFirstWrite(int server, int firstWriter, int secondWriter, SwarmRandom random) {
    long proposedBy = network.world().now() + PROPOSE_TIME;
    Set<Object> blockedSlots = new HashSet<>();
    network.addRule((m, choices) -> {
      if (m.reply() || m.from() != server) {
        return Verdict.PASS;
      }
      // Only Paxos's requests name their instance. In other labs a retry equals the first
      // request.
      Object slot = m.seq() >= 0 ? m.seq() : m.request();
      if (network.world().now() < proposedBy) {
        blockedSlots.add(slot);
      }
      return choices.happensIf("drop-slot", m, blockedSlots.contains(slot))
          ? Verdict.DROP
          : Verdict.PASS;
    });
    workload.write(firstWriter, random.fork());
    network.run(PROPOSE_TIME);
    workload.write(secondWriter, random.fork());
    network.runUntil(() -> workload.isIdle(secondWriter), OPERATION_TIME);
  }
}
