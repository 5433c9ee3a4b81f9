package paxoslab.junit.swarm;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntToDoubleFunction;
import paxoslab.scenario.ScriptPlayer.Part;

/**
 * Chooses among the faults of a swarm test that wait for a specific moment of the protocol, such as
 * a new leader's first message. One of them may replace a cycle's random faults, so a run costs
 * about the same. The trace records the choice under a key such as {@code swarm/cut-link-2}, and
 * each fault has its own random generator.
 */
final class RareMoments {
  /** A kind of fault, and its probability in each cycle if no earlier kind was chosen. */
  private record Kind(
      String name, IntToDoubleFunction probabilityByCycle, Consumer<SwarmRandom> fault) {
    Kind(String name, double probability, Consumer<SwarmRandom> fault) {
      this(name, _ -> probability, fault);
    }
  }

  private final SwarmNetwork network;
  private final SwarmFaults faults;
  private final List<Kind> kinds = new ArrayList<>();

  RareMoments(
      SwarmNetwork network, SwarmFaults faults, SwarmWorkload workload, List<Integer> crashable) {
    this.network = network;
    this.faults = faults;
    if (faults.groups().size() > 1) {
      // This fault needs the same data to move twice. After the first cycle, random operations have
      // scattered the data.
      IntToDoubleFunction onlyInFirstCycle = cycle -> cycle == 1 ? 0.8 : 0;
      kinds.add(
          new Kind(
              "held-reply", onlyInFirstCycle, new HeldReplyFault(network, faults, workload)::run));
    }
    if (workload.clients().size() > 1) {
      kinds.add(new Kind("cut-link", 0.15, new CutLinkFault(network, faults, workload)::run));
    }
    TakeoverFaults takeovers = new TakeoverFaults(network, faults, workload, crashable);
    kinds.add(new Kind("late-rival", 0.2, takeovers::delayFirstCandidate));
    kinds.add(new Kind("failed-takeovers", 0.2, takeovers::failSuccessors));
    if (!crashable.isEmpty()) {
      kinds.add(new Kind("torn-writes", 0.15, new TornWriteFault(network, faults, workload)::run));
    }
  }

  /** Runs at most one of the faults, and returns whether it did. The caller heals the network. */
  boolean mayRun(int cycle) {
    for (Kind kind : kinds) {
      String name = kind.name() + '-' + cycle;
      if (network.chooses(name, kind.probabilityByCycle().applyAsDouble(cycle))) {
        network.player().part(Part.FAULT, name, () -> run(kind, network.random(name)));
        return true;
      }
    }
    return false;
  }

  private void run(Kind kind, SwarmRandom random) {
    faults.healAll();
    kind.fault().accept(random);
    faults.endRules();
  }
}
