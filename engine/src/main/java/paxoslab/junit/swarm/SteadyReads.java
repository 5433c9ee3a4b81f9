package paxoslab.junit.swarm;

import java.util.List;
import paxoslab.sim.Choices;
import paxoslab.sim.Message;
import paxoslab.sim.Rule;
import paxoslab.sim.Verdict;

/**
 * Clients read without a pause, while another one writes and reconfigures the service. The server
 * of the latest read gets its replies late, so it often applies later commands before its own
 * {@code submit} returns. Times are microseconds.
 */
record SteadyReads(SwarmNetwork network, SwarmFaults faults, SwarmWorkload workload) {
  private static final int MAX_READERS = 2;
  private static final int WRITES = 2;

  /**
   * The reads in a single group, and in several, which take seconds to follow a reconfiguration.
   */
  private static final int FEW_READS = 6;

  private static final int MANY_READS = 24;

  /** Four replies that are this late still fit into a client's call. */
  private static final int LONGEST_DELAY = 100_000;

  private static final long LONGEST_READ = 500_000;

  void play(SwarmRandom random) {
    List<Integer> all = workload.clients();
    if (all.size() < 2) {
      return;
    }
    List<Integer> clients = random.some(all, Math.min(all.size(), 1 + MAX_READERS));
    int writer = clients.get(0);
    List<Integer> readers = clients.subList(1, clients.size());
    network.rule(new SlowServer(readers, random.from(LONGEST_DELAY / 2, LONGEST_DELAY)));
    for (int i = 0; i < WRITES; i++) {
      workload.write(writer, random.fork());
    }
    workload.reconfigure(writer, random.fork());
    int reads = faults.groups().size() > 1 ? MANY_READS : FEW_READS;
    for (int i = 0; i < reads; i++) {
      workload.read(readers.get(i % readers.size()), random.fork());
    }
    network.runUntil(workload::isIdle, reads * LONGEST_READ);
    faults.endRules();
    network.noteHealed(network.servers());
    workload.demandOneEach(network.servers(), clients, random.fork());
  }

  private static final class SlowServer implements Rule {
    private final List<Integer> readers;
    private final long delay;
    private int slow = -1;

    SlowServer(List<Integer> readers, long delay) {
      this.readers = readers;
      this.delay = delay;
    }

    @Override
    public Verdict judge(Message m, Choices choices) {
      if (readers.contains(m.from())) {
        slow = m.to();
      }
      boolean late = m.reply() && m.to() == slow;
      return choices.happensIf("late-reply", m, late) ? new Verdict.Delay(delay) : Verdict.PASS;
    }
  }
}
