package paxoslab.visualizer.playback.ballots;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptArgs;
import paxoslab.visualizer.playback.Phase;

/**
 * A prepare or accept request as its acceptor handled it: a promise, an acceptance or a rejection.
 *
 * @param index the event at which the reply leaves, or which implies an inferred vote
 * @param value the value of an accept request; null for a prepare
 * @param inferred true for a proposer's own vote that no message has carried
 */
public record Vote(
    int index,
    int acceptor,
    int proposer,
    int instance,
    int ballot,
    Phase phase,
    boolean granted,
    @Nullable Object value,
    boolean inferred) {
  public boolean isAcceptance() {
    return granted && phase == Phase.ACCEPT;
  }

  /** True if the acceptor has accepted this request, from whichever proposer. */
  public boolean accepts(AcceptArgs request) {
    return isAcceptance()
        && instance == request.seq()
        && ballot == request.n()
        && Objects.equals(value, request.v());
  }
}
