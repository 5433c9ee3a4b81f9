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

  static List<Integer> of(PeerFault fault, Header header, List<TraceEvent> events) {
    Optional<? extends TraceEvent> shown =
        fault.fault().rule().equals(Rules.VALUES_RELEASED.id())
            ? lastMin(fault.peer(), header, events)
            : latest(fault, new RunIndex(events));
    return shown.stream().map(TraceEvent::id).toList();
  }

  /**
   * A test searches the memory between events, so the latest event has no part in what it finds. A
   * peer must release values when its min() rises; a store's server has no such event.
   */
  private static Optional<TraceEvent.Result> lastMin(
      int peer, Header header, List<TraceEvent> events) {
    return RunIndex.all(events, TraceEvent.Result.class)
        .filter(min -> min.peer() == peer && min.op().equals("min"))
        .reduce((earlier, later) -> later)
        .filter(min -> header.nodes().get(peer).role().equals(Header.Node.PEER));
  }

  /**
   * The latest event, unless that is only what the network did to a message of the failing
   * {@linkplain paxoslab.host.Host turn}.
   */
  private static Optional<TraceEvent> latest(PeerFault fault, RunIndex run) {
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
