package paxoslab.explore;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;
import paxoslab.host.CarrierPool;
import paxoslab.host.HostFactory;
import paxoslab.host.local.LocalHosts;
import paxoslab.rules.Rules;
import paxoslab.sim.Choices;
import paxoslab.sim.RecordedStimulus;
import paxoslab.sim.World;
import paxoslab.solution.Solution;
import paxoslab.trace.Choice;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;

/**
 * An interactive run of Paxos peers, in which every message waits until the user delivers it. The
 * user's actions are stored as choices in the run's trace. To continue the run, a caller adds a
 * choice, such as the one from {@link #stepChoice}, and {@linkplain #replay replays} the trace from
 * the beginning.
 */
public final class LiveRun {
  /** The scenario's name in a trace. */
  public static final String SCENARIO = "LIVE";

  /** The largest number of peers. */
  public static final int MAX_PEERS = 9;

  private static final String PEERS_PARAM = "peers";
  private static final String DISABLED_RULE_PARAM = "without";

  /**
   * The only rules that end a run with a disabled rule. They detect that two values were chosen.
   */
  private static final Set<String> AGREEMENT_RULES =
      Set.of(Rules.ONE_CHOICE.id(), Rules.AGREEMENT.id(), Rules.STABLE.id());

  private static final long SEED = 1;

  private final SolutionPeers peers;
  private final @Nullable String disabledRule;
  private final long seed;
  private final Map<String, Long> choiceValues;
  private final LiveScript script;

  private LiveRun(
      Solution solution,
      CarrierPool pool,
      HostFactory hosts,
      Map<String, String> params,
      long seed,
      Map<String, Long> choiceValues) {
    int count = Scope.intParam(params, PEERS_PARAM);
    Scope.requirePeers(count);
    this.disabledRule = params.get(DISABLED_RULE_PARAM);
    String title = "A run by hand" + (disabledRule == null ? "" : " without " + disabledRule);
    this.peers = new SolutionPeers(solution, pool, hosts, SCENARIO, title, count, params);
    this.seed = seed;
    this.choiceValues = choiceValues;
    this.script = LiveScript.fromChoices(choiceValues, count);
  }

  /**
   * Begins a live run, and returns its trace before any step.
   *
   * @param peers the number of peers, 1 to {@link #MAX_PEERS}
   * @throws IllegalArgumentException if it is another number
   */
  public static Trace begin(Solution solution, CarrierPool pool, int peers) {
    return begin(solution, pool, peers, null);
  }

  /**
   * Begins a live run with one rule disabled: violating it is only a warning, and the run continues
   * until two values are chosen.
   *
   * @param disabledRule the rule's id; null to enforce all rules
   */
  public static Trace begin(
      Solution solution, CarrierPool pool, int peers, @Nullable String disabledRule) {
    Map<String, String> params = new LinkedHashMap<>(Map.of(PEERS_PARAM, String.valueOf(peers)));
    if (disabledRule != null) {
      params.put(DISABLED_RULE_PARAM, disabledRule);
    }
    return new LiveRun(
            solution, pool, new LocalHosts(solution), params, SEED, Map.of(Choices.HELD, 1L))
        .execute();
  }

  /**
   * Replays a live run, possibly with changed choices. The listener gets each stimulus, and the id
   * of the next event.
   *
   * @throws IllegalArgumentException if the trace's parameters or choices are not those of a live
   *     run
   */
  public static Trace replay(
      Solution solution,
      CarrierPool pool,
      HostFactory hosts,
      Trace recorded,
      ObjIntConsumer<RecordedStimulus> listener) {
    Header header = recorded.header();
    LiveRun run =
        new LiveRun(solution, pool, hosts, header.params(), header.seed(), recorded.choiceValues());
    run.peers.listen(listener);
    return run.execute();
  }

  /** The virtual time that a live run has reached, in microseconds. */
  public static long now(Trace run) {
    return LiveScript.endMicros(run.choiceValues());
  }

  /** The choice that lets virtual time pass up to a moment, in microseconds. */
  public static Choice endChoice(long micros) {
    return LiveScript.endChoice(micros);
  }

  /** The choice that makes a step the next one of a run, at its current time. */
  public static Choice stepChoice(Trace run, LiveStep step) {
    return LiveScript.fromChoices(run.choiceValues(), run.header().nodes().size())
        .stepChoice(step, now(run));
  }

  private Trace execute() {
    Choices choices = Choices.recorded(choiceValues);
    CheckingRecorder recorder =
        new CheckingRecorder(
            peers.header(seed),
            rule -> disabledRule == null || AGREEMENT_RULES.contains(rule),
            Integer.MAX_VALUE);
    if (disabledRule != null) {
      recorder.downgradeToWarning(disabledRule);
    }
    peers.run(
        seed,
        choices,
        recorder,
        null,
        world -> script.run(choices, new PeerDriver(world, recorder)));
    return recorder.trace(choices);
  }

  private record PeerDriver(World world, CheckingRecorder recorder) implements LiveScript.Driver {
    @Override
    public boolean runUntil(long micros) {
      world.run(Math.max(0, micros - world.now()));
      return !recorder.isOver();
    }

    @Override
    public void take(LiveStep step) {
      step.applyTo(world);
    }
  }
}
