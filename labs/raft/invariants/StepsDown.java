package raft.invariants;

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
final class StepsDown {
  /** A server's latest candidacy and leadership, and the terms that it has accepted. */
  private static final class Own {
    private int stood;
    private final Set<String> asked = new HashSet<>();
    private int led;
    private final Map<Integer, Moment> agreed = new HashMap<>();
  }

  private final Map<String, Own> servers = new HashMap<>();

  private final CountedVotes votes;

  private StepsDown(CountedVotes votes) {
    this.votes = votes;
  }

  static Law law(CountedVotes votes) {
    StepsDown all = new StepsDown(votes);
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
                all.of(now).agreed.putIfAbsent(vote.term(), now);
              }
            })
        .answers(
            EntriesArgs.class,
            (now, args, reply) -> {
              if (reply.ok() && !args.leaderId().equals(now.node())) {
                all.of(now).agreed.putIfAbsent(args.term(), now);
              }
            })
        .sends(VoteArgs.class, (now, vote) -> all.onCandidacy(now, vote.term()))
        .sendsNew(EntriesArgs.class, (now, args) -> all.leads(now, args.term()))
        .restarts(now -> all.servers.remove(now.node()));
  }

  private Own of(Moment now) {
    return servers.computeIfAbsent(now.node(), any -> new Own());
  }

  private void onCandidacy(Moment now, int term) {
    Own own = of(now);
    @Nullable Moment agreed = own.agreed.get(term);
    if (term > own.stood
        && agreed != null
        && !own.asked.isEmpty()
        && !own.asked.contains(now.other())) {
      // It continues the earlier election's loop over the servers, but with the new term.
      now.step("{p} asks {other} for its vote in that term")
          .breaks(
              "%s asked %s for its vote in term %d, although it had already accepted %s as candidate or leader in that term. Its previous vote requests were for term %d."
                  .formatted(now.node(), now.other(), term, agreed.other(), own.stood),
              agreed.step("{p} accepts {other} as candidate or leader in term %d", term));
    } else if (term > own.stood) {
      own.stood = term;
      own.asked.clear();
    }
    own.asked.add(now.other());
  }

  private void leads(Moment now, int term) {
    Own own = of(now);
    @Nullable Moment since = votes.heardOf(now, term);
    if (own.led > 0 && term > own.led && term > own.stood && since != null) {
      now.cause("{p} sends as the leader of term %d, which it never won", term)
          .label("leads without an election")
          .at(".call()")
          .asks(
              "What happens to a leader that hears of a later term, and does {p} check that before each message?")
          .breaks(
              "%s sent as the leader of term %d without asking for votes in it: it had led term %d, and had heard of term %2$d from %s."
                  .formatted(now.node(), term, own.led, since.other()),
              since
                  .step("{p}, which led term %d, hears of term %d from {other}", own.led, term)
                  .label("must step down"));
    }
    own.led = Math.max(own.led, term);
  }
}
