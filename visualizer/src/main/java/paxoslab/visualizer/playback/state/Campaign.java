package paxoslab.visualizer.playback.state;

import java.util.Objects;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.Proposers;
import paxoslab.visualizer.playback.ballots.Tally;

/**
 * A Paxos proposer's attempt to get a value chosen with one ballot.
 *
 * @param start the index of the event that sends its first request
 */
public record Campaign(int instance, int proposer, int ballot, int start) {
  /** The phase that it is in after an event. */
  public Phase phase(int index, Timeline run) {
    return Objects.requireNonNull(run.phase(request(index, run)));
  }

  /** The votes that its proposer has for that phase. */
  public Tally tally(int index, Timeline run) {
    return Proposers.of(run).tally(request(index, run), index);
  }

  private int request(int index, Timeline run) {
    int accept = Proposers.of(run).firstAccept(start);
    return accept >= 0 && accept <= index ? accept : start;
  }
}
