package paxoslab.junit.swarm;

import java.util.List;

/**
 * Makes the requests of a swarm test: clients' operations on a service, or proposals at Paxos
 * peers. Nodes are given by their index. A method that <em>completes</em> requests makes them and
 * waits for them, and fails the test if they take too long.
 */
public interface SwarmWorkload {
  /** The clients that take part in this run; Paxos peers have none. */
  List<Integer> clients();

  /** Gives the servers some state before the first fault. */
  void warmUp(SwarmRandom random);

  /** Makes a few requests or many, and doesn't wait for them. */
  void burst(SwarmRandom random);

  /** Makes requests for one key or instance at several nodes, and doesn't wait for them. */
  void compete(SwarmRandom random);

  /** Whether the requests name keys, as a store's do. */
  default boolean hasKeys() {
    return false;
  }

  /** Replaces the key for which clients compete with one that no request has named. */
  default void competeForNewKey() {
    throw new UnsupportedOperationException("these requests name no keys");
  }

  /** True if all requests so far are complete. */
  boolean isIdle();

  /** True if this client's requests are complete. */
  boolean isIdle(int client);

  /** Requests a change of the key for which clients compete, and doesn't wait for it. */
  void write(int client, SwarmRandom random);

  /** As {@link #write}, with an operation that only reads, if there is one. */
  void read(int client, SwarmRandom random);

  /** Requests changes of the configuration that undo each other, and doesn't wait for them. */
  void reconfigure(int client, SwarmRandom random);

  /** Completes this many requests, for new keys or instances, at some of these nodes. */
  void fill(int count, List<Integer> servers, List<Integer> clients, SwarmRandom random);

  /** Completes requests for keys or instances from before {@link #fill}, and all open requests. */
  void revisit(List<Integer> servers, SwarmRandom random);

  /** Completes requests with {@link EdgeValues}, at some of these servers. */
  void writeEdgeValues(List<Integer> servers, SwarmRandom random);

  /** Completes requests that show whether the values of {@link #writeEdgeValues} are intact. */
  void readEdgeValues(List<Integer> servers, SwarmRandom random);

  /** Makes one request at a node, and doesn't wait for it. */
  void request(int node, SwarmRandom random);

  /** Makes new requests, and fails the test unless these and the earlier ones complete. */
  void requireProgress(List<Integer> servers, List<Integer> clients, SwarmRandom random);

  /** As {@link #requireProgress}, with only one new request at each node. */
  void requireOneRequestEach(List<Integer> servers, List<Integer> clients, SwarmRandom random);
}
