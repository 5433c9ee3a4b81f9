package paxoslab.junit;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.junit.swarm.SwarmNetwork;
import paxoslab.junit.swarm.SwarmRandom;
import paxoslab.junit.swarm.SwarmRun;
import paxoslab.junit.swarm.SwarmWorkload;
import paxoslab.lab.SwarmExtra;

/**
 * A randomized test that works for any protocol: {@code Swarm.of(service).withCrashes().play()}.
 *
 * <p>Each seed draws its own workload and its own subset of the kinds of fault, because some bugs
 * show only while other faults are absent (Groce et al., "Swarm Testing", 2012).
 *
 * <p>A run consists of <em>cycles</em>. A cycle injects a few faults, heals the network, and
 * requires the servers to make progress. If the servers need only a majority, only the smallest
 * possible majority is healed. Some cycles time their faults to hit a specific moment, such as a
 * slow sync, a leader's takeover or a read at a deposed leader. The lab's invariants and its
 * sequential model check the whole run.
 */
public final class Swarm {
  private final LessonNetwork network;
  private final SwarmRandom random;
  private final SwarmWorkload workload;

  /** The sets of servers that each need only a majority; a server may be in none. */
  private final List<List<Integer>> groups;

  /** The servers that may crash and restart. */
  private List<Integer> crashable = List.of();

  private Swarm(
      LessonNetwork network,
      SwarmRandom random,
      SwarmWorkload workload,
      List<List<Integer>> groups) {
    this.network = network;
    this.random = random;
    this.workload = workload;
    this.groups = groups;
  }

  /** A test in which clients issue random operations, in any lab or in part B. */
  public static Swarm of(Service<?> service) {
    return of(service, service.operations());
  }

  /**
   * A swarm test that calls only these of the client's methods. Leave out those that overwrite the
   * evidence of a bug, as a put does.
   */
  public static Swarm of(Service<?> service, String operation, String... more) {
    List<Method> operations = new ArrayList<>();
    for (String name : Stream.concat(Stream.of(operation), Stream.of(more)).toList()) {
      operations.add(
          service.operations().stream()
              .filter(method -> method.getName().equals(name))
              .findFirst()
              .orElseThrow(() -> new IllegalArgumentException("the client has no method " + name)));
    }
    return of(service, operations);
  }

  private static Swarm of(Service<?> service, List<Method> operations) {
    SwarmRandom random = new SwarmRandom(service.random().nextLong());
    SearchSpace space = service.searchSpace;
    return new Swarm(
        service,
        random,
        new SwarmClientWorkload(service, operations, random.fork()),
        space == null ? List.of(servers(service)) : space.majorityGroups());
  }

  /** A test in which Paxos peers start random instances. */
  public static Swarm of(Cluster cluster) {
    SwarmRandom random = new SwarmRandom(cluster.random().nextLong());
    return new Swarm(
        cluster,
        random,
        new SwarmProposalWorkload(cluster, random.fork()),
        List.of(servers(cluster)));
  }

  /**
   * Servers also crash, and restart from their disks.
   *
   * @throws UnsupportedOperationException in part B, whose servers have no disks
   */
  public Swarm withCrashes() {
    if (network instanceof Store) {
      throw new UnsupportedOperationException(
          "a store's servers don't restart; leave out withCrashes()");
    }
    return withCrashesOf(servers(network));
  }

  Swarm withCrashesOf(List<Integer> servers) {
    crashable = servers;
    return this;
  }

  /** Runs the test. Afterwards all servers are up, and the network is connected and reliable. */
  public void play() {
    newRun().run(extras());
  }

  private Set<SwarmExtra> extras() {
    if (network instanceof Service<?> service && service.searchSpace != null) {
      return service.searchSpace.lab().declaration().swarmExtras();
    }
    return Set.of(SwarmExtra.values());
  }

  /**
   * As {@link #play}, with only the faults that fall between the steps of competing operations: a
   * changing majority, and messages that outlive a restart. The last cycle may instead aim at a
   * rare moment, such as a takeover. Use it in a lab without invariants, where a bug is detected
   * only if a client gets a wrong result. These faults cause that most often.
   */
  public void playRaces() {
    newRun().runRaces();
  }

  private SwarmRun newRun() {
    // A random history may be too hard to check for linearizability. That is not the student's
    // fault, so it only warns.
    network.supervisor.warnIfUndecided();
    SwarmNetwork swarmNetwork = new SwarmNetwork(network.world, network.supervisor, network.player);
    return new SwarmRun(swarmNetwork, workload, groups, crashable, random);
  }

  private static List<Integer> servers(LessonNetwork network) {
    return IntStream.range(0, network.world.peers()).boxed().toList();
  }
}
