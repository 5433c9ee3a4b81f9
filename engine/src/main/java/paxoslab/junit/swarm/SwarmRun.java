package paxoslab.junit.swarm;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import paxoslab.lab.SwarmExtra;
import paxoslab.scenario.ScriptPlayer;
import paxoslab.scenario.ScriptPlayer.Part;

/**
 * One run of a swarm test. It consists of <em>cycles</em>, each of which injects faults, ends them,
 * and requires the servers to make progress. There are three ordinary cycles, with either random
 * faults or one of the {@link RareMoments}. {@link AimedCycles} run before and after them.
 */
public final class SwarmRun {
  private static final int CYCLES = 3;
  private static final int RACES = 4;
  private static final int MAX_FAULTS_PER_CYCLE = 2;
  private static final int MAX_FAULT_MILLIS = 2_000;

  /** One fault in four is over before anybody's timeout. */
  private static final int MAX_BRIEF_FAULT_MILLIS = 100;

  /**
   * The random choices for one fault. They are drawn even if a rare moment replaces the fault, so
   * that later random numbers stay the same.
   */
  private record RandomFault(
      boolean healsFirst, SwarmRandom faultRandom, SwarmRandom burstRandom, int millis) {}

  private final SwarmNetwork network;
  private final ScriptPlayer player;
  private final SwarmWorkload workload;
  private final SwarmRandom random;
  private final SwarmFaults faults;
  private final AimedCycles aimedCycles;
  private final RareMoments rareMoments;

  /**
   * Prepares a run.
   *
   * @param groups the sets of servers that each need only a majority; a server may be in none
   * @param crashable the servers that may crash and restart
   */
  public SwarmRun(
      SwarmNetwork network,
      SwarmWorkload workload,
      List<List<Integer>> groups,
      List<Integer> crashable,
      SwarmRandom random) {
    this.network = network;
    this.player = network.player();
    this.workload = workload;
    this.random = random;
    this.faults = new SwarmFaults(network, groups, workload.clients(), crashable, random.fork());
    this.aimedCycles = new AimedCycles(network, faults, workload, crashable);
    this.rareMoments = new RareMoments(network, faults, workload, crashable);
  }

  /** Runs all cycles. Afterwards all servers are up, and the network is connected and reliable. */
  public void run(Set<SwarmExtra> extras) {
    player.markRandomized();
    workload.warmUp(random.fork());
    for (int cycle = 1; cycle <= CYCLES; cycle++) {
      aimedCycles.runBefore(cycle);
      int number = cycle;
      player.part(Part.CYCLE, "random-" + cycle, () -> randomCycle(number));
      if (cycle == CYCLES || random.onceIn(3)) {
        faults.healAll();
        network.settle();
      }
    }
    aimedCycles.runAtEnd(extras);
  }

  /** As {@link #run}, with {@linkplain AimedCycles#runRace races} and at most one rare moment. */
  public void runRaces() {
    player.markRandomized();
    for (int cycle = 1; cycle < RACES; cycle++) {
      aimedCycles.runRace(cycle);
    }
    if (rareMoments.mayRun(RACES)) {
      player.part(Part.CYCLE, "after-" + RACES, this::requireProgressAfterRareMoment);
    } else {
      aimedCycles.runRace(RACES);
    }
    faults.reconnectClients();
    faults.healAll();
  }

  private void randomCycle(int cycle) {
    List<RandomFault> drawn = new ArrayList<>();
    for (int left = random.between(0, MAX_FAULTS_PER_CYCLE); left > 0; left--) {
      drawn.add(drawFault());
    }
    boolean replaced = rareMoments.mayRun(cycle);
    if (!replaced) {
      faults.useBackgroundChannel();
      drawn.forEach(fault -> player.part(Part.FAULT, () -> inject(fault)));
    }
    if (cycle == CYCLES || random.onceIn(3)) {
      faults.reconnectClients();
    }
    if (replaced) {
      requireProgressAfterRareMoment();
    } else {
      workload.requireProgress(
          faults.healMajorities(random.fork()), faults.connectedClients(), random.fork());
    }
  }

  /** A rare moment has had its own operations, so a burst after it would only cost time. */
  private void requireProgressAfterRareMoment() {
    workload.requireOneRequestEach(
        faults.healMajorities(random.fork()), faults.connectedClients(), random.fork());
  }

  private RandomFault drawFault() {
    boolean healsFirst = random.onceIn(2);
    SwarmRandom faultRandom = random.fork();
    SwarmRandom burstRandom = random.fork();
    int maxMillis = random.onceIn(4) ? MAX_BRIEF_FAULT_MILLIS : MAX_FAULT_MILLIS;
    return new RandomFault(healsFirst, faultRandom, burstRandom, random.between(0, maxMillis));
  }

  private void inject(RandomFault fault) {
    if (fault.healsFirst()) {
      faults.healAll();
    }
    faults.inject(workload, fault.faultRandom());
    workload.burst(fault.burstRandom());
    network.run(1_000L * fault.millis());
  }
}
