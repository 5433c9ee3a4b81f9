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
import paxoslab.trace.TraceEvent.Call;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.VirtualTime;

/**
 * Explains why an instance is undecided, from the last action of the last peer that worked on it,
 * and the replies to that action. It reports only what the trace shows; a proposer may have its own
 * acceptor's vote without a message.
 */
public record UndecidedCause(InstanceLog log) {
  /** Describes the last action of the last active peer; empty if any peer knows a decision. */
  public Optional<Diagnosis> ofLast() {
    if (!log.chosen.isEmpty()) {
      return Optional.empty();
    }
    List<BallotAttempt> attempts =
        IntStream.range(0, log.peers)
            .filter(log::isAble)
            .mapToObj(log::attemptsOf)
            .flatMap(List::stream)
            .toList();
    BallotAttempt last = latest(attempts).orElse(null);
    Optional<Call> startWithoutPrepare =
        log.starts.values().stream()
            .filter(start -> log.isAble(start.peer()) && log.peers > 1)
            .filter(
                start -> attempts.stream().noneMatch(attempt -> attempt.proposer == start.peer()))
            .filter(start -> last == null || last.last().id() < start.id())
            .max(Comparator.comparingInt(Call::id));
    if (startWithoutPrepare.isPresent() || last == null) {
      return startWithoutPrepare.map(this::diagnoseNoPrepare);
    } else if (log.isMajority(last.accept)) {
      return Optional.of(diagnoseUnreportedDecision(last));
    }
    return Optional.of(log.isOld(last.last()) ? diagnoseGaveUp(last) : diagnoseRetrying(last));
  }

  /**
   * Describes the last action of a peer that started the instance but lacks a decision that others
   * know. Its own rounds should teach it the decision, even without a choose message.
   */
  public Optional<Diagnosis> ofBehind() {
    return log.chosen.isEmpty()
        ? Optional.empty()
        : log.behind().stream()
            .filter(peer -> log.starts.containsKey(peer) && log.isAble(peer))
            .flatMap(peer -> ofBehind(peer).stream())
            .findFirst();
  }

  private Optional<Diagnosis> ofBehind(int peer) {
    Call start = Objects.requireNonNull(log.starts.get(peer));
    List<BallotAttempt> rounds = log.attemptsOf(peer);
    if (rounds.isEmpty()) {
      return Optional.of(start).filter(log::isOld).map(this::diagnoseNoPrepare);
    }
    return latest(rounds).filter(attempt -> log.isOld(attempt.last())).map(this::diagnoseGaveUp);
  }

  /** Returns the attempt with the latest request, because rounds may overlap. */
  private static Optional<BallotAttempt> latest(List<BallotAttempt> attempts) {
    return attempts.stream().max(Comparator.comparingInt(attempt -> attempt.last().id()));
  }

  private Diagnosis diagnoseNoPrepare(Call start) {
    String text =
        "%s was asked to start instance %d at %s but has sent no prepare for it%s"
            .formatted(
                log.name(start.peer()),
                log.seq,
                VirtualTime.of(start.t()),
                log.sinceRestart(start.peer()));
    return Diagnosis.of(Cause.NO_PREPARE, text, start.peer(), null, Stream.of(start));
  }

  private Diagnosis diagnoseUnreportedDecision(BallotAttempt last) {
    String text = "%s sent %s but does not report CHOSEN";
    text = text.formatted(log.name(last.proposer), describeLastRequest(last));
    return last.unusedMajority(Cause.DECISION_UNREPORTED, text, log.majority());
  }

  private Diagnosis diagnoseGaveUp(BallotAttempt last) {
    String text = "%s sent %s and has sent no prepare or accept for instance %d since";
    text = text.formatted(log.name(last.proposer), describeLastRequest(last), log.seq);
    Phase phase = last.latest();
    return log.isMajority(phase) && phase.won(log.majority()).id() > last.last().id()
        ? last.unusedMajority(Cause.GAVE_UP, text, log.majority())
        : last.diagnosis(Cause.GAVE_UP, text, last.last());
  }

  /** Diagnoses a proposer whose current attempt is in progress and whose earlier ones failed. */
  private Diagnosis diagnoseRetrying(BallotAttempt current) {
    List<BallotAttempt> rounds = log.attemptsOf(current.proposer);
    String proposerName = log.name(current.proposer);
    Phase phase = current.latest();
    boolean hasManyRounds = rounds.size() > FailedRounds.ALIKE;
    if (!hasManyRounds && log.isMajority(phase) && log.isPast(phase.won(log.majority()).t())) {
      String text = "%s has had a majority for %s %d since %s (%s), but has sent no accept %3$d";
      String since = VirtualTime.of(phase.won(log.majority()).t());
      text = text.formatted(proposerName, phase, current.ballot, since, phase.outcome(log));
      return current.unusedMajority(Cause.MAJORITY_WAITS, text, log.majority());
    }
    long timesSent =
        rounds.stream()
            .flatMap(
                round -> Stream.concat(round.prepare.asked.stream(), round.accept.asked.stream()))
            .map(BallotAttempt.Exchange::send)
            .filter(send -> send.to() == phase.last().to() && send.msg().equals(phase.last().msg()))
            .count();
    if (timesSent >= FailedRounds.ALIKE) {
      String text = "%s has sent %s the same request %d times%s, most recently %s";
      text =
          text.formatted(
              proposerName,
              log.name(phase.last().to()),
              timesSent,
              log.sinceRestart(current.proposer),
              describeLastRequest(current));
      return current.diagnosis(Cause.SAME_BALLOT, text, phase.last());
    }
    String text =
        "%s is in round %d%s, and last sent %s"
            .formatted(
                proposerName,
                rounds.size(),
                log.sinceRestart(current.proposer),
                describeLastRequest(current));
    return current.diagnosis(
        hasManyRounds ? Cause.ROUNDS_ALIKE : Cause.UNFINISHED_ROUND, text, phase.last());
  }

  /** Returns text such as {@code prepare 3 at 40 ms (a majority: p0 and p1 promised)}. */
  private String describeLastRequest(BallotAttempt attempt) {
    Phase phase = attempt.latest();
    String majority = log.isMajority(phase) ? "a majority: " : "";
    String text =
        "%s %d at %s (%s%s)"
            .formatted(
                phase,
                attempt.ballot,
                VirtualTime.of(phase.last().t()),
                majority,
                phase.outcome(log));
    Send last = attempt.last();
    return last.equals(phase.last())
        ? text
        : "%s, then prepare %d to %s at %s"
            .formatted(text, attempt.ballot, log.name(last.to()), VirtualTime.of(last.t()));
  }
}
