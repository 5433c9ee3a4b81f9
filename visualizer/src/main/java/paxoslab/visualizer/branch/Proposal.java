package paxoslab.visualizer.branch;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import paxoslab.api.AcceptArgs;
import paxoslab.api.PrepareReply;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.Proposers;
import paxoslab.visualizer.playback.ballots.Vote;
import paxoslab.visualizer.playback.ballots.Votes;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.ValueLabel;

/**
 * A Paxos proposer's accept request, and the origin of its value.
 *
 * @param index the send index of the request
 * @param reports the promises for this ballot that report an accepted value, and that the proposer
 *     has received before it sends the request
 */
record Proposal(Timeline run, int index, AcceptArgs accept, List<Arrow> reports) {
  /** The proposal sent at an event; empty if the event sends no accept request. */
  static Optional<Proposal> at(int index, Timeline run) {
    if (!(run.carries(index) instanceof AcceptArgs accept)) {
      return Optional.empty();
    }
    return Optional.of(new Proposal(run, index, accept, Proposers.of(run).reports(index)));
  }

  /** The first proposal, from an event on, whose proposer gives up its own value. */
  static Optional<Proposal> firstAdoption(Timeline run, int from) {
    return IntStream.range(from, run.size())
        .boxed()
        .flatMap(index -> at(index, run).stream())
        .filter(Proposal::adopts)
        .findFirst();
  }

  /**
   * Captions, by event index, for peers that ignore the highest reported value or accept below
   * their promise.
   */
  static SortedMap<Integer, String> violationCaptions(Timeline run) {
    SortedMap<Integer, String> captions = new TreeMap<>();
    for (Arrow message : run.arrows()) {
      int i = message.start();
      String peerName = run.laneName(message.from());
      Vote vote = Votes.of(run).at(i);
      if (vote != null && vote.isAcceptance() && !vote.isCopy()) {
        int promised =
            Acceptors.of(run).at(Votes.of(run).castAt(vote), vote.instance(), vote.acceptor()).np();
        if (promised > vote.ballot()) {
          captions.put(
              i, "%s promised %d, but accepts %d".formatted(peerName, promised, vote.ballot()));
        }
      }
      at(i, run)
          .flatMap(Proposal::describeIgnoredValue)
          .ifPresent(caption -> captions.put(i, caption));
    }
    return captions;
  }

  /** A caption if the proposed value isn't the highest-ballot value that a promise reported. */
  Optional<String> describeIgnoredValue() {
    return Proposers.of(run)
        .ignoredReport(index)
        .map(highest -> ValueLabel.of(highest.va(), run) + " at " + highest.na())
        .map(reported ->
            run.laneName(proposer()) + " hears of " + reported + ", but proposes " + value());
  }

  int proposer() {
    return run.lane(index);
  }

  String value() {
    return ValueLabel.of(accept.v(), run);
  }

  /** The name of the last peer whose promise has reported the value. */
  private Optional<String> reporter() {
    return reports.stream()
        .filter(arrow ->
            run.carries(arrow.start()) instanceof PrepareReply reply
                && accept.v().equals(reply.va()))
        .reduce((_, later) -> later)
        .map(promise -> run.laneName(promise.from()));
  }

  /** True if the proposer gives up its own value for one that a promise has reported. */
  boolean adopts() {
    return Proposers.of(run).adopts(index);
  }

  /** Says which value the proposer sends, and why. */
  String describe() {
    String peerName = run.laneName(proposer());
    Object ownValue = Proposers.of(run).ownValues(index).stream().findFirst().orElse(null);
    String ownLabel = ValueLabel.of(ownValue, run);
    String action =
        adopts() ? peerName + " gives up its own " + ownLabel : peerName + " proposes " + value();
    return reporter()
        .map(peer -> "%s's promise has reported %s, so %s".formatted(peer, value(), action))
        .orElse(
            reports.isEmpty() && run.hasBallots()
                ? "No promise has reported a value, so " + action
                : action);
  }
}
