package paxoslab.solution;

import java.util.List;
import paxoslab.trace.Header;

/**
 * The code of a solution that a command needs. The parts of the Paxos lab share a package, and an
 * error outside the scope doesn't stop the command.
 */
public enum SourceScope {
  /** Every file, even one that no class uses. */
  EVERY_FILE,

  /** The consensus protocol: the Paxos peer, or the classes of another lab. */
  CONSENSUS,

  /** The servers and clients, which will run on someone else's consensus protocol. */
  SERVICE,

  /** The servers and clients with their own consensus protocol. */
  SERVICE_AND_CONSENSUS;

  /** The scope of some tests or runs. */
  public static SourceScope of(boolean hasClients, boolean usesOwnBase) {
    if (!usesOwnBase) {
      return SERVICE;
    }
    return hasClients ? SERVICE_AND_CONSENSUS : CONSENSUS;
  }

  /** The scope that repeats a recorded run. */
  public static SourceScope ofRun(Header header, boolean usesOwnBase) {
    boolean hasServers =
        header.nodes().stream().anyMatch(node -> node.role().equals(Header.Node.SERVER));
    return of(hasServers, usesOwnBase);
  }

  /** The classes that the simulator instantiates. */
  List<SolutionRole> roles(LabKit kit) {
    if (!kit.isPaxos()) {
      return kit.roles();
    }
    return switch (this) {
      case CONSENSUS -> List.of(SolutionRole.PEER);
      case SERVICE -> List.of(SolutionRole.SERVER, SolutionRole.CLIENT);
      case SERVICE_AND_CONSENSUS, EVERY_FILE ->
          List.of(SolutionRole.PEER, SolutionRole.SERVER, SolutionRole.CLIENT);
    };
  }
}
