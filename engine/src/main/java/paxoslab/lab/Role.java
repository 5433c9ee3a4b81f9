package paxoslab.lab;

/**
 * Declares a class that students write. Its constructor takes {@code (List<String> servers, int me,
 * Env env)}: the addresses of all servers, and its own index among the servers, or among the
 * clients. If the class is {@link #onPaxos}, its peer comes before {@code env}, as in part B.
 *
 * @param className the class's name, without its package
 * @param type the interface that it implements: a server's methods handle requests, and a client's
 *     are called by the application
 * @param count how many of a test's servers are of this kind; 0 for all remaining ones
 * @param replicas how many replicas make up one server; 0 if it isn't replicated
 * @param durable true if the replicas survive a crash, as the peers of part D do
 * @param below if the constructor gets a group, the consensus lab that replicates it, unless the
 *     course chooses another; "" if the constructor gets a Paxos peer
 */
public record Role(
    String className, Class<?> type, int count, int replicas, boolean durable, String below) {
  /** Names the student's Paxos of part D, in place of a lab's name. */
  public static final String PAXOS = "paxos";

  /** The largest Paxos group that a lab may use. */
  private static final int MAX_REPLICAS = 9;

  public Role {
    if (replicas < 0 || replicas > MAX_REPLICAS) {
      throw new IllegalArgumentException(
          "%s: %d replicas; a server has 1 to %d".formatted(className, replicas, MAX_REPLICAS));
    }
  }

  public Role(String className, Class<?> type, int count, int replicas, boolean durable) {
    this(className, type, count, replicas, durable, "");
  }

  public Role(String className, Class<?> type, int count, int replicas) {
    this(className, type, count, replicas, false);
  }

  /** A kind without replicas. */
  public Role(String className, Class<?> type, int count) {
    this(className, type, count, 0);
  }

  public Role(String className, Class<?> type) {
    this(className, type, 0);
  }

  /** A kind of which each test has exactly one server. */
  public static Role one(String className, Class<?> type) {
    return new Role(className, type, 1);
  }

  /**
   * Returns this kind, replicated: each server becomes a group of objects of this class, and each
   * of them gets a peer of the student's Paxos from part A. Each group runs its own Paxos.
   *
   * @param peers how many objects and peers a group has
   */
  public Role onPaxos(int peers) {
    return new Role(className, type, count, peers);
  }

  /**
   * Returns this kind, replicated: each server becomes a group of objects of this class, which
   * agree through the student's solution of another lab, a {@link ConsensusProtocol}. Their
   * constructor gets a {@link paxoslab.api.Group}. Tests may crash and restart them. A course may
   * choose another lab, or Paxos.
   *
   * @param lab a lab whose clients have an operation that takes a string and returns one; or {@link
   *     #PAXOS}
   * @param servers how many objects a group has
   */
  public Role on(String lab, int servers) {
    return new Role(className, type, count, servers, true, lab);
  }

  /** Replicates this kind on the course's base: the student's peers of part D, or another lab. */
  public Role onDurableLog(int servers) {
    return onDurablePaxos(servers);
  }

  /** As {@link #onPaxos}, on the student's peers of part D, so tests may crash and restart them. */
  public Role onDurablePaxos(int peers) {
    return new Role(className, type, count, peers, true);
  }
}
