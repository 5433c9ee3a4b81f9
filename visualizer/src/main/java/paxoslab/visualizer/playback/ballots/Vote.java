package paxoslab.visualizer.playback.ballots;

import java.util.Comparator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptArgs;
import paxoslab.visualizer.playback.Phase;

/**
 * A prepare or accept request as its acceptor handled it: a promise, an acceptance or a rejection.
 *
 * @param index the event that reveals it: its reply, or the one that implies an inferred vote
 * @param arrival the event at which its request arrives; -1 if no message has carried that
 * @param place the event at which it takes effect. That is the arrival, unless the replies prove
 *     that the acceptor handled a later request first
 * @param value the value of an accept request; null for a prepare
 */
public record Vote(
    int index,
    int arrival,
    int place,
    int acceptor,
    int proposer,
    int instance,
    int ballot,
    Phase phase,
    boolean granted,
    @Nullable Object value,
    Kind kind) {

  /** The order in which an acceptor has cast its votes. */
  public static final Comparator<Vote> BY_PLACE =
      Comparator.comparingInt(Vote::place)
          .thenComparing(vote -> !vote.granted() || vote.isCopy())
          .thenComparingInt(Vote::ballot)
          .thenComparing(Vote::phase);

  public enum Kind {
    REPLIED,
    /** The reply to a request that the acceptor has handled before, so nothing changes. */
    COPY,
    /** A vote without a reply: a proposer's own by a method call, or one cut short by a crash. */
    INFERRED,
    /** The same, if nothing shows whether it happened. */
    UNKNOWN
  }

  public boolean inferred() {
    return kind == Kind.INFERRED;
  }

  public boolean isUnknown() {
    return kind == Kind.UNKNOWN;
  }

  public boolean isCopy() {
    return kind == Kind.COPY;
  }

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

  /** True if a promise of that ballot is a reason to reject this request. */
  public boolean isPreemptedBy(int promised) {
    return promised > ballot || (promised == ballot && phase == Phase.PREPARE);
  }

  Vote with(int newIndex, int newPlace, Kind newKind) {
    return new Vote(
        newIndex, arrival, newPlace, acceptor, proposer, instance, ballot, phase, granted, value,
        newKind);
  }
}
