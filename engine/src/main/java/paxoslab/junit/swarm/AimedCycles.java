package paxoslab.junit.swarm;

import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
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
 * Cycles whose faults and requests are timed to meet, which independent random faults seldom do.
 * Each is a keyed choice, such as {@code swarm/pause-2}, and has its own draws, so a run without it
 * is otherwise the same. Times are microseconds.
 */
final class AimedCycles {
  /** The probability of each kind of cycle before each cycle of random faults. */
  private static final double SHARE = 0.15;

  /** The probability that a run ends with many operations. */
  private static final double SHARE_OF_VOLUME = 0.25;

  /** Numbers of operations that overflow a cache or ring buffer of 32, and of 256. */
  private static final int SMALL_VOLUME = 40;

  private static final int LARGE_VOLUME = 300;

  /** An operation is cheap with up to this many servers, so they usually get the large volume. */
  private static final int FEW_SERVERS = 3;

  /**
   * Upper bounds on a slow sync, in microseconds: one below a heartbeat interval, one above it, and
   * one above a call's timeout.
   */
  private static final List<Integer> LONGEST_SYNCS = List.of(20_000, 200_000, 700_000);

  /** Bounds the cost of many servers that are busy even when no operation gets anywhere. */
  private static final int MAX_EVENTS_PER_ROUND = 2_500;

  private static final int MILLI = 1_000;
  private static final int SECOND = 1_000_000;

  private final SwarmNetwork network;
  private final World world;
  private final SwarmFaults faults;
  private final SwarmWorkload workload;
  private final List<Integer> crashing;

  AimedCycles(
      SwarmNetwork network, SwarmFaults faults, SwarmWorkload workload, List<Integer> crashing) {
    this.network = network;
    this.world = network.world();
    this.faults = faults;
    this.workload = workload;
    this.crashing = crashing;
  }

  /** Runs the cycles that the seed puts before this cycle of random faults. */
  void playBefore(int cycle) {
    if (!crashing.isEmpty()) {
      mayInject("slow-syncs-" + cycle, this::crashDuringSlowSyncs);
    }
    mayInject("lost-type-" + cycle, this::loseOneType);
    mayInject("changing-majority-" + cycle, this::changeMajority);
    mayInject("late-messages-" + cycle, this::delayPastRestarts);
    mayInject("pause-" + cycle, this::pause);
  }

  /** Runs one cycle whose faults fall between the steps of competing operations. */
  void playRace(int cycle) {
    mayInject(
        "race-" + cycle,
        1,
        random -> {
          if (random.onceIn(3)) {
            delayPastRestarts(random);
          } else {
            changeMajority(random);
          }
        });
  }

  /** Volume comes late, because a large state makes each later restart expensive. */
  void playAtEnd(Set<SwarmExtra> extras) {
    mayPlay("volume", SHARE_OF_VOLUME, this::returnAfterVolume);
    for (SwarmExtra extra : SwarmExtra.values()) {
      ExtraCycle cycle = cycleOf(extra);
      boolean due = extras.contains(extra) && network.isTurn(cycle.period(), cycle.turn());
      mayPlay(cycle.name(), due ? 1 : 0, cycle.steps());
    }
  }

  /** A cycle that depends little on the schedule, so one seed in each period is enough. */
  private record ExtraCycle(String name, int period, int turn, Consumer<SwarmRandom> steps) {}

  private ExtraCycle cycleOf(SwarmExtra extra) {
    return switch (extra) {
      case LONG_OUTAGE ->
          new ExtraCycle("long-outage", 32, 7, new LongOutage(network, faults, workload)::play);
      case EDGE_VALUES -> new ExtraCycle("edge-values", 8, 4, this::returnToEdgeValues);
      case HELD_SLOT ->
          new ExtraCycle("held-slot", 4, 1, new HeldSlot(network, faults, workload)::play);
      case STEADY_READS ->
          new ExtraCycle("steady-reads", 4, 2, new SteadyReads(network, faults, workload)::play);
    };
  }

  private void mayPlay(String name, double share, Consumer<SwarmRandom> cycle) {
    if (network.chooses(name, share)) {
      network.player().part(Part.CYCLE, name, () -> cycle.accept(network.random(name)));
    }
  }

  private void mayInject(String name, Consumer<SwarmRandom> fault) {
    mayInject(name, SHARE, fault);
  }

  private void mayInject(String name, double share, Consumer<SwarmRandom> fault) {
    mayPlay(
        name,
        share,
        random -> {
          faults.healAll();
          network.player().part(Part.FAULT, () -> mayAddAnother(random.fork()));
          fault.accept(random.fork());
          network.channel(Channel.reliable());
          faults.endRules();
          // Healing everything usually keeps the leader, so no successor can hide that it is stuck.
          List<Integer> healed = heal(random.onceIn(3), random.fork());
          workload.demandProgress(healed, faults.connectedClients(), random.fork());
        });
  }

  private void mayAddAnother(SwarmRandom random) {
    if (random.onceIn(6)) {
      faults.inject(workload, random.fork());
    } else if (!crashing.isEmpty() && random.onceIn(5)) {
      slowSyncs(random.one(LONGEST_SYNCS));
    }
  }

  private List<Integer> heal(boolean onlyMajorities, SwarmRandom random) {
    List<Integer> healed = network.servers();
    if (onlyMajorities) {
      healed = faults.healMajorities(random);
    } else {
      faults.healAll();
    }
    network.noteHealed(healed);
    return healed;
  }

  private void slowSyncs(long longest) {
    network.player().step("slow-syncs", () -> world.slowSyncs(longest));
  }

  /** Duplicates arrive during syncs, and a server crashes when it replies with unsynced writes. */
  private void crashDuringSlowSyncs(SwarmRandom random) {
    List<Integer> group = faults.target(random);
    long longest = random.one(LONGEST_SYNCS);
    double rate = random.onceIn(2) ? 0.5 : 0.1;
    long down = random.onceIn(2) ? 1 : 300 * MILLI;
    slowSyncs(longest);
    network.rule(
        (m, choices) -> {
          boolean crash =
              choices.happens("crash-unsynced", m, repliesUnsynced(m, group) ? rate : 0);
          return crash ? new Verdict.Crash(down) : Verdict.PASS;
        });
    network.rule(Rule.duplicate(0.5, longest / 4));
    workload.compete(random.fork());
    network.runUntil(workload::isIdle, random.from(20 * MILLI, SECOND));
    if (!random.onceIn(3)) {
      // A lost write shows only when somebody has to recover from the disks.
      faults.crashAndRestart(group);
    }
  }

  private boolean repliesUnsynced(Message m, List<Integer> group) {
    int sender = m.from();
    return m.reply()
        && group.contains(sender)
        && crashing.contains(sender)
        && world.hasUnsyncedWrites(sender);
  }

  /** Usually the leader fails first, so its successor's first messages of the type are lost. */
  private void loseOneType(SwarmRandom random) {
    List<Integer> group = faults.target(random);
    int length = random.from(SECOND, 3 * SECOND);
    beginOperations(random.fork());
    String type = sentType(random.source().nextLong());
    boolean replies = random.onceIn(3);
    int leader = faults.busiest(group);
    if (random.onceIn(2) && crashing.contains(leader)) {
      faults.crash(leader);
    } else if (!random.onceIn(4)) {
      faults.isolate(leader, group, random.fork());
    }
    network.rule(
        (m, choices) -> {
          boolean lost = m.reply() == replies && Messages.name(m.request()).equals(type);
          return choices.happensIf("drop-type", m, lost) ? Verdict.DROP : Verdict.PASS;
        });
    if (random.onceIn(2)) {
      workload.compete(random.fork());
    }
    network.run(length);
  }

  /** One of the types of request that servers have sent to others so far; "" if there is none. */
  private String sentType(long salt) {
    List<String> types =
        RunIndex.all(network.events(), TraceEvent.Send.class)
            .filter(send -> send.from() < world.peers() && send.from() != send.to())
            .map(send -> Messages.name(send.msg()))
            .distinct()
            .toList();
    return types.isEmpty() ? "" : new SwarmRandom(salt).one(types);
  }

  /** Returns while operations are in flight. */
  private void beginOperations(SwarmRandom random) {
    workload.compete(random.fork());
    network.run(random.from(MILLI, 12 * MILLI));
  }

  private void changeMajority(SwarmRandom random) {
    network.rule(new ChangingMajority(faults.target(random), crashing, random.fork()));
    compete(random);
  }

  /** A restart is over long before the messages of the previous life have arrived. */
  private void delayPastRestarts(SwarmRandom random) {
    Rule crash = Rule.crash(random.onceIn(3) ? 0 : 0.1, MILLI);
    Rule crashServers =
        (m, choices) -> crashing.contains(m.from()) ? crash.judge(m, choices) : Verdict.PASS;
    Latency latency = Latency.logUniform(MILLI / 2, 200 * MILLI);
    network.channel(new Channel(latency, List.of(Rule.loseRequests(0.2), crashServers)));
    compete(random);
  }

  private void compete(SwarmRandom random) {
    for (int round = random.from(1, 3); round > 0; round--) {
      workload.compete(random.fork());
      int limit = world.length() + MAX_EVENTS_PER_ROUND;
      network.runUntil(() -> workload.isIdle() || world.length() > limit, 2 * SECOND);
    }
  }

  /** The others continue, and new requests wait for the server when it resumes. */
  private void pause(SwarmRandom random) {
    List<Integer> group = faults.target(random);
    int length = random.from(SECOND / 2, 3 * SECOND);
    int beforeEnd = random.from(MILLI, 100 * MILLI);
    beginOperations(random.fork());
    if (random.onceIn(2)) {
      // An idle client still believes in the old leader when that resumes.
      network.runUntil(workload::isIdle, SECOND / 2);
    }
    int leader = faults.busiest(group);
    int other = random.one(group);
    network.pause(random.onceIn(4) ? other : leader, length);
    workload.burst(random.fork());
    network.run(length - beforeEnd);
    workload.compete(random.fork());
    network.run(beforeEnd + 10 * MILLI);
  }

  /** Returns to old instances, keys and requests after many later ones. */
  private void returnAfterVolume(SwarmRandom random) {
    boolean large = world.peers() <= FEW_SERVERS ? !random.onceIn(3) : random.onceIn(8);
    int count = large ? LARGE_VOLUME : SMALL_VOLUME;
    faults.reconnectClients();
    // The servers that are away miss what the others decide, and later have to ask for it.
    List<Integer> healed = heal(true, random.fork());
    if (random.onceIn(2)) {
      network.rule(Rule.duplicate(0.3, 10L * MILLI * count));
    }
    workload.compete(random.fork());
    workload.demandProgress(healed, faults.connectedClients(), random.fork());
    faults.endRules();
    if (workload.clients().size() > 1) {
      faults.disconnect(random.one(workload.clients()), workload, random.fork());
    }
    workload.fill(count, healed, faults.connectedClients(), random.fork());
    if (!random.onceIn(4)) {
      faults.crashAndRestart(healed);
    }
    faults.reconnectClients();
    healed = heal(random.onceIn(3), random.fork());
    workload.revisit(healed, random.fork());
    faults.healAll();
  }

  /** Unusual values must survive snapshots and restarts, and reach the servers that were away. */
  private void returnToEdgeValues(SwarmRandom random) {
    List<Integer> healed = heal(true, random.fork());
    workload.writeEdgeValues(healed, random.fork());
    workload.fill(SMALL_VOLUME, healed, faults.connectedClients(), random.fork());
    faults.crashAndRestart(healed);
    workload.readEdgeValues(heal(true, random.fork()), random.fork());
    faults.healAll();
  }
}
