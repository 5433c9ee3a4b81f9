package paxoslab.visualizer.playback.ballots;

import java.util.List;

/**
 * The promises or acceptances that a proposer has for one request at one moment.
 *
 * @param voters the lanes whose votes have reached it, and its own if it is known to have voted by
 *     a method call
 * @param mayLackOwn true if it may also have voted by a method call that nothing shows
 * @param quorum the number of votes that make a majority in its group
 */
public record Tally(List<Integer> voters, boolean mayLackOwn, int quorum) {

  public int count() {
    return voters.size();
  }

  /** The number of voters with which the proposer may have a majority. */
  public int needed() {
    return quorum - (mayLackOwn ? 1 : 0);
  }
}
