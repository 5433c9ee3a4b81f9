package raft.invariants;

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
import raft.api.EntriesArgs;
import raft.api.VoteArgs;

/** Detects a server that leads without a majority of votes, and shows the replies that it got. */
final class CountedVotes {
  private record Answer(int term, boolean ok, Moment since) {
    String voter() {
      return since.other();
    }
  }

  /** Milliseconds for which a winner may wait for its disk before it sends anything. */
  private static final int SYNC_MILLIS = 5;

  private final Map<String, List<Answer>> answers = new HashMap<>();

  /** By server and term: when it first learned of that term from another server. */
  private final Map<List<Object>, Moment> learned = new HashMap<>();

  private final Map<List<Object>, Moment> candidacies = new HashMap<>();

  /** By server: the latest election that it is known to have won. */
  private final Map<String, Integer> won = new HashMap<>();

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
        .receives(EntriesArgs.class, (now, args) -> learns(now, args.term()))
        .receives(VoteArgs.class, (now, vote) -> learns(now, vote.term()))
        .receivesAnswer(EntriesArgs.class, (now, args, reply) -> learns(now, reply.term()))
        .receivesAnswer(
            VoteArgs.class,
            (now, vote, reply) -> {
              learns(now, reply.term());
              of(now).add(new Answer(vote.term(), reply.ok(), now));
            })
        .sendsNew(EntriesArgs.class, (now, args) -> leads(now, args.term()));
  }

  private void learns(Moment now, int term) {
    learned.putIfAbsent(List.of(now.node(), term), now);
  }

  /** When a server first learned of a term from another server; null if it hasn't. */
  @Nullable Moment heardOf(Moment now, int term) {
    return learned.get(List.of(now.node(), term));
  }

  private List<Answer> of(Moment now) {
    return answers.computeIfAbsent(now.node(), any -> new ArrayList<>());
  }

  private List<Answer> where(Moment now, Predicate<Answer> test) {
    return of(now).stream().filter(test).toList();
  }

  private void leads(Moment now, int term) {
    if (won.getOrDefault(now.node(), Integer.MIN_VALUE) >= term) {
      return;
    }
    List<Object> election = List.of(now.node(), term);
    List<Answer> votes = where(now, its -> its.ok() && its.term() == term);
    Set<String> voters =
        Stream.concat(Stream.of(now.node()), votes.stream().map(Answer::voter))
            .collect(Collectors.toSet());
    Moment heard = heardOf(now, term);
    if (voters.size() >= now.majority()) {
      won.put(now.node(), term);
    } else if (!candidacies.containsKey(election) && heard != null) {
      now.step("{p} leads term %d without an election", term)
          .breaks(
              "%s sent as the leader of term %d without asking for votes in it: it had heard of that term from %s."
                  .formatted(now.node(), term, heard.other()),
              heard.step("{p} hears of term %d from {other}", term));
    } else {
      miscounts(now, term, votes, voters.size());
    }
  }

  private void miscounts(Moment now, int term, List<Answer> votes, int voters) {
    String got =
        voters == 1
            ? "no other server's vote"
            : "votes from only %d of the other servers".formatted(voters - 1);
    String leads =
        "leads term %d without a majority: for that term, it had received %s".formatted(term, got);
    List<Moment> proof = new ArrayList<>();
    Moment began = candidacies.get(List.of(now.node(), term));
    if (began != null && !now.crashedSince(began)) {
      proof.add(began.step("{p} is a candidate in term %d", term).label("runs in term %d", term));
    }
    for (Answer vote : votes) {
      boolean own = vote.voter().equals(now.node());
      proof.add(
          own ? vote.since() : vote.since().cause("{p} gets the vote of {other}").at(".size()"));
    }
    Moment deed =
        now.step(
                "{p} leads term %d with at most %d of %d votes, but needs %d",
                term, voters, now.servers(), now.majority())
            .label("got at most %d of %d votes", voters, now.servers());
    List<Answer> recent = where(now, its -> now.millisSince(its.since()) <= SYNC_MILLIS);
    Answer last = recent.isEmpty() ? null : recent.get(recent.size() - 1);
    if (last != null && last.ok() && last.term() < term) {
      proof.add(
          last.since()
              .sent()
              .step("{p} asks {other} for its vote in term %d", last.term())
              .label("runs in term %d", last.term()));
      proof.add(
          last.since().cause("{p} gets {other}'s late vote of term %d", last.term()).at(".ok()"));
      deed.breaks(
          "%s %s, and a majority is %d, itself included. It had just received a late vote for term %d."
              .formatted(now.node(), leads, now.majority(), last.term()),
          proof);
      return;
    }
    if (last != null && !last.ok()) {
      proof.add(last.since().cause("{p} gets a rejection from {other}"));
    }
    deed.breaks(
        "%s %s, and a majority is %d, itself included."
            .formatted(now.node(), leads, now.majority()),
        proof);
  }
}
