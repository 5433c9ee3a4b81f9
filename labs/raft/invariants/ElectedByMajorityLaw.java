package raft.invariants;

import static paxoslab.lab.ViolationMessage.headline;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import paxoslab.lab.ViolationMessage;
import raft.api.EntriesArgs;
import raft.api.VoteArgs;

/**
 * Detects a server that leads without a majority of votes, and shows the replies that it got.
 *
 * <p>A {@link Moment} is one event at one node, which its texts call {@code {p}}. {@code breaks}
 * reports it as a violation. {@code at(...)} helps the report find the student's line.
 */
final class ElectedByMajorityLaw {
  /** A reply that a candidate received to its vote request for this term. */
  private record ReceivedReply(int term, boolean ok, Moment arrival) {
    String voter() {
      return arrival.other();
    }
  }

  /** Milliseconds for which a winner may wait for its disk before it sends anything. */
  private static final int MAX_SYNC_MILLIS = 5;

  /** By candidate: the replies to all its vote requests, in order of arrival. */
  private final Map<String, List<ReceivedReply>> voteReplies = new HashMap<>();

  /** By server and term: when it first learned of that term from another server. */
  private final Map<List<Object>, Moment> firstHeard = new HashMap<>();

  /** By server and term: its first vote request. */
  private final Map<List<Object>, Moment> candidacies = new HashMap<>();

  /** By server: the latest election that it is known to have won. */
  private final Map<String, Integer> lastWonTerms = new HashMap<>();

  Law law() {
    return Law.of("elected", "A server leads only with the votes of a majority.")
        .from("Raft, figure 2, Candidates")
        .countsVotes()
        .shows("term", "vote")
        .asks(
            "Which replies does {p} count, from which term, and what else can make it act as the leader?")
        .sends(
            VoteArgs.class,
            (now, vote) -> candidacies.putIfAbsent(List.of(now.node(), vote.term()), now))
        .receives(EntriesArgs.class, (now, args) -> recordTermSeen(now, args.term()))
        .receives(VoteArgs.class, (now, vote) -> recordTermSeen(now, vote.term()))
        .receivesAnswer(EntriesArgs.class, (now, _, reply) -> recordTermSeen(now, reply.term()))
        .receivesAnswer(
            VoteArgs.class,
            (now, vote, reply) -> {
              recordTermSeen(now, reply.term());
              repliesAt(now).add(new ReceivedReply(vote.term(), reply.ok(), now));
            })
        .sendsNew(EntriesArgs.class, (now, args) -> checkElected(now, args.term()));
  }

  private void recordTermSeen(Moment now, int term) {
    firstHeard.putIfAbsent(List.of(now.node(), term), now);
  }

  /** When a server first learned of a term from another server; null if it hasn't. */
  @Nullable Moment firstHeardOfTerm(Moment now, int term) {
    return firstHeard.get(List.of(now.node(), term));
  }

  private List<ReceivedReply> repliesAt(Moment now) {
    return voteReplies.computeIfAbsent(now.node(), _ -> new ArrayList<>());
  }

  private List<ReceivedReply> repliesMatching(Moment now, Predicate<ReceivedReply> test) {
    return repliesAt(now).stream().filter(test).toList();
  }

  private void checkElected(Moment now, int term) {
    if (lastWonTerms.getOrDefault(now.node(), Integer.MIN_VALUE) >= term) {
      return;
    }
    List<Object> election = List.of(now.node(), term);
    List<ReceivedReply> votes = repliesMatching(now, reply -> reply.ok() && reply.term() == term);
    Set<String> voters =
        Stream.concat(Stream.of(now.node()), votes.stream().map(ReceivedReply::voter))
            .collect(Collectors.toSet());
    Moment heard = firstHeardOfTerm(now, term);
    if (voters.size() >= now.majority()) {
      lastWonTerms.put(now.node(), term);
    } else if (!candidacies.containsKey(election) && heard != null) {
      now.step("{p} leads term %d without an election", term)
          .breaks(
              headline(
                      "%s acted as the leader of term %d without holding an election",
                      now.node(), term)
                  .detail("it had heard of that term from %s", heard.other()),
              heard.step("{p} hears of term %d from {other}", term));
    } else {
      reportTooFewVotes(now, term, votes, voters.size());
    }
  }

  private void reportTooFewVotes(Moment now, int term, List<ReceivedReply> votes, int voters) {
    String votesReceived =
        voters == 1
            ? "no other server's vote"
            : "votes from only %d of the other servers".formatted(voters - 1);
    ViolationMessage message =
        headline("%s leads term %d without a majority", now.node(), term)
            .detail(
                "for that term, it had received %s, and a majority is %d, itself included",
                votesReceived, now.majority());
    List<Moment> proof = new ArrayList<>();
    Moment candidacy = candidacies.get(List.of(now.node(), term));
    if (candidacy != null && !now.crashedSince(candidacy)) {
      proof.add(
          candidacy.step("{p} is a candidate in term %d", term).label("runs in term %d", term));
    }
    for (ReceivedReply vote : votes) {
      boolean isOwnVote = vote.voter().equals(now.node());
      proof.add(
          isOwnVote
              ? vote.arrival()
              : vote.arrival().cause("{p} gets the vote of {other}").at(".size()"));
    }
    Moment leaderStep =
        now.step(
                "{p} leads term %d with at most %d of %d votes, but needs %d",
                term, voters, now.servers(), now.majority())
            .label("got at most %d of %d votes", voters, now.servers());
    // A reply that arrived just before the server began to lead is probably what it miscounted.
    List<ReceivedReply> recent =
        repliesMatching(now, reply -> now.millisSince(reply.arrival()) <= MAX_SYNC_MILLIS);
    ReceivedReply last = recent.isEmpty() ? null : recent.getLast();
    if (last != null && last.ok() && last.term() < term) {
      proof.add(
          last.arrival()
              .sent()
              .step("{p} asks {other} for its vote in term %d", last.term())
              .label("runs in term %d", last.term()));
      proof.add(
          last.arrival().cause("{p} gets {other}'s late vote of term %d", last.term()).at(".ok()"));
      leaderStep.breaks(
          message.sentence("It had just received a late vote for term %d", last.term()), proof);
      return;
    }
    if (last != null && !last.ok()) {
      proof.add(last.arrival().cause("{p} gets a rejection from {other}"));
    }
    leaderStep.breaks(message, proof);
  }
}
