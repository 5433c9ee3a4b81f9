package paxoslab.lab;

/**
 * A class that students write. Its constructor takes {@code (List<String> servers, int me, Env
 * env)}: the addresses of all servers, and its own index among the servers, or among the clients.
 * If the class is {@link #onPaxos}, its peer comes before {@code env}, as in part B.
 *
 * @param className without its package
 * @param type the interface that it implements: a server's methods handle requests, a client's are
 *     what an application calls
 * @param count how many servers of a lesson are of this kind; 0: all that the others leave
 * @param replicas how many peers of the student's own Paxos make up one server; 0: it has none
 * @param durable true if these peers survive a crash, as those of part D do
 * @param below if its constructor gets a group: the lab by whose servers that agrees, unless the
 *     course chooses another one; "" if it gets a Paxos
 */
public record Role(
    String className, Class<?> type, int count, int replicas, boolean durable, String below) {
  /** The student's Paxos of part D, where the name of a lab is wanted. */
  public static final String PAXOS = "paxos";

  /** The most peers that a Paxos of the lab has. */
  private static final int MOST_REPLICAS = 9;

  public Role {
    if (replicas < 0 || replicas > MOST_REPLICAS) {
      throw new IllegalArgumentException(
          "%s: %d replicas; a server has 1 to %d".formatted(className, replicas, MOST_REPLICAS));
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

  /** A kind of which each lesson has one server. */
  public static Role one(String className, Class<?> type) {
    return new Role(className, type, 1);
  }

  /**
   * The same kind, replicated: each server becomes a group of objects of this class, and each of
   * them has a peer that the same student wrote in part A. A group is a Paxos of its own.
   *
   * @param peers how many objects and peers a group has
   */
  public Role onPaxos(int peers) {
    return new Role(className, type, count, peers);
  }

  /**
   * The same kind, replicated: each server becomes a group of objects of this class, which agree by
   * what the same student wrote in another lab, a {@link ConsensusProtocol}. Their constructor gets
   * a {@link paxoslab.api.Group}. Lessons may crash and restart them. A course may choose another
   * lab, or Paxos.
   *
   * @param lab a lab whose clients have an operation that takes a text and returns one; or {@link
   *     #PAXOS}
   * @param servers how many objects a group has
   */
  public Role on(String lab, int servers) {
    return new Role(className, type, count, servers, true, lab);
  }

  /** On whatever log the course has, the student's peers of part D or another lab's servers. */
  public Role onDurableLog(int servers) {
    return onDurablePaxos(servers);
  }

  /** As {@link #onPaxos}, on the student's peers of part D: lessons may crash and restart them. */
  public Role onDurablePaxos(int peers) {
    return new Role(className, type, count, peers, true);
  }
}
