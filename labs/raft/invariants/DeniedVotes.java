package raft.invariants;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import paxoslab.lab.ServerLogs;
import paxoslab.lab.ServerLogs.Place;
import raft.api.EntriesArgs;
import raft.api.VoteArgs;

/**
 * Detects a server that denies its vote to up-to-date candidates in several terms, which may
 * prevent any election. One term proves nothing, because the server may be about to become a
 * candidate itself, or may have voted just before a crash that lost the reply.
 */
final class DeniedVotes {
  private static final int TERMS = 3;

  private final ServerLogs<List<Integer>> logs;

  /** By voter and term: its first unjustified rejection, since it last heard from a leader. */
  private final Map<String, Map<Integer, Moment>> denials = new HashMap<>();

  private final Set<List<Object>> voted = new HashSet<>();

  /**
   * By server: where its log may end if it has entries that no message shows. A leader may add any
   * number, and send them to nobody; its next request for votes says how many.
   */
  private final Map<String, Place> unsent = new HashMap<>();

  private record Given(int term, String candidate, Moment since) {}

  /** By server: its latest vote. */
  private final Map<String, Given> latest = new HashMap<>();

  private boolean changesCandidate;

  private DeniedVotes(ServerLogs<List<Integer>> logs) {
    this.logs = logs;
  }

  static Law law(ServerLogs<List<Integer>> logs) {
    DeniedVotes votes = new DeniedVotes(logs);
    return Law.of(
            "good-candidate",
            "A server that hasn't voted in a term votes for a candidate whose log is up-to-date.")
        .from("Raft, figure 2, RequestVote step 2, and section 5.4.1")
        .shows("term", "vote")
        .asks(
            "What makes {p} deny a vote? What happens to its vote when a new term begins, and how does it compare two logs?")
        .sends(VoteArgs.class, votes::votes)
        .receives(EntriesArgs.class, (now, args) -> votes.denials.remove(now.node()))
        .restarts(now -> votes.denials.remove(now.node()))
        .sends(VoteArgs.class, (now, own) -> votes.unsent.put(now.node(), LogLaws.end(own)))
        .sendsNew(EntriesArgs.class, (now, args) -> votes.mayLead(now, args.term()))
        .receivesAnswer(
            VoteArgs.class,
            (now, own, reply) -> {
              if (reply.ok() && !now.other().equals(now.node())) {
                votes.mayLead(now, own.term());
              }
            })
        .answers(
            VoteArgs.class,
            (now, vote, reply) -> {
              if (reply.ok()) {
                votes.votes(now, vote);
              } else if (reply.term() == vote.term()) {
                votes.refused(now, vote);
              }
            });
  }

  private void votes(Moment now, VoteArgs vote) {
    voted.add(List.of(now.node(), vote.term()));
    Given old = latest.put(now.node(), new Given(vote.term(), vote.candidateId(), now));
    changesCandidate |=
        old != null
            && !now.isPlayed()
            && !old.candidate().equals(vote.candidateId())
            && !vote.candidateId().equals(now.node());
  }

  private void mayLead(Moment now, int term) {
    Place any = new Place(Integer.MAX_VALUE, term);
    unsent.merge(now.node(), any, (old, its) -> old.isBehind(its) ? its : old);
  }

  private void refused(Moment now, VoteArgs vote) {
    Place end = new Place(vote.lastLogIndex(), vote.lastLogTerm());
    Place own = logs.latestSeenBy(now.node());
    boolean mayHaveMore = end.isBehind(unsent.getOrDefault(now.node(), own));
    if (voted.contains(List.of(now.node(), vote.term())) || end.isBehind(own) || mayHaveMore) {
      return;
    }
    Map<Integer, Moment> terms = denials.computeIfAbsent(now.node(), any -> new LinkedHashMap<>());
    if (terms.putIfAbsent(vote.term(), now) == null && terms.size() == TERMS) {
      List<Moment> proof = new ArrayList<>();
      Given old = latest.get(now.node());
      String compared =
          "whose request says that its log %s; {p} has accepted no later entry"
              .formatted(Commands.end(end));
      int first =
          terms.keySet().stream()
              .filter(term -> old != null && term > old.term())
              .findFirst()
              .orElse(vote.term());
      // A server that has ever changed its candidate doesn't stick to its first one, and a single
      // refusal since its vote doesn't show that it does.
      if (old == null
          || changesCandidate
          || first == vote.term()
          || old.candidate().equals(vote.candidateId())) {
        proof.add(
            now.sent()
                .step("{p}'s RequestVote says that its log %s", Commands.end(end))
                .label(Commands.claims(end)));

        now.cause(
                "{p} denies its vote, although it has granted none in this term, and has accepted no later entry")
            .label("rejects a good candidate")
            .decidedAt(".lastLogIndex()", ".lastLogTerm()")
            .breaks(
                "{p} rejected a candidate with an up-to-date log: it denied its vote to %s, %s."
                    .formatted(vote.candidateId(), compared),
                proof);
        return;
      }
      proof.add(
          old.candidate().equals(now.node())
              ? old.since().step("{p} is a candidate in term %d", old.term())
              : old.since().step("{p} votes for %s in term %d", old.candidate(), old.term()));
      proof.add(
          requireNonNull(terms.get(first))
              .cause("In term %d, {p} may vote again, but it rejects {other}", first)
              .label("denies its vote"));
      now.step("{p} still denies its vote in term %d", vote.term())
          .label("rejects again")
          .breaks(
              "{p} rejected candidates in %d terms in which it had granted no vote: in term %d it rejected %s, %s."
                  .formatted(TERMS, vote.term(), vote.candidateId(), compared),
              proof);
    }
  }
}
