package paxoslab.check.ballots;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import paxoslab.trace.TraceEvent;

/**
 * Detects a livelock, in which acceptors have rejected too many rounds of one proposer in one
 * instance. Rejections in a forgotten instance don't count.
 *
 * <p>Proposers with randomized, growing backoff soon leave one of them time for a whole round.
 * Without backoff they keep competing, and fill a run with messages.
 */
public final class LivelockDetector {
  /**
   * The number of one proposer's rejected rounds, since the last partition or heal, that counts as
   * a livelock. Fifteen different correct solutions reached at most 22, or 36 with a backoff of
   * only 5 ms.
   */
  public static final int MAX_REJECTED_ROUNDS = 100;

  /** The weight of a rejection without a visible reason, which no correct acceptor sends. */
  private static final int GROUNDLESS_WEIGHT = 10;

  private static final class Tally {
    private int lastBallot = -1;
    private int lastWeight;
    private int weightedRounds;
  }

  /** The rejected rounds, by instance and proposer. */
  private final Map<List<Integer>, Tally> tallies = new HashMap<>();

  /**
   * Whether this event brings a proposer's rejected rounds to the limit.
   *
   * @param book must have seen the event, and the invariants must have checked it
   * @param reachesMajority selects the peers that can reach a majority now; others can't win a
   *     round
   */
  public boolean reachesLimit(TraceEvent event, BallotBook book, IntPredicate reachesMajority) {
    if (event instanceof TraceEvent.Partition || event instanceof TraceEvent.Heal) {
      tallies.clear();
    }
    Handling handling = event instanceof TraceEvent.DeliverReply ? book.handling() : null;
    if (handling == null
        || !handling.isRefusal()
        || handling.forgotten()
        || isDuplicate(handling)) {
      return false;
    }
    int proposer = handling.send.from();
    Tally tally = tallies.computeIfAbsent(List.of(handling.seq(), proposer), _ -> new Tally());
    if (!reachesMajority.test(proposer)) {
      return false;
    }
    // Several acceptors may reject a round. It counts once, with the highest weight.
    int alreadyCounted = handling.ballot() == tally.lastBallot ? tally.lastWeight : 0;
    tally.lastBallot = handling.ballot();
    tally.lastWeight = Math.max(alreadyCounted, handling.groundless ? GROUNDLESS_WEIGHT : 1);
    tally.weightedRounds += tally.lastWeight - alreadyCounted;
    return tally.weightedRounds >= MAX_REJECTED_ROUNDS;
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
