package paxoslab.localize;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import paxoslab.api.AcceptArgs;
import paxoslab.api.ChooseArgs;
import paxoslab.api.PrepareArgs;
import paxoslab.api.SeqArgs;
import paxoslab.check.restart.CrashExplainer;
import paxoslab.diagnose.Diagnosis;
import paxoslab.diagnose.paxos.Duel;
import paxoslab.diagnose.paxos.FailedRounds;
import paxoslab.diagnose.paxos.MissingChoose;
import paxoslab.diagnose.paxos.UndecidedCause;
import paxoslab.diagnose.service.NeedlessProposals;
import paxoslab.diagnose.service.RepeatedProposals;
import paxoslab.localize.paxos.BallotOrigin;
import paxoslab.localize.paxos.LostState;
import paxoslab.localize.paxos.MisappliedOperation;
import paxoslab.localize.paxos.MissingRequest;
import paxoslab.localize.paxos.RecordReader;
import paxoslab.localize.paxos.ServerReplay;
import paxoslab.localize.paxos.StaleMessage;
import paxoslab.localize.paxos.VoteOnceDecided;
import paxoslab.localize.paxos.WrongCondition;
import paxoslab.localize.paxos.WrongStoreResult;
import paxoslab.localize.replay.FailedRun;
import paxoslab.rules.Cause;
import paxoslab.rules.HostRules;
import paxoslab.rules.LabRules;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Rules;
import paxoslab.rules.StoreRules;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;

/**
 * Ranks the causes that can be proved for a violation. Several may fit a failed run, and the report
 * gives the first that the run proves. Each entry has a filter for the violations that it may
 * explain, followed by its proof.
 *
 * <p>There are two lists, because a run is examined twice: while it is stopped, and after it ends.
 */
final class Causes {
  /** Causes checked when a run stops at a deadline or a limit, while its tasks still exist. */
  private static final List<Known<StoppedRun>> OF_STOPPED_RUN =
      List.of(
          // A task waits for something that its own peer never completes; no message can help.
          known(late(), run -> run.state.stuck()),

          // ---- Peers try, but nothing is decided.

          // A peer has forgotten the instance, and others need it.
          known(undecided(), StoppedRun::forgotten),
          // An acceptor rejects without a reason, which no proposer can overcome.
          known(undecided(), run -> run.earlierWarning(Rules.REFUSES_FRESH_BALLOT)),
          // Every round of a proposer has the same bug. Check this first: it can resemble a duel.
          cause(undecided(), run -> run.eachRound(FailedRounds::tooFewAsked)),
          cause(undecided(), run -> run.eachRound(FailedRounds::majorityUnused)),
          cause(undecided(), run -> run.eachRound(FailedRounds::sharedBallot)),
          cause(undecided(), run -> run.eachRound(FailedRounds::unclearRefusals)),
          cause(undecided(), run -> run.eachRound(FailedRounds::unheededRefusals)),
          // Proposers keep preempting each other.
          cause(
              undecided(),
              run -> Duel.in(run.events, run.instance, run.state.world().now(), run::name)),
          // An acceptor always rejects its own peer's proposer.
          cause(undecided(), run -> run.eachRound(FailedRounds::refusalsOfItsOwn)),

          // ---- The run has too many events.

          // The servers' own code causes the load, not their Paxos peers.
          flooded(
              cause(
                  violates(StoreRules.KV_PROGRESS),
                  run -> RepeatedProposals.in(run.events, run.header()))),
          // A node's timers fire endlessly.
          flooded(known(late(), run -> run.timerFlood().map(node -> tooLong(run.state, node)))),
          // Servers make unnecessary proposals.
          cause(violates(Rules.RPC_BUDGET), run -> NeedlessProposals.in(run.events, run.header())),
          // A node keeps sending the same request.
          cause(violates(Rules.RPC_BUDGET), StoppedRun::flood),
          flooded(cause(late(), StoppedRun::flood)),

          // ---- A node stopped too early.

          // The last active proposer gave up, or still waits.
          cause(undecided(), run -> new UndecidedCause(run.log()).ofLast()),
          // A peer that started the instance gave up, and never learns the decision.
          cause(undecided(), run -> new UndecidedCause(run.log()).ofBehind()),
          // No choose message has reached a peer.
          cause(undecided(), run -> new MissingChoose(run.log()).cause()),
          // A done number is missing or ignored.
          cause(violates(Rules.MIN_PROGRESS), StoppedRun::missingDone),
          // A client stopped or retries uselessly, or servers reject or ignore its requests.
          cause(violates(StoreRules.KV_PROGRESS, LabRules.PROGRESS), StoppedRun::stalled),
          // ---- Nothing is proved, so fall back on the best available clue.

          // The line at which most tasks wait.
          known(violates(HostRules.TASK_LEAK), StoppedRun::mostWait),
          // A ballot was reused.
          known(undecided(), run -> run.earlierWarning(Rules.BALLOT_FRESH)));

  /**
   * Causes checked after a run, by replaying one node with changes until it behaves correctly. A
   * bug often surfaces in correct code, so the report names the line that had to change.
   */
  private static final List<Known<FailedRun>> OF_FINISHED_RUN =
      List.of(
          // A vote or a done number was on the disk, but the peer lacks it after a restart.
          known(
              vote().or(violates(Rules.MIN_PROGRESS)).and(by(Cause.WRITTEN_WRONG)),
              run -> new RecordReader(run).explain()),
          // A crash undid a peer's earlier reply. The invariant checks have already explained that.
          known(CrashExplainer::explain, run -> Optional.of(run.finding)),

          // ---- A store's result is wrong.

          // A client returned without a reply.
          known(violates(StoreRules.KV_ANSWERED), run -> new WrongStoreResult(run).byClient()),
          // A server replied DONE too early, or to the wrong client.
          known(
              by(Cause.ANSWERED_EARLY, Cause.ANSWERS_ANOTHER),
              run -> new WrongStoreResult(run).unearned()),
          // A server replied DONE to an operation that no instance has chosen.
          known(wrongGet(), run -> new WrongStoreResult(run).unchosen()),
          // A server skipped a chosen operation, or applied one twice.
          known(wrongGet(), MisappliedOperation::locate),
          // Only a replay distinguishes a skipped write from one applied after the read.
          known(by(Cause.READ_TOO_SOON), MisappliedOperation::locate),
          // A server never calls done, so point to the line at which it learns decisions.
          line(
              by(Cause.DONE_UNCALLED).and(finding -> finding.where() == null),
              run -> new ServerReplay(run.peer()).lineOfDecision()),
          // ---- A result in another lab is wrong.

          // A server mistook an operation for another one.
          known(
              violates(LabRules.LINEARIZABLE).and(finding -> finding.cause() == null),
              MistakenOperation::explain),

          // ---- A peer's reply or result is wrong.

          // An acceptor votes differently once it knows the decision.
          known(vote(), run -> new VoteOnceDecided(run).explain()),
          // An acceptor lost, or never stored, its promise or accepted proposal.
          known(vote(), run -> new LostState(run).ofVote()),
          // A condition lets an acceptor reply ok, or lets a learner ignore a choose.
          proved(
              violates(Rules.PROMISE_KEPT, Rules.PROMISE_RISES, Rules.CHOOSE_BELIEVED),
              run -> new WrongCondition(run).answer()),
          // A peer handled a start or a request for a forgotten instance.
          line(violates(Rules.FORGOTTEN_STAYS), FailedRun::entry),
          // A peer lost state that it reported before, perhaps because of a bug elsewhere.
          known(
              violates(Rules.STABLE),
              run -> new LostState(run).ofAnswer().map(lost -> run.repaired(lost).orElse(lost))),
          known(violates(Rules.MAX_LAW, Rules.MIN_MONOTONE), run -> new LostState(run).ofAnswer()),

          // ---- A request or a decision is wrong.

          // A late vote was counted for the current round.
          line(by(Cause.MISCOUNTED, Cause.LEFT_OVER), run -> new StaleMessage(run).lineOfVote()),
          // An older done number was treated as the latest.
          known(by(Cause.DONE_OVERWRITTEN), run -> new StaleMessage(run).overwritten()),
          known(by(Cause.DONE_UNUSED), run -> new StaleMessage(run).unused()),
          // The peer may not use the ballot, or no acceptor promised it.
          line(
              violates(Rules.BALLOT_FRESH, Rules.QUORUM_BEFORE_ACCEPT)
                  .or(by(Cause.SHARED_BALLOT, Cause.SAME_BALLOT, Cause.REFUSAL_UNHEEDED)),
              run -> new BallotOrigin(run).line()),
          // The peer stopped although it still had to send this type of request.
          line(
              by(Cause.NO_PREPARE, Cause.GAVE_UP),
              run -> new MissingRequest(run, PrepareArgs.class, AcceptArgs.class).line()),
          line(by(Cause.CHOOSE_LOST), run -> new MissingRequest(run, ChooseArgs.class).line()),
          line(
              by(Cause.DONE_LOST, Cause.DONE_TOLD_ONCE),
              run -> new MissingRequest(run, SeqArgs.class).line()),
          // A second proposer runs beside the first.
          line(by(Cause.RIVAL_PROPOSERS), run -> new WrongCondition(run).rivals()),
          line(
              violates(Rules.ONE_VALUE_PER_BALLOT).or(by(Cause.SHARED_PROPOSAL)),
              run -> new WrongCondition(run).secondStart()),
          // A promise was misread. Any filter on the promises would change the value.
          line(violates(Rules.VALUE_ADOPTED), run -> new WrongCondition(run).adoption()),
          // A rejection or a timeout was counted as a vote.
          known(
              violates(Rules.QUORUM_BEFORE_ACCEPT, Rules.CHOOSE_EARNED, Rules.ONE_VALUE_PER_BALLOT),
              run -> new WrongCondition(run).count()),
          // A computation is always wrong, such as the size of a majority.
          known(
              violates(Rules.QUORUM_BEFORE_ACCEPT, Rules.CHOOSE_EARNED, Rules.STABLE),
              run -> run.repaired(run.finding)));

  /**
   * An entry in a ranked list of causes.
   *
   * @param mayExplain selects the violations that it may explain
   * @param proof returns the violation with its cause or line; empty if the run proves neither
   */
  private record Known<R>(Predicate<Finding> mayExplain, Function<R, Optional<Finding>> proof) {}

  private Causes() {}

  /** Returns a stopped run's violation, with its cause if the run proves one. */
  static Finding explain(StoppedRun run) {
    return first(OF_STOPPED_RUN, run.finding, run);
  }

  /** Returns a finished run's violation, with its cause or line if a replay proves one. */
  static Finding explain(FailedRun run) {
    return first(OF_FINISHED_RUN, run.finding, run);
  }

  /** Returns the violation for a run with too many events, most of them from this node. */
  static Finding tooLong(RunState run, BusiestNode busiest) {
    BusiestNode whole = busiest.over(run.events());
    String text = whole.text(run.name(busiest.node), run.world().length(), run.world().now());
    String where = busiest.at(run.hosts().get(busiest.node).waiting());
    Finding finding =
        run.finding(HostRules.RUN_LIMITS, text, busiest.node, where)
            .at(whole.latestOr(run.world().latestEvent()), busiest.node)
            .headed(whole.action(run.name(busiest.node)));
    Finding explained =
        explain(new StoppedRun(finding, run, TraceEvent.NONE, TraceEvent.NONE, TraceEvent.NONE));

    return explained.equals(finding) ? run.withLoop(finding, busiest) : explained;
  }

  private static <R> Finding first(List<Known<R>> ranked, Finding finding, R run) {
    return ranked.stream()
        .filter(cause -> cause.mayExplain().test(finding))
        .flatMap(cause -> cause.proof().apply(run).stream())
        .findFirst()
        .orElse(finding);
  }

  // ---- factories and filters for the lists

  private static <R> Known<R> known(
      Predicate<Finding> mayExplain, Function<R, Optional<Finding>> proof) {
    return new Known<>(mayExplain, proof);
  }

  /** A cause that the run's events prove. */
  private static Known<StoppedRun> cause(
      Predicate<Finding> mayExplain, Function<StoppedRun, Optional<Diagnosis>> proof) {
    return new Known<>(mayExplain, run -> proof.apply(run).map(run::withDiagnosis));
  }

  /** Restricts a cause to runs whose wait was cut short by too many events. */
  private static Known<StoppedRun> flooded(Known<StoppedRun> one) {
    return new Known<>(
        one.mayExplain(), run -> run.isFlooded() ? one.proof().apply(run) : Optional.empty());
  }

  /** A proved line: in a replay with its condition inverted, the peer behaved correctly. */
  private static Known<FailedRun> proved(
      Predicate<Finding> mayExplain, Function<FailedRun, Optional<String>> proof) {
    return new Known<>(mayExplain, run -> proof.apply(run).map(run::provedAt));
  }

  /**
   * A line that took part in the violation, but may be correct. That includes a condition that only
   * enables or prevents a request, because any guard on that path would do the same.
   */
  private static Known<FailedRun> line(
      Predicate<Finding> mayExplain, Function<FailedRun, Optional<String>> proof) {
    return new Known<>(mayExplain, run -> proof.apply(run).map(run::at));
  }

  /**
   * Selects violations of these rules, including missed deadlines that one of them caused. Excludes
   * a lab's {@code Law}, which may have the same id.
   */
  private static Predicate<Finding> violates(RuleEntry... rules) {
    return finding ->
        finding.law() == null
            && Stream.of(rules)
                .map(RuleEntry::id)
                .anyMatch(rule -> rule.equals(finding.rule()) || rule.equals(finding.cause()));
  }

  /** Selects violations to which the checks, or the first list, gave one of these causes. */
  private static Predicate<Finding> by(Cause... causes) {
    return finding -> Stream.of(causes).anyMatch(cause -> cause.id().equals(finding.cause()));
  }

  private static Predicate<Finding> late() {
    return violates(
        Rules.DECIDES_AFTER_HEAL, Rules.MIN_PROGRESS, StoreRules.KV_PROGRESS, LabRules.PROGRESS);
  }

  private static Predicate<Finding> undecided() {
    return violates(Rules.DECIDES_AFTER_HEAL);
  }

  /** Selects violations in an acceptor's reply. */
  private static Predicate<Finding> vote() {
    return violates(
        Rules.PROMISE_KEPT, Rules.PROMISE_RISES, Rules.PROMISE_HONEST, Rules.REFUSES_FRESH_BALLOT);
  }

  /** Selects wrong gets that a misapplied operation could explain. */
  private static Predicate<Finding> wrongGet() {
    return violates(StoreRules.KV_ONCE, StoreRules.KV_LINEARIZABLE)
        .and(by(Cause.WRITE_LOST, Cause.SERVER_DONE_EARLY).or(finding -> finding.cause() == null));
  }
}
