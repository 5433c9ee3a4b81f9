package paxoslab.solution;

import paxoslab.solution.bytecode.CompiledClasses;

/**
 * Describes a class that the student must write and the simulator instantiates.
 *
 * @param simpleName its name without the package
 * @param type the internal name of the interface that it implements
 * @param constructor the descriptor of its constructor
 * @param parameters the constructor's parameters in words
 * @param count how many servers of a run have it; 0: all that no other role has
 * @param replicas how many nodes form one server's replica group; 0 if a server is one node without
 *     a peer, and in the Paxos lab
 */
public record SolutionRole(
    String simpleName,
    String type,
    String constructor,
    String parameters,
    int count,
    int replicas) {
  static final SolutionRole PEER =
      new SolutionRole(
          "PaxosPeer",
          "paxoslab/api/Paxos",
          "(Ljava/util/List;ILpaxoslab/api/Env;)V",
          "(List<String> peers, int me, Env env)",
          0,
          0);

  static final SolutionRole SERVER =
      new SolutionRole(
          "KvServer",
          "paxoslab/api/KvService",
          "(Ljava/util/List;ILpaxoslab/api/Paxos;Lpaxoslab/api/Env;)V",
          "(List<String> servers, int me, Paxos paxos, Env env)",
          0,
          0);

  private static final String PAXOS = "Lpaxoslab/api/Paxos;";
  private static final String GROUP = "Lpaxoslab/api/Group;";

  static final SolutionRole CLIENT =
      new SolutionRole(
          "KvStoreClient",
          "paxoslab/api/KvClient",
          "(Ljava/util/List;Ljava/lang/String;Lpaxoslab/api/Env;)V",
          "(List<String> servers, String clientId, Env env)",
          0,
          0);

  /**
   * A role in a lab other than Paxos. All constructors are alike there, except that a server may
   * have a group of replicas; it may also take the group's log itself, as a Paxos.
   */
  public static SolutionRole ofLab(String simpleName, Class<?> type, int count, int replicas) {
    return new SolutionRole(
        simpleName,
        type.getName().replace('.', '/'),
        replicas > 0 ? SERVER.constructor.replace(PAXOS, GROUP) : PEER.constructor,
        replicas > 0
            ? "(List<String> servers, int me, Group group, Env env)"
            : "(List<String> servers, int me, Env env)",
        count,
        replicas);
  }

  public boolean hasPeers() {
    return replicas > 0;
  }

  /** The number of nodes for this many servers of this kind. */
  int nodes(int servers) {
    return servers * Math.max(1, replicas);
  }

  /** The binary name of this role's class in the package of another class. */
  public String in(String otherClass) {
    return otherClass.substring(0, otherClass.lastIndexOf('.') + 1) + simpleName;
  }

  /**
   * Checks a class.
   *
   * @throws SolutionException if it can't fill this role
   */
  void require(String solution, String className, CompiledClasses student) {
    String name = solution + ": " + className;
    if (!student.isSubtype(className, type)) {
      throw new SolutionException(name + " doesn't implement " + type.replace('/', '.'));
    }
    if (!student.isPublicAndConcrete(className)) {
      throw new SolutionException(name + " isn't a public, concrete class");
    }
    if (!student.hasPublicConstructor(className, constructor)
        && !(hasPeers() && student.hasPublicConstructor(className, SERVER.constructor))) {
      throw new SolutionException(name + " has no public constructor " + parameters);
    }
  }
}
