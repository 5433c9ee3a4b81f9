package paxoslab.junit.swarm;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import paxoslab.lab.SwarmExtra;
import paxoslab.scenario.ScriptPlayer;
import paxoslab.scenario.ScriptPlayer.Part;

/**
 * One run of a swarm test. It has three cycles of random faults or {@link RareMoments}, and {@link
 * AimedCycles} between them. Each cycle ends with a demand for progress.
 */
public final class SwarmRun {
  private static final int CYCLES = 3;
  private static final int RACES = 4;
  private static final int MAX_FAULTS_PER_CYCLE = 2;
  private static final int LONGEST_FAULT_MILLIS = 2_000;

  /** One fault in four is over before anybody's timeout. */
  private static final int LONGEST_BRIEF_FAULT_MILLIS = 100;

  /** A fault's draws. They are made even if it is replaced, so that later draws stay the same. */
  private record RandomFault(boolean heals, SwarmRandom kind, SwarmRandom burst, int millis) {}

  private final SwarmNetwork network;
  private final ScriptPlayer player;
  private final SwarmWorkload workload;
  private final SwarmRandom random;
  private final SwarmFaults faults;
  private final AimedCycles aimed;
  private final RareMoments moments;

  /**
   * A run that has not begun.
   *
   * @param groups the sets of servers that each need only a majority; a server may be in none
   * @param crashing the servers that may crash and restart
   */
  public SwarmRun(
      SwarmNetwork network,
      SwarmWorkload workload,
      List<List<Integer>> groups,
      List<Integer> crashing,
      SwarmRandom random) {
    this.network = network;
    this.player = network.player();
    this.workload = workload;
    this.random = random;
    this.faults = new SwarmFaults(network, groups, workload.clients(), crashing, random.fork());
    this.aimed = new AimedCycles(network, faults, workload, crashing);
    this.moments = new RareMoments(network, faults, workload, crashing);
  }

  /** Afterwards all servers are up, and the network is whole and reliable. */
  public void play(Set<SwarmExtra> extras) {
    player.randomized();
    workload.warmUp(random.fork());
    for (int cycle = 1; cycle <= CYCLES; cycle++) {
      aimed.playBefore(cycle);
      int number = cycle;
      player.part(Part.CYCLE, "random-" + cycle, () -> randomCycle(number));
      if (cycle == CYCLES || random.onceIn(3)) {
        faults.healAll();
        network.settle();
      }
    }
    aimed.playAtEnd(extras);
  }

  /** As {@link #play}, with {@linkplain AimedCycles#playRace races} and at most one rare moment. */
  public void playRaces() {
    player.randomized();
    for (int cycle = 1; cycle < RACES; cycle++) {
      aimed.playRace(cycle);
    }
    if (moments.play(RACES)) {
      player.part(Part.CYCLE, "after-" + RACES, () -> demandProgress(true));
    } else {
      aimed.playRace(RACES);
    }
    faults.reconnectClients();
    faults.healAll();
  }

  private void randomCycle(int cycle) {
    List<RandomFault> drawn = new ArrayList<>();
    for (int left = random.from(0, MAX_FAULTS_PER_CYCLE); left > 0; left--) {
      drawn.add(drawFault());
    }
    boolean replaced = moments.play(cycle);
    if (!replaced) {
      faults.begin();
      drawn.forEach(fault -> player.part(Part.FAULT, () -> inject(fault)));
    }
    if (cycle == CYCLES || random.onceIn(3)) {
      faults.reconnectClients();
    }
    demandProgress(replaced);
  }

  /** A rare moment has had its own operations, so a burst after it would only cost time. */
  private void demandProgress(boolean afterMoment) {
    List<Integer> healed = faults.healMajorities(random.fork());
    network.noteHealed(healed);
    if (afterMoment) {
      workload.demandOneEach(healed, faults.connectedClients(), random.fork());
    } else {
      workload.demandProgress(healed, faults.connectedClients(), random.fork());
    }
  }

  private RandomFault drawFault() {
    boolean heals = random.onceIn(2);
    SwarmRandom kind = random.fork();
    SwarmRandom burst = random.fork();
    int longest = random.onceIn(4) ? LONGEST_BRIEF_FAULT_MILLIS : LONGEST_FAULT_MILLIS;
    return new RandomFault(heals, kind, burst, random.from(0, longest));
  }

  private void inject(RandomFault fault) {
    if (fault.heals()) {
      faults.healAll();
    }
    faults.inject(workload, fault.kind());
    workload.burst(fault.burst());
    network.run(1_000L * fault.millis());
  }
}
