package paxoslab.junit;

/** The workload of a Paxos peer: starts instances in order, at most two undecided at a time. */
final class ProposalWorkload implements StormWorkload {
  private static final int MAX_UNDECIDED = 2;

  private final Cluster cluster;
  private final int peer;
  private int started;

  ProposalWorkload(Cluster cluster, int peer) {
    this.cluster = cluster;
    this.peer = peer;
  }

  @Override
  public void ask() {
    if (cluster.random().nextBoolean() && undecided() < MAX_UNDECIDED) {
      cluster.decidedCount(started); // Makes the simulator watch this instance.
      cluster.peer(peer).start(started, "mine" + started);
      started++;
    }
  }

  private int undecided() {
    int count = 0;
    for (int seq = 0; seq < started; seq++) {
      count += cluster.world.knowledge().chosenCount(seq) == 0 ? 1 : 0;
    }
    return count;
  }

  @Override
  public boolean isMet() {
    return undecided() == 0;
  }

  @Override
  public void await() {
    cluster.awaitAllDecided(started, 1);
  }

  @Override
  public boolean isRival(int server) {
    return false;
  }
}
