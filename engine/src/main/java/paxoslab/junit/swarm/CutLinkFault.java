package paxoslab.junit.swarm;

import java.util.List;
import paxoslab.sim.Choices;
import paxoslab.sim.Message;
import paxoslab.sim.Rule;
import paxoslab.sim.Verdict;
import paxoslab.sim.World;

/**
 * A fault of a swarm test that looks for stale reads. It cuts off a leader without its knowledge,
 * writes at its successor, and reads twice at the old leader.
 *
 * <p>The first read follows the write immediately, while the old leader may still trust a lease.
 * The second is pending when duplicates of requests from before the leader change arrive. Times are
 * in microseconds.
 */
final class CutLinkFault {
  private static final int MAX_CLIENTS = 4;

  /** Long enough for an election and a write, even if the writer's first calls time out. */
  private static final int DUPLICATE_DELAY = 1_800_000;

  private static final int OPERATION_TIME = 300_000;
  private static final int LAST_READ_LEAD_TIME = 5_000;

  private final SwarmNetwork network;
  private final World world;
  private final SwarmFaults faults;
  private final SwarmWorkload workload;

  CutLinkFault(SwarmNetwork network, SwarmFaults faults, SwarmWorkload workload) {
    this.network = network;
    this.world = network.world();
    this.faults = faults;
    this.workload = workload;
  }

  void run(SwarmRandom random) {
    faults.reconnectClients();
    List<Integer> group = faults.pickTarget(random);
    List<Integer> clients =
        random.sample(workload.clients(), Math.min(MAX_CLIENTS, workload.clients().size()));
    List<Integer> writers = clients.subList(0, clients.size() / 2);
    List<Integer> readers = clients.subList(writers.size(), clients.size());
    network.settle();
    workload.write(writers.getFirst(), random.fork());
    network.runUntil(workload::isIdle, OPERATION_TIME);

    long duplicatesDue = world.now() + DUPLICATE_DELAY;
    network.addRule((m, choices) ->
        choices.happensIf("duplicate-late", m, !m.reply())
            ? new Verdict.Duplicate(DUPLICATE_DELAY)
            : Verdict.PASS);
    // These reads are duplicated, and also let the readers find the leader.
    readers.forEach(reader -> workload.read(reader, random.fork()));
    network.runUntil(workload::isIdle, OPERATION_TIME);
    network.clearRules();

    int leader = faults.busiest(group);
    int follower = SwarmFaults.pickOther(leader, group, random.fork());
    network.addRule(new GradualIsolation(leader, follower, group, writers));
    for (int writer : writers) {
      workload.write(writer, random.fork());
      // The writers retry at different times, so one of them soon finds the successor.
      network.run(random.between(0, OPERATION_TIME));
    }
    long lastReadTime = duplicatesDue - LAST_READ_LEAD_TIME;
    network.runUntil(
        () -> writers.stream().anyMatch(workload::isIdle), network.timeUntil(lastReadTime));
    workload.read(readers.getFirst(), random.fork());
    network.run(network.timeUntil(lastReadTime));
    workload.read(readers.getLast(), random.fork());
    network.run(OPERATION_TIME);
  }

  /**
   * Cuts the leader's links to one follower and to the writers. Its other links stay up until that
   * follower sends a request to another server, so the leader hears from a majority for as long as
   * possible.
   */
  private static final class GradualIsolation implements Rule {
    private final int leader;
    private final int follower;
    private final List<Integer> group;
    private final List<Integer> writers;
    private boolean challenged;

    GradualIsolation(int leader, int follower, List<Integer> group, List<Integer> writers) {
      this.leader = leader;
      this.follower = follower;
      this.group = group;
      this.writers = writers;
    }

    @Override
    public Verdict judge(Message m, Choices choices) {
      boolean atLeader = m.from() == leader || m.to() == leader;
      challenged |= !atLeader && !m.reply() && m.from() == follower && group.contains(m.to());
      int other = m.from() == leader ? m.to() : m.from();
      boolean cut =
          other == follower || writers.contains(other) || (challenged && group.contains(other));
      return choices.happensIf("drop-link", m, atLeader && cut) ? Verdict.DROP : Verdict.PASS;
    }
  }
}
