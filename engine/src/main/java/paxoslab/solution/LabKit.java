package paxoslab.solution;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Describes a lab's API and the classes that students must write. {@link #PAXOS} is an empty
 * placeholder for the Paxos lab.
 *
 * @param lab its name, such as {@code counter}; "" for Paxos
 * @param servers the kinds of server, in the order of a run's nodes
 * @param clients the client; a list of one, empty for Paxos
 * @param api its messages and interfaces: class bytes by binary name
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

  /** The same lab built on another lab's servers, with that lab's API added to its own. */
  public LabKit on(LabKit other) {
    Map<String, byte[]> both = new LinkedHashMap<>(api);
    both.putAll(other.api);
    return new LabKit(lab, servers, clients, both, other.roles());
  }

  public boolean isPaxos() {
    return lab.isEmpty();
  }

  /** The package of the lab's messages and interfaces; {@code paxoslab.api} for Paxos. */
  public String apiPackage() {
    return isPaxos() ? "paxoslab.api" : origin() + ".api";
  }

  /**
   * The lab that introduces these classes and their messages: this lab, or an earlier one that it
   * continues.
   */
  public String origin() {
    return isPaxos() ? lab : servers.get(0).type().split("/", 2)[0];
  }

  /** All classes that students write; empty for the Paxos lab. */
  public List<SolutionRole> roles() {
    List<SolutionRole> all = new ArrayList<>(servers);
    all.addAll(clients);
    return all;
  }

  /** True if some servers are replicated by the student's consensus peers. */
  public boolean needsPeers() {
    return servers.stream().anyMatch(SolutionRole::hasPeers);
  }

  /**
   * The number of nodes for {@code count} servers; a replicated server is a group of nodes.
   *
   * @throws IllegalArgumentException if a test of this lab can't have that many servers
   */
  public int nodes(int count) {
    int counted = servers.stream().mapToInt(SolutionRole::count).sum();
    boolean grows = servers.stream().anyMatch(role -> role.count() == 0);
    int least = Math.max(1, counted);
    if (count < least || count > counted && !grows) {
      throw new IllegalArgumentException(
          "a test has %d server%s; this lab needs %d%s"
              .formatted(count, count == 1 ? "" : "s", least, grows ? " or more" : ""));
    }
    return servers.stream()
        .mapToInt(role -> role.nodes(role.count() == 0 ? count - counted : role.count()))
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
      int next = node + role.nodes(1);
      if (role.hasPeers()) {
        groups.add(IntStream.range(node, next).boxed().toList());
      }
      node = next;
    }
    return groups;
  }

  /**
   * The server nodes' addresses. With one kind of server they are s0, s1 and so on. With several
   * kinds, the prefix is the first letter of the class name, or the first two if it starts with c,
   * because clients are c0, c1 and so on. Among several kinds, a replicated one whose count varies
   * uses g1a, g1b, g1c, g2a and so on.
   */
  public List<String> names(int serverNodes) {
    Map<String, Integer> next = new HashMap<>();
    List<String> names = new ArrayList<>();
    for (int node = 0; node < serverNodes; node++) {
      SolutionRole role = role(node, serverNodes);
      if (role.hasPeers() && role.count() == 0 && servers.size() > 1) {
        int number = next.merge("groups", 1, Integer::sum) - 1;
        int each = role.nodes(1);
        names.add("g" + (number / each + 1) + (char) ('a' + number % each));
      } else {
        String letter =
            servers.size() == 1
                ? "s"
                : role.simpleName().toLowerCase(Locale.ROOT).replaceFirst("^(c.|.).*", "$1");
        names.add(letter + (next.merge(letter, 1, Integer::sum) - 1));
      }
    }
    return names;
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
      return clients.get(0);
    }
    int counted = servers.stream().mapToInt(role -> role.nodes(role.count())).sum();
    int first = 0;
    for (SolutionRole role : servers) {
      first += role.count() == 0 ? serverNodes - counted : role.nodes(role.count());
      if (node < first) {
        return role;
      }
    }
    throw new IllegalArgumentException("no kind of server for node " + node + " of " + serverNodes);
  }
}
