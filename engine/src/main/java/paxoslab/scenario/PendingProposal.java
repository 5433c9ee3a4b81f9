package paxoslab.scenario;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import paxoslab.api.Fate;
import paxoslab.sim.World;
import paxoslab.trace.TraceEvent;

/** Waits until a peer that has started an instance knows its decision. */
public record PendingProposal(World world, String name, int node, int instance)
    implements WaitCondition {
  /**
   * The proposals that their peers must finish, oldest first. A peer needn't finish one that it
   * made before a crash, or one that its application is done with.
   */
  public static List<PendingProposal> all(World world, Supervisor supervisor) {
    Set<PendingProposal> proposals = new LinkedHashSet<>();
    List<TraceEvent.Done> doneCalls = new ArrayList<>();
    for (TraceEvent event : supervisor.events()) {
      if (event instanceof TraceEvent.Kill) {
        proposals.removeIf(proposal -> proposal.node == event.peer());
      } else if (event instanceof TraceEvent.Start call) {
        proposals.add(
            new PendingProposal(world, supervisor.name(call.peer()), call.peer(), call.seq()));
      } else if (event instanceof TraceEvent.Done call) {
        doneCalls.add(call);
      }
    }
    for (TraceEvent.Done done : doneCalls) {
      proposals.removeIf(
          proposal -> proposal.node == done.peer() && proposal.instance <= done.seq());
    }
    proposals.removeIf(proposal -> world.isPlayed(proposal.node) || proposal.getAsBoolean());
    return List.copyOf(proposals);
  }

  @Override
  public boolean getAsBoolean() {
    return world.knowledge().fate(node, instance) != Fate.PENDING;
  }

  @Override
  public String missing() {
    return "%s has started instance %d, but doesn't report it as CHOSEN".formatted(name, instance);
  }
}
