package paxoslab.junit.swarm;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntToDoubleFunction;
import paxoslab.scenario.ScriptPlayer.Part;

/**
 * Chooses the faults that wait for one moment of the protocol, such as a new leader's first
 * message. One of them may replace a cycle's random faults, so a run costs about the same. Each is
 * a keyed choice, such as {@code swarm/cut-link-2}, and has its own draws.
 */
final class RareMoments {
  /** A kind of fault, and its probability in a cycle that no earlier kind has taken. */
  private record Kind(String name, IntToDoubleFunction share, Consumer<SwarmRandom> fault) {
    Kind(String name, double share, Consumer<SwarmRandom> fault) {
      this(name, cycle -> share, fault);
    }
  }

  private final SwarmNetwork network;
  private final SwarmFaults faults;
  private final List<Kind> kinds = new ArrayList<>();

  RareMoments(
      SwarmNetwork network, SwarmFaults faults, SwarmWorkload workload, List<Integer> crashing) {
    this.network = network;
    this.faults = faults;
    if (faults.groups().size() > 1) {
      // Later, random operations have scattered the data, so that no exchange repeats another.
      IntToDoubleFunction share = cycle -> cycle == 1 ? 0.8 : 0;
      kinds.add(new Kind("held-reply", share, new HeldReply(network, faults, workload)::play));
    }
    if (workload.clients().size() > 1) {
      kinds.add(new Kind("cut-link", 0.15, new CutLink(network, faults, workload)::play));
    }
    Takeovers takeovers = new Takeovers(network, faults, workload, crashing);
    kinds.add(new Kind("late-rival", 0.2, takeovers::holdRival));
    kinds.add(new Kind("failed-takeovers", 0.2, takeovers::interrupt));
    if (!crashing.isEmpty()) {
      kinds.add(new Kind("torn-writes", 0.15, new TornWrites(network, faults, workload)::play));
    }
  }

  /** Returns false if the seed leaves this cycle to other faults. The caller heals the network. */
  boolean play(int cycle) {
    for (Kind kind : kinds) {
      String name = kind.name() + '-' + cycle;
      if (network.chooses(name, kind.share().applyAsDouble(cycle))) {
        network.player().part(Part.FAULT, name, () -> play(kind, network.random(name)));
        return true;
      }
    }
    return false;
  }

  private void play(Kind kind, SwarmRandom random) {
    faults.healAll();
    kind.fault().accept(random);
    faults.endRules();
  }
}
