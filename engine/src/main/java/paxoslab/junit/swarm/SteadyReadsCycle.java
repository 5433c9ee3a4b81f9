package paxoslab.junit.swarm;

import java.util.List;
import paxoslab.sim.Choices;
import paxoslab.sim.Message;
import paxoslab.sim.Rule;
import paxoslab.sim.Verdict;

/**
 * A cycle of a swarm test in which clients keep reading, while another one writes and reconfigures
 * the service. The server of the latest read gets its replies late, so it often applies later
 * commands before its own {@code submit} returns. Times are microseconds.
 */
record SteadyReadsCycle(SwarmNetwork network, SwarmFaults faults, SwarmWorkload workload) {
  private static final int MAX_READERS = 2;
  private static final int WRITES = 2;
  private static final int READS_WITH_ONE_GROUP = 6;

  /** Several groups take seconds to follow a reconfiguration, so the reads must last longer. */
  private static final int READS_WITH_SEVERAL_GROUPS = 24;

  /** A server can wait for four replies with this delay before its client's call times out. */
  private static final int MAX_DELAY = 100_000;

  private static final long MAX_READ_TIME = 500_000;

  void run(SwarmRandom random) {
    List<Integer> allClients = workload.clients();
    if (allClients.size() < 2) {
      return;
    }
    List<Integer> clients = random.sample(allClients, Math.min(allClients.size(), 1 + MAX_READERS));
    int writer = clients.getFirst();
    List<Integer> readers = clients.subList(1, clients.size());
    network.addRule(new SlowServer(readers, random.between(MAX_DELAY / 2, MAX_DELAY)));
    for (int i = 0; i < WRITES; i++) {
      workload.write(writer, random.fork());
    }
    workload.reconfigure(writer, random.fork());
    int reads = faults.groups().size() > 1 ? READS_WITH_SEVERAL_GROUPS : READS_WITH_ONE_GROUP;
    for (int i = 0; i < reads; i++) {
      workload.read(readers.get(i % readers.size()), random.fork());
    }
    network.runUntil(workload::isIdle, reads * MAX_READ_TIME);
    faults.endRules();
    network.noteHealed(network.servers());
    workload.requireOneRequestEach(network.servers(), clients, random.fork());
  }

  /** Delays all replies to the server that a reader contacted last. */
  private static final class SlowServer implements Rule {
    private final List<Integer> readers;
    private final long delay;
    private int slowServer = -1;

    SlowServer(List<Integer> readers, long delay) {
      this.readers = readers;
      this.delay = delay;
    }

    @Override
    public Verdict judge(Message m, Choices choices) {
      if (readers.contains(m.from())) {
        slowServer = m.to();
      }
      boolean late = m.reply() && m.to() == slowServer;
      return choices.happensIf("late-reply", m, late) ? new Verdict.Delay(delay) : Verdict.PASS;
    }
  }
}
