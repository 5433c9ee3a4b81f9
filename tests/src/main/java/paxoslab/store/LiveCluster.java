package paxoslab.store;

import java.lang.reflect.Method;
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
import paxoslab.explore.LiveStep;
import paxoslab.junit.LessonInvocation;
import paxoslab.junit.LessonNetwork;
import paxoslab.junit.Service;
import paxoslab.lab.InstalledLab;
import paxoslab.runner.LessonMethod;
import paxoslab.scenario.Bounds;
import paxoslab.scenario.RunAbandoned;
import paxoslab.sim.World;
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
 * <p>In the methods below, {@code lab} is null for the parts of the Paxos lab: the peer (A), the
 * key-value store (B), and the peer with a disk (D). A lab {@code needsPeers} if its servers are
 * replicated by a consensus protocol from an earlier lab.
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
        .orElse(sizes.get(0));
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
    InstalledLab lab = assignment.lab();
    if (lab == null
        || (lab.declaration().needsOnlyMajority() && !lab.kit().hasReplicatedServers())) {
      return IntStream.rangeClosed(1, LiveRun.MAX_PEERS).boxed().toList();
    }
    return assignment.lessons().stream()
        .flatMap(test -> test.sizes().stream())
        .distinct()
        .sorted()
        .toList();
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
   * @param lab the lab that the trace names; null for Paxos
   */
  public static LiveCluster withId(String id, @Nullable InstalledLab lab) {
    Assignment assignment =
        lab == null ? Assignment.of(partOf(id)) : new Assignment(/* part= */ null, lab);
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
    InstalledLab lab = assignment.lab();
    if (lab != null) {
      return Optional.of(new ClientCalls(lab.client()));
    }
    return assignment.part() == Part.B
        ? Optional.of(new ClientCalls(KvClient.class))
        : Optional.empty();
  }

  /** The number of servers and clients. */
  public int nodes() {
    return servers + (clientCalls().isPresent() ? CLIENTS : 0);
  }

  /** False for a server that nothing can replace, such as a view service. */
  public boolean mayCrash(int server) {
    InstalledLab lab = assignment.lab();
    if (lab == null) {
      return true;
    }
    SolutionRole role = lab.kit().role(server, servers);
    boolean isSinglePointOfFailure = role.count() == 1 && !role.isReplicated();
    return !isSinglePointOfFailure;
  }

  /** False if a crashed server stays down, for example because it has no disk, as in part A. */
  public boolean mayRestart(int server) {
    InstalledLab lab = assignment.lab();
    if (lab == null) {
      return assignment.part() == Part.D;
    }
    return lab.declaration().serversRestart()
        || lab.durableServers().contains(lab.kit().role(server, servers).simpleName());
  }

  /**
   * Whether the user may fire a server's timer early, which moves its clock. Consensus tolerates
   * that, but a failure detector such as a view service must be able to trust its clock.
   */
  public boolean mayTimeOut() {
    InstalledLab lab = assignment.lab();
    return lab == null || lab.declaration().needsOnlyMajority() || lab.kit().hasReplicatedServers();
  }

  /**
   * Whether the user may divert a client's request to another server. That is safe only if all
   * servers have the same role and replicate among themselves. In other labs, the client may depend
   * on which server replies.
   */
  public boolean mayRedirect() {
    InstalledLab lab = assignment.lab();
    if (lab == null) {
      return true;
    }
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
    InstalledLab lab = assignment.lab();
    String title = lab == null ? "Paxos, part " + assignment.name() : lab.title();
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
        Scenario.method(),
        lab);
  }

  /**
   * The class of the synthetic test. The runner instantiates it, and calls {@link #run} by
   * reflection.
   */
  static final class Scenario {
    static Method method() {
      try {
        return Scenario.class.getDeclaredMethod("run", LessonNetwork.class);
      } catch (NoSuchMethodException e) {
        throw new IllegalStateException("Scenario declares run", e);
      }
    }

    void run(LessonNetwork network) {
      try {
        LessonInvocation.applyLiveStep(network, world -> runScript(network, world));
      } catch (IllegalArgumentException e) {
        throw new SolutionException("the trace is damaged: " + e.getMessage());
      }
      // The user may add more steps, so a node that is still waiting has done nothing wrong. Check
      // only the results so far, and leave without the usual checks at the end of a run.
      LessonInvocation.interrupt(network);
      throw new RunAbandoned();
    }

    private static void runScript(LessonNetwork network, World world) {
      LiveScript.fromChoices(world.choices().given(), world.nodes())
          .run(world.choices(), new TestDriver(network));
    }
  }

  /**
   * Applies the script's steps to the test's network. A violation throws an exception, so {@code
   * runUntil} can always return true for "continue".
   */
  private record TestDriver(LessonNetwork network) implements LiveScript.Driver {
    @Override
    public boolean runUntil(long micros) {
      LessonInvocation.applyLiveStep(
          network, world -> world.run(Math.max(0, micros - world.now())));
      return true;
    }

    @Override
    public void take(LiveStep step) {
      // Clients are numbered after the servers.
      if (step.kind() == LiveStep.Kind.REQUEST
          && network instanceof Service<?> service
          && step.peer() >= service.servers()) {
        service
            .client(step.peer() - service.servers())
            .tell(client -> ClientCalls.invoke(client, step.value()));
      } else {
        LessonInvocation.applyLiveStep(network, step::applyTo);
      }
    }
  }
}
