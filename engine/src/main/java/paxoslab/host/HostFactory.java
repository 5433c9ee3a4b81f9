package paxoslab.host;

import java.util.List;
import java.util.Optional;

/** Makes the hosts of a solution's peers for each run, in this process or elsewhere. */
public interface HostFactory extends AutoCloseable {
  /**
   * The hosts of one run; release them when it is over.
   *
   * @param stage runs the tasks of the hosts in this JVM
   * @param nodes the nodes that take part
   * @param seeds the seed of each node's own random numbers
   * @param copy the classes that each peer gets
   */
  List<Host> hosts(Stage stage, NodeList nodes, List<Long> seeds, ClassCopy copy);

  /**
   * True if a peer can learn of others only through its host; false if peers may share memory, so
   * that their runs need closer checks.
   */
  default boolean keepsPeersApart() {
    return true;
  }

  /** Identifies the run that the next {@link #hosts} are for; the peers can't see this. */
  default void newRun(String testId, long seed) {}

  /**
   * Called after the run of the latest hosts: if one of its peers was chosen for a check, replays
   * that peer's input to a copy without the other peers.
   *
   * @return the first difference in its behaviour; empty if there is none, or no peer was chosen
   */
  default Optional<SoloDifference> replayAlone() {
    return Optional.empty();
  }

  /** Ends the process that the peers run in, if they have their own. */
  @Override
  default void close() {}
}
