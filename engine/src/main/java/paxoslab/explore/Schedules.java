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
import paxoslab.host.WorkMeter;
import paxoslab.rules.Rules;
import paxoslab.sim.Channel;
import paxoslab.sim.Choices;
import paxoslab.sim.Latency;
import paxoslab.sim.RecordedStimulus;
import paxoslab.sim.Rule;
import paxoslab.sim.World;
import paxoslab.solution.Solution;
import paxoslab.trace.Trace;
import paxoslab.wire.Value;

/**
 * Runs randomized schedules of one instance that several peers start: first with network faults,
 * then, after the network has healed, until every peer knows the decision.
 *
 * <pre>{@code
 * RunResult attempt = new Schedules(solution, pool, new Scope(3, 2, 0)).play(seed);
 * }</pre>
 */
public final class Schedules {
  /** With a proposer's number, the key of the choice of its start time. */
  static final String START_AT = "start-at/";

  private static final int SEQ = 0;
  private static final int MAX_EVENTS = 100_000;

  /** The number of further seeds tried to find a shorter run. */
  private static final int ALIKE = 150;

  /** The number of their failing runs that are shortened. */
  private static final int MAX_SHRUNK = 6;

  /** The virtual microseconds that a correct peer may take after the network has healed. */
  private static final long LIVENESS_MICROS = 30_000_000;

  /**
   * The share of messages and writes after which a peer crashes, and how long it is down at most.
   */
  private static final double CRASHES = 0.05;

  private static final long DOWN_MICROS = 100_000;

  /** The share of requests that arrive twice, the second time while the peer may still sync. */
  private static final double COPIES = 0.1;

  private static final long COPY_MICROS = 4_000;

  /** The share of runs with crashes in which applications are done with the instance. */
  private static final double FORGETTING = 0.4;

  private static final long DONE_WITHIN_MICROS = 2_000_000;

  private static final int STARTS = 6;
  private static final long AGAIN_MICROS = 700_000;

  private static final long NOT_YET = -1;

  private final Solution solution;
  private final SolutionPeers peers;
  private final WorkMeter work;
  private final Scope scope;
  private final Predicate<String> rules;

  /** Schedules of this scope, under all rules. */
  public Schedules(Solution solution, CarrierPool pool, Scope scope) {
    this(solution, pool, scope, rule -> true);
  }

  /** Schedules of this scope, under the rules that the predicate selects. */
  public Schedules(Solution solution, CarrierPool pool, Scope scope, Predicate<String> rules) {
    this.solution = solution;
    this.peers = new SolutionPeers(solution, pool, scope);
    this.scope = scope;
    this.rules = rules;
    this.work = pool.work();
  }

  /** The same schedules on another carrier pool. */
  Schedules on(CarrierPool others) {
    return new Schedules(solution, others, scope, rules);
  }

  /** Runs the schedule of a seed. */
  public RunResult play(long seed) {
    return new SingleRun(seed, Choices.seeded(seed), MAX_EVENTS, true).attempt();
  }

  /** Runs with these choices; all others take their defaults. */
  public RunResult replay(long seed, Map<String, Long> choices, int mostEvents) {
    return new SingleRun(seed, Choices.recorded(choices), mostEvents, false).attempt();
  }

  /**
   * Replays a recorded run of this package.
   *
   * @throws IllegalArgumentException if its header's parameters are not those of a search
   */
  public static Trace replay(Solution solution, CarrierPool pool, Trace recorded) {
    return replay(solution, pool, recorded, (heard, nextEvent) -> {});
  }

  /**
   * Replays a recorded run, with a listener that gets each stimulus, and the id of the next event.
   */
  public static Trace replay(
      Solution solution,
      CarrierPool pool,
      Trace recorded,
      ObjIntConsumer<RecordedStimulus> listener) {
    Schedules schedules = new Schedules(solution, pool, Scope.of(recorded.header().params()));
    schedules.peers.listen(listener);
    long seed = recorded.header().seed();
    return schedules.replay(seed, recorded.choiceValues(), Integer.MAX_VALUE).trace();
  }

  /** Shortens a failing run. */
  public ShrinkResult shrink(RunResult failing) {
    return Shrinker.shrink(again(failing.trace()), failing, budget());
  }

  private Budget budget() {
    return new Budget(Shrinker.MOST_EVENTS, work::total);
  }

  private Experiment again(Trace run) {
    return (choices, mostEvents) -> replay(run.header().seed(), choices, mostEvents);
  }

  /**
   * Finds the shortest run that violates the same rule, by shrinking this run and failing runs of
   * the following seeds. One run can't always be shrunk far, because a late ballot stays late.
   */
  public ShrinkResult shortest(RunResult failing) {
    String rule = failing.failure().orElseThrow().rule();
    long seed = failing.trace().header().seed();
    Budget budget = new Budget(2 * Shrinker.MOST_EVENTS, work::total);
    ShrinkResult best = Shrinker.shrink(again(failing.trace()), failing, budget);
    List<RunResult> alike = new ArrayList<>();
    for (int i = 1; i <= ALIKE && !budget.isSpent(); i++) {
      RunResult attempt = play(seed + i);
      budget.spend(Shrinker.price(attempt.trace()));
      if (attempt.violates(rule)) {
        alike.add(attempt);
      }
    }
    alike.sort(Comparator.comparing(RunResult::trace, ShrinkResult.ORDER));
    for (RunResult other : alike.subList(0, Math.min(MAX_SHRUNK, alike.size()))) {
      ShrinkResult shrunk = Shrinker.shrink(again(other.trace()), other, budget);
      if (ShrinkResult.ORDER.compare(shrunk.trace(), best.trace()) < 0) {
        best = shrunk;
      }
    }
    return best;
  }

  /** One run. */
  private final class SingleRun {
    private final long seed;
    private final Choices choices;
    private final boolean drawn;
    private final CheckingRecorder watcher;
    private final Strategy strategy;
    private final @Nullable Pctcp picker;
    private final RunCoverage coverage;
    private final List<String> steps = new ArrayList<>();
    private final List<Integer> proposing = new ArrayList<>();
    private int started;

    /** The virtual microsecond at which the network healed. */
    private long healed = NOT_YET;

    SingleRun(long seed, Choices choices, int mostEvents, boolean drawn) {
      this.seed = seed;
      this.choices = choices;
      this.drawn = drawn;
      this.watcher = new CheckingRecorder(peers.header(seed), rules, mostEvents);
      // A message that a picker holds has no moment at which its sender could crash.
      this.strategy = scope.crashes() ? Strategy.inTime(choices) : Strategy.of(choices);
      this.picker = drawn && strategy == Strategy.PCTCP ? new Pctcp(seed, watcher::causeOf) : null;
      this.coverage = watcher.cover(strategy);
    }

    RunResult attempt() {
      peers.play(seed, choices, watcher, picker, this::scenario);
      coverage.abandoned = watcher.isTooLong();
      return new RunResult(watcher.trace(choices), steps, coverage);
    }

    private void scenario(World world) {
      Adversary adversary = new Adversary(world, strategy);
      world.channel(drawn ? strategy.withLateDecisions(choices) : recorded());
      if (scope.ballots() > 0) {
        world.rule(scope.ballotLimit());
      }
      if (scope.crashes()) {
        world.rule(Rule.crash(CRASHES, DOWN_MICROS));
        world.rule(Rule.duplicate(COPIES, COPY_MICROS));
        world.crashAfterWrites(anybody -> true, CRASHES, DOWN_MICROS);
        startAgain(world);
      }
      boolean forgets =
          scope.crashes() && choices.drawn("forgets", u -> u < FORGETTING ? 1 : 0) != 0;
      if (forgets) {
        done(world);
      }
      for (int peer = 0; peer < scope.proposers(); peer++) {
        start(world, peer);
      }
      for (int fault = 0; fault < Adversary.FAULTS; fault++) {
        int number = fault;
        step("fault/" + fault, () -> adversary.fault(number));
      }
      if (forgets) {
        // No progress check: all peers may be done before the instance is decided.
        world.run(Strategy.SAFETY_MICROS);
        watcher.end();
        return;
      }
      PendingVoteMessages voting = new PendingVoteMessages(watcher.events);
      Runnable heal = () -> heal(world, adversary);
      world.runUntil(() -> isThrough(world, voting, heal), Strategy.SAFETY_MICROS);
      if (!watcher.isOver()) {
        demandProgress(world, heal);
      }
    }

    /**
     * True if no node has anything left to do. The network heals on the way there, in the same step
     * of the world: another step would cost a small schedule a tenth of its time.
     */
    private boolean isThrough(World world, PendingVoteMessages voting, Runnable heal) {
      if (healed == NOT_YET && isSettled(world, voting)) {
        heal.run();
      }
      return healed != NOT_YET && isDecided(world);
    }

    /**
     * True if all proposers know the decision, and no vote is in flight. Only the announcement of
     * the decision remains, which a healed network delivers as well.
     */
    private boolean isSettled(World world, PendingVoteMessages voting) {
      if (started < proposing.size() || voting.anyInFlight()) {
        return false;
      }
      boolean known =
          proposing.stream().allMatch(peer -> world.knowledge().fate(peer, SEQ) == Fate.CHOSEN);
      // Proposers whose later ballots are lost can't do any more.
      return known || scope.ballots() > 0;
    }

    private void heal(World world, Adversary adversary) {
      healed = world.now();
      adversary.stopFaults();
      world.heal();
      world.clearRules();
      // Messages that the picker held keep their recorded latencies until the run ends.
      world.channel(strategy == Strategy.PCTCP ? recorded() : Channel.reliable());
      if (picker != null) {
        picker.inOrder();
      }
    }

    /** Checks liveness after the safety phase: the instance must now be decided. */
    private void demandProgress(World world, Runnable heal) {
      if (healed == NOT_YET) {
        heal.run();
      }
      boolean decided = isDecided(world) || world.runUntil(() -> isDecided(world), LIVENESS_MICROS);
      if (!decided && startsElsewhere(world)) {
        decided = world.runUntil(() -> isDecided(world), LIVENESS_MICROS);
      }
      if (watcher.isOver()) {
        return;
      }
      if (!decided && !choices.isPartial() && rules.test(Rules.DECIDES_AFTER_HEAL.id())) {
        watcher.reportViolation(
            Rules.DECIDES_AFTER_HEAL.id(),
            "instance %d is decided at %d of %d peers %d s after the network healed"
                .formatted(
                    SEQ,
                    world.knowledge().chosenCount(SEQ),
                    scope.peers(),
                    (world.now() - healed) / 1_000_000));
      } else {
        watcher.end();
      }
    }

    /** A peer that missed the decision need not report it until it starts the instance itself. */
    private boolean startsElsewhere(World world) {
      boolean any = false;
      for (int peer = scope.crashes() ? 0 : scope.proposers(); peer < scope.peers(); peer++) {
        if (world.knowledge().fate(peer, SEQ) != Fate.CHOSEN && !watcher.isOver()) {
          world.start(peer, SEQ, new Value.Text("v" + peer));
          any = true;
        }
      }
      return any;
    }

    private boolean isDecided(World world) {
      return world.knowledge().chosenCount(SEQ) == scope.peers();
    }

    private void start(World world, int peer) {
      long at = choices.drawn(START_AT + peer, u -> (long) (u * strategy.startsWithin()));
      step(
          "start/" + peer,
          () -> {
            proposing.add(peer);
            world.at(
                at,
                () -> {
                  started++;
                  world.start(peer, SEQ, new Value.Text("v" + peer));
                });
          });
    }

    /** Makes each application call done, decided or not, so that all peers forget the instance. */
    private void done(World world) {
      for (int peer = 0; peer < scope.peers(); peer++) {
        int who = peer;
        long at = choices.drawn("done-at/" + peer, u -> (long) (u * DONE_WITHIN_MICROS));
        step("done/" + peer, () -> world.at(at, () -> world.done(who, SEQ)));
      }
    }

    /** Applications retry, because a peer may have lost the proposal in a crash. */
    private void startAgain(World world) {
      for (int time = 1; time <= STARTS; time++) {
        for (int peer = 0; peer < scope.proposers(); peer++) {
          int who = peer;
          world.at(time * AGAIN_MICROS, () -> world.start(who, SEQ, new Value.Text("v" + who)));
        }
      }
    }

    private void step(String what, Runnable action) {
      String key = what + "/0";
      if (!choices.omits(key)) {
        steps.add(Choices.OMIT + '/' + key);
        action.run();
      }
    }
  }

  private static Channel recorded() {
    return new Channel(Latency.recorded(), List.of());
  }
}
