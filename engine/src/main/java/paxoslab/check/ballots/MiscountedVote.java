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
 * @param deliveryId the id of the DeliverReply that brought it
 */
public record MiscountedVote(Round round, boolean toAccept, int acceptor, int deliveryId) {
  /**
   * Looks for stray votes, which answer another request of the same proposer. Returns the latest
   * one if they would complete the proposer's majority, and otherwise null.
   *
   * @param countedRound the round in which the proposer acted without a majority
   * @param countsAccepts true if it was counting acceptances, false for promises
   * @param validVoters the acceptors whose votes do count
   * @param afterEvent the event after which a stray vote may have been counted
   * @param beforeEvent the event at which the proposer acted as if it had a majority
   */
  public static @Nullable MiscountedVote find(
      Round countedRound,
      boolean countsAccepts,
      Set<Integer> validVoters,
      int afterEvent,
      int beforeEvent,
      int majority) {
    Map<Integer, MiscountedVote> strayVotes = new HashMap<>();
    for (Round round : countedRound.instance.rounds(countedRound.proposer)) {
      for (boolean toAccept : new boolean[] {false, true}) {
        if (round == countedRound && toAccept == countsAccepts) {
          continue;
        }
        ReceivedVotes received = toAccept ? round.accepted : round.promised;
        received.forEach((acceptor, arrivalId) -> {
          if (afterEvent < arrivalId
              && arrivalId < beforeEvent
              && !validVoters.contains(acceptor)) {
            strayVotes.merge(
                acceptor,
                new MiscountedVote(round, toAccept, acceptor, arrivalId),
                (first, second) -> first.deliveryId > second.deliveryId ? first : second);
          }
        });
      }
    }
    return validVoters.size() + strayVotes.size() < majority
        ? null
        : strayVotes.values().stream()
            .max(Comparator.comparingInt(MiscountedVote::deliveryId))
            .orElse(null);
  }

  /** A sentence to append to the violation's text. */
  public String text(BallotBook book, Round countedRound, boolean countsAccepts) {
    return "%s's ok at event %d was the reply to %s, not to %s"
        .formatted(
            book.name(acceptor),
            deliveryId,
            describeRequest(round, toAccept),
            describeRequest(countedRound, countsAccepts));
  }

  private static String describeRequest(Round round, boolean accept) {
    return (accept ? "accept " : "prepare ") + round.ballot;
  }
}
