package paxoslab.junit.swarm;

import java.util.List;

/** What the application requests in a swarm test. Nodes are given by their index. */
public interface SwarmWorkload {
  /** The clients that take part in this run; Paxos peers have none. */
  List<Integer> clients();

  /** Gives the servers some state before the first fault. */
  void warmUp(SwarmRandom random);

  /** Makes a few requests or many, and doesn't wait for them. */
  void burst(SwarmRandom random);

  /** Makes requests for one key or instance at several nodes, and doesn't wait for them. */
  void compete(SwarmRandom random);

  /** True if all requests so far are complete. */
  boolean isIdle();

  /** Completes this many requests, for new keys or instances, at some of these nodes. */
  void fill(int count, List<Integer> servers, List<Integer> clients, SwarmRandom random);

  /** Completes requests for keys or instances from before {@link #fill}, and all open requests. */
  void revisit(List<Integer> servers, SwarmRandom random);

  /** Makes one request at a node, and doesn't wait for it. */
  void request(int node, SwarmRandom random);

  /** Makes new requests, and fails the test unless these and the earlier ones complete. */
  void demandProgress(List<Integer> servers, List<Integer> clients, SwarmRandom random);
}
