package multipaxos.invariants;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import multipaxos.api.AcceptArgs;
import multipaxos.api.AcceptReply;
import multipaxos.api.PrepareArgs;
import multipaxos.api.PrepareReply;
import multipaxos.api.Proposal;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;

/** An acceptor keeps its promise, and remembers its votes. */
final class AcceptorLaws {
  private record Promised(int ballot, String deed, Moment moment) {}

  private final Votes votes;
  private final Promises promises;

  /** By acceptor, in rising order. */
  private final Map<String, List<Promised>> promised = new HashMap<>();

  AcceptorLaws(Votes votes, Promises promises) {
    this.votes = votes;
    this.promises = promises;
  }

  List<Law> all() {
    return List.of(
        Law.of("promise-kept", "An acceptor accepts no ballot below its promise, in any slot.")
            .from("Paxos Made Simple, 2.2, P1a")
            .asks(
                "Where does {p} record a promise, in memory and on its disk, and what does it compare before it accepts?")
            .answers(PrepareArgs.class, this::recordPromise)
            .sends(AcceptArgs.class, this::recordOwnPromise)
            .answers(AcceptArgs.class, this::checkAccept),
        Law.of(
                "promise-complete",
                "A promise reports the acceptor's highest-ballot proposal in each slot, or a"
                    + " snapshot that covers the slot.")
            .from("Paxos Made Simple, 2.2, phase 1(b)")
            .asks("Where does {p} keep accepted proposals, and which of them does it report?")
            .sends(AcceptArgs.class, votes::sent)
            .receives(AcceptArgs.class, votes::received)
            .answers(AcceptArgs.class, votes::answered)
            .answers(PrepareArgs.class, this::checkReport)
            .answers(PrepareArgs.class, votes::reported));
  }

  private void recordPromise(Moment now, PrepareArgs args, PrepareReply reply) {
    if (reply.ok()) {
      raise(args.ballot(), "promised", now.step("{p} promises ballot %d", args.ballot()));
    }
  }

  /** A leader that is one promise short of a majority has counted its own. */
  private void recordOwnPromise(Moment now, AcceptArgs args) {
    if (promises.count(now, args.ballot()) == now.majority()) {
      raise(
          args.ballot(),
          "needed its own promise to lead",
          now.step("{p} leads ballot %d, which needs its own promise", args.ballot()));
    }
  }

  private void raise(int ballot, String deed, Moment now) {
    List<Promised> all = promised.computeIfAbsent(now.node(), any -> new ArrayList<>());
    if (all.isEmpty() || ballot > all.get(all.size() - 1).ballot()) {
      all.add(new Promised(ballot, deed, now));
    }
  }

  private void checkAccept(Moment now, AcceptArgs args, AcceptReply reply) {
    // Confirming an earlier vote, or a chosen command, does no harm.
    Predicate<Proposal> isNew = p -> !votes.hasVoted(now.node(), p) && !votes.isChosen(p, now);
    if (!reply.ok() || Votes.proposals(args).stream().noneMatch(isNew)) {
      return;
    }
    for (Promised promise : promised.getOrDefault(now.node(), List.of())) {
      if (promise.ballot() > args.ballot() && now.follows(promise.moment())) {
        now.step("{p} accepts ballot %d", args.ballot())
            .breaks(
                "{p} accepted ballot %d after it had %s ballot %d."
                    .formatted(args.ballot(), promise.deed(), promise.ballot()),
                promise.moment());
        return;
      }
    }
    Votes.proposals(args).stream().filter(isNew).forEach(proposal -> checkVote(now, proposal));
  }

  /** An accept promises its ballot too. A lower ballot can do harm only in the same slot. */
  private void checkVote(Moment now, Proposal proposal) {
    Votes.Vote vote = votes.of(now.node()).get(proposal.slot());
    if (vote != null
        && vote.replied()
        && vote.proposal().ballot() > proposal.ballot()
        && now.follows(vote.moment())) {
      now.step("{p} accepts ballot %d", proposal.ballot())
          .breaks(
              "{p} accepted ballot %d after it had accepted ballot %d. Both are for slot %d, and accepting a ballot also promises it."
                  .formatted(proposal.ballot(), vote.proposal().ballot(), proposal.slot()),
              vote.moment());
    }
  }

  private void checkReport(Moment now, PrepareArgs args, PrepareReply reply) {
    if (!reply.ok()) {
      return;
    }
    int from = Math.max(args.fromSlot(), reply.snapshot().lastSlot() + 1);
    for (Votes.Vote vote : votes.of(now.node()).tailMap(from).values()) {
      Proposal accepted = vote.proposal();
      Optional<Proposal> reported = Promises.reportedIn(reply, accepted.slot());
      if (accepted.ballot() < args.ballot()
          && now.follows(vote.moment())
          && reported.filter(report -> standsFor(report, accepted, now)).isEmpty()) {
        String instead =
            reported.map(report -> "ballot " + report.ballot()).orElse("nothing")
                + " for slot "
                + accepted.slot();
        now.step("{p} promises ballot %d, and reports %s", args.ballot(), instead)
            .breaks(
                "{p}'s promise reports %s, although it had %s.".formatted(instead, vote.deed()),
                vote.moment());
        return;
      }
    }
  }

  /** Once a command is chosen, the ballot that chose it is as good as any later one. */
  private boolean standsFor(Proposal report, Proposal accepted, Moment now) {
    return report.ballot() >= accepted.ballot()
        || (report.command().equals(accepted.command())
            && votes.ballotsThatChose(report, now).anyMatch(ballot -> ballot <= report.ballot()));
  }
}
