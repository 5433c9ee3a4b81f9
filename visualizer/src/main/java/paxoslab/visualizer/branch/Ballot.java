package paxoslab.visualizer.branch;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.api.PrepareArgs;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.wire.Messages;

/** The progress of one Paxos ballot at the end of a run, derived from its messages. */
public record Ballot(Timeline run, int proposer, PrepareArgs prepare) {
  /** The last ballot that a peer has started. */
  public static Optional<Ballot> last(Timeline run, int peer) {
    int end = run.size() - 1;
    return run.last(end, peer, e -> e instanceof Send sent && sent.msg() instanceof PrepareArgs)
        .map(sent -> new Ballot(run, peer, (PrepareArgs) ((Send) sent).msg()));
  }

  /** True for the send of one of this ballot's requests or replies. */
  public boolean has(int sent) {
    return run.matter().ballot(sent) == prepare.n() && run.matter().instance(sent) == prepare.seq();
  }

  /** The ballot's replies in a phase: the positive ones if {@code yes}, else the rejections. */
  public Stream<Arrow> votes(Phase phase, boolean yes) {
    return run.arrows().stream()
        .filter(one -> one.kind() == Arrow.Kind.REPLY && one.phase() == phase && has(one.start()))
        .filter(one -> Messages.isYes(run.carries(one.start())) == yes);
  }

  public boolean isChosen() {
    return 2 * votes(Phase.ACCEPT, true).map(Arrow::from).distinct().count()
        > run.peerLanes().size();
  }

  /** True if no majority can accept it any more, because of promises for higher ballots. */
  public boolean isOutbid() {
    List<Integer> yes = votes(Phase.ACCEPT, true).map(Arrow::from).toList();
    long gone = run.peerLanes().stream().filter(p -> !yes.contains(p) && isAbove(p)).count();
    return 2 * gone >= run.peerLanes().size();
  }

  private boolean isAbove(int peer) {
    return Acceptors.of(run).at(run.size() - 1, prepare.seq(), peer).np() > prepare.n();
  }

  /** Such as {@code p1's ballot 4: "x"}. */
  public String description() {
    String instance = prepare.seq() == 0 ? "" : " of instance " + prepare.seq();
    IntStream own = IntStream.range(0, run.size()).filter(this::has);
    Optional<Proposal> asks = own.boxed().flatMap(i -> Proposal.at(i, run).stream()).findFirst();
    String value = asks.map(one -> (one.adopts() ? " adopts " : ": ") + one.value()).orElse("");
    return run.laneName(proposer) + "'s ballot " + prepare.n() + instance + value;
  }
}
