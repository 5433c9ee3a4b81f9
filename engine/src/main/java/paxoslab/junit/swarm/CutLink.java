package paxoslab.junit.swarm;

import java.util.List;
import paxoslab.sim.Choices;
import paxoslab.sim.Message;
import paxoslab.sim.Rule;
import paxoslab.sim.Verdict;
import paxoslab.sim.World;

/**
 * Replaces a leader without its knowledge, writes at its successor, and reads at the old leader.
 * One read follows the write immediately, while a lease may last. Another is waiting when
 * duplicates of the requests from before the change arrive. Times are microseconds.
 */
final class CutLink {
  private static final int MAX_CLIENTS = 4;

  /** Long enough for an election and a write, even if the writer's first calls time out. */
  private static final int DUPLICATES_AFTER = 1_800_000;

  private static final int OPERATION = 300_000;
  private static final int JUST_BEFORE = 5_000;

  private final SwarmNetwork network;
  private final World world;
  private final SwarmFaults faults;
  private final SwarmWorkload workload;

  CutLink(SwarmNetwork network, SwarmFaults faults, SwarmWorkload workload) {
    this.network = network;
    this.world = network.world();
    this.faults = faults;
    this.workload = workload;
  }

  void play(SwarmRandom random) {
    faults.reconnectClients();
    List<Integer> group = faults.target(random);
    List<Integer> clients =
        random.some(workload.clients(), Math.min(MAX_CLIENTS, workload.clients().size()));
    List<Integer> writers = clients.subList(0, clients.size() / 2);
    List<Integer> readers = clients.subList(writers.size(), clients.size());
    network.settle();
    workload.write(writers.get(0), random.fork());
    network.runUntil(workload::isIdle, OPERATION);

    long duplicatesDue = world.now() + DUPLICATES_AFTER;
    network.rule(
        (m, choices) ->
            choices.happensIf("duplicate-late", m, !m.reply())
                ? new Verdict.Duplicate(DUPLICATES_AFTER)
                : Verdict.PASS);
    // This also teaches the readers who leads.
    readers.forEach(reader -> workload.read(reader, random.fork()));
    network.runUntil(workload::isIdle, OPERATION);
    network.clearRules();

    int leader = faults.busiest(group);
    int follower = SwarmFaults.other(leader, group, random.fork());
    network.rule(new Cut(leader, follower, group, writers));
    for (int writer : writers) {
      workload.write(writer, random.fork());
      // The writers retry at different times, so one of them soon finds the successor.
      network.run(random.from(0, OPERATION));
    }
    long lastRead = duplicatesDue - JUST_BEFORE;
    network.runUntil(() -> writers.stream().anyMatch(workload::isIdle), network.until(lastRead));
    workload.read(readers.get(0), random.fork());
    network.run(network.until(lastRead));
    workload.read(readers.get(readers.size() - 1), random.fork());
    network.run(OPERATION);
  }

  /**
   * Cuts the leader's links to one follower and to the writers. Its other links stay up until that
   * follower turns to the others, so the leader hears from a majority for as long as possible.
   */
  private static final class Cut implements Rule {
    private final int leader;
    private final int follower;
    private final List<Integer> group;
    private final List<Integer> writers;
    private boolean challenged;

    Cut(int leader, int follower, List<Integer> group, List<Integer> writers) {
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
