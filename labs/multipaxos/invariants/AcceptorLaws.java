package multipaxos.invariants;

import static multipaxos.invariants.ProposalPhrases.describe;
import static multipaxos.invariants.ProposalPhrases.diagramText;
import static paxoslab.lab.ViolationMessage.headline;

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
import paxoslab.lab.ViolationMessage;

/**
 * Checks that an acceptor keeps its promise, and that each promise reports its votes truthfully and
 * completely. A vote is the acceptance of a proposal.
 *
 * <p>Each {@link Law} in {@link #all} states an invariant, and names the methods that handle its
 * messages. An acceptor may handle other requests while it waits for its disk, so the checks
 * distinguish what happened before a request arrived from what happened concurrently.
 *
 * <p>A {@link Moment} is one event at one node, which its texts call {@code {p}}. {@code breaks}
 * reports it as a violation. {@code a.follows(b)} means that b came before a or, if a is a reply,
 * before its request arrived.
 */
final class AcceptorLaws {
  /**
   * A ballot that an acceptor has promised, in a reply or by leading it.
   *
   * @param action says which of the two happened, as a phrase for reports
   */
  private record PromisedBallot(int ballot, String action, Moment moment) {}

  /** The votes of all acceptors. A <i>binding</i> vote is one that its acceptor must not forget. */
  private final Votes votes;

  /** The promises that each leader has received. Their count includes the leader's own. */
  private final Promises promises;

  /** By acceptor: each ballot that raised its promise, in rising order. */
  private final Map<String, List<PromisedBallot>> promisedBallots = new HashMap<>();

  /** By acceptor: its ok replies to prepares, in the order in which it sent them. */
  private final Map<String, List<Promises.Promise>> sentPromises = new HashMap<>();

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
            .answers(PrepareArgs.class, this::checkReportsWereProposed),
        Law.of(
                "promise-complete",
                "A promise reports the acceptor's highest-ballot proposal in each slot, or a"
                    + " snapshot that covers the slot.")
            .from("Paxos Made Simple, 2.2, phase 1(b)")
            .asks("Where does {p} keep accepted proposals, and which of them does it report?")
            .sends(AcceptArgs.class, votes::recordAcceptSent)
            .receives(AcceptArgs.class, votes::recordAcceptReceived)
            .answers(AcceptArgs.class, votes::recordAcceptReply)
            .answers(PrepareArgs.class, this::checkAllVotesReported)
            .answers(PrepareArgs.class, votes::recordPrepareReply));
  }

  private void recordPromise(Moment now, PrepareArgs args, PrepareReply reply) {
    if (reply.ok()) {
      Moment step = now.step("{p} promises ballot %d", args.ballot());
      raisePromise(args.ballot(), "promised", step);
      sentPromises
          .computeIfAbsent(now.node(), _ -> new ArrayList<>())
          .add(new Promises.Promise(args, reply, step));
    }
  }

  /**
   * A leader that proposes with a bare majority, itself included, has relied on its own promise.
   */
  private void recordOwnPromise(Moment now, AcceptArgs args) {
    if (promises.count(now, args.ballot()) == now.majority()) {
      raisePromise(
          args.ballot(),
          "needed its own promise to lead",
          now.step("{p} leads ballot %d, which needs its own promise", args.ballot()));
    }
  }

  private void raisePromise(int ballot, String action, Moment now) {
    List<PromisedBallot> ballots =
        promisedBallots.computeIfAbsent(now.node(), _ -> new ArrayList<>());
    if (ballots.isEmpty() || ballot > ballots.getLast().ballot()) {
      ballots.add(new PromisedBallot(ballot, action, now));
    }
  }

  private void checkAccept(Moment now, AcceptArgs args, AcceptReply reply) {
    // Confirming an earlier vote, or a chosen command, does no harm.
    Predicate<Proposal> isNew =
        proposal -> !votes.hasVoted(now.node(), proposal) && !votes.isChosen(proposal, now);
    if (!reply.ok() || Votes.proposals(args).stream().noneMatch(isNew)) {
      return;
    }
    PromisedBallot higher = promisedAbove(now, args.ballot());
    if (higher != null) {
      now.step("{p} accepts ballot %d", args.ballot())
          .breaks(
              "{p} accepted ballot %d after it had %s ballot %d."
                  .formatted(args.ballot(), higher.action(), higher.ballot()),
              higher.moment());
      return;
    }
    for (Proposal proposal : Votes.proposals(args)) {
      if (isNew.test(proposal)) {
        checkNoHigherVote(now, proposal);
        checkConcurrentPromises(now, proposal);
      }
    }
  }

  /** The acceptor's first promise above the ballot, if it preceded the request's arrival. */
  private @Nullable PromisedBallot promisedAbove(Moment now, int ballot) {
    List<PromisedBallot> ballots = promisedBallots.getOrDefault(now.node(), List.of());
    int first = ballots.size();
    while (first > 0 && ballots.get(first - 1).ballot() > ballot) {
      first--;
    }
    return first < ballots.size() && now.follows(ballots.get(first).moment())
        ? ballots.get(first)
        : null;
  }

  /**
   * Checks the promises that the acceptor sent while it handled this accept. If one has a higher
   * ballot, the accept must have taken effect first, so that promise must report it.
   */
  private void checkConcurrentPromises(Moment now, Proposal proposal) {
    List<Promises.Promise> sent = sentPromises.getOrDefault(now.node(), List.of());
    for (int i = sent.size() - 1; i >= 0 && !now.follows(sent.get(i).moment()); i--) {
      Promises.Promise promise = sent.get(i);
      if (promise.args().ballot() > proposal.ballot()
          && promise.covers(proposal.slot())
          && !accountsFor(promise.reply(), proposal, now)) {
        now.step("{p} accepts ballot %d", proposal.ballot())
            .commands(diagramText(proposal.command()))
            .asks("Does {p} wait between comparing a ballot and updating its state?")
            .breaks(
                headline("{p} accepted %s", describe(proposal))
                    .clause(
                        "although it had meanwhile promised ballot %d without reporting this proposal",
                        promise.args().ballot()),
                promise.moment());
        return;
      }
    }
  }

  /**
   * Warns of a promise below an earlier one. That is harmless if the acceptor keeps the higher one.
   */
  private void checkPromise(Moment now, PrepareArgs args, PrepareReply reply) {
    PromisedBallot higher = reply.ok() ? promisedAbove(now, args.ballot()) : null;
    if (higher != null) {
      now.step("{p} promises ballot %d", args.ballot())
          .breaks(
              "{p} promised ballot %d after it had %s ballot %d."
                  .formatted(args.ballot(), higher.action(), higher.ballot()),
              higher.moment());
    }
  }

  /** Checks that some leader has made each proposal that a promise reports. */
  private void checkReportsWereProposed(Moment now, PrepareArgs args, PrepareReply reply) {
    if (!reply.ok()) {
      return;
    }
    for (Proposal reported : reply.accepted()) {
      if (!mayHaveBeenProposed(now, reported)) {
        reportInventedProposal(now, reported);
        return;
      }
    }
  }

  /**
   * A leader may accept its own proposal without ever sending it, so any ballot that this server
   * may have led passes. That includes ballot 0, which needs no phase 1. A negative ballot passes
   * because it can't outrank a real one.
   */
  private boolean mayHaveBeenProposed(Moment now, Proposal reported) {
    return reported.ballot() <= 0
        || votes.mayReport(reported, now)
        || promises.count(now, reported.ballot()) >= now.majority();
  }

  private void reportInventedProposal(Moment now, Proposal reported) {
    Votes.Vote vote = votes.bindingVotes(now.node()).get(reported.slot());
    ViolationMessage message =
        headline("{p}'s promise reports %s", describe(reported))
            .clause("which no leader had proposed");
    Moment step =
        now.step("{p} reports %s", describe(reported)).commands(diagramText(reported.command()));
    if (vote == null) {
      step.breaksByItself(message);
    } else {
      step.breaks(message.sentence("It had %s", vote.action()), vote.moment());
    }
  }

  /**
   * Accepting a ballot also promises it. This checks that promise only within the same slot,
   * because elsewhere a lower ballot does no harm.
   */
  private void checkNoHigherVote(Moment now, Proposal proposal) {
    Votes.Vote vote = votes.bindingVotes(now.node()).get(proposal.slot());
    if (vote != null
        && vote.replied()
        && vote.proposal().ballot() > proposal.ballot()
        && now.follows(vote.moment())) {
      now.step("{p} accepts ballot %d", proposal.ballot())
          .breaks(
              headline(
                      "{p} accepted ballot %d after it had accepted ballot %d",
                      proposal.ballot(), vote.proposal().ballot())
                  .sentence(
                      "Both are for slot %d, and accepting a ballot also promises it",
                      proposal.slot()),
              vote.moment());
    }
  }

  private void checkAllVotesReported(Moment now, PrepareArgs args, PrepareReply reply) {
    if (!reply.ok()) {
      return;
    }
    int firstSlot = Math.max(args.fromSlot(), reply.snapshot().lastSlot() + 1);
    for (Votes.Vote vote : votes.bindingVotes(now.node()).tailMap(firstSlot).values()) {
      Proposal accepted = vote.proposal();
      // An acknowledged vote counts even if it was concurrent: see checkConcurrentPromises. A
      // leader's
      // own vote, which has no reply, counts only if it preceded this prepare.
      if (accepted.ballot() < args.ballot()
          && (vote.replied() || now.follows(vote.moment()))
          && !accountsFor(reply, accepted, now)) {
        Optional<Proposal> reported = Promises.reportedIn(reply, accepted.slot());
        String reportedInstead =
            reported.map(report -> "ballot " + report.ballot()).orElse("nothing")
                + " for slot "
                + accepted.slot();
        now.step("{p} promises ballot %d, and reports %s", args.ballot(), reportedInstead)
            .commands(diagramText(accepted.command()))
            .breaks(
                headline("{p}'s promise reports %s", reportedInstead)
                    .clause("although it had %s", vote.action()),
                vote.moment());
        return;
      }
    }
  }

  /** Whether a promise reports an accepted proposal, or one that may take its place. */
  private boolean accountsFor(PrepareReply reply, Proposal accepted, Moment now) {
    return Promises.reportedIn(reply, accepted.slot())
        .filter(report -> isAtLeastAsRecent(report, accepted, now))
        .isPresent();
  }

  /** Once a command is chosen, the ballot that chose it is as good as any later one. */
  private boolean isAtLeastAsRecent(Proposal report, Proposal accepted, Moment now) {
    return report.ballot() >= accepted.ballot()
        || (report.command().equals(accepted.command())
            && votes.ballotsThatChose(report, now).anyMatch(ballot -> ballot <= report.ballot()));
  }
}
