package paxoslab.visualizer.steps;

import java.util.List;
import paxoslab.visualizer.playback.ballots.Vote;

/**
 * One clause of the caption of a Paxos phase, as data. It holds at the end of its step, and the
 * step's page has a box for each of its votes and a place for each of its events.
 */
public record Claim(Kind kind, List<Vote> votes, List<Integer> events) {
  public enum Kind {
    /** Requests leave, and have had no effect yet. */
    SENT,
    /** All requests to other peers are dropped or, after another claim, some by chance. */
    MISSED,
    GRANTED,
    REJECTED,
    /** Acceptors get a request that they have handled before. */
    REPEATED,
    /** These are all the promises that have reached the proposer, and its own if that is known. */
    COUNTED,
    /** With these promises, the proposer begins phase 2. */
    PROPOSED,
    /** The proposer adopts the value of these acceptances. */
    ADOPTED,
    /** These acceptances are a majority. */
    MAJORITY,
    /** Like {@link #GRANTED}, for acceptances that remain too few. */
    MINORITY,
    /** Replies arrive after the step of their votes. */
    ARRIVED,
    /** The replies of these votes are dropped, all for the same reason. */
    DROPPED,
    /** The proposer stops waiting for these promises, which are still in flight. */
    ABANDONED,
    /** The proposer of these votes is down. */
    STRANDED,
    /** The peers' votes in higher ballots, if an acceptor that another claim names has one. */
    OVERTAKEN,
    LEARNED,
    /** Peers receive a higher done number. */
    INFORMED,
    /** The min() of peers rises. */
    FORGOT
  }
}
