package paxoslab.explore;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import paxoslab.host.CarrierPool;
import paxoslab.host.NodeList;
import paxoslab.host.Stage;
import paxoslab.host.StuckTaskException;
import paxoslab.host.local.RestartableHost;
import paxoslab.sim.Choices;
import paxoslab.sim.PeerSeeds;
import paxoslab.sim.Picker;
import paxoslab.sim.RecordedStimulus;
import paxoslab.sim.World;
import paxoslab.solution.Solution;
import paxoslab.trace.Header;

/** Creates a solution's peers and their simulated world for each run of a scenario. */
final class SolutionPeers {
  private final Solution solution;
  private final CarrierPool pool;
  private final String scenario;
  private final String title;
  private final Map<String, String> params;
  private final List<String> names;
  private final List<Header.Node> nodes;
  private final NodeList cast;
  private ObjIntConsumer<RecordedStimulus> listener = (heard, nextEvent) -> {};

  SolutionPeers(Solution solution, CarrierPool pool, Scope scope) {
    this(solution, pool, Scope.SCENARIO, "Explored schedules", scope.peers(), scope.params());
  }

  /**
   * Peers for any scenario.
   *
   * @param scenario its name in a trace
   * @param params the scenario's parameters as a trace holds them
   */
  SolutionPeers(
      Solution solution,
      CarrierPool pool,
      String scenario,
      String title,
      int count,
      Map<String, String> params) {
    this.solution = solution;
    this.pool = pool;
    this.scenario = scenario;
    this.title = title;
    this.params = params;
    this.names = IntStream.range(0, count).mapToObj(i -> "p" + i).toList();
    this.nodes = names.stream().map(name -> new Header.Node(name, Header.Node.PEER)).toList();
    this.cast = NodeList.peers(names);
  }

  /** From now on the listener gets each stimulus, with the id of the next event at that moment. */
  void listen(ObjIntConsumer<RecordedStimulus> to) {
    listener = to;
  }

  Header header(long seed) {
    return new Header(
        scenario,
        title,
        seed,
        params,
        nodes,
        solution.name(),
        solution.sha256(),
        Header.RPC_TIMEOUT_MICROS);
  }

  /** Executes one run from its beginning to its end. */
  void play(
      long seed,
      Choices choices,
      CheckingRecorder watcher,
      @Nullable Picker picker,
      Consumer<World> scenario) {
    Stage stage = new Stage(pool);
    List<RestartableHost> hosts = new ArrayList<>();
    for (int peer = 0; peer < names.size(); peer++) {
      hosts.add(new RestartableHost(stage, solution, cast, peer, PeerSeeds.of(seed, peer)));
    }
    try (World world = new World(stage, hosts, hosts.size(), choices, watcher, picker)) {
      watcher.watch(world);
      world.listen(heard -> listener.accept(heard, world.nextEvent()));
      // Scheduled, not called directly: events within one step take no thread switch.
      world.at(0, world::begin);
      scenario.accept(world);
      if (world.fault() != null) {
        watcher.reportViolation(world.fault());
      }
    } catch (StuckTaskException e) {
      watcher.reportViolation(e, hosts.indexOf(e.host()));
    } finally {
      hosts.forEach(RestartableHost::release);
    }
  }
}
