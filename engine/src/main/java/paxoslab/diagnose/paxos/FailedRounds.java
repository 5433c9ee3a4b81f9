package paxoslab.diagnose.paxos;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;
import paxoslab.api.PrepareArgs;
import paxoslab.diagnose.Diagnosis;
import paxoslab.diagnose.paxos.BallotAttempt.Exchange;
import paxoslab.diagnose.paxos.BallotAttempt.Phase;
import paxoslab.rules.Cause;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.VirtualTime;
import paxoslab.wire.Location;
import paxoslab.wire.Messages;

/**
 * Detects bugs that make every Paxos round of a proposer fail, regardless of competing proposers.
 * The bug may be in the proposer or in an acceptor.
 *
 * <p>An object holds one proposer's rounds for an undecided instance. Each public instance method
 * is a detector for one bug, which {@link #detect} applies to every proposer. A single failed round
 * is normal, so a detector requires the same pattern in several rounds.
 */
public final class FailedRounds {
  /** Consecutive rounds that must fail in the same way to count as a bug. */
  static final int MIN_SIMILAR_ROUNDS = 3;

  private final InstanceLog log;

  /** The proposer's rounds since its last restart, oldest first. */
  private final List<BallotAttempt> allRounds;

  /**
   * The last {@link #MIN_SIMILAR_ROUNDS} finished rounds, followed by the round that is still in
   * progress.
   */
  private final List<BallotAttempt> recentRounds;

  private FailedRounds(InstanceLog log, List<BallotAttempt> allRounds) {
    this.log = log;
    this.allRounds = allRounds;
    this.recentRounds =
        allRounds.subList(allRounds.size() - 1 - MIN_SIMILAR_ROUNDS, allRounds.size());
  }

  /** Applies a detector to each proposer with enough rounds, and returns the first diagnosis. */
  public static Optional<Diagnosis> detect(
      InstanceLog log, Function<FailedRounds, Optional<Diagnosis>> detector) {
    return log.attempts.stream()
        .map(attempt -> attempt.proposer)
        .distinct()
        .filter(log::canMakeProgress)
        .map(log::attemptsOf)
        .filter(allRounds -> allRounds.size() > MIN_SIMILAR_ROUNDS)
        .flatMap(allRounds -> detector.apply(new FailedRounds(log, allRounds)).stream())
        .findFirst();
  }

  /** Detects rounds that are lost because another proposer uses the same ballots. */
  public Optional<Diagnosis> sharedBallot() {
    return new SharedBallot(log).detect(recentRounds);
  }

  /** Detects rounds that send prepare to too few peers to get a majority. */
  public Optional<Diagnosis> tooFewAsked() {
    BallotAttempt last = currentRound();
    Set<Integer> askedPeers = new TreeSet<>();
    recentRounds.forEach(
        round -> round.prepare.exchanges.forEach(exchange -> askedPeers.add(exchange.send().to())));
    // The proposer may ask itself without a message.
    askedPeers.remove(last.proposer);
    boolean askedMajority = askedPeers.size() + 1 >= log.majority();
    // A proposer that asks peers in sequence may stop at the first rejection.
    if (askedMajority || rejectionInEveryRound((_, _) -> true).isPresent()) {
      return Optional.empty();
    }
    String text =
        "%s, but sent prepare to %s in the last %d of them. A majority is %d of %d"
            .formatted(
                describeRoundCount(),
                askedPeers.isEmpty()
                    ? "no other peer"
                    : "no other peer than " + log.names(askedPeers),
                recentRounds.size(),
                log.majority(),
                log.peers);
    return Optional.of(last.diagnosis(Cause.TOO_FEW_ASKED, text, last.latestPhase().lastRequest()));
  }

  /**
   * Detects a proposer that abandons rounds which get a majority. It may ignore the majority, or
   * give up before the votes arrive.
   */
  public Optional<Diagnosis> majorityUnused() {
    // The votes for the last two rounds may still be in flight.
    List<BallotAttempt> settled = recentRounds.subList(0, recentRounds.size() - 2);
    if (settled.stream().allMatch(round -> log.hasMajority(round.latestPhase()))) {
      return diagnoseAbandonedMajority(settled.getLast());
    }
    // Otherwise, look for a proposer that never sends accept, although several of its rounds had
    // a majority of promises and no rejection.
    List<BallotAttempt> unopposed =
        allRounds.subList(0, allRounds.size() - 1).stream()
            .filter(round -> log.hasMajority(round.prepare) && round.rejections().isEmpty())
            .toList();
    boolean neverAccepts = allRounds.stream().allMatch(round -> round.accept.exchanges.isEmpty());
    return neverAccepts && unopposed.size() >= MIN_SIMILAR_ROUNDS
        ? diagnoseAbandonedMajority(unopposed.getFirst())
        : Optional.empty();
  }

  /**
   * Explains a round that had a majority in vain; empty if its proposer knows the decision anyway.
   */
  private Optional<Diagnosis> diagnoseAbandonedMajority(BallotAttempt round) {
    if (log.chosen.containsKey(round.proposer)) {
      return Optional.empty();
    }
    BallotAttempt next = allRounds.get(allRounds.indexOf(round) + 1);
    boolean sentAccept = !round.accept.exchanges.isEmpty();
    Send wrongAccept = sentAccept ? null : findAcceptWithOtherBallot(round, next).orElse(null);
    if (wrongAccept != null) {
      String reaction = "sent accept %d instead".formatted(Messages.ballot(wrongAccept.msg()));
      String text = describeAbandonedMajority(round, reaction, next);
      return Optional.of(round.diagnosis(Cause.ANOTHER_PREPARED, text, wrongAccept));
    }
    String reaction = sentAccept ? "did not report CHOSEN" : "sent no accept";
    String text = describeAbandonedMajority(round, reaction, next);
    boolean hadMajorityBeforeRetry =
        round.latestPhase().decidingVote(log.majority()).id() < next.firstRequest().id();
    return Optional.of(
        hadMajorityBeforeRetry
            ? round.diagnoseUnusedMajority(Cause.MAJORITY_UNUSED, text, log.majority())
            : round.diagnosis(Cause.MAJORITY_UNUSED, text, next.firstRequest()));
  }

  private String describeAbandonedMajority(
      BallotAttempt round, String reaction, BallotAttempt next) {
    Phase phase = round.latestPhase();
    long phaseStartMicros = phase.exchanges.getFirst().send().t();
    return "%s abandons rounds that get a majority. Its %s %d had one after %s (%s). It %s, and began ballot %d after %s"
        .formatted(
            log.name(round.proposer),
            phase,
            round.ballot,
            VirtualTime.format(phase.decidingVote(log.majority()).t() - phaseStartMicros),
            phase.describeReplies(log),
            reaction,
            next.ballot,
            VirtualTime.format(next.firstRequest().t() - phaseStartMicros));
  }

  /** Returns a clause such as {@code p0 has begun 7 rounds}. */
  private String describeRoundCount() {
    int proposer = allRounds.getFirst().proposer;
    return "%s has begun %d rounds%s"
        .formatted(log.name(proposer), allRounds.size(), log.sinceRestart(proposer));
  }

  /** Finds an accept with a different ballot that the proposer sent between these two rounds. */
  private Optional<Send> findAcceptWithOtherBallot(BallotAttempt promised, BallotAttempt next) {
    return log.attempts.stream()
        .filter(other -> other.proposer == promised.proposer && other.ballot != promised.ballot)
        .flatMap(other -> other.accept.exchanges.stream())
        .map(Exchange::send)
        .filter(send ->
            send.id() > promised.firstRequest().id() && send.id() < next.firstRequest().id())
        .findFirst();
  }

  /** Detects rejections that don't report the ballot to beat. */
  public Optional<Diagnosis> unclearRejections() {
    return rejectionInEveryRound(this::hidesPromisedBallot).map(this::describeUnclearRejection);
  }

  /**
   * True if the acceptor's promise exceeds even the current ballot, but no rejection in the round
   * reported a ballot above the round's own.
   */
  private boolean hidesPromisedBallot(BallotAttempt round, Exchange rejection) {
    return promisedBefore(rejection) > currentRound().ballot
        && round.rejections().stream().noneMatch(other -> other.reportedBallot() > round.ballot);
  }

  private Diagnosis describeUnclearRejection(Exchange rejection) {
    BallotAttempt round = lastFinishedRound();
    int acceptor = rejection.send().to();
    String text =
        "%s rejected %s's ballot %d with n = %d, although it had replied ok to ballot %d"
            .formatted(
                log.name(acceptor),
                log.name(round.proposer),
                round.ballot,
                rejection.reportedBallot(),
                promisedBefore(rejection));
    return blameRejection(Cause.REFUSAL_UNCLEAR, text, acceptor, rejection);
  }

  /** Detects a proposer that ignores the ballot reported in rejections. */
  public Optional<Diagnosis> ignoredRejections() {
    return rejectionInEveryRound(this::isIgnoredByNextRound).map(this::describeIgnoredRejection);
  }

  private boolean isIgnoredByNextRound(BallotAttempt round, Exchange rejection) {
    BallotAttempt next = recentRounds.get(recentRounds.indexOf(round) + 1);
    boolean arrivedInTime =
        rejection.replyArrival() != null
            && rejection.replyArrival().id() < next.firstRequest().id();
    return arrivedInTime && rejection.reportedBallot() >= next.ballot;
  }

  private Diagnosis describeIgnoredRejection(Exchange rejection) {
    BallotAttempt round = lastFinishedRound();
    String template =
        "%1$s repeatedly chose a ballot that was too low. %2$s rejected ballot %3$d with n ="
            + " %4$d, but %1$s's next ballot was %5$d (handout §4.1)";
    String text =
        template.formatted(
            log.name(round.proposer),
            log.name(rejection.send().to()),
            round.ballot,
            rejection.reportedBallot(),
            currentRound().ballot);
    return round.diagnosis(Cause.REFUSAL_UNHEEDED, text, currentRound().firstRequest());
  }

  /** Detects a peer that rejects its own requests although it has promised no higher ballot. */
  public Optional<Diagnosis> selfRejections() {
    return rejectionInEveryRound(this::isUnjustifiedSelfRejection).map(this::describeSelfRejection);
  }

  private boolean isUnjustifiedSelfRejection(BallotAttempt round, Exchange rejection) {
    if (rejection.send().to() != round.proposer) {
      return false;
    }
    // A prepare must exceed the promised ballot, while an accept may equal it.
    int lowestBlockingPromise =
        rejection.send().msg() instanceof PrepareArgs ? round.ballot : round.ballot + 1;
    return promisedBefore(rejection) < lowestBlockingPromise;
  }

  private Diagnosis describeSelfRejection(Exchange rejection) {
    BallotAttempt round = lastFinishedRound();
    Phase phase = rejection.send().msg() instanceof PrepareArgs ? round.prepare : round.accept;
    String template =
        "%s rejected its own request in %d rounds in a row, such as %s %d, although it had replied"
            + " ok to no higher ballot";
    String text =
        template.formatted(log.name(round.proposer), MIN_SIMILAR_ROUNDS, phase, round.ballot);
    return blameRejection(Cause.REFUSES_ITSELF, text, round.proposer, rejection);
  }

  private BallotAttempt currentRound() {
    return recentRounds.getLast();
  }

  private BallotAttempt lastFinishedRound() {
    return recentRounds.get(recentRounds.size() - 2);
  }

  /**
   * If every recent finished round has a matching rejection, returns that of the last finished
   * round. Prefers a rejection by another peer, which is more informative than the proposer's own.
   */
  private Optional<Exchange> rejectionInEveryRound(BiPredicate<BallotAttempt, Exchange> matches) {
    Optional<Exchange> found = Optional.empty();
    for (BallotAttempt round : recentRounds.subList(0, recentRounds.size() - 1)) {
      found =
          round.rejections().stream()
              .filter(rejection -> matches.test(round, rejection))
              .min(Comparator.comparing(rejection -> rejection.send().to() == round.proposer));
      if (found.isEmpty()) {
        return found;
      }
    }
    return found;
  }

  /** The highest ballot that an acceptor promised or accepted before this rejection, or -1. */
  private int promisedBefore(Exchange rejection) {
    return log.votesBefore(rejection).mapToInt(Exchange::ballot).max().orElse(-1);
  }

  /** Creates a diagnosis that points to the line which sent the rejection. */
  private static Diagnosis blameRejection(Cause cause, String text, int peer, Exchange rejection) {
    TraceEvent.Reply reply = rejection.reply();
    Location where = reply == null ? null : reply.at();
    return Diagnosis.of(
        cause,
        text,
        peer,
        where,
        Stream.concat(Stream.of(rejection.send()), Stream.ofNullable(reply)));
  }
}
