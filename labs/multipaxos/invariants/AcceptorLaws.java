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
import org.jspecify.annotations.Nullable;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;

/** Checks that an acceptor keeps its promise and reports its votes. */
final class AcceptorLaws {
  private record Promised(int ballot, String deed, Moment moment) {}

  private final Votes votes;
  private final Promises promises;

  /** By acceptor, in rising order. */
  private final Map<String, List<Promised>> promised = new HashMap<>();

  /** By acceptor, in the order in which it sent them. */
  private final Map<String, List<Promises.Promise>> sent = new HashMap<>();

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
        Law.of("promise-rises", "An acceptor rejects a prepare whose ballot is below its promise.")
            .asAdvice()
            .from("Paxos Made Simple, 2.2, phase 1(b)")
            .asks("What does {p} compare before it promises?")
            .answers(PrepareArgs.class, this::checkPromise),
        Law.of(
                "promise-honest",
                "A promise reports each command with the slot and ballot at which it was proposed.")
            .from("Paxos Made Simple, 2.2, phase 1(b)")
            .asks("Where does {p} get the ballot of a reported proposal from, and what changes it?")
            .answers(PrepareArgs.class, this::checkOrigin),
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
      Moment step = now.step("{p} promises ballot %d", args.ballot());
      raise(args.ballot(), "promised", step);
      sent.computeIfAbsent(now.node(), any -> new ArrayList<>())
          .add(new Promises.Promise(args, reply, step));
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
    Promised higher = promisedAbove(now, args.ballot());
    if (higher != null) {
      now.step("{p} accepts ballot %d", args.ballot())
          .breaks(
              "{p} accepted ballot %d after it had %s ballot %d."
                  .formatted(args.ballot(), higher.deed(), higher.ballot()),
              higher.moment());
      return;
    }
    for (Proposal proposal : Votes.proposals(args)) {
      if (isNew.test(proposal)) {
        checkVote(now, proposal);
        checkOverlap(now, proposal);
      }
    }
  }

  /** The acceptor's first promise above the ballot, if it preceded the request's arrival. */
  private @Nullable Promised promisedAbove(Moment now, int ballot) {
    List<Promised> all = promised.getOrDefault(now.node(), List.of());
    int first = all.size();
    while (first > 0 && all.get(first - 1).ballot() > ballot) {
      first--;
    }
    return first < all.size() && now.follows(all.get(first).moment()) ? all.get(first) : null;
  }

  /** An accept that overlaps a higher promise must come first, so the promise must report it. */
  private void checkOverlap(Moment now, Proposal proposal) {
    List<Promises.Promise> all = sent.getOrDefault(now.node(), List.of());
    for (int i = all.size() - 1; i >= 0 && !now.follows(all.get(i).moment()); i--) {
      Promises.Promise promise = all.get(i);
      if (promise.args().ballot() > proposal.ballot()
          && promise.covers(proposal.slot())
          && !reports(promise.reply(), proposal, now)) {
        now.step("{p} accepts ballot %d", proposal.ballot())
            .commands(Votes.text(proposal.command()))
            .asks("Does {p} wait between comparing a ballot and updating its state?")
            .breaks(
                "{p} accepted %s. While it handled that request, it promised ballot %d without reporting this proposal."
                    .formatted(Votes.describe(proposal), promise.args().ballot()),
                promise.moment());
        return;
      }
    }
  }

  /** This does no harm as long as the acceptor keeps its higher promise. */
  private void checkPromise(Moment now, PrepareArgs args, PrepareReply reply) {
    Promised higher = reply.ok() ? promisedAbove(now, args.ballot()) : null;
    if (higher != null) {
      now.step("{p} promises ballot %d", args.ballot())
          .breaks(
              "{p} promised ballot %d after it had %s ballot %d."
                  .formatted(args.ballot(), higher.deed(), higher.ballot()),
              higher.moment());
    }
  }

  /**
   * A leader may accept its own proposal without ever sending it. Ballot 0 needs no phase 1, and a
   * lower one outranks nothing.
   */
  private void checkOrigin(Moment now, PrepareArgs args, PrepareReply reply) {
    for (Proposal report : reply.ok() ? reply.accepted() : List.<Proposal>of()) {
      if (report.ballot() > 0
          && !votes.isKnown(report, now)
          && promises.count(now, report.ballot()) < now.majority()) {
        Votes.Vote vote = votes.of(now.node()).get(report.slot());
        String text =
            "{p}'s promise reports %s, which no leader had proposed."
                .formatted(Votes.describe(report));
        Moment step =
            now.step("{p} reports %s", Votes.describe(report))
                .commands(Votes.text(report.command()));
        if (vote == null) {
          step.breaksByItself(text);
        } else {
          step.breaks("%s It had %s.".formatted(text, vote.deed()), vote.moment());
        }
        return;
      }
    }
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
      // An acknowledged vote counts even if it overlaps this prepare: see checkOverlap.
      if (accepted.ballot() < args.ballot()
          && (vote.replied() || now.follows(vote.moment()))
          && !reports(reply, accepted, now)) {
        Optional<Proposal> reported = Promises.reportedIn(reply, accepted.slot());
        String instead =
            reported.map(report -> "ballot " + report.ballot()).orElse("nothing")
                + " for slot "
                + accepted.slot();
        now.step("{p} promises ballot %d, and reports %s", args.ballot(), instead)
            .commands(Votes.text(accepted.command()))
            .breaks(
                "{p}'s promise reports %s, although it had %s.".formatted(instead, vote.deed()),
                vote.moment());
        return;
      }
    }
  }

  private boolean reports(PrepareReply reply, Proposal accepted, Moment now) {
    return Promises.reportedIn(reply, accepted.slot())
        .filter(report -> standsFor(report, accepted, now))
        .isPresent();
  }

  /** Once a command is chosen, the ballot that chose it is as good as any later one. */
  private boolean standsFor(Proposal report, Proposal accepted, Moment now) {
    return report.ballot() >= accepted.ballot()
        || (report.command().equals(accepted.command())
            && votes.ballotsThatChose(report, now).anyMatch(ballot -> ballot <= report.ballot()));
  }
}
