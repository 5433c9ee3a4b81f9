package paxoslab.junit.swarm;

import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import paxoslab.lab.SwarmExtra;
import paxoslab.scenario.ScriptPlayer.Part;
import paxoslab.sim.Channel;
import paxoslab.sim.Latency;
import paxoslab.sim.Message;
import paxoslab.sim.Rule;
import paxoslab.sim.Verdict;
import paxoslab.sim.World;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Messages;

/**
 * The cycles of a swarm test that aim at a specific situation, such as a crash during a slow sync.
 * Independent random faults seldom create these situations. A <em>cycle</em> injects faults while
 * operations run, ends the faults, and then requires the servers to make progress.
 *
 * <p>Whether a cycle runs is a random choice, which the trace records under a key such as {@code
 * swarm/pause-2}. Each cycle has its own random generator, so leaving it out doesn't change the
 * random numbers of the others. All times are in microseconds.
 *
 * <p>The workload's {@code compete} starts conflicting operations without waiting for them. A
 * {@link Part} marks steps that can be skipped together when a failing run is shrunk.
 */
final class AimedCycles {
  /** The probability of each kind of cycle before each cycle of random faults. */
  private static final double CYCLE_PROBABILITY = 0.15;

  /** The probability that a run ends with many operations. */
  private static final double VOLUME_PROBABILITY = 0.25;

  /** Numbers of operations that overflow a cache or ring buffer of 32, and of 256. */
  private static final int SMALL_VOLUME = 40;

  private static final int LARGE_VOLUME = 300;

  /** An operation is cheap with up to this many servers, so they usually get the large volume. */
  private static final int FEW_SERVERS = 3;

  /**
   * Upper bounds on a slow sync, in microseconds: one below a heartbeat interval, one above it, and
   * one above a call's timeout.
   */
  private static final List<Integer> MAX_SYNC_TIMES = List.of(20_000, 200_000, 700_000);

  /** Ends a round early if the servers send many messages without completing the operations. */
  private static final int MAX_EVENTS_PER_ROUND = 2_500;

  private static final int MILLI = 1_000;
  private static final int SECOND = 1_000_000;

  private final SwarmNetwork network;
  private final World world;
  private final SwarmFaults faults;
  private final SwarmWorkload workload;

  /** The servers that may crash and restart. */
  private final List<Integer> crashable;

  AimedCycles(
      SwarmNetwork network, SwarmFaults faults, SwarmWorkload workload, List<Integer> crashable) {
    this.network = network;
    this.world = network.world();
    this.faults = faults;
    this.workload = workload;
    this.crashable = crashable;
  }

  /** Gives each kind of aimed cycle a chance to run before the ordinary cycle with this number. */
  void runBefore(int cycle) {
    if (!crashable.isEmpty()) {
      mayRunFaultCycle("slow-syncs-" + cycle, this::crashDuringSlowSyncs);
    }
    mayRunFaultCycle("lost-type-" + cycle, this::loseOneType);
    mayRunFaultCycle("changing-majority-" + cycle, this::changeMajority);
    mayRunFaultCycle("late-messages-" + cycle, this::delayPastRestarts);
    mayRunFaultCycle("pause-" + cycle, this::pauseServer);
  }

  /** Runs one cycle whose faults fall between the steps of competing operations. */
  void runRace(int cycle) {
    mayRunFaultCycle(
        "race-" + cycle,
        /* probability= */ 1,
        random -> {
          if (random.onceIn(3)) {
            delayPastRestarts(random);
          } else {
            changeMajority(random);
          }
        });
  }

  /**
   * Runs the final cycles: possibly one with a large volume of operations, and then the lab's extra
   * cycles that are due for this seed. The volume comes late, because a large state makes each
   * later restart expensive.
   */
  void runAtEnd(Set<SwarmExtra> extras) {
    mayRunCycle("volume", VOLUME_PROBABILITY, this::revisitAfterManyOperations);
    for (SwarmExtra extra : SwarmExtra.values()) {
      ExtraCycle cycle = cycleOf(extra);
      boolean due = extras.contains(extra) && network.isTurn(cycle.period(), cycle.turn());
      mayRunCycle(cycle.name(), due ? 1 : 0, cycle.steps());
    }
  }

  /**
   * A cycle that runs only if {@code seed % period == turn}. Its outcome depends little on the
   * schedule, so a few seeds are enough.
   */
  private record ExtraCycle(String name, int period, int turn, Consumer<SwarmRandom> steps) {}

  private ExtraCycle cycleOf(SwarmExtra extra) {
    return switch (extra) {
      case LONG_OUTAGE ->
          new ExtraCycle(
              "long-outage",
              /* period= */ 32,
              /* turn= */ 7,
              new LongOutageCycle(network, faults, workload)::run);
      case EDGE_VALUES ->
          new ExtraCycle(
              "edge-values", /* period= */ 8, /* turn= */ 4, this::writeAndReadEdgeValues);
      case HELD_SLOT ->
          new ExtraCycle(
              "held-slot",
              /* period= */ 4,
              /* turn= */ 1,
              new HeldSlotCycle(network, faults, workload)::run);
      case STEADY_READS ->
          new ExtraCycle(
              "steady-reads",
              /* period= */ 4,
              /* turn= */ 2,
              new SteadyReadsCycle(network, faults, workload)::run);
      case NEW_KEYS ->
          new ExtraCycle(
              "new-keys",
              /* period= */ 4,
              /* turn= */ 3,
              new NewKeyCycle(network, faults, workload)::run);
    };
  }

  private void mayRunCycle(String name, double probability, Consumer<SwarmRandom> cycle) {
    if (network.chooses(name, probability)) {
      network.player().part(Part.CYCLE, name, () -> cycle.accept(network.random(name)));
    }
  }

  private void mayRunFaultCycle(String name, Consumer<SwarmRandom> fault) {
    mayRunFaultCycle(name, CYCLE_PROBABILITY, fault);
  }

  /** With this probability, heals the network, runs the fault, ends it, and requires progress. */
  private void mayRunFaultCycle(String name, double probability, Consumer<SwarmRandom> fault) {
    mayRunCycle(
        name,
        probability,
        random -> {
          faults.healAll();
          network.player().part(Part.FAULT, () -> mayAddBackgroundFault(random.fork()));
          fault.accept(random.fork());
          network.setChannel(Channel.reliable());
          faults.endRules();
          List<Integer> healed = healAllOrMajorities(random);
          workload.requireProgress(healed, faults.connectedClients(), random.fork());
        });
  }

  private void mayAddBackgroundFault(SwarmRandom random) {
    if (random.onceIn(6)) {
      faults.inject(workload, random.fork());
    } else if (!crashable.isEmpty() && random.onceIn(5)) {
      slowSyncs(random.pick(MAX_SYNC_TIMES));
    }
  }

  /**
   * Ends the faults, and returns the servers that must now make progress. Usually these are all
   * servers, because that tends to keep the leader, and a new leader would hide that the old one is
   * stuck.
   */
  private List<Integer> healAllOrMajorities(SwarmRandom random) {
    boolean onlyMajorities = random.onceIn(3);
    SwarmRandom majorityRandom = random.fork(); // Drawn in both cases, to keep the later draws.
    if (onlyMajorities) {
      return faults.healMajorities(majorityRandom);
    }
    List<Integer> healed = network.servers();
    faults.healAll();
    network.noteHealed(healed);
    return healed;
  }

  private void slowSyncs(long maxSyncTime) {
    network.player().step("slow-syncs", () -> world.slowSyncs(maxSyncTime));
  }

  /**
   * Slows down syncs, duplicates requests so that they arrive during a sync, and may crash a server
   * that replies while it has unsynced writes.
   */
  private void crashDuringSlowSyncs(SwarmRandom random) {
    List<Integer> group = faults.pickTarget(random);
    long maxSyncTime = random.pick(MAX_SYNC_TIMES);
    double crashProbability = random.onceIn(2) ? 0.5 : 0.1;
    long downtime = random.onceIn(2) ? 1 : 300 * MILLI;
    slowSyncs(maxSyncTime);
    network.addRule((m, choices) -> {
      boolean crash =
          choices.happens("crash-unsynced", m, repliesUnsynced(m, group) ? crashProbability : 0);
      return crash ? new Verdict.Crash(downtime) : Verdict.PASS;
    });
    network.addRule(Rule.duplicate(/* probability= */ 0.5, /* withinMicros= */ maxSyncTime / 4));
    workload.compete(random.fork());
    network.runUntil(workload::isIdle, random.between(20 * MILLI, SECOND));
    if (!random.onceIn(3)) {
      // A lost write shows only when somebody has to recover from the disks.
      faults.crashAndRestart(group);
    }
  }

  private boolean repliesUnsynced(Message m, List<Integer> group) {
    int sender = m.from();
    return m.reply()
        && group.contains(sender)
        && crashable.contains(sender)
        && world.hasUnsyncedWrites(sender);
  }

  /**
   * Drops all requests of one type, or all replies to them. Usually the leader fails first, so that
   * the loss hits its successor's first messages.
   */
  private void loseOneType(SwarmRandom random) {
    List<Integer> group = faults.pickTarget(random);
    int duration = random.between(SECOND, 3 * SECOND);
    beginOperations(random.fork());
    String type = pickSentType(random.source().nextLong());
    boolean losesReplies = random.onceIn(3);
    int leader = faults.busiest(group);
    if (random.onceIn(2) && crashable.contains(leader)) {
      faults.crash(leader);
    } else if (!random.onceIn(4)) {
      faults.isolate(leader, group, random.fork());
    }
    network.addRule((m, choices) -> {
      boolean lost = m.reply() == losesReplies && Messages.name(m.request()).equals(type);
      return choices.happensIf("drop-type", m, lost) ? Verdict.DROP : Verdict.PASS;
    });
    if (random.onceIn(2)) {
      workload.compete(random.fork());
    }
    network.run(duration);
  }

  /** Picks a type of request that a server has sent to another node; null if there is none. */
  private @Nullable String pickSentType(long salt) {
    List<String> types =
        RunIndex.eventsOfType(network.events(), TraceEvent.Send.class)
            .filter(send -> send.from() < world.peers() && send.from() != send.to())
            .map(send -> Messages.name(send.msg()))
            .distinct()
            .toList();
    return types.isEmpty() ? null : new SwarmRandom(salt).pick(types);
  }

  /** Starts competing operations, and lets so little time pass that they are still in flight. */
  private void beginOperations(SwarmRandom random) {
    workload.compete(random.fork());
    network.run(random.between(MILLI, 12 * MILLI));
  }

  private void changeMajority(SwarmRandom random) {
    network.addRule(new ChangingMajority(faults.pickTarget(random), crashable, random.fork()));
    runCompetingRounds(random);
  }

  /**
   * Combines slow messages with fast restarts, so that messages from before a server's crash arrive
   * after its restart.
   */
  private void delayPastRestarts(SwarmRandom random) {
    double crashProbability = random.onceIn(3) ? 0 : 0.1;
    Rule crash = Rule.crash(crashProbability, /* withinMicros= */ MILLI);
    Rule crashServers =
        (m, choices) -> crashable.contains(m.from()) ? crash.judge(m, choices) : Verdict.PASS;
    Latency latency = Latency.logUniform(MILLI / 2, 200 * MILLI);
    network.setChannel(new Channel(latency, List.of(Rule.loseRequests(0.2), crashServers)));
    runCompetingRounds(random);
  }

  private void runCompetingRounds(SwarmRandom random) {
    for (int round = random.between(1, 3); round > 0; round--) {
      workload.compete(random.fork());
      int eventLimit = world.length() + MAX_EVENTS_PER_ROUND;
      network.runUntil(() -> workload.isIdle() || world.length() > eventLimit, 2 * SECOND);
    }
  }

  /**
   * Pauses a server, usually the leader, while the others continue. New operations start just
   * before it resumes.
   */
  private void pauseServer(SwarmRandom random) {
    List<Integer> group = faults.pickTarget(random);
    int duration = random.between(SECOND / 2, 3 * SECOND);
    int beforeEnd = random.between(MILLI, 100 * MILLI);
    beginOperations(random.fork());
    if (random.onceIn(2)) {
      // Let the clients finish, so that they have no reason to look for a new leader.
      network.runUntil(workload::isIdle, SECOND / 2);
    }
    int leader = faults.busiest(group);
    int other = random.pick(group);
    network.pause(random.onceIn(4) ? other : leader, duration);
    workload.burst(random.fork());
    network.run(duration - beforeEnd);
    workload.compete(random.fork());
    network.run(beforeEnd + 10 * MILLI);
  }

  /**
   * Completes many operations at a majority, usually restarts it, and then uses old instances, keys
   * and requests again. This detects code that evicts state too early.
   */
  private void revisitAfterManyOperations(SwarmRandom random) {
    boolean large = world.peers() <= FEW_SERVERS ? !random.onceIn(3) : random.onceIn(8);
    int count = large ? LARGE_VOLUME : SMALL_VOLUME;
    faults.reconnectClients();
    // The disconnected servers miss these operations, and have to catch up later.
    List<Integer> healed = faults.healMajorities(random.fork());
    if (random.onceIn(2)) {
      network.addRule(
          Rule.duplicate(/* probability= */ 0.3, /* withinMicros= */ 10L * MILLI * count));
    }
    workload.compete(random.fork());
    workload.requireProgress(healed, faults.connectedClients(), random.fork());
    faults.endRules();
    if (workload.clients().size() > 1) {
      faults.disconnect(random.pick(workload.clients()), workload, random.fork());
    }
    workload.fill(count, healed, faults.connectedClients(), random.fork());
    if (!random.onceIn(4)) {
      faults.crashAndRestart(healed);
    }
    faults.reconnectClients();
    healed = healAllOrMajorities(random);
    workload.revisit(healed, random.fork());
    faults.healAll();
  }

  /** Checks that unusual values survive snapshots and restarts, and reach lagging servers. */
  private void writeAndReadEdgeValues(SwarmRandom random) {
    List<Integer> healed = faults.healMajorities(random.fork());
    workload.writeEdgeValues(healed, random.fork());
    workload.fill(SMALL_VOLUME, healed, faults.connectedClients(), random.fork());
    faults.crashAndRestart(healed);
    workload.readEdgeValues(faults.healMajorities(random.fork()), random.fork());
    faults.healAll();
  }
}
