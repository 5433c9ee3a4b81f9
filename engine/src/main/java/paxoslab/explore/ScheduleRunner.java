package paxoslab.explore;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import paxoslab.api.Fate;
import paxoslab.explore.Shrinker.Experiment;
import paxoslab.host.CarrierPool;
import paxoslab.host.HostFactory;
import paxoslab.host.WorkMeter;
import paxoslab.host.local.LocalHosts;
import paxoslab.rules.Rules;
import paxoslab.sim.Channel;
import paxoslab.sim.Choices;
import paxoslab.sim.Latency;
import paxoslab.sim.RecordedStimulus;
import paxoslab.sim.Rule;
import paxoslab.sim.World;
import paxoslab.solution.Solution;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Value;

/**
 * Runs a solution's Paxos peers under a random schedule, in which several of them propose in one
 * instance. The seed determines the {@link Strategy}, the latencies and the faults. The {@link
 * Scope} gives the numbers of peers and proposers, whether peers crash, and a limit on ballots (0
 * for none).
 *
 * <p>A run has two phases. In the <em>safety phase</em> the network is faulty, and only the
 * invariants are checked. In the <em>liveness phase</em> the network has healed, and every peer
 * must learn the decision.
 *
 * <p>The trace records each random decision as a {@linkplain Choices choice}, so this class can
 * also replay a run, and shrink a failing one by replaying it with changed choices.
 */
public final class ScheduleRunner {
  /** The prefix of the choice that holds a proposer's start time. Its number follows. */
  static final String START_AT = "start-at/";

  /** The only instance in which peers propose. */
  private static final int SEQ = 0;

  private static final int MAX_EVENTS = 100_000;

  /** The number of further seeds that {@link #findShortest} tries. */
  private static final int MAX_EXTRA_SEEDS = 150;

  /** The number of failing runs among those seeds that it shrinks. */
  private static final int MAX_EXTRA_SHRINKS = 6;

  /** The virtual microseconds that a correct peer may take after the network has healed. */
  private static final long LIVENESS_MICROS = 30_000_000;

  /** The probability that a peer crashes after a message or disk write, in a scope with crashes. */
  private static final double CRASH_PROBABILITY = 0.05;

  private static final long MAX_DOWNTIME_MICROS = 100_000;

  /** The probability that a request arrives again, so soon that the peer may still be syncing. */
  private static final double DUPLICATE_PROBABILITY = 0.1;

  private static final long MAX_DUPLICATE_DELAY_MICROS = 4_000;

  /** The probability that the applications call {@code done}, in a scope with crashes. */
  private static final double FORGET_PROBABILITY = 0.4;

  private static final long DONE_WITHIN_MICROS = 2_000_000;

  private static final int RETRIES = 6;
  private static final long RETRY_INTERVAL_MICROS = 700_000;

  private static final long NOT_YET = -1;

  /** Whether a run draws its choices from the seed, or reads recorded ones. */
  private enum Mode {
    RANDOM,
    REPLAY
  }

  private final Solution solution;
  private final HostFactory hosts;
  private final SolutionPeers peers;
  private final WorkMeter work;
  private final Scope scope;
  private final Predicate<String> isRuleEnabled;

  /** Schedules of this scope, under all rules, with the peers in this JVM. */
  public ScheduleRunner(Solution solution, CarrierPool pool, Scope scope) {
    this(solution, pool, scope, rule -> true);
  }

  /** The same under the rules that the predicate selects. */
  public ScheduleRunner(
      Solution solution, CarrierPool pool, Scope scope, Predicate<String> isRuleEnabled) {
    this(solution, pool, new LocalHosts(solution), scope, isRuleEnabled);
  }

  /** Schedules of this scope, under all rules, with the peers where the factory makes them. */
  public ScheduleRunner(Solution solution, CarrierPool pool, HostFactory hosts, Scope scope) {
    this(solution, pool, hosts, scope, rule -> true);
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
    return new SingleRun(seed, Choices.seeded(seed), MAX_EVENTS, Mode.RANDOM).execute();
  }

  /** Runs with these choices; all others take their defaults. */
  public RunResult replay(long seed, Map<String, Long> choices, int maxEvents) {
    return new SingleRun(seed, Choices.recorded(choices), maxEvents, Mode.REPLAY).execute();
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
    String rule = failing.failure().orElseThrow().rule();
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

  private final class SingleRun {
    private final long seed;
    private final Choices choices;
    private final Mode mode;
    private final CheckingRecorder recorder;
    private final Strategy strategy;
    private final RunCoverage coverage;

    /**
     * Picks the order of arrivals by random priorities (the PCTCP algorithm); null if latencies
     * determine it, as they do in every replay.
     */
    private final @Nullable PctcpPicker picker;

    /** For each step taken so far, the key of the choice with which the shrinker can omit it. */
    private final List<String> omissionKeys = new ArrayList<>();

    /** The peers whose call of {@code start} was scheduled. */
    private final List<Integer> proposers = new ArrayList<>();

    /** How many of the proposers have made that call. */
    private int startedCount;

    /** The virtual microsecond at which the network healed. */
    private long healedAt = NOT_YET;

    SingleRun(long seed, Choices choices, int maxEvents, Mode mode) {
      this.seed = seed;
      this.choices = choices;
      this.mode = mode;
      this.recorder = new CheckingRecorder(peers.header(seed), isRuleEnabled, maxEvents);
      // A crash right after sending can't be combined with a picker, which holds messages back.
      this.strategy =
          scope.crashes() ? Strategy.chooseLatencyBased(choices) : Strategy.choose(choices);
      this.picker =
          mode == Mode.RANDOM && strategy == Strategy.PCTCP
              ? new PctcpPicker(seed, recorder::causeOf)
              : null;
      this.coverage = recorder.startCoverage(strategy);
    }

    RunResult execute() {
      peers.run(seed, choices, recorder, picker, this::runScenario);
      coverage.abandoned = recorder.isTooLong();
      return new RunResult(recorder.trace(choices), omissionKeys, coverage);
    }

    private void runScenario(World world) {
      Adversary adversary = new Adversary(world, strategy);
      world.channel(mode == Mode.RANDOM ? strategy.withLateDecisions(choices) : recordedChannel());
      if (scope.ballots() > 0) {
        world.rule(scope.ballotLimit());
      }
      if (scope.crashes()) {
        world.rule(Rule.crash(CRASH_PROBABILITY, MAX_DOWNTIME_MICROS));
        world.rule(Rule.duplicate(DUPLICATE_PROBABILITY, MAX_DUPLICATE_DELAY_MICROS));
        world.crashAfterWrites(peer -> true, CRASH_PROBABILITY, MAX_DOWNTIME_MICROS);
        scheduleRetries(world);
      }
      boolean forgets =
          scope.crashes()
              && choices.drawn("forgets", uniform -> uniform < FORGET_PROBABILITY ? 1 : 0) != 0;
      if (forgets) {
        scheduleDone(world);
      }
      for (int peer = 0; peer < scope.proposers(); peer++) {
        scheduleStart(world, peer);
      }
      for (int fault = 0; fault < Adversary.MAX_FAULTS; fault++) {
        int number = fault;
        step("fault/" + fault, () -> adversary.scheduleFault(number));
      }
      if (forgets) {
        // No progress check: all peers may be done before the instance is decided.
        world.run(Strategy.SAFETY_MICROS);
        recorder.end();
        return;
      }
      runSafetyPhase(world, adversary);
      if (!recorder.isOver()) {
        checkLiveness(world, adversary);
      }
    }

    /**
     * Runs until the phase's time is up. If the voting ends earlier, heals the network immediately,
     * and stops once all peers have decided.
     */
    private void runSafetyPhase(World world, Adversary adversary) {
      PendingVoteMessages voting = new PendingVoteMessages(recorder.events);
      // Healing inside the condition saves a second runUntil, which costs a tenth of a short run.
      world.runUntil(
          () -> {
            if (healedAt == NOT_YET && isVotingOver(world, voting)) {
              heal(world, adversary);
            }
            return healedAt != NOT_YET && isDecidedEverywhere(world);
          },
          Strategy.SAFETY_MICROS);
    }

    /**
     * True if all proposers know the decision, and no vote is in flight. Only the announcement of
     * the decision remains, which a healed network delivers as well.
     */
    private boolean isVotingOver(World world, PendingVoteMessages voting) {
      if (startedCount < proposers.size() || voting.anyInFlight()) {
        return false;
      }
      boolean proposersKnow =
          proposers.stream().allMatch(peer -> world.knowledge().fate(peer, SEQ) == Fate.CHOSEN);
      // With a limit on ballots, later ones are dropped, so a proposer may never get that far.
      return proposersKnow || scope.ballots() > 0;
    }

    private void heal(World world, Adversary adversary) {
      healedAt = world.now();
      adversary.stopFaults();
      world.heal();
      world.clearRules();
      // Messages that the picker held keep their recorded latencies until the run ends.
      world.channel(strategy == Strategy.PCTCP ? recordedChannel() : Channel.reliable());
      if (picker != null) {
        picker.deliverInOrder();
      }
    }

    /** Checks liveness after the safety phase: the instance must now be decided. */
    private void checkLiveness(World world, Adversary adversary) {
      if (healedAt == NOT_YET) {
        heal(world, adversary);
      }
      boolean decided =
          isDecidedEverywhere(world)
              || world.runUntil(() -> isDecidedEverywhere(world), LIVENESS_MICROS);
      if (!decided && startAtUndecidedPeers(world)) {
        decided = world.runUntil(() -> isDecidedEverywhere(world), LIVENESS_MICROS);
      }
      if (recorder.isOver()) {
        return;
      }
      // A partial run omits steps or messages, so even correct peers may not decide in it.
      if (!decided && !choices.isPartial() && isRuleEnabled.test(Rules.DECIDES_AFTER_HEAL.id())) {
        recorder.reportViolation(undecidedViolation(world));
      } else {
        recorder.end();
      }
    }

    private Finding undecidedViolation(World world) {
      String text =
          "instance %d is decided at %d of %d peers %d s after the network healed"
              .formatted(
                  SEQ,
                  world.knowledge().chosenCount(SEQ),
                  scope.peers(),
                  (world.now() - healedAt) / 1_000_000);
      int lastEvent = recorder.events.size() - 1;
      return Finding.of(Rules.DECIDES_AFTER_HEAL, text)
          .at(lastEvent, TraceEvent.NONE)
          .shownBy(lastEvent < 0 ? List.of() : List.of(lastEvent), /* line= */ null);
    }

    /**
     * Calls {@code start} at the peers that may have no proposal and don't know the decision,
     * because a peer need not learn it otherwise. Returns true if there was such a peer.
     */
    private boolean startAtUndecidedPeers(World world) {
      boolean startedAny = false;
      // Proposers have already started, but a crash may have made them forget that.
      int firstPeer = scope.crashes() ? 0 : scope.proposers();
      for (int peer = firstPeer; peer < scope.peers(); peer++) {
        if (world.knowledge().fate(peer, SEQ) != Fate.CHOSEN && !recorder.isOver()) {
          world.start(peer, SEQ, new Value.Text("v" + peer));
          startedAny = true;
        }
      }
      return startedAny;
    }

    private boolean isDecidedEverywhere(World world) {
      return world.knowledge().chosenCount(SEQ) == scope.peers();
    }

    private void scheduleStart(World world, int peer) {
      long micros =
          choices.drawn(
              START_AT + peer, uniform -> (long) (uniform * strategy.startWindowMicros()));
      step(
          "start/" + peer,
          () -> {
            proposers.add(peer);
            world.at(
                micros,
                () -> {
                  startedCount++;
                  world.start(peer, SEQ, new Value.Text("v" + peer));
                });
          });
    }

    /** Makes each application call done, decided or not, so that all peers forget the instance. */
    private void scheduleDone(World world) {
      for (int peer = 0; peer < scope.peers(); peer++) {
        int caller = peer;
        long micros =
            choices.drawn("done-at/" + peer, uniform -> (long) (uniform * DONE_WITHIN_MICROS));
        step("done/" + peer, () -> world.at(micros, () -> world.done(caller, SEQ)));
      }
    }

    /** Applications retry, because a peer may have lost the proposal in a crash. */
    private void scheduleRetries(World world) {
      for (int retry = 1; retry <= RETRIES; retry++) {
        for (int peer = 0; peer < scope.proposers(); peer++) {
          int caller = peer;
          world.at(
              retry * RETRY_INTERVAL_MICROS,
              () -> world.start(caller, SEQ, new Value.Text("v" + caller)));
        }
      }
    }

    /** Runs a step of the scenario, unless this is a replay that omits it. */
    private void step(String name, Runnable action) {
      String key = name + "/0"; // The suffix counts earlier steps of that name, and there are none.
      if (!choices.omits(key)) {
        omissionKeys.add(Choices.OMIT + '/' + key);
        action.run();
      }
    }
  }

  private static Channel recordedChannel() {
    return new Channel(Latency.recorded(), List.of());
  }
}
