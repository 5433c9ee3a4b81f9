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
import paxoslab.wire.Messages;

/**
 * Detects bugs that make every round of a proposer fail, regardless of competing proposers. The bug
 * may be in the proposer or in an acceptor.
 */
public final class FailedRounds {
  /** Consecutive rounds that must fail in the same way to count as a bug. */
  static final int ALIKE = 3;

  private final InstanceLog log;

  private final List<BallotAttempt> all;

  /** The latest rounds of one proposer; the last is still in progress. */
  private final List<BallotAttempt> rounds;

  private FailedRounds(InstanceLog log, List<BallotAttempt> all) {
    this.log = log;
    this.all = all;
    this.rounds = all.subList(all.size() - 1 - ALIKE, all.size());
  }

  /** Applies a detector to each proposer with enough rounds, and returns the first diagnosis. */
  public static Optional<Diagnosis> in(
      InstanceLog log, Function<FailedRounds, Optional<Diagnosis>> detector) {
    return log.attempts.stream()
        .map(attempt -> attempt.proposer)
        .distinct()
        .filter(log::isAble)
        .map(log::attemptsOf)
        .filter(all -> all.size() > ALIKE)
        .flatMap(all -> detector.apply(new FailedRounds(log, all)).stream())
        .findFirst();
  }

  /** Detects rounds that are lost because another proposer uses the same ballots. */
  public Optional<Diagnosis> sharedBallot() {
    return new SharedBallot(log).in(rounds);
  }

  /** Detects rounds that send prepare to too few peers to get a majority. */
  public Optional<Diagnosis> tooFewAsked() {
    BallotAttempt last = rounds.get(rounds.size() - 1);
    Set<Integer> asked = new TreeSet<>();
    rounds.forEach(round -> round.prepare.asked.forEach(one -> asked.add(one.send().to())));
    // The proposer may ask itself without a message.
    asked.remove(last.proposer);
    // A proposer that asks peers in sequence may stop at the first rejection.
    if (asked.size() + 1 >= log.majority() || inEachRound((round, rejection) -> true).isPresent()) {
      return Optional.empty();
    }
    String text =
        ("%s, but sent prepare to %s in the last %d of them;" + " a majority is %d of %d")
            .formatted(
                begun(),
                asked.isEmpty() ? "no other peer" : "no other peer than " + log.names(asked),
                rounds.size(),
                log.majority(),
                log.peers);
    return Optional.of(last.diagnosis(Cause.TOO_FEW_ASKED, text, last.latest().last()));
  }

  /**
   * Detects rounds that were abandoned although they got a majority, early or late. Ignores the
   * last two rounds, which may still get one.
   */
  public Optional<Diagnosis> majorityUnused() {
    List<BallotAttempt> over = rounds.subList(0, rounds.size() - 2);
    if (over.stream().allMatch(round -> log.isMajority(round.latest()))) {
      return givenUp(over.get(over.size() - 1));
    }
    // Rejections in the latest rounds don't explain why earlier rounds failed without any.
    List<BallotAttempt> won =
        all.subList(0, all.size() - 1).stream()
            .filter(round -> log.isMajority(round.prepare) && round.rejections().isEmpty())
            .toList();
    boolean neverAccepts = all.stream().allMatch(round -> round.accept.asked.isEmpty());
    return neverAccepts && won.size() >= ALIKE ? givenUp(won.get(0)) : Optional.empty();
  }

  private Optional<Diagnosis> givenUp(BallotAttempt lost) {
    if (log.chosen.containsKey(lost.proposer)) {
      return Optional.empty();
    }
    BallotAttempt next = all.get(all.indexOf(lost) + 1);
    Phase phase = lost.latest();
    Send other = lost.accept.asked.isEmpty() ? acceptOfAnother(lost, next).orElse(null) : null;
    String instead = lost.accept.asked.isEmpty() ? "sent no accept" : "did not report CHOSEN";
    if (other != null) {
      instead = "sent accept %d instead".formatted(Messages.ballot(other.msg()));
    }
    long asked = phase.asked.get(0).send().t();
    String text = "%s: %s %d had a majority after %s (%s), but it %s and began ballot %d after %s";
    text =
        text.formatted(
            begun(),
            phase,
            lost.ballot,
            VirtualTime.of(phase.won(log.majority()).t() - asked),
            phase.outcome(log),
            instead,
            next.ballot,
            VirtualTime.of(next.first().t() - asked));
    if (other != null) {
      return Optional.of(lost.diagnosis(Cause.ANOTHER_PREPARED, text, other));
    }
    boolean waited = phase.won(log.majority()).id() < next.first().id();
    return Optional.of(
        waited
            ? lost.unusedMajority(Cause.MAJORITY_UNUSED, text, log.majority())
            : lost.diagnosis(Cause.MAJORITY_UNUSED, text, next.first()));
  }

  /** Says "has begun" and not "keeps starting", because the last round may be long ago. */
  private String begun() {
    int proposer = all.get(0).proposer;
    return "%s has begun %d rounds%s"
        .formatted(log.name(proposer), all.size(), log.sinceRestart(proposer));
  }

  /** Finds an accept with a different ballot that the proposer sent between these two rounds. */
  private Optional<Send> acceptOfAnother(BallotAttempt promised, BallotAttempt next) {
    return log.attempts.stream()
        .filter(other -> other.proposer == promised.proposer && other.ballot != promised.ballot)
        .flatMap(other -> other.accept.asked.stream())
        .map(Exchange::send)
        .filter(send -> send.id() > promised.first().id() && send.id() < next.first().id())
        .findFirst();
  }

  /** Detects rejections that don't report the ballot to beat. */
  public Optional<Diagnosis> unclearRefusals() {
    int latest = rounds.get(rounds.size() - 1).ballot;
    return inEachRound(
            (round, rejection) ->
                promisedBefore(rejection) > latest
                    && round.rejections().stream()
                        .noneMatch(r -> r.reportedBallot() > round.ballot))
        .map(
            rejection -> {
              BallotAttempt lost = rounds.get(rounds.size() - 2);
              String text =
                  "%s rejected %s's ballot %d with n = %d, although it had replied ok to"
                      + " ballot %d";
              int rejecter = rejection.send().to();
              return diagnosis(
                  Cause.REFUSAL_UNCLEAR,
                  text.formatted(
                      log.name(rejecter),
                      log.name(lost.proposer),
                      lost.ballot,
                      rejection.reportedBallot(),
                      promisedBefore(rejection)),
                  rejecter,
                  rejection);
            });
  }

  /** Detects a proposer that ignores the ballot reported in rejections. */
  public Optional<Diagnosis> unheededRefusals() {
    BallotAttempt lost = rounds.get(rounds.size() - 2);
    BallotAttempt latest = rounds.get(rounds.size() - 1);
    String text =
        "%1$s repeatedly chose a ballot that was too low: %2$s rejected ballot %3$d with n ="
            + " %4$d, but %1$s's next ballot was %5$d (handout §4.1)";
    return inEachRound(
            (round, rejection) -> {
              BallotAttempt next = rounds.get(rounds.indexOf(round) + 1);
              boolean heard =
                  rejection.heard() != null && rejection.heard().id() < next.first().id();
              return heard && rejection.reportedBallot() >= next.ballot;
            })
        .map(
            rejection ->
                text.formatted(
                    log.name(lost.proposer),
                    log.name(rejection.send().to()),
                    lost.ballot,
                    rejection.reportedBallot(),
                    latest.ballot))
        .map(why -> lost.diagnosis(Cause.REFUSAL_UNHEEDED, why, latest.first()));
  }

  /** Detects a peer that rejects its own requests although it has promised no higher ballot. */
  public Optional<Diagnosis> refusalsOfItsOwn() {
    BallotAttempt lost = rounds.get(rounds.size() - 2);
    String text =
        "%s rejected its own request in %d rounds in a row, such as %s %d, although it had replied"
            + " ok to no higher ballot";
    return inEachRound(
            (round, rejection) ->
                rejection.send().to() == round.proposer
                    && promisedBefore(rejection)
                        < round.ballot + (rejection.send().msg() instanceof PrepareArgs ? 0 : 1))
        .map(
            rejection ->
                diagnosis(
                    Cause.REFUSES_ITSELF,
                    text.formatted(
                        log.name(lost.proposer),
                        ALIKE,
                        rejection.send().msg() instanceof PrepareArgs ? lost.prepare : lost.accept,
                        lost.ballot),
                    lost.proposer,
                    rejection));
  }

  /**
   * If every finished round has a matching rejection, returns that of the last finished round.
   * Prefers a rejection by another peer, which is more informative than the proposer's own.
   */
  private Optional<Exchange> inEachRound(BiPredicate<BallotAttempt, Exchange> kind) {
    Optional<Exchange> found = Optional.empty();
    for (BallotAttempt round : rounds.subList(0, rounds.size() - 1)) {
      found =
          round.rejections().stream()
              .filter(rejection -> kind.test(round, rejection))
              .min(Comparator.comparing(rejection -> rejection.send().to() == round.proposer));
      if (found.isEmpty()) {
        return found;
      }
    }
    return found;
  }

  /** The highest ballot that an acceptor promised or accepted before this rejection, or -1. */
  private int promisedBefore(Exchange rejection) {
    return log.yesBefore(rejection).mapToInt(Exchange::ballot).max().orElse(-1);
  }

  private static Diagnosis diagnosis(Cause cause, String text, int peer, Exchange rejection) {
    TraceEvent.Reply reply = rejection.reply();
    String where = reply == null ? null : reply.at();
    return Diagnosis.of(
        cause,
        text,
        peer,
        where,
        Stream.concat(Stream.of(rejection.send()), Stream.ofNullable(reply)));
  }
}
