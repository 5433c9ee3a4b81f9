package paxoslab.check.paxos;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.check.ballots.Ballot;
import paxoslab.check.ballots.Handling;
import paxoslab.check.ballots.InstanceRecord;
import paxoslab.check.ballots.MiscountedVote;
import paxoslab.check.ballots.ReceivedVotes;
import paxoslab.check.ballots.Round;
import paxoslab.rules.Cause;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding;
import paxoslab.trace.Sentence;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.StatusIs;
import paxoslab.util.Phrases;
import paxoslab.wire.Brief;
import paxoslab.wire.Location;
import paxoslab.wire.Value;

/**
 * A peer sends choose, or reports CHOSEN, only if it was told choose with that value, or knows of a
 * majority that accepted it at one ballot: from accept replies, from what promises and refusals
 * report, and from its own acceptor.
 *
 * <p>A proposer that never sent an accept to itself may have accepted before it asked others; then
 * whoever knows of its request knows of its vote as well. Unless its acceptor's promises show that
 * it can't have. Such a promise may also come after the decision.
 */
final class ChooseEarned extends Monitor {
  /** The acceptors that a peer may know to have accepted a value at one ballot. */
  private record Quorum(Ballot ballot, Set<Integer> acceptors) {}

  /** A decision whose quorums all need a vote that no reply has shown. */
  private record Unproven(TraceEvent decision, Value value, List<Quorum> quorums) {}

  /** By instance. */
  private final Map<Integer, List<Unproven>> unproven = new HashMap<>();

  ChooseEarned(Run run) {
    super(Rules.CHOOSE_EARNED, run);
  }

  void decided(TraceEvent event, String verb, Value value, InstanceRecord instance) {
    int peer = event.peer();
    // A single peer that calls its own handlers shows nothing of its votes.
    if (book.peers() == 1 || silenced(instance.seq) || instance.isKnown(peer, value)) {
      return;
    }
    int most = 0;
    List<Integer> evidence = List.of();
    ReceivedVotes.RepeatedVote twice = null;
    Round closest = null;
    boolean seen = true;
    Set<Integer> atAnyBallot = new HashSet<>();
    // Gathered once: after an hour of partition there are thousands of ballots.
    Map<Integer, Set<Integer>> told = told(instance.rounds(peer), value);
    List<Quorum> quorums = new ArrayList<>();
    for (Ballot ballot : instance.ballots()) {
      Set<Integer> known = told.getOrDefault(ballot.number, new HashSet<>());
      addKnown(known, instance, ballot, peer, value);
      if (known.size() >= book.majority()) {
        instance.knows(peer, value);
        if (ballot.votes(value).keySet().containsAll(known)) {
          return;
        }
        quorums.add(new Quorum(ballot, known));
      }
      atAnyBallot.addAll(known);
      Round own = ballot.round(peer);
      if (known.size() > most) {
        most = known.size();
        seen = ballot.votes(value).keySet().containsAll(known);
        evidence = own == null ? List.of() : own.accepted.events();
        closest = own;
      }
      if (own != null && value.equals(own.value())) {
        int others = book.majority() - (own.ownAccept.isUnknown() ? 1 : 0);
        ReceivedVotes.RepeatedVote here = own.accepted.countedTwice(others);
        twice = here == null ? twice : here;
      }
    }
    if (!quorums.isEmpty()) {
      unproven
          .computeIfAbsent(instance.seq, seq -> new ArrayList<>())
          .add(new Unproven(event, value, quorums));
      return;
    }
    Round won = wonWithAnother(instance.rounds(peer), value);
    String shown = Brief.beside(value, won == null ? null : won.value());
    String text = "%s %s %s for instance %d, but ".formatted(name(peer), verb, shown, instance.seq);
    if (won != null) {
      reportOtherValue(event, text, value, won);
      return;
    }
    Round late = tooLateForItself(instance, peer, value);
    text +=
        "knows of %s that accepted it at one ballot%s; %s."
            .formatted(
                most == 0 ? "no peer" : (seen ? "only " : "at most ") + Phrases.count(most, "peer"),
                atAnyBallot.size() >= book.majority()
                    ? ", and acceptances at different ballots can't be combined"
                    : "",
                needed(instance, peer, late));
    MiscountedVote stray =
        closest == null || !closest.awaitedMajority || atAnyBallot.size() >= book.majority()
            ? null
            : MiscountedVote.find(
                closest, true, atAnyBallot, closest.firstAccept, event.id(), book.majority());
    if (twice == null && closest != null && stray != null) {
      List<Integer> proof = new ArrayList<>(evidence);
      proof.add(0, stray.deliveryId());
      Finding unearned = violation(event, text, proof, Cause.MISCOUNTED);
      report(instance.seq, unearned.followedBy(stray.text(book, closest, true)));
    } else if (twice == null && atAnyBallot.size() >= book.majority()) {
      List<Integer> votes =
          instance.rounds(peer).stream()
              .filter(round -> value.equals(round.value()))
              .flatMap(round -> round.accepted.events().stream())
              .toList();
      report(instance.seq, event, text, votes, Cause.LEFT_OVER);
    } else if (twice == null) {
      Cause cause = isHalf(most) && most == atAnyBallot.size() ? Cause.HALF_COUNTED : null;
      Handling vote = event instanceof StatusIs result ? book.changedBy(result) : null;
      if (vote != null && vote.isAccept() && vote.isYes()) {
        cause = Cause.TAKEN_FOR_CHOSEN;
      }
      // Where it asked the others, it should have asked itself.
      Location where = late == null || !late.ownAccept.isUnasked() ? event.at() : late.acceptedAt;
      report(instance.seq, event.id(), peer, where, text, evidence, cause);
    } else {
      text = Sentence.of(text).followedBy(twice.text(this::name)).withFullStop();
      report(instance.seq, event, text, twice.evidence(), Cause.COUNTED_TWICE);
    }
  }

  /** Withdraws the votes that this promise disproves from earlier decisions. */
  void promised(Handling promise) {
    int acceptor = promise.peer();
    if (book.isPlayed(acceptor)) {
      return;
    }
    for (Unproven doubt : unproven.getOrDefault(promise.seq(), List.of())) {
      for (Quorum quorum : doubt.quorums) {
        if (isDisproved(promise.known(), quorum.ballot, acceptor, doubt.value)
            && quorum.acceptors.remove(acceptor)
            && doubt.quorums.stream().allMatch(any -> any.acceptors.size() < book.majority())) {
          reportDisproved(doubt, quorum.ballot, promise);
        }
      }
    }
  }

  /** A promise that denies an acknowledged vote is left to {@link PromiseHonest}. */
  private static boolean isDisproved(
      InstanceRecord instance, Ballot ballot, int acceptor, Value value) {
    return instance.acceptor(acceptor).passedOver(ballot.number)
        && !ballot.votes(value).containsKey(acceptor);
  }

  private void reportDisproved(Unproven doubt, Ballot ballot, Handling promise) {
    TraceEvent decision = doubt.decision;
    String voter = name(promise.peer());
    String text =
        ("%s called %s chosen for instance %d, which needs %s's vote at ballot %d. But %s didn't"
                + " report that vote when it promised ballot %d, so it never voted, or lost its vote.")
            .formatted(
                name(decision.peer()),
                Brief.of(doubt.value),
                promise.seq(),
                voter,
                ballot.number,
                voter,
                promise.ballot());
    Round own = ballot.round(promise.peer());
    Location where = own == null ? decision.at() : own.acceptedAt;
    Finding denied =
        violation(promise.reply().id(), promise.peer(), where, text, List.of(decision.id()), null);
    report(promise.seq(), denied.headed(voter + " denied a vote that a decision needed"));
  }

  /** Reports a proposer that has a majority, but announces another value than it proposed. */
  private void reportOtherValue(TraceEvent event, String beginning, Value value, Round won) {
    Sentence text =
        new Sentence(
            beginning
                + "at ballot %d a majority accepted %s"
                    .formatted(won.ballot, Brief.beside(won.value(), value)));
    List<Integer> proof = new ArrayList<>(won.accepted.events());
    String tasks = sharedProposal(won, event.id());
    Round.PromiseGot late = latePromise(won, value);
    int start = startDuring(won, value);
    Cause cause = null;
    if (!tasks.isEmpty()) {
      cause = Cause.SHARED_PROPOSAL;
      text = text.followedBy(tasks);
    } else if (late != null) {
      proof.add(0, late.at());
      cause = Cause.LATE_PROMISE;
      text =
          text.followedBy(
              "%s's promise, which reported %s, arrived after that accept was sent, at event %d"
                  .formatted(name(late.acceptor()), Brief.of(value), late.at()));
    } else if (start != TraceEvent.NONE) {
      proof.add(0, start);
      text = text.followedBy("During that round, start was called again with " + Brief.of(value));
    }
    // The rule's own headline speaks of a missing majority.
    String headline = name(won.proposer) + " called a value chosen, but its majority had another";
    report(won.instance.seq, violation(event, text.withFullStop(), proof, cause).headed(headline));
  }

  /** A promise that reported this value when the round had already asked for votes, or null. */
  private static Round.@Nullable PromiseGot latePromise(Round won, Value value) {
    return won.promises.stream()
        .filter(promise -> promise.at() > won.firstAccept && value.equals(promise.va()))
        .findFirst()
        .orElse(null);
  }

  /** This peer's round in which a majority accepted another value, or null. */
  private @Nullable Round wonWithAnother(List<Round> rounds, Value value) {
    for (Round round : rounds) {
      if (round.value() != null
          && !value.equals(round.value())
          && round.accepted.acceptors().size() >= book.majority()) {
        return round;
      }
    }
    return null;
  }

  /**
   * Another round that the peer began before it counted this one's votes, as a sentence without its
   * full stop; "" if there is none.
   */
  private String sharedProposal(Round won, int shows) {
    String tasks = twoTasks(won);
    for (Round next : won.instance.rounds(won.proposer)) {
      if (tasks.isEmpty() && next.began > won.began && next.began < shows) {
        return "It had also started ballot %d (event %d)".formatted(next.ballot, next.began);
      }
    }
    return tasks;
  }

  /** How many votes it takes, and why this peer's own one is none. */
  private String needed(InstanceRecord instance, int peer, @Nullable Round late) {
    String majority = "a majority is %d of %d".formatted(book.majority(), book.peers());
    return late == null
        ? majority
        : "%s, and %s itself, which had promised ballot %d, could not accept ballot %d"
            .formatted(
                majority, name(peer), instance.acceptor(peer).promised().ballot(), late.ballot);
  }

  /** A round for which this peer's own vote came too late, if it was one that no message shows. */
  private static @Nullable Round tooLateForItself(InstanceRecord instance, int peer, Value value) {
    return instance.rounds(peer).stream()
        .filter(round -> value.equals(round.value()) && round.ownAccept.isUnknown())
        .filter(round -> instance.acceptor(peer).passedOver(round.ballot))
        .findFirst()
        .orElse(null);
  }

  /**
   * By ballot: the acceptors that told a proposer, in a promise or a refusal, that they accepted
   * the value there.
   */
  private static Map<Integer, Set<Integer>> told(List<Round> rounds, Value value) {
    Map<Integer, Set<Integer>> told = new HashMap<>();
    for (Round round : rounds) {
      for (List<Round.PromiseGot> answers : List.of(round.promises, round.refusals)) {
        for (Round.PromiseGot answer : answers) {
          if (value.equals(answer.va())) {
            told.computeIfAbsent(answer.na(), n -> new HashSet<>()).add(answer.acceptor());
          }
        }
      }
    }
    return told;
  }

  /** Adds the acceptors that this peer may know otherwise to have accepted the value. */
  private static void addKnown(
      Set<Integer> known, InstanceRecord instance, Ballot ballot, int peer, Value value) {
    for (Round round : ballot.rounds()) {
      if (value.equals(round.value())) {
        if (round.proposer == peer) {
          known.addAll(round.accepted.acceptors());
        }
        if (round.ownAccept.isUnknown()
            && !instance.acceptor(round.proposer).passedOver(ballot.number)) {
          known.add(round.proposer);
        }
      }
    }
    // Its own acceptor may have accepted in a handler that has not returned yet.
    if (instance.mayHaveAccepted(peer, ballot.number, value)
        && !isDisproved(instance, ballot, peer, value)) {
      known.add(peer);
    }
  }
}
