package paxoslab.visualizer.branch;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.Proposers;
import paxoslab.visualizer.playback.ballots.Vote;
import paxoslab.visualizer.playback.ballots.Votes;
import paxoslab.visualizer.playback.state.Acceptors;

/**
 * The progress of one Paxos ballot at the end of a run.
 *
 * @param send the event at which its first prepare leaves
 */
public record BallotProgress(Timeline run, int send) {
  /** The last ballot that a peer has started. */
  public static Optional<BallotProgress> last(Timeline run, int peer) {
    return Proposers.of(run).lastPrepare(peer).map(send -> new BallotProgress(run, send));
  }

  public int proposer() {
    return run.lane(send);
  }

  private int ballot() {
    return run.matter().ballot(send);
  }

  private int instance() {
    return run.matter().instance(send);
  }

  /** True for the send of one of this ballot's requests or replies. */
  public boolean includesSend(int sendIndex) {
    return run.matter().ballot(sendIndex) == ballot()
        && run.matter().instance(sendIndex) == instance();
  }

  /** The peers that have promised or accepted this ballot. */
  public Set<Integer> voters(Phase phase) {
    return acceptors(phase, /* granted= */ true);
  }

  public boolean isRejectedBy(int peer, Phase phase) {
    return acceptors(phase, /* granted= */ false).contains(peer);
  }

  /** A reply to a prepare counts only once it has arrived, but one to an accept as it leaves. */
  private Set<Integer> acceptors(Phase phase, boolean granted) {
    return Votes.of(run).inPhase(instance(), ballot(), phase).stream()
        .filter(vote -> vote.granted() == granted && vote.proposer() == proposer())
        .filter(vote ->
            phase == Phase.ACCEPT
                || vote.inferred()
                || run.arrows().leaving(vote.index()).anyMatch(Arrow::isHeard))
        .map(Vote::acceptor)
        .collect(Collectors.toSet());
  }

  public boolean isChosen() {
    return voters(Phase.ACCEPT).size() >= Votes.of(run).quorum();
  }

  /** True if no majority can accept it any more, because of promises for higher ballots. */
  public boolean isOutbid() {
    Set<Integer> acceptors = voters(Phase.ACCEPT);
    return run.peerLanes().stream()
            .filter(peer ->
                acceptors.contains(peer)
                    || Acceptors.of(run).at(run.size() - 1, instance(), peer).np() <= ballot())
            .count()
        < Votes.of(run).quorum();
  }

  /** Describes the ballot and its value, as in {@code p1's ballot 4: "x"}. */
  public String description() {
    String instance = instance() == 0 ? "" : " of instance " + instance();
    String value =
        Proposal.at(Proposers.of(run).firstAccept(send), run)
            .map(proposal -> (proposal.adopts() ? " adopts " : ": ") + proposal.value())
            .orElse("");
    return run.laneName(proposer()) + "'s ballot " + ballot() + instance + value;
  }
}
