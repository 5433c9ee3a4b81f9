package paxoslab.explore;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import paxoslab.api.Fate;
import paxoslab.rules.Rules;
import paxoslab.sim.Channel;
import paxoslab.sim.Choices;
import paxoslab.sim.Latency;
import paxoslab.sim.Rule;
import paxoslab.sim.World;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Value;

/**
 * One run of a {@link ScheduleRunner}: its scenario, and the check that the peers decide.
 *
 * <p>A run has two phases. In the <em>safety phase</em> the network is faulty, and only the
 * invariants are checked. In the <em>liveness phase</em> the network has healed, and every peer
 * must learn the decision.
 */
final class ScheduleRun {
  /** The prefix of the choice that holds a proposer's start time. Its number follows. */
  static final String START_AT = "start-at/";

  /** The only instance in which peers propose. */
  private static final int SEQ = 0;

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

  /** Whether a run draws its choices from the seed, or reads recorded ones. */
  enum Mode {
    RANDOM,
    REPLAY
  }

  private final Scope scope;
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

  /** The virtual microsecond at which the network healed; empty until then. */
  private OptionalLong healedAt = OptionalLong.empty();

  ScheduleRun(Scope scope, long seed, Choices choices, CheckingRecorder recorder, Mode mode) {
    this.scope = scope;
    this.seed = seed;
    this.choices = choices;
    this.mode = mode;
    this.recorder = recorder;
    // A crash right after sending can't be combined with a picker, which holds messages back.
    this.strategy =
        scope.crashes() ? Strategy.chooseLatencyBased(choices) : Strategy.choose(choices);
    this.picker =
        mode == Mode.RANDOM && strategy == Strategy.PCTCP
            ? new PctcpPicker(seed, recorder::causeOf)
            : null;
    this.coverage = recorder.startCoverage(strategy);
  }

  RunResult execute(SolutionPeers peers) {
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
      injectCrashes(world);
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

  private void injectCrashes(World world) {
    world.rule(Rule.crash(CRASH_PROBABILITY, MAX_DOWNTIME_MICROS));
    world.rule(Rule.duplicate(DUPLICATE_PROBABILITY, MAX_DUPLICATE_DELAY_MICROS));
    world.crashAfterWrites(_ -> true, CRASH_PROBABILITY, MAX_DOWNTIME_MICROS);
    scheduleRetries(world);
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
          if (healedAt.isEmpty() && isVotingOver(world, voting)) {
            heal(world, adversary);
          }
          return healedAt.isPresent() && isDecidedEverywhere(world);
        },
        Strategy.SAFETY_MICROS);
  }

  /**
   * True if all proposers know the decision, and no vote is in flight. Only the announcement of the
   * decision remains, which a healed network delivers as well.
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
    healedAt = OptionalLong.of(world.now());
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
    if (healedAt.isEmpty()) {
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
    if (!decided && !choices.isPartial() && recorder.isEnabled(Rules.DECIDES_AFTER_HEAL.id())) {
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
                (world.now() - healedAt.orElseThrow()) / 1_000_000);
    int lastEvent = recorder.events.size() - 1;
    return Finding.of(Rules.DECIDES_AFTER_HEAL, text)
        .at(lastEvent, TraceEvent.NONE)
        .shownBy(lastEvent < 0 ? List.of() : List.of(lastEvent), /* line= */ null);
  }

  /**
   * Calls {@code start} at the peers that may have no proposal and don't know the decision, because
   * a peer need not learn it otherwise. Returns true if there was such a peer.
   */
  private boolean startAtUndecidedPeers(World world) {
    boolean startedAny = false;
    // Proposers have already started, but a crash may have made them forget that.
    int firstPeer = scope.crashes() ? 0 : scope.proposers();
    for (int peer = firstPeer; peer < scope.peers(); peer++) {
      if (world.knowledge().fate(peer, SEQ) != Fate.CHOSEN && !recorder.isOver()) {
        propose(world, peer);
        startedAny = true;
      }
    }
    return startedAny;
  }

  private static void propose(World world, int peer) {
    world.start(peer, SEQ, new Value.Text("v" + peer));
  }

  private boolean isDecidedEverywhere(World world) {
    return world.knowledge().chosenCount(SEQ) == scope.peers();
  }

  private void scheduleStart(World world, int peer) {
    long micros =
        choices.drawn(START_AT + peer, uniform -> (long) (uniform * strategy.startWindowMicros()));
    step(
        "start/" + peer,
        () -> {
          proposers.add(peer);
          world.at(
              micros,
              () -> {
                startedCount++;
                propose(world, peer);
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
        world.at(retry * RETRY_INTERVAL_MICROS, () -> propose(world, caller));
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

  private static Channel recordedChannel() {
    return new Channel(Latency.recorded(), List.of());
  }
}
