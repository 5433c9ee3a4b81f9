package paxoslab.junit;

/**
 * The workload of a {@link Storm} on Paxos: the student's peer starts instances in order, with at
 * most two undecided at a time.
 */
final class ProposalWorkload implements StormWorkload {
  private static final int MAX_UNDECIDED = 2;

  private final Cluster cluster;
  private final int peer;
  private int startedCount;

  ProposalWorkload(Cluster cluster, int peer) {
    this.cluster = cluster;
    this.peer = peer;
  }

  @Override
  public void mayStartRequests() {
    if (cluster.random().nextBoolean() && undecidedCount() < MAX_UNDECIDED) {
      cluster.decidedCount(startedCount); // Makes the simulator watch this instance.
      cluster.peer(peer).start(startedCount, "mine" + startedCount);
      startedCount++;
    }
  }

  private int undecidedCount() {
    int count = 0;
    for (int seq = 0; seq < startedCount; seq++) {
      count += cluster.world.knowledge().chosenCount(seq) == 0 ? 1 : 0;
    }
    return count;
  }

  @Override
  public boolean isComplete() {
    return undecidedCount() == 0;
  }

  @Override
  public void await() {
    cluster.awaitAllDecided(startedCount, 1);
  }

  @Override
  public boolean isRival(int server) {
    return false;
  }
}
