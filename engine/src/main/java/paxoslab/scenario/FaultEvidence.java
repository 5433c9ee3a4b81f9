package paxoslab.scenario;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import paxoslab.sim.PeerFault;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Messages;

/**
 * Selects the events that a report shows for a violation that a node's host has noticed: where it
 * happened, and the arrival of the service's request whose handler was running.
 */
final class FaultEvidence {
  private FaultEvidence() {}

  static List<Integer> select(PeerFault fault, List<TraceEvent> events) {
    RunIndex run = new RunIndex(events);
    Optional<TraceEvent> request =
        run.event(fault.arrival())
            .filter(arrival ->
                run.request(arrival).filter(send -> Messages.isOfStore(send.msg())).isPresent());
    return Stream.concat(request.stream(), eventOfFault(fault, run).stream())
        .map(TraceEvent::id)
        .distinct()
        .toList();
  }

  /**
   * The event at which the fault happened. If that is the loss or duplication of a message that the
   * failing peer sent, returns the event that made the peer send it.
   */
  private static Optional<TraceEvent> eventOfFault(PeerFault fault, RunIndex run) {
    return run.event(fault.at())
        .flatMap(last ->
            last instanceof TraceEvent.Drop || last instanceof TraceEvent.Duplicate
                ? run.event(last.send())
                    .filter(sent -> sent.peer() == fault.peer())
                    .flatMap(sent -> run.event(sent.cause()))
                : Optional.of(last));
  }
}
