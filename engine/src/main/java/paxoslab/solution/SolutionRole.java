package paxoslab.solution;

import paxoslab.solution.bytecode.CompiledClasses;

/**
 * Describes a class that the student must write and the simulator instantiates.
 *
 * @param simpleName its name without the package
 * @param type the internal name of the interface that it implements
 * @param constructor the descriptor of its constructor
 * @param parameters the constructor's parameters as Java source, for error messages
 * @param count the number of servers that have this role in a run; 0 if the role takes all servers
 *     that the other roles leave
 * @param replicas the number of nodes in one server's replica group; 0 if the server isn't
 *     replicated, and in the Paxos lab
 */
public record SolutionRole(
    String simpleName,
    String type,
    String constructor,
    String parameters,
    int count,
    int replicas) {
  private static final int VARIABLE_COUNT = 0;
  private static final int NOT_REPLICATED = 0;

  static final SolutionRole PEER =
      new SolutionRole(
          "PaxosPeer",
          "paxoslab/api/Paxos",
          "(Ljava/util/List;ILpaxoslab/api/Env;)V",
          "(List<String> peers, int me, Env env)",
          VARIABLE_COUNT,
          NOT_REPLICATED);

  static final SolutionRole SERVER =
      new SolutionRole(
          "KvServer",
          "paxoslab/api/KvService",
          "(Ljava/util/List;ILpaxoslab/api/Paxos;Lpaxoslab/api/Env;)V",
          "(List<String> servers, int me, Paxos paxos, Env env)",
          VARIABLE_COUNT,
          NOT_REPLICATED);

  private static final String PAXOS_DESCRIPTOR = "Lpaxoslab/api/Paxos;";
  private static final String GROUP_DESCRIPTOR = "Lpaxoslab/api/Group;";

  static final SolutionRole CLIENT =
      new SolutionRole(
          "KvStoreClient",
          "paxoslab/api/KvClient",
          "(Ljava/util/List;Ljava/lang/String;Lpaxoslab/api/Env;)V",
          "(List<String> servers, String clientId, Env env)",
          VARIABLE_COUNT,
          NOT_REPLICATED);

  /**
   * Creates a role in a lab other than Paxos. The constructors of all such roles take the same
   * parameters, except that a replicated server also takes its {@code Group}. {@link #checkClass}
   * accepts a {@code Paxos} in place of the group.
   */
  public static SolutionRole ofLab(String simpleName, Class<?> type, int count, int replicas) {
    return new SolutionRole(
        simpleName,
        type.getName().replace('.', '/'),
        replicas > 0
            ? SERVER.constructor.replace(PAXOS_DESCRIPTOR, GROUP_DESCRIPTOR)
            : PEER.constructor,
        replicas > 0
            ? "(List<String> servers, int me, Group group, Env env)"
            : "(List<String> servers, int me, Env env)",
        count,
        replicas);
  }

  boolean hasVariableCount() {
    return count == VARIABLE_COUNT;
  }

  /** True if a server of this role is a replica group, in which each node has a consensus peer. */
  public boolean isReplicated() {
    return replicas > 0;
  }

  /** The number of nodes for this many servers of this kind. */
  int nodeCount(int servers) {
    return servers * Math.max(1, replicas);
  }

  /** The binary name of this role's class in the package of another class. */
  public String classNameBeside(String otherClass) {
    return otherClass.substring(0, otherClass.lastIndexOf('.') + 1) + simpleName;
  }

  /**
   * Checks that a student's class has this role's interface and constructor, and can be
   * instantiated.
   *
   * @throws SolutionException if it can't fill this role
   */
  void checkClass(String solution, String className, CompiledClasses student) {
    String name = solution + ": " + className;
    if (!student.isSubtype(className, type)) {
      throw new SolutionException(name + " doesn't implement " + type.replace('/', '.'));
    }
    if (!student.isPublicAndConcrete(className)) {
      throw new SolutionException(name + " isn't a public, concrete class");
    }
    if (!student.hasPublicConstructor(className, constructor)
        && !(isReplicated() && student.hasPublicConstructor(className, SERVER.constructor))) {
      throw new SolutionException(name + " has no public constructor " + parameters);
    }
  }
}
