package paxoslab.explore;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;
import paxoslab.explore.ScheduleRun.Mode;
import paxoslab.explore.Shrinker.Experiment;
import paxoslab.host.CarrierPool;
import paxoslab.host.HostFactory;
import paxoslab.host.WorkMeter;
import paxoslab.host.local.LocalHosts;
import paxoslab.sim.Choices;
import paxoslab.sim.RecordedStimulus;
import paxoslab.solution.Solution;
import paxoslab.trace.Trace;

/**
 * Runs a solution's Paxos peers under a random schedule ({@link ScheduleRun}), in which several of
 * them propose in one instance. The seed determines the {@link Strategy}, the latencies and the
 * faults. The {@link Scope} gives the numbers of peers and proposers, whether peers crash, and a
 * limit on ballots (0 for none).
 *
 * <p>The trace records each random decision as a {@linkplain Choices choice}, so this class can
 * also replay a run, and shrink a failing one by replaying it with changed choices.
 */
public final class ScheduleRunner {
  private static final int MAX_EVENTS = 100_000;

  /** The number of further seeds that {@link #findShortest} tries. */
  private static final int MAX_EXTRA_SEEDS = 150;

  /** The number of failing runs among those seeds that it shrinks. */
  private static final int MAX_EXTRA_SHRINKS = 6;

  private final Solution solution;
  private final HostFactory hosts;
  private final SolutionPeers peers;
  private final WorkMeter work;
  private final Scope scope;
  private final Predicate<String> isRuleEnabled;

  /** Schedules of this scope, under all rules, with the peers in this JVM. */
  public ScheduleRunner(Solution solution, CarrierPool pool, Scope scope) {
    this(solution, pool, scope, _ -> true);
  }

  /** The same under the rules that the predicate selects. */
  public ScheduleRunner(
      Solution solution, CarrierPool pool, Scope scope, Predicate<String> isRuleEnabled) {
    this(solution, pool, new LocalHosts(solution), scope, isRuleEnabled);
  }

  /** Schedules of this scope, under all rules, with the peers where the factory makes them. */
  public ScheduleRunner(Solution solution, CarrierPool pool, HostFactory hosts, Scope scope) {
    this(solution, pool, hosts, scope, _ -> true);
  }

  private ScheduleRunner(
      Solution solution,
      CarrierPool pool,
      HostFactory hosts,
      Scope scope,
      Predicate<String> isRuleEnabled) {
    this.solution = solution;
    this.hosts = hosts;
    this.peers = new SolutionPeers(solution, pool, hosts, scope);
    this.scope = scope;
    this.isRuleEnabled = isRuleEnabled;
    this.work = pool.work();
  }

  /** Returns a copy that runs its peers on another pool of threads. */
  ScheduleRunner withPool(CarrierPool otherPool) {
    return new ScheduleRunner(solution, otherPool, hosts, scope, isRuleEnabled);
  }

  /** False if the peers are in another process, which serves one run at a time. */
  boolean allowsParallelRuns() {
    return hosts instanceof LocalHosts;
  }

  /** Runs the schedule of a seed. */
  public RunResult run(long seed) {
    return execute(seed, Choices.seeded(seed), MAX_EVENTS, Mode.RANDOM);
  }

  /** Runs with these choices; all others take their defaults. */
  public RunResult replay(long seed, Map<String, Long> choices, int maxEvents) {
    return execute(seed, Choices.recorded(choices), maxEvents, Mode.REPLAY);
  }

  private RunResult execute(long seed, Choices choices, int maxEvents, Mode mode) {
    CheckingRecorder recorder = new CheckingRecorder(peers.header(seed), isRuleEnabled, maxEvents);
    return new ScheduleRun(scope, seed, choices, recorder, mode).execute(peers);
  }

  /**
   * Replays the trace of a random or exhaustive search, and passes each input of a peer to the
   * listener, with the id of the next event.
   *
   * @throws IllegalArgumentException if its header's parameters are not those of a search
   */
  public static Trace replay(
      Solution solution,
      CarrierPool pool,
      HostFactory hosts,
      Trace recorded,
      ObjIntConsumer<RecordedStimulus> listener) {
    ScheduleRunner schedules =
        new ScheduleRunner(solution, pool, hosts, Scope.fromParams(recorded.header().params()));
    schedules.peers.listen(listener);
    long seed = recorded.header().seed();
    return schedules.replay(seed, recorded.choiceValues(), Integer.MAX_VALUE).trace();
  }

  /** Shortens a failing run. */
  public ShrinkResult shrink(RunResult failing) {
    return Shrinker.shrink(experimentFor(failing.trace()), failing, newBudget());
  }

  private EventBudget newBudget() {
    return new EventBudget(Shrinker.DEFAULT_BUDGET_EVENTS, work::total);
  }

  private Experiment experimentFor(Trace run) {
    return (choices, maxEvents) -> replay(run.header().seed(), choices, maxEvents);
  }

  /**
   * Finds the shortest run that violates the same rule, by shrinking this run and failing runs of
   * the following seeds. Other seeds help because shrinking can't move a violation to an earlier
   * ballot.
   */
  public ShrinkResult findShortest(RunResult failing) {
    String rule = failing.failure().orElseThrow().ruleId();
    long seed = failing.trace().header().seed();
    EventBudget budget = new EventBudget(2 * Shrinker.DEFAULT_BUDGET_EVENTS, work::total);
    ShrinkResult best = Shrinker.shrink(experimentFor(failing.trace()), failing, budget);
    List<RunResult> sameViolation = new ArrayList<>();
    for (int i = 1; i <= MAX_EXTRA_SEEDS && !budget.isSpent(); i++) {
      RunResult attempt = run(seed + i);
      budget.spend(Shrinker.replayCost(attempt.trace()));
      if (attempt.violates(rule)) {
        sameViolation.add(attempt);
      }
    }
    sameViolation.sort(Comparator.comparing(RunResult::trace, ShrinkResult.SIMPLEST_FIRST));
    for (RunResult other :
        sameViolation.subList(0, Math.min(MAX_EXTRA_SHRINKS, sameViolation.size()))) {
      ShrinkResult shrunk = Shrinker.shrink(experimentFor(other.trace()), other, budget);
      if (ShrinkResult.SIMPLEST_FIRST.compare(shrunk.trace(), best.trace()) < 0) {
        best = shrunk;
      }
    }
    return best;
  }
}
