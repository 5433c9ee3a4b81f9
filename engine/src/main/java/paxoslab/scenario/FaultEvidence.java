package paxoslab.scenario;

import java.util.List;
import java.util.Optional;
import paxoslab.rules.Rules;
import paxoslab.sim.PeerFault;
import paxoslab.trace.Header;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;

/** Selects the event that a report shows for a violation that a node's host has noticed. */
final class FaultEvidence {
  private FaultEvidence() {}

  static List<Integer> select(PeerFault fault, Header header, List<TraceEvent> events) {
    Optional<? extends TraceEvent> shown =
        fault.fault().rule().equals(Rules.VALUES_RELEASED.id())
            ? lastMinResult(fault.peer(), header, events)
            : eventOfFault(fault, new RunIndex(events));
    return shown.stream().map(TraceEvent::id).toList();
  }

  /**
   * The peer's last result of {@code min()}, which obliged it to release old values. The run's
   * latest event would be unrelated to a leak. Empty for a store's server, which has no such event.
   */
  private static Optional<TraceEvent.Result> lastMinResult(
      int peer, Header header, List<TraceEvent> events) {
    return RunIndex.eventsOfType(events, TraceEvent.Result.class)
        .filter(min -> min.peer() == peer && min.op().equals("min"))
        .reduce((earlier, later) -> later)
        .filter(min -> header.nodes().get(peer).role().equals(Header.Node.PEER));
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
