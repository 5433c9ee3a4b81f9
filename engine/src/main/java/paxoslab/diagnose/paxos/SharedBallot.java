package paxoslab.diagnose.paxos;

import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import paxoslab.diagnose.Diagnosis;
import paxoslab.diagnose.paxos.BallotAttempt.Exchange;
import paxoslab.rules.Cause;

/**
 * Detects rounds that are lost because another proposer uses the same ballots. An acceptor promises
 * a ballot once, so it rejects the second proposer.
 */
record SharedBallot(InstanceLog log) {
  /**
   * Returns a diagnosis if each round would have had a majority of promises with a unique ballot.
   * Ignores the last round, which is still in progress.
   */
  Optional<Diagnosis> detect(List<BallotAttempt> rounds) {
    List<BallotAttempt> finished = rounds.subList(0, rounds.size() - 1);
    if (!finished.stream().allMatch(this::wouldHaveWon)) {
      return Optional.empty();
    }
    BallotAttempt lost = finished.getLast();
    Exchange rejection =
        lost.rejections().stream()
            .filter(candidate -> rivalVote(candidate).isPresent())
            .findFirst()
            .orElseThrow();
    Exchange vote = rivalVote(rejection).orElseThrow();
    String text =
        "%s both use ballot %d, and an acceptor that has promised it to one of them rejects the"
            + " other";
    return Optional.of(
        Diagnosis.of(
            Cause.SHARED_BALLOT,
            text.formatted(
                log.names(new TreeSet<>(List.of(vote.send().from(), lost.proposer))), lost.ballot),
            lost.proposer,
            rejection.send().at(),
            Stream.of(vote.send(), vote.reply(), rejection.send(), rejection.reply())));
  }

  private boolean wouldHaveWon(BallotAttempt round) {
    TreeSet<Integer> promised = new TreeSet<>(round.prepare.voters());
    boolean hadMajority = promised.size() >= log.majority();
    round.rejections().stream()
        .filter(rejection -> rivalVote(rejection).isPresent())
        .forEach(rejection -> promised.add(rejection.send().to()));
    return !hadMajority && promised.size() >= log.majority();
  }

  /** Finds the acceptor's earlier vote for the same ballot from another proposer. */
  private Optional<Exchange> rivalVote(Exchange rejection) {
    int ballot = rejection.ballot();
    // Only earlier promises bind the acceptor, and a higher one would also justify the rejection.
    return log.votesBefore(rejection).anyMatch(vote -> vote.ballot() > ballot)
        ? Optional.empty()
        : log.votesBefore(rejection)
            .filter(
                vote -> vote.ballot() == ballot && vote.send().from() != rejection.send().from())
            .findFirst();
  }
}
