package paxoslab.explore;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import paxoslab.host.CarrierPool;
import paxoslab.host.ClassCopy;
import paxoslab.host.Host;
import paxoslab.host.HostFactory;
import paxoslab.host.LostHostException;
import paxoslab.host.NodeList;
import paxoslab.host.Stage;
import paxoslab.host.StuckTaskException;
import paxoslab.scenario.HostViolations;
import paxoslab.sim.Choices;
import paxoslab.sim.PeerFault;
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
  private final HostFactory factory;
  private final String scenario;
  private final String title;
  private final Map<String, String> params;
  private final List<String> names;
  private final List<Header.Node> nodes;
  private final NodeList nodeList;
  private ObjIntConsumer<RecordedStimulus> listener = (_, _) -> {};

  SolutionPeers(Solution solution, CarrierPool pool, HostFactory factory, Scope scope) {
    this(
        solution,
        pool,
        factory,
        Scope.SCENARIO,
        "Explored schedules",
        scope.peers(),
        scope.params());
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
      HostFactory factory,
      String scenario,
      String title,
      int peerCount,
      Map<String, String> params) {
    this.solution = solution;
    this.pool = pool;
    this.factory = factory;
    this.scenario = scenario;
    this.title = title;
    this.params = params;
    this.names = IntStream.range(0, peerCount).mapToObj(i -> "p" + i).toList();
    this.nodes = names.stream().map(name -> new Header.Node(name, Header.Node.PEER)).toList();
    this.nodeList = NodeList.peers(names);
  }

  /** From now on the listener gets each stimulus, with the id of the next event at that moment. */
  void listen(ObjIntConsumer<RecordedStimulus> newListener) {
    listener = newListener;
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
  void run(
      long seed,
      Choices choices,
      CheckingRecorder recorder,
      @Nullable Picker picker,
      Consumer<World> scenario) {
    Stage stage = new Stage(pool);
    List<Long> seeds =
        IntStream.range(0, names.size()).mapToObj(peer -> PeerSeeds.derive(seed, peer)).toList();
    List<Host> hosts = factory.hosts(stage, nodeList, seeds, ClassCopy.ANY);
    World world = new World(stage, hosts, hosts.size(), choices, recorder, picker);
    try (world) {
      recorder.attachTo(world);
      world.listen(stimulus -> listener.accept(stimulus, world.nextEvent()));
      // Scheduling this call, instead of making it directly, saves a thread switch.
      world.at(0, world::begin);
      scenario.accept(world);
      PeerFault fault = world.fault();
      if (fault != null) {
        recorder.reportViolation(HostViolations.ofFault(fault, recorder.events, hosts, world));
      }
    } catch (StuckTaskException e) {
      recorder.reportViolation(HostViolations.ofStuckTask(e, hosts, world));
    } catch (LostHostException e) {
      recorder.reportViolation(HostViolations.ofLostProcess(e, world));
    } finally {
      hosts.forEach(Host::release);
    }
  }
}
