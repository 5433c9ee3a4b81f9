package paxoslab.store;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.KvClient;
import paxoslab.explore.LiveRun;
import paxoslab.explore.LiveScript;
import paxoslab.lab.InstalledLab;
import paxoslab.runner.LessonMethod;
import paxoslab.scenario.Bounds;
import paxoslab.solution.SolutionException;
import paxoslab.solution.SolutionRole;

/**
 * The setup of a simulated cluster that the user controls step by step in the visualizer. It says
 * which sizes and faults an assignment allows.
 *
 * <p>The user's commands, such as a crash or a client's request, are stored as a {@link LiveScript}
 * among the run's recorded choices. {@link #test()} returns a synthetic test that executes this
 * script, so invariants, replay and the debugger work as for any other test. That test's id, such
 * as {@code cluster-raft-5}, is saved in the trace, and {@link #withId} recreates the setup from
 * it.
 *
 * @param servers the number of server nodes, counting each member of a group
 */
public record LiveCluster(Assignment assignment, int servers) {
  /** Matches the test's id, and captures the assignment's name and the number of servers. */
  private static final Pattern ID = Pattern.compile("cluster-(\\w+)-([1-9]\\d?)");

  private static final int DEFAULT_SERVERS = 5;
  private static final int CLIENTS = 2;

  /**
   * A cluster of five servers if the assignment allows that, or else the largest that can be drawn.
   */
  public static LiveCluster withDefaultSize(Assignment assignment) {
    return of(assignment, /* servers= */ null);
  }

  /**
   * A cluster of this size, or of the {@linkplain #withDefaultSize default size} for null.
   *
   * @throws SolutionException if the servers don't replicate, or there can't be so many
   */
  public static LiveCluster of(Assignment assignment, @Nullable Integer servers) {
    List<Integer> sizes = allowedSizes(assignment);
    if (!replicates(assignment)) {
      throw new SolutionException(
          "lab %s has only one server; choose a lab whose servers replicate"
              .formatted(assignment.name()));
    } else if (servers == null) {
      int size = sizes.contains(DEFAULT_SERVERS) ? DEFAULT_SERVERS : largestDrawable(sizes);
      return new LiveCluster(assignment, size);
    } else if (!sizes.contains(servers)) {
      String allowed = sizes.stream().map(String::valueOf).collect(Collectors.joining(", "));
      throw new SolutionException(
          "lab %s can't run with %d servers; use %s"
              .formatted(assignment.name(), servers, allowed));
    }
    return new LiveCluster(assignment, servers);
  }

  private static int largestDrawable(List<Integer> sizes) {
    return sizes.stream()
        .filter(size -> size <= LiveRun.MAX_PEERS)
        .max(Integer::compare)
        .orElse(sizes.getFirst());
  }

  /** True if the assignment can have more than one server. */
  public static boolean replicates(Assignment assignment) {
    return allowedSizes(assignment).stream().anyMatch(size -> size > 1);
  }

  /**
   * The possible numbers of servers, in ascending order. A majority protocol works at any size, but
   * other labs are only known to work at the sizes that their tests use.
   */
  private static List<Integer> allowedSizes(Assignment assignment) {
    if (isMajorityProtocol(assignment)) {
      return IntStream.rangeClosed(1, LiveRun.MAX_PEERS).boxed().toList();
    }
    return assignment.lessons().stream()
        .flatMap(test -> test.sizes().stream())
        .distinct()
        .sorted()
        .toList();
  }

  private static boolean isMajorityProtocol(Assignment assignment) {
    return switch (assignment) {
      case Part _ -> true;
      case LabAssignment(InstalledLab lab) ->
          lab.declaration().needsOnlyMajority() && !assignment.hasBase();
    };
  }

  /**
   * Whether a trace's scenario name is the id of a live cluster, such as {@code cluster-raft-5}.
   */
  public static boolean isId(String scenario) {
    return ID.matcher(scenario).matches();
  }

  /** The name of the assignment in an {@linkplain #isId id}. */
  public static String labOf(String id) {
    return matchId(id).group(1);
  }

  /**
   * The cluster with an {@linkplain #isId id}.
   *
   * @param recorded the assignment of the trace; for Paxos, the id names the part
   */
  public static LiveCluster withId(String id, Assignment recorded) {
    Assignment assignment =
        switch (recorded) {
          case Part _ -> partOf(id);
          case LabAssignment _ -> recorded;
        };
    return of(assignment, Integer.valueOf(matchId(id).group(2)));
  }

  private static Part partOf(String id) {
    for (Part part : Part.values()) {
      if (part.name().equals(labOf(id))) {
        return part;
      }
    }
    throw new SolutionException("the scenario " + id + " names no part of Paxos");
  }

  private static Matcher matchId(String id) {
    Matcher matcher = ID.matcher(id);
    if (!matcher.matches()) {
      throw new IllegalArgumentException(id + " is not the id of a live cluster");
    }
    return matcher;
  }

  /**
   * The operations that the user can give to clients; empty for plain Paxos, which has no clients.
   */
  public Optional<ClientCalls> clientCalls() {
    return switch (assignment) {
      case Part.A, Part.D -> Optional.empty();
      case Part.B -> Optional.of(new ClientCalls(KvClient.class));
      case LabAssignment(InstalledLab lab) -> Optional.of(new ClientCalls(lab.client()));
    };
  }

  /** The number of servers and clients. */
  public int nodes() {
    return servers + (assignment.hasClients() ? CLIENTS : 0);
  }

  /** False for a server that nothing can replace, such as a view service. */
  public boolean mayCrash(int server) {
    return switch (assignment) {
      case Part _ -> true;
      case LabAssignment(InstalledLab lab) ->
          !isSinglePointOfFailure(lab.kit().role(server, servers));
    };
  }

  private static boolean isSinglePointOfFailure(SolutionRole role) {
    return role.count() == 1 && !role.isReplicated();
  }

  /** False if a crashed server stays down, for example because it has no disk, as in part A. */
  public boolean mayRestart(int server) {
    return switch (assignment) {
      case Part part -> part == Part.D;
      case LabAssignment(InstalledLab lab) ->
          lab.declaration().serversRestart()
              || lab.durableServers().contains(lab.kit().role(server, servers).simpleName());
    };
  }

  /**
   * Whether the user may fire a server's timer early, which moves its clock. Consensus tolerates
   * that, but a failure detector such as a view service must be able to trust its clock.
   */
  public boolean mayTimeOut() {
    return isMajorityProtocol(assignment) || assignment.hasBase();
  }

  /**
   * Whether the user may divert a client's request to another server. That is safe only if all
   * servers have the same role and replicate among themselves. In other labs, the client may depend
   * on which server replies.
   */
  public boolean mayRedirect() {
    return switch (assignment) {
      case Part _ -> true;
      case LabAssignment(InstalledLab lab) -> hasInterchangeableServers(lab);
    };
  }

  private static boolean hasInterchangeableServers(InstalledLab lab) {
    boolean electsLeader = !lab.declaration().leaders().isEmpty();
    boolean replicated = lab.kit().hasReplicatedServers() || electsLeader;
    boolean hasOneRole = lab.declaration().servers().size() == 1;
    return replicated && hasOneRole;
  }

  /** The test that runs the user's steps. */
  public LessonMethod test() {
    return test(Set.of());
  }

  /** As {@link #test()}, but a violation of one of these rules is only a warning. */
  public LessonMethod test(Set<String> tolerated) {
    InstalledLab lab =
        switch (assignment) {
          case Part _ -> null;
          case LabAssignment(InstalledLab installed) -> installed;
        };
    String title = assignment.title();
    return new LessonMethod(
        "cluster-%s-%d".formatted(assignment.name(), servers),
        "Live cluster: " + title,
        /* topic= */ title,
        /* stage= */ 1,
        /* points= */ 0,
        /* seeds= */ 1,
        /* partial= */ false,
        /* sizes= */ List.of(servers),
        /* clients= */ nodes() - servers,
        Bounds.USUAL,
        tolerated,
        LiveScenario.method(),
        lab);
  }
}
