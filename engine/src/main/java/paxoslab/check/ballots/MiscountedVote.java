package paxoslab.check.ballots;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A vote that a proposer may have counted for the wrong request: an ok to a prepare instead of an
 * accept, or to an earlier ballot.
 *
 * @param round the round that it belongs to
 * @param toAccept true for an ok to that round's accept, false for one to its prepare
 * @param got the id of the DeliverReply that brought it
 */
public record MiscountedVote(Round round, boolean toAccept, int acceptor, int got) {
  /**
   * The latest stray vote, if enough acceptors have sent one to complete the proposer's majority.
   *
   * @param counting the round whose votes count, for its accept or for its prepare
   * @param rightful the acceptors whose votes do count
   * @param since the event after which a stray vote may have been counted
   * @param shows the event by which the proposer shows that it has counted a majority
   */
  public static @Nullable MiscountedVote explains(
      Round counting, boolean accepts, Set<Integer> rightful, int since, int shows, int majority) {
    Map<Integer, MiscountedVote> strays = new HashMap<>();
    for (Round round : counting.instance.rounds(counting.proposer)) {
      for (boolean toAccept : new boolean[] {false, true}) {
        if (round == counting && toAccept == accepts) {
          continue;
        }
        ReceivedVotes heard = toAccept ? round.accepted : round.promised;
        heard.forEach(
            (acceptor, got) -> {
              if (since < got && got < shows && !rightful.contains(acceptor)) {
                strays.merge(
                    acceptor,
                    new MiscountedVote(round, toAccept, acceptor, got),
                    (one, other) -> one.got > other.got ? one : other);
              }
            });
      }
    }
    return rightful.size() + strays.size() < majority
        ? null
        : strays.values().stream().max(Comparator.comparingInt(MiscountedVote::got)).orElse(null);
  }

  /** A sentence to append to the violation's text. */
  public String text(BallotBook book, Round counting, boolean accepts) {
    return "%s's ok at event %d was the reply to %s, not to %s"
        .formatted(book.name(acceptor), got, request(round, toAccept), request(counting, accepts));
  }

  private static String request(Round round, boolean accept) {
    return (accept ? "accept " : "prepare ") + round.ballot;
  }
}
