package raft.invariants;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import paxoslab.lab.ServerLogs;
import paxoslab.lab.ServerLogs.Held;
import paxoslab.lab.ServerLogs.Place;
import raft.api.EntriesArgs;
import raft.api.VoteArgs;

/** Invariants on terms, votes and leaders, from figures 2 and 3 of the Raft paper. */
final class ElectionLaws {
  private record Vote(int term, String voter, String candidate) {}

  private record Ballot(String candidate, boolean counts, Moment since) {}

  /** A server that waits for several replies may read one only when its slowest call ends. */
  private static final Duration TO_READ_REPLIES = Duration.ofSeconds(1);

  /**
   * A server may believe in its leader until its own timer ends. That takes up to twice the longest
   * timeout if it sleeps and then looks back, plus some time for the disk.
   */
  private static final Duration HAS_LEADER = Duration.ofMillis(2 * 600 + 20);

  private ElectionLaws() {}

  static Law termRises() {
    Map<String, Moment> learned = new HashMap<>();
    Map<String, Integer> latest = new HashMap<>();
    // By server: the last sign of a leader, itself included.
    Map<String, Duration> heard = new HashMap<>();
    Map<String, Moment> said = new HashMap<>();
    return Law.of("term-rises", "A server adopts each later term, and its term never decreases.")
        .from("Raft, figure 2, Rules for All Servers")
        .shows("term")
        .asks("What does {p} do when it sees a higher term, and does that term survive a crash?")
        .receives(EntriesArgs.class, (now, args) -> heard.put(now.node(), now.time()))
        .sends(EntriesArgs.class, (now, args) -> heard.put(now.node(), now.time()))
        // A winner leads before its first heartbeat, and a restarted server may have had a leader.
        .receivesAnswer(
            VoteArgs.class,
            (now, vote, reply) -> {
              if (reply.ok() && !now.other().equals(now.node())) {
                heard.put(now.node(), now.time());
              }
            })
        .restarts(now -> heard.put(now.node(), now.time()))
        .answers(
            VoteArgs.class,
            (now, vote, reply) -> {
              Duration last = heard.get(now.node());
              // Section 6, and 4.2.3 of Ongaro's thesis: a server that has a leader, or is one, may
              // disregard candidates without adopting their term.
              boolean disregards =
                  !reply.ok() && last != null && now.time().minus(last).compareTo(HAS_LEADER) <= 0;
              answers(now, disregards ? 0 : vote.term(), reply.term(), said);
            })
        .answers(
            EntriesArgs.class, (now, args, reply) -> answers(now, args.term(), reply.term(), said))
        .receivesAnswer(
            EntriesArgs.class,
            (now, args, reply) -> {
              if (reply.term() > latest.getOrDefault(now.node(), 0)) {
                latest.put(now.node(), reply.term());
                learned.put(now.node(), now);
              }
            })
        .sends(
            EntriesArgs.class,
            (now, args) -> {
              Moment since = learned.get(now.node());
              int newer = latest.getOrDefault(now.node(), 0);
              if (since != null
                  && newer > args.term()
                  && now.time().minus(since.time()).compareTo(TO_READ_REPLIES) > 0) {
                now.step("{p} still sends as the leader of term %d", args.term())
                    .label("still leads term %d", args.term())
                    .asks("What does {p} do with the term in a reply?")
                    .breaks(
                        "%s still sends as the leader of term %d, although it got a reply of term %d from %s %d ms earlier."
                            .formatted(
                                now.node(),
                                args.term(),
                                newer,
                                since.other(),
                                now.millisSince(since)),
                        since
                            .cause(
                                "{other}'s reply tells {p} of term %d, so {p} must step down",
                                newer)
                            .label("hears of term %d", newer)
                            .at(".term()", ".ok()"));
              }
            })
        // A term that a server received but never sent need not be on its disk.
        .restarts(now -> latest.remove(now.node()));
  }

  private static void answers(Moment now, int asked, int own, Map<String, Moment> said) {
    // Check for a decreasing term first, because the server may have adopted the request's term.
    Moment before = said.put(now.node(), now);
    String fell = "The term in {p}'s replies fell from {old} to {new}.";
    if (before != null && now.crashedSince(before)) {
      fell = "{p} replied in term {old} before a crash, and in term {new} after it.";
    } else if (own == asked) {
      fell = "{p} replied with the request's term {new}, although it had replied in term {old}.";
    }
    now.step("{p} replied to {other} in term %d", own)
        .label("replies in term %d", own)
        .at(".term()")
        .mustNotFall(now.node(), own, fell);
    if (own < asked) {
      now.cause("{p} must be in term %d now, but replies in term %d", asked, own)
          .label("replies in term %d", own)
          .asks("What must {p} do with the term of a request before it replies?")
          .breaks(
              "%s replied to a request of term %d with the older term %d."
                  .formatted(now.node(), asked, own),
              now.sent()
                  .step("{p} sends {other} a request of term %d", asked)
                  .label("asks in term %d", asked));
    }
  }

  static Law oldTerm() {
    return Law.of("old-term", "A server rejects requests from an earlier term.")
        .from("Raft, figure 2, AppendEntries step 1 and RequestVote step 1")
        .shows("term")
        .asks("Does {p} compare the term of a request with its own before it accepts the request?")
        .answers(
            EntriesArgs.class,
            (now, args, reply) -> answers(now, args.term(), reply.term(), reply.ok()))
        .answers(
            VoteArgs.class,
            (now, vote, reply) -> answers(now, vote.term(), reply.term(), reply.ok()));
  }

  /** The reply may carry a term that began while the server waited for its disk. */
  private static void answers(Moment now, int asked, int own, boolean ok) {
    int known = ok ? Math.max(asked, own) : own;
    now.step("{p} replies in term %d", known)
        .label("replies in term %d", known)
        .learns(now.node(), known);
    if (ok) {
      now.cause("{p} accepts {other}'s request from the stale term %d", asked)
          .label("says yes to term %d", asked)
          .decidedAt(".term()")
          .mustNotFall(
              now.node(),
              asked,
              "{p} accepted a request from "
                  + now.other()
                  + " in term {new}, although it had already replied in term {old}.");
    }
  }

  static Law oneVote() {
    Map<List<Object>, Ballot> votes = new HashMap<>();
    Set<List<Object>> stood = new HashSet<>();
    return Law.of(
            "one-vote",
            "A server votes for at most one candidate in a term, and a candidate votes for itself.")
        .from("Raft, figure 2, RequestVote step 2")
        .shows("term", "vote")
        .asks(
            "Where does {p} record its vote, including one for itself, what checks it, and what clears it?")
        .sends(
            VoteArgs.class,
            (now, own) -> {
              stood.add(List.of(now.node(), own.term()));
              votes(votes, now, own.term(), now.node(), false);
            })
        .sendsNew(
            EntriesArgs.class,
            (now, own) -> {
              // Leading a term without having been its candidate violates another invariant.
              if (stood.contains(List.of(now.node(), own.term()))) {
                votes(votes, now, own.term(), now.node(), true);
              }
            })
        .answers(
            VoteArgs.class,
            (now, vote, reply) -> {
              if (reply.ok()) {
                votes(votes, now, vote.term(), vote.candidateId(), true);
              }
            })
        // Until a candidate has won, nobody has counted its vote for itself.
        .restarts(
            now ->
                votes
                    .values()
                    .removeIf(vote -> !vote.counts() && vote.since().node().equals(now.node())));
  }

  private static void votes(
      Map<List<Object>, Ballot> votes, Moment now, int term, String candidate, boolean counts) {

    Ballot before = votes.get(List.of(now.node(), term));
    if (before != null && !before.candidate().equals(candidate)) {
      String node = now.node();
      String crash = now.crashedSince(before.since()) ? "after a crash" : "then";
      // A candidate's vote for itself needs no message, so only its candidacy is known.
      boolean stood = node.equals(before.candidate());
      boolean stands = node.equals(candidate);
      String first = stood ? "was a candidate" : "voted for " + before.candidate();
      String second = stands ? "was a candidate itself" : "voted for " + candidate;
      Moment deed = now.cause("{p} %s in the same term", second);
      // No request of another server led to a candidacy, so the code that grants votes didn't.
      Moment clued = stands ? deed : deed.decidedAt(".candidateId()");
      if (stands && !now.crashedSince(before.since())) {
        clued =
            clued.asks("What makes {p} request votes, and does it always begin a new term first?");
      }
      String voting = stood ? "votes for " : "also votes for ";
      clued
          .label(stands ? "is a candidate, too" : voting + candidate)
          .involves(before.candidate(), candidate)
          .breaks(
              stood || stands
                  ? "%s %s in term %d, and %s %s in the same term."
                      .formatted(node, first, term, crash, second)
                  : "%s voted twice in term %d: first for %s, and %s for %s."
                      .formatted(node, term, before.candidate(), crash, candidate),
              before
                  .since()
                  .step("{p} %s in term %d", first, term)
                  .label(stood ? "is a candidate" : "votes for " + before.candidate())
                  .at(".candidateId()"));
    } else if (before == null || (counts && !before.counts())) {
      votes.put(
          List.of(now.node(), term),
          new Ballot(candidate, counts, before == null ? now : before.since()));
    }
  }

  static Law followsLeader(ServerLogs<List<Integer>> logs) {
    Map<List<Object>, Moment> stood = new HashMap<>();
    // By server that was neither a candidate nor a follower in that term: its rejection, which only
    // explains a run that has failed.
    Map<String, Moment> rejected = new TreeMap<>();
    // A server's first such rejection, so that a later candidacy or crash isn't blamed.
    Map<String, Moment> first = new HashMap<>();
    return Law.of(
            "follows-leader",
            "A follower or candidate accepts AppendEntries from the leader of its term if its log matches at prevLogIndex.")
        .from("Raft, figure 2, AppendEntries step 2 and Candidates rule 3")
        .asks(
            "Which conditions make {p} reject AppendEntries, and can one of them hold for its leader and prevLogIndex 0?")
        .shows("term", "vote", "prevLogIndex")
        .sends(
            VoteArgs.class, (now, own) -> stood.putIfAbsent(List.of(now.node(), own.term()), now))
        .answers(
            EntriesArgs.class,
            (now, args, reply) -> {
              Moment own = stood.get(List.of(now.node(), args.term()));
              Held its = logs.heldBy(now.node());
              if (reply.ok()
                  || reply.term() != args.term()
                  || args.prevLogIndex() != 0
                  || args.prevLogTerm() != 0) {
                rejected.remove(now.node());
              } else if (own == null
                  && its != null
                  && its.leaderTerm() == args.term()
                  && now.follows(its.since())) {
                // With a snapshot, it probably rejects the other covered indexes for the same
                // reason.
                rejectsStart(
                    SnapshotLaws.onDisk(now).lastIncludedIndex() > 0
                        ? now.bug("snapshot-covers")
                        : now,
                    first,
                    List.of(its.since().step("{p} %s", Commands.shown(its))));
              } else if (own == null) {
                rejected.put(now.node(), now);
                first.putIfAbsent(now.node(), now);
              } else if (first.containsKey(now.node())) {
                rejectsStart(now, first, List.of());
              } else {
                now.cause("{p} rejects {other}, which leads that term, although prevLogIndex is 0")
                    .label("rejects its leader")
                    .decidedAt()
                    .breaks(
                        "%s rejected AppendEntries from %s, the leader of term %d, although prevLogIndex was 0. %1$s had been a candidate in that term."
                            .formatted(now.node(), now.other(), args.term()),
                        own.step("{p} asks for votes in term %d", args.term()));
              }
            })
        .stalls(
            end ->
                rejected.values().stream()
                    .filter(last -> end.time().minus(last.time()).compareTo(HAS_LEADER) < 0)
                    .forEach(last -> rejectsStart(last, first, List.of())));
  }

  private static void rejectsStart(Moment reply, Map<String, Moment> first, List<Moment> proof) {
    // Not a part of the proof, or a crash after it would be reported as the cause.
    Moment earliest = first.getOrDefault(reply.node(), reply);
    String before =
        reply.follows(earliest)
            ? ". It had already rejected such a request at %d ms"
                .formatted(earliest.time().toMillis())
            : "";
    reply
        .cause("{p} rejects {other}, the leader of its term, although prevLogIndex is 0%s", before)
        .label("rejects its leader")
        .decidedAt()
        .breaks(
            "{p} rejected AppendEntries from %s, the leader of its term, although prevLogIndex was 0, which every log matches%s."
                .formatted(reply.other(), before),
            proof);
  }

  static Law upToDate(ServerLogs<List<Integer>> logs) {
    Set<Vote> given = new HashSet<>();
    return Law.of("up-to-date", "A candidate whose log is less up-to-date gets no vote.")
        .from("Raft, figure 2, RequestVote step 2, and section 5.4.1")
        .shows("term", "vote")
        .asks(
            "Does {p} still have that entry, and does its vote depend on how the two logs compare: first their last terms, then their lengths?")
        .answers(
            VoteArgs.class,
            (now, vote, reply) -> {
              Held its = logs.heldBy(now.node());
              Place end = new Place(vote.lastLogIndex(), vote.lastLogTerm());
              // A voter may repeat its vote on a retry, even if its log has grown since.
              if (reply.ok()
                  && given.add(new Vote(vote.term(), now.node(), vote.candidateId()))
                  && its != null
                  && now.follows(its.since())
                  && end.isBehind(its.last())) {
                String log = Commands.end(end);
                now.cause("{p} votes for {other}, whose request shows a less up-to-date log")
                    .label("votes for the older log")
                    .decidedAt(".lastLogIndex()", ".lastLogTerm()")
                    .breaks(
                        "%s voted for a less up-to-date log: %s says that its log %s, but %1$s had %s."
                            .formatted(now.node(), vote.candidateId(), log, Commands.shown(its)),
                        its.since()
                            .step("{p} %s", Commands.shown(its))
                            .label(Commands.shows(its, its.last())),
                        now.sent()
                            .step("{p}'s RequestVote says that its log %s", log)
                            .label(Commands.claims(end)));
              }
            });
  }

  static Law oneLeader() {
    return Law.of("one-leader", "A term has at most one leader.")
        .from("Raft, figure 3, Election Safety")
        .shows("term")
        .asks("Who voted for {p} in this term, and who for the other leader?")
        .sendsNew(
            EntriesArgs.class,
            (now, args) ->
                now.step("{p} leads term %d", args.term())
                    .mustStay(
                        args.term(),
                        now.node(),
                        "Term " + args.term() + " has two leaders: first {old}, then {new}."));
  }
}
