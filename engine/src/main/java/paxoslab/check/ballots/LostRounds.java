package paxoslab.check.ballots;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import paxoslab.trace.TraceEvent;

/**
 * Detects a livelocked proposer: acceptors that know the instance have rejected too many of its
 * rounds.
 *
 * <p>Proposers with randomized, growing backoff soon leave one of them time for a whole round.
 * Without backoff they keep competing, and fill a run with messages.
 */
public final class LostRounds {
  /**
   * Rejected rounds of one proposer, in an unchanged network, that count as a livelock. Correct
   * peers of fifteen styles reach at most 22, and 36 with pauses of only 5 ms.
   */
  public static final int ENDLESS = 100;

  /** The weight of a rejection without a visible reason, which no correct acceptor sends. */
  private static final int GROUNDLESS = 10;

  private static final class Loser {
    private int ballot = -1;
    private int weight;
    private int rounds;
  }

  /** The rejected rounds, by instance and proposer. */
  private final Map<List<Integer>, Loser> losers = new HashMap<>();

  /**
   * Whether this event brings a proposer's rejected rounds to the limit.
   *
   * @param book has seen the event, and the rules have checked it
   * @param able the peers that reach a majority now; others can't win
   */
  public boolean areEndless(TraceEvent event, BallotBook book, IntPredicate able) {
    if (event instanceof TraceEvent.Partition || event instanceof TraceEvent.Heal) {
      losers.clear();
    }
    Handling answer = event instanceof TraceEvent.DeliverReply ? book.handling() : null;
    if (answer == null || !answer.isRefusal() || answer.forgotten() || isDuplicate(answer)) {
      return false;
    }
    int proposer = answer.send.from();
    Loser loser = losers.computeIfAbsent(List.of(answer.seq(), proposer), key -> new Loser());
    if (!able.test(proposer)) {
      return false;
    }
    // Several acceptors may reject a round. It counts once, with the highest weight.
    int known = answer.ballot() == loser.ballot ? loser.weight : 0;
    loser.ballot = answer.ballot();
    loser.weight = Math.max(known, answer.groundless ? GROUNDLESS : 1);
    loser.rounds += loser.weight - known;
    return loser.rounds >= ENDLESS;
  }

  /**
   * True if a prepare may have been rejected only because the acceptor had already promised it, so
   * no rival has won. A proposer can ask its own acceptor by a method call, which no event shows.
   */
  private static boolean isDuplicate(Handling rejection) {
    Promised before = rejection.promised;
    if (!rejection.isPrepare() || rejection.groundless || before.ballot() > rejection.ballot()) {
      return false;
    }
    int proposer = rejection.send.from();
    return rejection.peer() == proposer
        || (before.ballot() == rejection.ballot() && before.sender() == proposer);
  }
}
