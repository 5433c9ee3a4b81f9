package paxoslab.scenario;

import java.util.List;
import java.util.Optional;
import paxoslab.sim.PeerFault;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;

/** Selects the event that a report shows for a violation that a node's host has noticed. */
final class FaultEvidence {
  private FaultEvidence() {}

  static List<Integer> select(PeerFault fault, List<TraceEvent> events) {
    return eventOfFault(fault, new RunIndex(events)).stream().map(TraceEvent::id).toList();
  }

  /**
   * The event at which the fault happened. If that is the loss or duplication of a message that the
   * failing peer sent, returns the event that made the peer send it.
   */
  private static Optional<TraceEvent> eventOfFault(PeerFault fault, RunIndex run) {
    return run.event(fault.at())
        .flatMap(
            last ->
                last instanceof TraceEvent.Drop || last instanceof TraceEvent.Duplicate
                    ? run.event(last.send())
                        .filter(sent -> sent.peer() == fault.peer())
                        .flatMap(sent -> run.event(sent.cause()))
                    : Optional.of(last));
  }
}
