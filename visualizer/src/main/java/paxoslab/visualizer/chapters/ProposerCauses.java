package paxoslab.visualizer.chapters;

import java.util.Optional;
import java.util.stream.Stream;
import paxoslab.api.AcceptArgs;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.Proposers;
import paxoslab.visualizer.playback.ballots.Vote;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.ValueLabel;

/** Words why a Paxos proposer doesn't get its way in a chapter. */
record ProposerCauses(Timeline run, Chapter chapter) {
  /** Says why a real acceptor rejects the last of the test's requests that it rejects. */
  Optional<String> refusal() {
    return ProgressClauses.votesForScript(chapter, run).reversed().stream()
        .filter(vote -> !vote.granted() && promiseAfter(vote.index(), vote) > vote.ballot())
        .findFirst()
        .map(this::describeRefusal);
  }

  private String describeRefusal(Vote vote) {
    int promised = promiseAfter(vote.index(), vote);
    int atEnd = promiseAfter(chapter.span().last(), vote);
    return "%s rejects ballot %d%s, because it has promised ballot %d%s"
        .formatted(
            run.laneName(vote.acceptor()),
            vote.ballot(),
            suffix(vote.instance()),
            promised,
            atEnd > promised ? "; later it promises " + atEnd : "");
  }

  private int promiseAfter(int event, Vote vote) {
    return Acceptors.of(run).at(event, vote.instance(), vote.acceptor()).np();
  }

  /** Says that a proposer adopts a reported value in the instance that the chapter ends on. */
  Optional<String> adoption() {
    if (!run.isPaxosAlone()) {
      return Optional.empty();
    }
    int instance =
        chapter.changes().reversed().stream()
            .flatMap(change ->
                switch (change) {
                  case StateChange.Chosen chosen -> Stream.of(chosen.position());
                  case StateChange.CaughtUp caughtUp -> Stream.of(caughtUp.positions().getLast());
                  default -> Stream.empty();
                })
            .findFirst()
            .orElse(-1);
    Proposers proposers = Proposers.of(run);
    for (int send = chapter.span().last(); send >= chapter.span().first(); send--) {
      if (run.event(send) instanceof TraceEvent.Send
          && run.carries(send) instanceof AcceptArgs accept
          && accept.seq() == instance
          && proposers.adopts(send)) {
        return Optional.of(
            "%s wants %s%s, but must adopt %s, which %s had accepted"
                .formatted(
                    run.laneName(run.lane(send)),
                    ValueLabel.of(proposers.ownValues(send).getFirst(), run),
                    suffix(instance),
                    ValueLabel.of(accept.v(), run),
                    NodeNames.of(proposers.reporters(send), run)));
      }
    }
    return Optional.empty();
  }

  private String suffix(int instance) {
    return Protocol.of(run).logTerms().orElseThrow().positionSuffix(instance);
  }
}
