package paxoslab.junit.swarm;

import java.util.List;
import paxoslab.scenario.ScriptPlayer;
import paxoslab.scenario.ScriptPlayer.Part;

/**
 * One run of a swarm test. It has three cycles of random faults, and {@link AimedCycles} between
 * them. Each cycle ends with a demand for progress.
 */
public final class SwarmRun {
  private static final int CYCLES = 3;
  private static final int RACES = 4;
  private static final int MAX_FAULTS_PER_CYCLE = 2;
  private static final int LONGEST_FAULT_MILLIS = 2_000;

  /** One fault in four is over before anybody's timeout. */
  private static final int LONGEST_BRIEF_FAULT_MILLIS = 100;

  /** The time in which servers that were away meet the others again. */
  private static final long TO_REJOIN_MICROS = 700_000;

  private final SwarmNetwork network;
  private final ScriptPlayer player;
  private final SwarmWorkload workload;
  private final SwarmRandom random;
  private final SwarmFaults faults;
  private final AimedCycles aimed;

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
  }

  /** Afterwards all servers are up, and the network is whole and reliable. */
  public void play() {
    player.randomized();
    workload.warmUp(random.fork());
    for (int cycle = 1; cycle <= CYCLES; cycle++) {
      aimed.playBefore(cycle);
      boolean last = cycle == CYCLES;
      player.part(Part.CYCLE, "random-" + cycle, () -> randomCycle(last));
      if (last || random.onceIn(3)) {
        faults.healAll();
        network.run(TO_REJOIN_MICROS);
      }
    }
    aimed.playAtEnd();
  }

  /** As {@link #play}, but every cycle is a {@linkplain AimedCycles#playRace race}. */
  public void playRaces() {
    player.randomized();
    for (int cycle = 1; cycle <= RACES; cycle++) {
      aimed.playRace(cycle);
    }
    faults.reconnectClients();
    faults.healAll();
  }

  private void randomCycle(boolean last) {
    faults.begin();
    for (int left = random.from(0, MAX_FAULTS_PER_CYCLE); left > 0; left--) {
      player.part(Part.FAULT, this::randomFault);
    }
    if (last || random.onceIn(3)) {
      faults.reconnectClients();
    }
    List<Integer> healed = faults.healMajorities(random.fork());
    network.noteHealed(healed);
    workload.demandProgress(healed, faults.connectedClients(), random.fork());
  }

  private void randomFault() {
    if (random.onceIn(2)) {
      faults.healAll();
    }
    faults.inject(workload, random.fork());
    workload.burst(random.fork());
    int longest = random.onceIn(4) ? LONGEST_BRIEF_FAULT_MILLIS : LONGEST_FAULT_MILLIS;
    network.run(1_000L * random.from(0, longest));
  }
}
