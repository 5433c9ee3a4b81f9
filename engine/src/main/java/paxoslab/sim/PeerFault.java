package paxoslab.sim;

import java.util.List;
import paxoslab.host.Effect;
import paxoslab.rules.HostRules;
import paxoslab.trace.TraceEvent;

/**
 * An error in a peer's code that ends the run, such as an exception or an endless loop.
 *
 * @param peer the peer's index
 * @param at the id of the event at or after which it happened, or -1
 * @param arrival the event that delivered the request whose handler failed, or NONE
 */
public record PeerFault(int peer, Effect.Fault fault, int at, int arrival) {
  /**
   * Creates the error for a {@linkplain paxoslab.host.Host turn}. An exception is attributed to the
   * event that began the turn, because everything that the peer sent or wrote since then succeeded.
   * Any other error is attributed to the latest event.
   */
  static PeerFault inTurn(
      int peer, Effect.Fault fault, int turnCause, int latestEvent, int arrival) {
    boolean thrown = fault.rule().equals(HostRules.EXCEPTION_ESCAPED);
    return new PeerFault(
        peer, fault, thrown && turnCause != TraceEvent.NONE ? turnCause : latestEvent, arrival);
  }

  /** The error for a peer that keeps running while no virtual time passes. */
  static PeerFault timeStandsStill(int peer, int at) {
    String text =
        "virtual time doesn't advance: the peer keeps waiting for something that takes no time;"
            + " sleep for more than 0 ms between tries";
    return new PeerFault(
        peer, new Effect.Fault(HostRules.BUSY_LOOP, text, null, List.of()), at, TraceEvent.NONE);
  }
}
