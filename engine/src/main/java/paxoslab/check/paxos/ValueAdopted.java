package paxoslab.check.paxos;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptArgs;
import paxoslab.check.ballots.Accepted;
import paxoslab.check.ballots.Ballot;
import paxoslab.check.ballots.Round;
import paxoslab.rules.Cause;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding.Step;
import paxoslab.trace.Sentence;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Brief;
import paxoslab.wire.Location;
import paxoslab.wire.Value;

/**
 * The value of an accept request is one that some majority of the delivered promises demands (P2c):
 * that of its highest accepted ballot, or any if it reports none.
 *
 * <p>Some majority, not all of them: a proposer may fix its value once a majority has promised, and
 * a promise that arrives later changes nothing.
 *
 * <p>A proposal (k, v) that the proposer knows of otherwise is as good as one that a promise
 * reports: its own acceptor may have accepted it meanwhile, even with k above this ballot. Nothing
 * but v can be chosen below k, or (k, v) would not have been proposed; and nothing at all from
 * above k to below this ballot, if a majority has promised and reports nothing above k.
 */
final class ValueAdopted extends Monitor {
  ValueAdopted(Run run) {
    super(Rules.VALUE_ADOPTED, run);
  }

  void firstAccept(Send send, AcceptArgs args, Round round) {
    Value value = (Value) args.v();
    if (promisersUpTo(round, Integer.MAX_VALUE) < book.majority()
        || promisersUpTo(round, highestKnown(round, value)) >= book.majority()
        || round.instance.isKnown(send.from(), value)) {
      return;
    }
    List<Round.PromiseGot> known = new ArrayList<>(round.promises);
    Accepted own = round.instance.acceptor(round.proposer).highest();
    if (round.ownPromise.isUnknown() && own.ballot() < args.n()) {
      known.add(new Round.PromiseGot(round, round.proposer, own.ballot(), own.value(), own.at()));
    }
    Round.PromiseGot highest =
        Collections.max(known, Comparator.comparingInt(Round.PromiseGot::na));
    int accepted =
        round
            .instance
            .ballot(highest.na())
            .votes(highest.va())
            .getOrDefault(highest.acceptor(), TraceEvent.NONE);
    List<Integer> evidence = new ArrayList<>(List.of(highest.at(), accepted));
    known.forEach(promise -> evidence.add(promise.at()));
    String why = twoTasks(round);
    Cause cause = why.isEmpty() ? null : Cause.SHARED_PROPOSAL;
    boolean toldNow = known.stream().anyMatch(promise -> value.equals(promise.va()));
    Round.PromiseGot old = cause == null && !toldNow ? toldBefore(round, highest, value) : null;
    if (old != null) {
      evidence.add(old.at());
      why = leftOver(old, value);
      cause = Cause.LEFT_OVER;
    }
    if (cause == null) {
      evidence.add(startDuring(round, value));
    }
    String text =
        "The promises require %s for instance %d: %s accepted it at ballot %d. But %s sends accept %d with %s%s"
            .formatted(
                Brief.beside(highest.va(), value),
                args.seq(),
                name(highest.acceptor()),
                highest.na(),
                name(send.from()),
                args.n(),
                Brief.beside(value, highest.va()),
                lowerReport(known, value));
    String other = highest.at() == own.at() ? otherReading(round, own) : "";
    // Where it asked the others, it should have asked itself.
    Location where = other.isEmpty() || !round.ownPromise.isUnasked() ? send.at() : round.beganAt;
    report(
        args.seq(),
        send.id(),
        send.from(),
        where,
        new Sentence(text).followedBy(other).followedBy(why).withFullStop(),
        evidence,
        cause,
        step(
            accepted,
            highest.acceptor(),
            "accepted %s at ballot %d",
            Brief.beside(highest.va(), value),
            highest.na()),
        new Step(highest.at(), "The promises require " + Brief.beside(highest.va(), value)),
        step(send, "sends accept %d with %s", args.n(), Brief.beside(value, highest.va()))
            .followedBy(other)
            .followedBy(why));
  }

  /** Says that the proposer picked the wrong one of the reported values; else empty. */
  private String lowerReport(List<Round.PromiseGot> promises, Value value) {
    return promises.stream()
        .filter(promise -> promise.na() >= 0 && value.equals(promise.va()))
        .max(Comparator.comparingInt(Round.PromiseGot::na))
        .map(promise ->
            ", which %s accepted at the lower ballot %d"
                .formatted(name(promise.acceptor()), promise.na()))
        .orElse("");
  }

  /**
   * The promise of an earlier round that may still be in the proposer's variables: it told this
   * value, or a ballot as high as the one that now goes unheeded. Null if there is none.
   */
  private static Round.@Nullable PromiseGot toldBefore(
      Round round, Round.PromiseGot highest, Value value) {
    Round.PromiseGot old = null;
    for (Round before : round.instance.rounds(round.proposer)) {
      for (Round.PromiseGot promise : before.promises) {
        if (before.began < round.began
            && promise.na() >= 0
            && (value.equals(promise.va()) || promise.na() >= highest.na())) {
          old = promise;
        }
      }
    }
    return old;
  }

  private String leftOver(Round.PromiseGot old, Value value) {
    return "%s had heard of %s before, in its round with ballot %d (event %d)"
        .formatted(
            name(old.round().proposer),
            value.equals(old.va()) ? Brief.of(value) : "ballot " + old.na(),
            old.round().ballot,
            old.at());
  }

  /**
   * A proposer that calls its own handler directly shows no promise of its own: then the proposal
   * may be right, and the acceptor wrong.
   */
  private String otherReading(Round round, Accepted own) {
    return own.at() > round.began
        ? ("%s had accepted ballot %d after it had begun ballot %d, which its own acceptor must"
                + " also promise")
            .formatted(name(round.proposer), own.ballot(), round.ballot)
        : "";
  }

  /** The highest ballot at which the proposer may know this value to be proposed, or -1. */
  private int highestKnown(Round round, Value value) {
    int highest = -1;
    for (Ballot ballot : round.instance.ballots()) {
      Round own = ballot.round(round.proposer);
      if ((own != null && own != round && (value.equals(own.value()) || isCutShort(own)))
          || round.instance.mayHaveAccepted(round.proposer, ballot.number, value)) {
        highest = Math.max(highest, ballot.number);
      }
      if (own != null) {
        highest = Math.max(highest, highestTold(own.promises, value));
        highest = Math.max(highest, highestTold(own.refusals, value));
      }
    }
    return highest;
  }

  /**
   * True if its proposer crashed when it may have proposed to its own acceptor alone: then its disk
   * may hold a value at this ballot that no message shows.
   */
  private boolean isCutShort(Round round) {
    return round.value() == null
        && round.began < book.born(round.proposer)
        && round.mostPromisers() >= book.majority();
  }

  private static int highestTold(List<Round.PromiseGot> answers, Value value) {
    int highest = -1;
    for (Round.PromiseGot answer : answers) {
      if (answer.na() > highest && value.equals(answer.va())) {
        highest = answer.na();
      }
    }
    return highest;
  }

  /**
   * How many acceptors promised and reported no accepted ballot above this one. The proposer's own
   * unknown vote is one, unless its acceptor was seen to accept something above.
   */
  private static int promisersUpTo(Round round, int reported) {
    Set<Integer> acceptors = new HashSet<>();
    for (Round.PromiseGot promise : round.promises) {
      if (promise.na() <= reported) {
        acceptors.add(promise.acceptor());
      }
    }
    int own = round.instance.acceptor(round.proposer).highest().ballot();
    // What it accepted at this ballot or above says nothing of what it would have reported.
    if (round.ownPromise.isUnknown() && (own <= reported || own >= round.ballot)) {
      acceptors.add(round.proposer);
    }
    return acceptors.size();
  }
}
