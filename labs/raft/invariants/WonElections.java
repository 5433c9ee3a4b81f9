package raft.invariants;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import raft.api.EntriesArgs;
import raft.api.VoteArgs;

/** Detects a candidate that has enough votes but never leads, or stops leading too soon. */
final class WonElections {
  /** A winner may wait for its disk before it sends anything. */
  private static final Duration TO_BEGIN = Duration.ofMillis(200);

  /** The latest election of a server. */
  private static final class Election {
    private final int term;

    /** By other server: the arrival of its vote. */
    private final Map<String, Moment> votes = new TreeMap<>();

    private final Set<String> followers = new HashSet<>();
    private @Nullable Moment won;
    private @Nullable Moment toItself;
    private boolean leads;
    private @Nullable Moment rejectedItself;

    /** Whether it continued to lead after its first heartbeat to itself. */
    private boolean wentOn;

    private boolean over;

    Election(int term) {
      this.term = term;
    }
  }

  private final Map<String, Election> elections = new TreeMap<>();

  /** By server: the latest term that it has received. */
  private final Map<String, Integer> known = new TreeMap<>();

  private WonElections() {}

  /** Votes are counted by address, so a server must use its own address as its id. */
  static Law ownAddress() {
    return Law.of("own-address", "A server sends its own address as candidateId and leaderId.")
        .from("Raft handout §1")
        .asks("What does the list of servers hold, and which element is {p}'s own address?")
        .sends(VoteArgs.class, (now, vote) -> named(now, "candidateId", vote.candidateId()))
        .sendsNew(EntriesArgs.class, (now, args) -> named(now, "leaderId", args.leaderId()));
  }

  private static void named(Moment now, String part, String id) {
    if (!id.equals(now.node())) {
      now.shows(part)
          .breaksByItself(
              "%s sent \"%s\" as its %s: that field must hold its address, \"%s\"."
                  .formatted(now.node(), id, part, now.node()));
    }
  }

  static Law leadsOn() {
    WonElections all = new WonElections();
    return Law.of(
            "leads-on",
            "A candidate votes for itself. With the votes of a majority, it sends heartbeats immediately, and continues until it sees a higher term.")
        .from("Raft, figure 2, Candidates, and Leaders rule 1")
        .countsVotes()
        .shows("term", "vote")
        .asks(
            "What does {p} do when a vote arrives, what starts its heartbeats, and what makes it stop leading?")
        .receives(VoteArgs.class, (now, vote) -> all.learns(now, vote.term()))
        .receives(EntriesArgs.class, (now, args) -> all.learns(now, args.term()))
        .receivesAnswer(
            EntriesArgs.class,
            (now, args, reply) -> {
              all.learns(now, reply.term());
              Election its = all.elections.get(now.node());
              if (its != null && reply.ok() && args.term() == its.term) {
                its.followers.add(now.other());
              }
            })
        .receivesAnswer(
            VoteArgs.class,
            (now, vote, reply) -> {
              all.learns(now, reply.term());
              Election its = all.elections.get(now.node());
              if (its != null && reply.ok() && vote.term() == its.term) {
                if (!now.other().equals(now.node())) {
                  its.votes.putIfAbsent(now.other(), now);
                }
                its.won = its.won == null && its.votes.size() + 1 >= now.majority() ? now : its.won;
              } else if (its != null && vote.term() == its.term && now.other().equals(now.node())) {
                its.rejectedItself = now;
              }
            })
        .sends(
            EntriesArgs.class,
            (now, args) -> {
              Election its = all.elections.get(now.node());
              if (its != null && args.term() == its.term) {
                its.leads = true;
                if (its.toItself != null) {
                  its.wentOn |= now.millisSince(its.toItself) > TO_BEGIN.toMillis();
                } else if (now.other().equals(now.node())) {
                  its.toItself = now;
                }
              }
            })
        .sends(VoteArgs.class, all::onCandidacy)
        .restarts(now -> all.elections.remove(now.node()))
        .stalls(
            end ->
                all.elections.values().stream()
                    .filter(its -> !its.over && its.won != null && !its.won.isDown())
                    .forEach(its -> silent(end, its)));
  }

  private void learns(Moment now, int term) {
    known.merge(now.node(), term, Math::max);
    Election its = elections.get(now.node());
    if (its != null && term > its.term && !its.over) {
      silent(now, its);
      its.over = true;
    }
  }

  private static void silent(Moment now, Election its) {
    Moment won = its.won;
    if (won == null || its.leads || now.time().minus(won.time()).compareTo(TO_BEGIN) <= 0) {
      return;
    }
    Moment began = won.sent().step("{p} asks {other} for its vote in term %d", its.term);
    if (its.rejectedItself != null && its.votes.size() + 1 == won.majority()) {
      List<Moment> proof = new ArrayList<>(its.votes.values());
      proof.add(began);
      proof.add(its.rejectedItself.step("{p} gets its own rejection").label("rejected by itself"));
      won.step("{p} lacks only its own yes, and sends no heartbeat in term %d", its.term)
          .label("lacks its own yes")
          .asks("What makes {p} reject a vote request, and can that hold for its own?")
          .breaks(
              "%s rejected its own vote request in term %d: with that vote it would have had a majority, but it sent no heartbeat."
                  .formatted(won.node(), its.term),
              proof);
      return;
    }
    won.cause(
            "{p} needs no more votes from other servers, but sends no heartbeat in term %d",
            its.term)
        .label("has enough votes")
        .at(".ok()")
        .breaks(
            "%s sent no heartbeat in term %d, although it had received enough votes: with its own vote, it had a majority for %d ms."
                .formatted(won.node(), its.term, now.millisSince(won)),
            began);
  }

  private void onCandidacy(Moment now, VoteArgs vote) {
    Election its = elections.get(now.node());
    if (its != null && its.term >= vote.term()) {
      return;
    }
    if (its != null
        && its.toItself != null
        && !its.wentOn
        && !its.over
        && !its.followers.isEmpty()) {
      now.step("{p} starts an election again, although it knows of no later term")
          .breaks(
              "%s started an election although it led term %d, and had heard of no later one. It had sent a heartbeat to itself."
                  .formatted(now.node(), its.term),
              its.toItself.step("{p} leads term %d, and sends itself a heartbeat", its.term));
    } else if (its != null && !its.over) {
      silent(now, its);
    }
    Election next = new Election(vote.term());
    // A later term may have begun while the candidate waited for its disk.
    next.over = known.getOrDefault(now.node(), 0) > vote.term();
    elections.put(now.node(), next);
  }
}
