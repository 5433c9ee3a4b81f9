package paxoslab.visualizer.branch;

import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import paxoslab.api.PrepareArgs;
import paxoslab.check.ballots.BallotBook;
import paxoslab.check.ballots.Round;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.Acceptors;

/** The progress of one Paxos ballot at the end of a run, as the engine counts its votes. */
public record BallotProgress(Timeline run, Round round) {
  /** The last ballot that a peer has started. */
  public static Optional<BallotProgress> last(Timeline run, int peer) {
    BallotBook book = new BallotBook(run.trace().header());
    Round last = null;
    for (TraceEvent event : run.trace().events()) {
      book.see(event);
      if (event instanceof Send sent && sent.from() == peer && sent.msg() instanceof PrepareArgs) {
        last = book.round();
      }
    }
    return Optional.ofNullable(last).map(round -> new BallotProgress(run, round));
  }

  public int proposer() {
    return round.proposer;
  }

  /** True for the send of one of this ballot's requests or replies. */
  public boolean includesSend(int sendIndex) {
    return run.matter().ballot(sendIndex) == round.ballot
        && run.matter().instance(sendIndex) == round.instance.seq;
  }

  /**
   * The peers that have promised or accepted this ballot. A promise counts only once the proposer
   * has received it, but an acceptance counts as soon as it is sent.
   */
  public Set<Integer> voters(Phase phase) {
    return phase == Phase.PREPARE
        ? round.promisers()
        : round.instance.ballot(round.ballot).votes(round.value()).keySet();
  }

  /**
   * True if a peer has rejected this ballot. As in {@link #voters}, a reply to a prepare counts
   * only once it has arrived.
   */
  public boolean isRejectedBy(int peer, Phase phase) {
    return run.arrows().stream()
        .filter(reply -> reply.rejected() && reply.from() == peer && reply.phase() == phase)
        .anyMatch(
            rejection ->
                includesSend(rejection.start()) && (rejection.isHeard() || phase == Phase.ACCEPT));
  }

  public boolean isChosen() {
    return 2 * voters(Phase.ACCEPT).size() > run.peerLanes().size();
  }

  /** True if no majority can accept it any more, because of promises for higher ballots. */
  public boolean isOutbid() {
    Set<Integer> acceptors = voters(Phase.ACCEPT);
    long lostVotes =
        run.peerLanes().stream()
            .filter(peer -> !acceptors.contains(peer) && hasPromisedHigher(peer))
            .count();
    return 2 * lostVotes >= run.peerLanes().size();
  }

  private boolean hasPromisedHigher(int peer) {
    return Acceptors.of(run).at(run.size() - 1, round.instance.seq, peer).np() > round.ballot;
  }

  /** Describes the ballot and its value, as in {@code p1's ballot 4: "x"}. */
  public String description() {
    String instance = round.instance.seq == 0 ? "" : " of instance " + round.instance.seq;
    IntStream ownEvents = IntStream.range(0, run.size()).filter(this::includesSend);
    Optional<Proposal> firstProposal =
        ownEvents.boxed().flatMap(i -> Proposal.at(i, run).stream()).findFirst();
    String value =
        firstProposal
            .map(proposal -> (proposal.adopts() ? " adopts " : ": ") + proposal.value())
            .orElse("");
    return run.laneName(proposer()) + "'s ballot " + round.ballot + instance + value;
  }
}
