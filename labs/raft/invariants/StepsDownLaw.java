package raft.invariants;

import static paxoslab.lab.ViolationMessage.headline;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import raft.api.EntriesArgs;
import raft.api.VoteArgs;

/** Detects a candidate or leader that keeps its role in a term that another server has begun. */
final class StepsDownLaw {
  /** What a server has done since its last restart. */
  private static final class ServerHistory {
    /** The term of its latest election, or 0. */
    private int candidateTerm;

    /** The servers that it has asked for a vote in that election. */
    private final Set<String> askedVoters = new HashSet<>();

    /** The latest term that it has led, or 0. */
    private int ledTerm;

    /** By term: its first ok to another candidate or leader. */
    private final Map<Integer, Moment> acceptances = new HashMap<>();
  }

  private final Map<String, ServerHistory> servers = new HashMap<>();

  private final ElectedByMajorityLaw votes;

  private StepsDownLaw(ElectedByMajorityLaw votes) {
    this.votes = votes;
  }

  static Law law(ElectedByMajorityLaw votes) {
    StepsDownLaw checker = new StepsDownLaw(votes);
    return Law.of(
            "steps-down", "A candidate or a leader becomes a follower when it sees a higher term.")
        .from("Raft, figure 2, Rules for All Servers")
        .shows("term", "vote")
        .asks(
            "Where does {p} take the term of each request from, and does it check its role before it sends one?")
        .answers(
            VoteArgs.class,
            (now, vote, reply) -> {
              if (reply.ok() && !vote.candidateId().equals(now.node())) {
                checker.historyAt(now).acceptances.putIfAbsent(vote.term(), now);
              }
            })
        .answers(
            EntriesArgs.class,
            (now, args, reply) -> {
              if (reply.ok() && !args.leaderId().equals(now.node())) {
                checker.historyAt(now).acceptances.putIfAbsent(args.term(), now);
              }
            })
        .sends(VoteArgs.class, (now, vote) -> checker.onCandidacy(now, vote.term()))
        .sendsNew(EntriesArgs.class, (now, args) -> checker.checkLeader(now, args.term()))
        .restarts(now -> checker.servers.remove(now.node()));
  }

  private ServerHistory historyAt(Moment now) {
    return servers.computeIfAbsent(now.node(), _ -> new ServerHistory());
  }

  private void onCandidacy(Moment now, int term) {
    ServerHistory history = historyAt(now);
    Moment acceptance = history.acceptances.get(term);
    if (term > history.candidateTerm
        && acceptance != null
        && !history.askedVoters.isEmpty()
        && !history.askedVoters.contains(now.other())) {
      // It continues the earlier election's loop over the servers, but with the new term.
      now.step("{p} asks {other} for its vote in that term")
          .breaks(
              headline("%s asked %s for its vote in term %d", now.node(), now.other(), term)
                  .clause(
                      "although it had already accepted %s as candidate or leader in that term",
                      acceptance.other())
                  .sentence("Its previous vote requests were for term %d", history.candidateTerm),
              acceptance.step("{p} accepts {other} as candidate or leader in term %d", term));
    } else if (term > history.candidateTerm) {
      history.candidateTerm = term;
      history.askedVoters.clear();
    }
    history.askedVoters.add(now.other());
  }

  private void checkLeader(Moment now, int term) {
    ServerHistory history = historyAt(now);
    @Nullable Moment firstHeard = votes.firstHeardOfTerm(now, term);
    if (history.ledTerm > 0
        && term > history.ledTerm
        && term > history.candidateTerm
        && firstHeard != null) {
      now.cause("{p} sends as the leader of term %d, which it never won", term)
          .label("leads without an election")
          .at(".call()")
          .asks(
              "What happens to a leader that hears of a later term, and does {p} check that before each message?")
          .breaks(
              headline(
                      "%s acted as the leader of term %d without holding an election",
                      now.node(), term)
                  .detail(
                      "it had led term %d, and had heard of term %d from %s",
                      history.ledTerm, term, firstHeard.other()),
              firstHeard
                  .step(
                      "{p}, which led term %d, hears of term %d from {other}",
                      history.ledTerm, term)
                  .label("must step down"));
    }
    history.ledTerm = Math.max(history.ledTerm, term);
  }
}
