package paxoslab.visualizer.cluster;

import java.util.Set;
import java.util.TreeSet;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.Proposers;
import paxoslab.visualizer.playback.ballots.Votes;

/**
 * A Paxos proposer's attempt to get a value chosen with one ballot.
 *
 * @param start the index of the event that sends its first request
 */
record Campaign(int instance, int proposer, int ballot, int start) {
  /**
   * The votes that a proposer has for the phase that it is in.
   *
   * @param ownVoteIsUnknown true if it may also have voted by a method call, which left no trace
   */
  record Tally(Phase phase, Set<Integer> voters, boolean ownVoteIsUnknown) {}

  Tally tally(int index, Timeline run) {
    Proposers proposers = Proposers.of(run);
    Votes votes = Votes.of(run);
    int accept = proposers.firstAccept(start);
    int request = accept >= 0 && accept <= index ? accept : start;
    Phase phase = request == accept ? Phase.ACCEPT : Phase.PREPARE;
    Set<Integer> voters = new TreeSet<>();
    proposers.received(request, index).stream().map(Arrow::from).forEach(voters::add);
    boolean hasCalledItself =
        votes.forRequest(request).stream()
            .anyMatch(vote -> vote.arrival() < 0 && vote.granted() && vote.index() <= index);
    if (hasCalledItself) {
      voters.add(proposer);
    }
    boolean mayCallItself = proposers.needed(request) < votes.quorum();
    return new Tally(phase, voters, mayCallItself && !voters.contains(proposer));
  }
}
