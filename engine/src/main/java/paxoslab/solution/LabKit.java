package paxoslab.solution;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Describes a lab's API and the classes that students must write ({@link SolutionRole}), and
 * assigns those classes to the nodes of a run. The server nodes come first, role by role, and the
 * clients follow. A replicated server occupies several consecutive nodes, which form its replica
 * group. {@link #PAXOS} is an empty placeholder for the Paxos lab.
 *
 * @param lab its name, such as {@code counter}; "" for Paxos
 * @param servers the kinds of server, in the order of a run's nodes
 * @param clients the client's role as a list of one; empty for Paxos
 * @param api the class files of the lab's messages and interfaces, by binary name
 * @param below the server and the client of the consensus lab that replicates these servers; empty
 *     if they run on Paxos or on no other lab
 */
public record LabKit(
    String lab,
    List<SolutionRole> servers,
    List<SolutionRole> clients,
    Map<String, byte[]> api,
    List<SolutionRole> below) {
  /** Paxos and its store, whose API is {@code paxoslab.api} alone. */
  public static final LabKit PAXOS = new LabKit("", List.of(), List.of(), Map.of());

  public LabKit {
    servers = List.copyOf(servers);
    clients = List.copyOf(clients);
    api = Collections.unmodifiableMap(new LinkedHashMap<>(api));
    below = List.copyOf(below);
  }

  /** A lab that builds on no other lab. */
  public LabKit(
      String lab, List<SolutionRole> servers, List<SolutionRole> clients, Map<String, byte[]> api) {
    this(lab, servers, clients, api, List.of());
  }

  /**
   * Returns this lab with its servers replicated by another lab's protocol, whose API is added to
   * its own.
   */
  public LabKit builtOn(LabKit consensusLab) {
    Map<String, byte[]> combinedApi = new LinkedHashMap<>(api);
    combinedApi.putAll(consensusLab.api);
    return new LabKit(lab, servers, clients, combinedApi, consensusLab.roles());
  }

  public static boolean takesAndReturnsString(Method method) {
    return method.getReturnType() == String.class
        && List.of(method.getParameterTypes()).equals(List.of(String.class));
  }

  public boolean isPaxos() {
    return lab.isEmpty();
  }

  /** The package of the lab's messages and interfaces; {@code paxoslab.api} for Paxos. */
  public String apiPackage() {
    return isPaxos() ? "paxoslab.api" : apiLab() + ".api";
  }

  /**
   * Returns the name of the lab that declares the servers' API. That is this lab, or an earlier one
   * that it continues.
   */
  public String apiLab() {
    return isPaxos() ? lab : servers.getFirst().type().split("/", 2)[0];
  }

  /** All classes that students write; empty for the Paxos lab. */
  public List<SolutionRole> roles() {
    List<SolutionRole> roles = new ArrayList<>(servers);
    roles.addAll(clients);
    return roles;
  }

  /** True if some servers are replicated by the student's consensus peers. */
  public boolean hasReplicatedServers() {
    return servers.stream().anyMatch(SolutionRole::isReplicated);
  }

  /**
   * The number of nodes for {@code count} servers; a replicated server is a group of nodes.
   *
   * @throws IllegalArgumentException if a test of this lab can't have that many servers
   */
  public int nodeCount(int count) {
    int fixedServers = servers.stream().mapToInt(SolutionRole::count).sum();
    boolean hasVariableRole = servers.stream().anyMatch(SolutionRole::hasVariableCount);
    int minCount = Math.max(1, fixedServers);
    if (count < minCount || (count > fixedServers && !hasVariableRole)) {
      throw new IllegalArgumentException(
          "a test has %d server%s; this lab needs %d%s"
              .formatted(
                  count, count == 1 ? "" : "s", minCount, hasVariableRole ? " or more" : ""));
    }
    return servers.stream()
        .mapToInt(
            role -> role.nodeCount(role.hasVariableCount() ? count - fixedServers : role.count()))
        .sum();
  }

  /**
   * The node indexes of each replica group.
   *
   * @param serverNodes the number of server nodes
   */
  public List<List<Integer>> groups(int serverNodes) {
    List<List<Integer>> groups = new ArrayList<>();
    int node = 0;
    while (node < serverNodes) {
      SolutionRole role = role(node, serverNodes);
      int next = node + role.nodeCount(1);
      if (role.isReplicated()) {
        groups.add(IntStream.range(node, next).boxed().toList());
      }
      node = next;
    }
    return groups;
  }

  /**
   * Returns the addresses of the server nodes. In a lab with one kind of server, they are s0, s1
   * and so on. With several kinds, each kind has its own prefix, except that a variable number of
   * replica groups is named g1a, g1b, g1c, g2a and so on.
   */
  public List<String> serverNames(int serverNodes) {
    Map<String, Integer> countByPrefix = new HashMap<>();
    int groupedNodes = 0;
    List<String> names = new ArrayList<>();
    for (int node = 0; node < serverNodes; node++) {
      SolutionRole role = role(node, serverNodes);
      if (role.isReplicated() && role.hasVariableCount() && servers.size() > 1) {
        int group = groupedNodes / role.replicas() + 1;
        char replica = (char) ('a' + groupedNodes % role.replicas());
        names.add("g" + group + replica);
        groupedNodes++;
      } else {
        String prefix = servers.size() == 1 ? "s" : addressPrefix(role);
        names.add(prefix + (countByPrefix.merge(prefix, 1, Integer::sum) - 1));
      }
    }
    return names;
  }

  /**
   * Returns the first letter of a role's class, or the first two if it begins with c, because the
   * clients are c0, c1 and so on.
   */
  private static String addressPrefix(SolutionRole role) {
    return role.simpleName().toLowerCase(Locale.ROOT).replaceFirst("^(c.|.).*", "$1");
  }

  /** The source files of the classes that students write; empty for the Paxos lab. */
  public List<String> files() {
    return roles().stream().map(role -> role.simpleName() + ".java").toList();
  }

  /**
   * The role of a node.
   *
   * @param serverNodes the number of server nodes; the nodes after them are clients
   */
  public SolutionRole role(int node, int serverNodes) {
    if (node >= serverNodes) {
      return clients.getFirst();
    }
    int fixedNodes = servers.stream().mapToInt(role -> role.nodeCount(role.count())).sum();
    int endOfRole = 0;
    for (SolutionRole role : servers) {
      endOfRole +=
          role.hasVariableCount() ? serverNodes - fixedNodes : role.nodeCount(role.count());
      if (node < endOfRole) {
        return role;
      }
    }
    throw new IllegalArgumentException("no kind of server for node " + node + " of " + serverNodes);
  }
}
