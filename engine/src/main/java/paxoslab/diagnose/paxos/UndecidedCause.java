package paxoslab.diagnose.paxos;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.diagnose.Diagnosis;
import paxoslab.diagnose.paxos.BallotAttempt.Phase;
import paxoslab.rules.Cause;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.TraceEvent.Start;
import paxoslab.trace.VirtualTime;

/**
 * Explains why an instance is undecided, from the last action of the last peer that worked on it,
 * and the replies to that action. It reports only what the trace shows; a proposer may have its own
 * acceptor's vote without a message.
 */
public record UndecidedCause(InstanceLog log) {
  /** Describes the last action of the last active peer; empty if any peer knows a decision. */
  public Optional<Diagnosis> diagnoseLastProposer() {
    if (!log.chosen.isEmpty()) {
      return Optional.empty();
    }
    List<BallotAttempt> attempts =
        IntStream.range(0, log.peers)
            .filter(log::canMakeProgress)
            .mapToObj(log::attemptsOf)
            .flatMap(List::stream)
            .toList();
    BallotAttempt last = latest(attempts).orElse(null);
    Optional<Start> startWithoutPrepare =
        log.starts.values().stream()
            .filter(start -> log.canMakeProgress(start.peer()) && log.peers > 1)
            .filter(
                start -> attempts.stream().noneMatch(attempt -> attempt.proposer == start.peer()))
            .filter(start -> last == null || last.lastRequest().id() < start.id())
            .max(Comparator.comparingInt(Start::id));
    if (startWithoutPrepare.isPresent() || last == null) {
      return startWithoutPrepare.map(this::diagnoseNoPrepare);
    } else if (log.hasMajority(last.accept)) {
      return Optional.of(diagnoseUnreportedDecision(last));
    }
    return Optional.of(
        log.isOld(last.lastRequest()) ? diagnoseGaveUp(last) : diagnoseRetrying(last));
  }

  /**
   * Describes the last action of a peer that started the instance but lacks a decision that others
   * know. Its own rounds should teach it the decision, even without a choose message.
   */
  public Optional<Diagnosis> diagnoseLaggingPeer() {
    return log.chosen.isEmpty()
        ? Optional.empty()
        : log.peersWithoutDecision().stream()
            .filter(peer -> log.starts.containsKey(peer) && log.canMakeProgress(peer))
            .flatMap(peer -> diagnoseLaggingPeer(peer).stream())
            .findFirst();
  }

  private Optional<Diagnosis> diagnoseLaggingPeer(int peer) {
    Start start = Objects.requireNonNull(log.starts.get(peer));
    List<BallotAttempt> rounds = log.attemptsOf(peer);
    if (rounds.isEmpty()) {
      return Optional.of(start).filter(log::isOld).map(this::diagnoseNoPrepare);
    }
    return latest(rounds)
        .filter(attempt -> log.isOld(attempt.lastRequest()))
        .map(this::diagnoseGaveUp);
  }

  /** Returns the attempt with the latest request, because rounds may overlap. */
  private static Optional<BallotAttempt> latest(List<BallotAttempt> attempts) {
    return attempts.stream().max(Comparator.comparingInt(attempt -> attempt.lastRequest().id()));
  }

  private Diagnosis diagnoseNoPrepare(Start start) {
    String text =
        "%s was asked to start instance %d at %s but has sent no prepare for it%s"
            .formatted(
                log.name(start.peer()),
                log.seq,
                VirtualTime.format(start.t()),
                log.sinceRestart(start.peer()));
    return Diagnosis.of(Cause.NO_PREPARE, text, start.peer(), null, Stream.of(start));
  }

  private Diagnosis diagnoseUnreportedDecision(BallotAttempt last) {
    String text = "%s does not report CHOSEN, although a majority accepted. It sent %s";
    text = text.formatted(log.name(last.proposer), describeLastRequest(last));
    return last.diagnoseUnusedMajority(Cause.DECISION_UNREPORTED, text, log.majority());
  }

  private Diagnosis diagnoseGaveUp(BallotAttempt last) {
    String text = "%1$s has not proposed in instance %3$d for a second or more. It last sent %2$s";
    text = text.formatted(log.name(last.proposer), describeLastRequest(last), log.seq);
    Phase phase = last.latestPhase();
    return log.hasMajority(phase)
            && phase.decidingVote(log.majority()).id() > last.lastRequest().id()
        ? last.diagnoseUnusedMajority(Cause.GAVE_UP, text, log.majority())
        : last.diagnosis(Cause.GAVE_UP, text, last.lastRequest());
  }

  /** Diagnoses a proposer whose current attempt is in progress and whose earlier ones failed. */
  private Diagnosis diagnoseRetrying(BallotAttempt current) {
    List<BallotAttempt> rounds = log.attemptsOf(current.proposer);
    String proposerName = log.name(current.proposer);
    Phase phase = current.latestPhase();
    boolean hasManyRounds = rounds.size() > FailedRounds.MIN_SIMILAR_ROUNDS;
    if (!hasManyRounds
        && log.hasMajority(phase)
        && log.isPast(phase.decidingVote(log.majority()).t())) {
      String text = "%s has had a majority for %s %d since %s (%s), but has sent no accept %3$d";
      String since = VirtualTime.format(phase.decidingVote(log.majority()).t());
      text = text.formatted(proposerName, phase, current.ballot, since, phase.describeReplies(log));
      return current.diagnoseUnusedMajority(Cause.MAJORITY_WAITS, text, log.majority());
    }
    long timesSent =
        rounds.stream()
            .flatMap(round ->
                Stream.concat(round.prepare.exchanges.stream(), round.accept.exchanges.stream()))
            .map(BallotAttempt.Exchange::send)
            .filter(send ->
                send.to() == phase.lastRequest().to()
                    && send.msg().equals(phase.lastRequest().msg()))
            .count();
    if (timesSent >= FailedRounds.MIN_SIMILAR_ROUNDS) {
      String text = "%s has sent %s the same request %d times%s. It last sent %s";
      text =
          text.formatted(
              proposerName,
              log.name(phase.lastRequest().to()),
              timesSent,
              log.sinceRestart(current.proposer),
              describeLastRequest(current));
      return current.diagnosis(Cause.SAME_BALLOT, text, phase.lastRequest());
    }
    String text =
        "%s is in round %d%s. It last sent %s"
            .formatted(
                proposerName,
                rounds.size(),
                log.sinceRestart(current.proposer),
                describeLastRequest(current));
    return current.diagnosis(
        hasManyRounds ? Cause.ROUNDS_ALIKE : Cause.UNFINISHED_ROUND, text, phase.lastRequest());
  }

  /** Returns text such as {@code prepare 3 at 40 ms (a majority: p0 and p1 promised)}. */
  private String describeLastRequest(BallotAttempt attempt) {
    Phase phase = attempt.latestPhase();
    String majority = log.hasMajority(phase) ? "a majority: " : "";
    String text =
        "%s %d at %s (%s%s)"
            .formatted(
                phase,
                attempt.ballot,
                VirtualTime.format(phase.lastRequest().t()),
                majority,
                phase.describeReplies(log));
    Send last = attempt.lastRequest();
    return last.equals(phase.lastRequest())
        ? text
        : "%s, then prepare %d to %s at %s"
            .formatted(text, attempt.ballot, log.name(last.to()), VirtualTime.format(last.t()));
  }
}
