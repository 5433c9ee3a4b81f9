package paxoslab.localize;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import paxoslab.api.AcceptArgs;
import paxoslab.api.ChooseArgs;
import paxoslab.api.PrepareArgs;
import paxoslab.api.SeqArgs;
import paxoslab.check.restart.CrashExplainer;
import paxoslab.diagnose.Diagnosis;
import paxoslab.diagnose.paxos.DuelDetector;
import paxoslab.diagnose.paxos.FailedRounds;
import paxoslab.diagnose.paxos.MissingChoose;
import paxoslab.diagnose.paxos.UndecidedCause;
import paxoslab.diagnose.service.NeedlessProposals;
import paxoslab.localize.paxos.BallotOrigin;
import paxoslab.localize.paxos.DiskReadSearch;
import paxoslab.localize.paxos.LostStateSearch;
import paxoslab.localize.paxos.MisappliedOperation;
import paxoslab.localize.paxos.MissingRequest;
import paxoslab.localize.paxos.ServerReplay;
import paxoslab.localize.paxos.StaleMessage;
import paxoslab.localize.paxos.UnsentDone;
import paxoslab.localize.paxos.VoteOnceDecided;
import paxoslab.localize.paxos.WrongConditionSearch;
import paxoslab.localize.paxos.WrongDecisionSearch;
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
import paxoslab.wire.Location;

/**
 * Lists the known causes of violations in order of priority, and picks the first that a failed run
 * proves. Each {@link Candidate} has a filter for the violations that it may explain, and a proof,
 * which returns the violation with its cause or its line of the student's code added. The comment
 * above an entry says which bug it detects.
 *
 * <p>There are two lists, because a run is examined twice. When it stops at a deadline or a limit,
 * its events and waiting tasks can explain a lack of progress. After it has ended, replays of
 * single nodes can find the responsible line.
 *
 * <p>In the Paxos lab, a <i>choose</i> message announces a decision. A <i>done number</i> is the
 * highest instance that a peer's application no longer needs, and peers <i>forget</i> the instances
 * that nobody needs. The <i>store</i> is the key-value service built on Paxos.
 */
final class CauseRanking {
  /** Causes checked when a run stops at a deadline or a limit, while its tasks still exist. */
  private static final List<Candidate<StoppedRun>> STOPPED_RUN_CANDIDATES =
      List.of(
          // A task waits for something that its own peer never completes; no message can help.
          candidate(missedDeadline(), run -> run.state.findStuckTask()),

          // A peer has violated a safety rule, for example by forgetting what a server still needs.
          candidate(violates(StoreRules.KV_PROGRESS), StoppedRun::blameEarlierSafetyViolation),

          // ---- Peers try, but nothing is decided.

          // A peer has forgotten the instance, and others need it.
          candidate(undecided(), StoppedRun::blameEarlyForgetting),
          // An acceptor rejects without a reason, which no proposer can overcome.
          candidate(undecided(), run -> run.blameEarlierWarning(Rules.REFUSES_FRESH_BALLOT)),
          // Every round of a proposer has the same bug. Check this first: it can resemble a duel.
          diagnosedBy(undecided(), run -> run.diagnoseRounds(FailedRounds::tooFewAsked)),
          diagnosedBy(undecided(), run -> run.diagnoseRounds(FailedRounds::majorityUnused)),
          diagnosedBy(undecided(), run -> run.diagnoseRounds(FailedRounds::sharedBallot)),
          diagnosedBy(undecided(), run -> run.diagnoseRounds(FailedRounds::unclearRejections)),
          diagnosedBy(undecided(), run -> run.diagnoseRounds(FailedRounds::ignoredRejections)),
          // Proposers keep preempting each other.
          diagnosedBy(
              undecided(),
              run ->
                  DuelDetector.detect(
                      run.events, run.instance, run.state.world().now(), run::name)),
          // An acceptor always rejects its own peer's proposer.
          diagnosedBy(undecided(), run -> run.diagnoseRounds(FailedRounds::selfRejections)),

          // ---- The run has too many events.

          // The servers' own code causes the load, not their Paxos peers.
          onlyIfFlooded(
              diagnosedBy(violates(StoreRules.KV_PROGRESS), StoppedRun::diagnoseRepeatedProposals)),
          // An operation has stalled, and the events only piled up meanwhile.
          onlyIfFlooded(
              diagnosedBy(
                  violates(StoreRules.KV_PROGRESS, LabRules.PROGRESS),
                  StoppedRun::diagnoseStallBehindFlood)),
          // A node's timers fire endlessly.
          onlyIfFlooded(
              candidate(
                  missedDeadline(),
                  run -> run.findTimerFlood().map(node -> eventLimitViolation(run.state, node)))),
          // Servers make unnecessary proposals.
          diagnosedBy(
              violates(Rules.RPC_BUDGET),
              run -> NeedlessProposals.detect(run.events, run.header())),
          // A node keeps sending the same request.
          diagnosedBy(violates(Rules.RPC_BUDGET), StoppedRun::diagnoseFlood),
          onlyIfFlooded(diagnosedBy(missedDeadline(), StoppedRun::diagnoseFlood)),

          // ---- A node stopped too early.

          // The last active proposer gave up, or still waits.
          diagnosedBy(
              undecided(), run -> new UndecidedCause(run.instanceLog()).diagnoseLastProposer()),
          // A peer that started the instance gave up, and never learns the decision.
          diagnosedBy(
              undecided(), run -> new UndecidedCause(run.instanceLog()).diagnoseLaggingPeer()),
          // No choose message has reached a peer.
          diagnosedBy(undecided(), run -> new MissingChoose(run.instanceLog()).diagnose()),
          // A done number was sent with a wrong sender or value.
          candidate(
              violates(Rules.MIN_PROGRESS),
              run -> run.blameEarlierFinding(Rules.DONE_HONEST, _ -> true)),
          // A done number is missing or ignored.
          diagnosedBy(violates(Rules.MIN_PROGRESS), StoppedRun::diagnoseMissingDone),
          // A client's operation is held up, by the client or by a server.
          diagnosedBy(
              violates(StoreRules.KV_PROGRESS, LabRules.PROGRESS, HostRules.RUN_LIMITS),
              StoppedRun::diagnoseStalledOperation),
          // ---- Nothing is proved, so fall back on the best available clue.

          // A ballot was reused.
          candidate(undecided(), run -> run.blameEarlierWarning(Rules.BALLOT_FRESH)));

  /**
   * Causes checked after a run, by replaying one node with changes until it behaves correctly. A
   * bug often surfaces in correct code, so the report names the line that had to change.
   */
  private static final List<Candidate<FailedRun>> FINISHED_RUN_CANDIDATES =
      List.of(
          // A vote or a done number was on the disk, but the peer lacks it after a restart.
          candidate(
              wrongVote().or(violates(Rules.MIN_PROGRESS)).and(hasCause(Cause.WRITTEN_WRONG)),
              run -> DiskReadSearch.of(run).flatMap(DiskReadSearch::explain)),
          // A crash undid a peer's earlier reply. The invariant checks have already explained that.
          candidate(CrashExplainer::hasPersistenceCause, run -> Optional.of(run.finding)),

          // ---- A store's result is wrong.

          // A client returned without a reply.
          candidate(
              violates(StoreRules.KV_ANSWERED),
              run -> new WrongStoreResult(run).explainClientReturn()),
          // A server replied DONE too early, or to the wrong client.
          candidate(
              hasCause(Cause.ANSWERED_EARLY, Cause.ANSWERS_ANOTHER),
              run -> new WrongStoreResult(run).explainUnjustifiedDone()),
          // A server replied DONE to an operation that no instance has chosen.
          candidate(wrongGet(), run -> new WrongStoreResult(run).explainUnchosenOperation()),
          // A server skipped a chosen operation, or applied one twice.
          candidate(wrongGet(), MisappliedOperation::locate),
          // Only a replay distinguishes a skipped write from one applied after the read.
          candidate(hasCause(Cause.READ_TOO_SOON), MisappliedOperation::locate),
          // A server never calls done, so point to the line at which it learns decisions.
          relatedLine(
              "learned a decision, and no done followed",
              hasCause(Cause.DONE_UNCALLED).and(finding -> finding.where() == null),
              run -> new ServerReplay(run.blamedNodeReplay()).lineOfDecision()),
          // ---- A result in another lab is wrong.

          // A server mistook an operation for another one.
          candidate(
              violates(LabRules.LINEARIZABLE).and(finding -> finding.cause() == null),
              MistakenOperation::explain),

          // ---- A peer's reply or result is wrong.

          // An acceptor votes differently once it knows the decision.
          candidate(wrongVote(), run -> new VoteOnceDecided(run).explain()),
          // An acceptor lost, or never stored, its promise or accepted proposal.
          candidate(wrongVote(), run -> new LostStateSearch(run).explainWrongReply()),
          // A condition lets an acceptor reply ok, or lets a learner ignore a choose.
          provedLine(
              violates(Rules.PROMISE_KEPT, Rules.PROMISE_RISES, Rules.CHOOSE_BELIEVED),
              run -> new WrongConditionSearch(run).lineOfWrongReply()),
          // A peer handled a start or a request for a forgotten instance.
          relatedLine(
              "began the work on the forgotten instance",
              violates(Rules.FORGOTTEN_STAYS),
              FailedRun::entryLine),
          // A peer lost state that it reported before, perhaps because of a bug elsewhere.
          candidate(
              violates(Rules.STABLE),
              run ->
                  new LostStateSearch(run)
                      .explainWrongResult()
                      .map(lost -> run.searchForRepair(lost).orElse(lost))),
          candidate(
              violates(Rules.MAX_LAW, Rules.MIN_MONOTONE),
              run -> new LostStateSearch(run).explainWrongResult()),

          // ---- A request or a decision is wrong.

          // A late vote was counted for the current round.
          relatedLine(
              "received a vote for another request",
              hasCause(Cause.MISCOUNTED, Cause.LEFT_OVER),
              run -> new StaleMessage(run).lineOfVote()),
          // An older done number was treated as the latest.
          candidate(
              hasCause(Cause.DONE_OVERWRITTEN),
              run -> new StaleMessage(run).explainOverwrittenDone()),
          candidate(hasCause(Cause.DONE_UNUSED), run -> new StaleMessage(run).explainUnusedDone()),
          // The peer may not use the ballot, or no acceptor promised it.
          relatedLine(
              "computed the ballot",
              violates(Rules.BALLOT_FRESH, Rules.QUORUM_BEFORE_ACCEPT)
                  .or(hasCause(Cause.SHARED_BALLOT, Cause.SAME_BALLOT, Cause.REFUSAL_UNHEEDED)),
              run -> new BallotOrigin(run).line()),
          // The peer stopped although it still had to send this type of request.
          relatedLine(
              "sent no further prepare or accept after this line",
              hasCause(Cause.NO_PREPARE, Cause.GAVE_UP),
              run -> new MissingRequest(run, PrepareArgs.class, AcceptArgs.class).line()),
          relatedLine(
              "didn't resend the choose after this line",
              hasCause(Cause.CHOOSE_LOST),
              run -> new MissingRequest(run, ChooseArgs.class).line()),
          relatedLine(
              "didn't resend the done number after this line",
              hasCause(Cause.DONE_LOST, Cause.DONE_TOLD_ONCE),
              run -> new MissingRequest(run, SeqArgs.class).line()),
          // The peer never sent its done number, perhaps because other code had changed it.
          candidate(hasCause(Cause.DONE_UNSENT), UnsentDone::explain),
          // A second proposer runs beside the first.
          relatedLine(
              "the extra proposer depends on this condition",
              hasCause(Cause.RIVAL_PROPOSERS),
              run -> new WrongConditionSearch(run).lineOfRivalProposer()),
          relatedLine(
              "the second value depends on this condition",
              violates(Rules.ONE_VALUE_PER_BALLOT).or(hasCause(Cause.SHARED_PROPOSAL)),
              run -> new WrongConditionSearch(run).lineOfSecondStart()),
          // The proposer misread the promise whose value it had to adopt.
          relatedLine(
              "the proposed value depends on this condition",
              violates(Rules.VALUE_ADOPTED),
              run -> new WrongConditionSearch(run).lineOfWrongAdoption()),
          // A rejection or a timeout was counted as a vote.
          candidate(
              violates(Rules.QUORUM_BEFORE_ACCEPT, Rules.CHOOSE_EARNED, Rules.ONE_VALUE_PER_BALLOT),
              run -> new WrongConditionSearch(run).explainMiscount()),
          // A computation is always wrong, such as the size of a majority.
          candidate(
              violates(Rules.QUORUM_BEFORE_ACCEPT, Rules.CHOOSE_EARNED, Rules.STABLE),
              run -> run.searchForRepair(run.finding)),
          // A peer recorded a decision that nothing justified.
          candidate(
              violates(Rules.CHOOSE_EARNED, Rules.VALUE_PROPOSED, Rules.AGREEMENT, Rules.STABLE),
              WrongDecisionSearch::explain));

  /**
   * An entry in a ranked list of causes.
   *
   * @param mayExplain selects the violations that it may explain
   * @param proof returns the violation with its cause or line; empty if the run proves neither
   */
  private record Candidate<R>(
      Predicate<Finding> mayExplain, Function<R, Optional<Finding>> proof) {}

  private CauseRanking() {}

  /** Returns a stopped run's violation, with its cause if the run proves one. */
  static Finding explain(StoppedRun run) {
    return firstExplanation(STOPPED_RUN_CANDIDATES, run.finding, run);
  }

  /** Returns a finished run's violation, with its cause or line if a replay proves one. */
  static Finding explain(FailedRun run) {
    // The reads come first, because a search may use up the budget.
    Optional<DiskReadSearch> reads = DiskReadSearch.of(run);
    Finding explained = firstExplanation(FINISHED_RUN_CANDIDATES, run.finding, run);
    return reads.map(found -> found.addReadsTo(explained)).orElse(explained);
  }

  /**
   * Returns the violation for a run with too many events, most of them from this node. If no
   * candidate explains it, it points to a request that the node repeats without a pause, if there
   * is one.
   */
  static Finding eventLimitViolation(RunState run, BusiestNode busiest) {
    BusiestNode overWholeRun = busiest.recountIn(run.countedEventsFrom(0));
    String text =
        overWholeRun.text(run.name(busiest.node), run.world().length(), run.world().now());
    Location where = busiest.latestActionLine(run.hosts().get(busiest.node).waiting());
    Finding finding =
        run.finding(HostRules.RUN_LIMITS, text, busiest.node, where)
            .at(overWholeRun.latestActionOr(run.world().latestEvent()), busiest.node)
            .headed(overWholeRun.describeAction(run.name(busiest.node)));
    Finding explained =
        explain(
            new StoppedRun(
                finding,
                run,
                /* instance= */ TraceEvent.NONE,
                run.longestWaitingClient(),
                /* floodedSince= */ TraceEvent.NONE));

    return explained.equals(finding) ? run.withLoop(finding, busiest) : explained;
  }

  private static <R> Finding firstExplanation(List<Candidate<R>> ranked, Finding finding, R run) {
    return ranked.stream()
        .filter(candidate -> candidate.mayExplain().test(finding))
        .flatMap(candidate -> candidate.proof().apply(run).stream())
        .findFirst()
        .orElse(finding);
  }

  // ---- factories and filters for the lists

  private static <R> Candidate<R> candidate(
      Predicate<Finding> mayExplain, Function<R, Optional<Finding>> proof) {
    return new Candidate<>(mayExplain, proof);
  }

  /** A candidate whose proof reads the run's events and returns a {@link Diagnosis}. */
  private static Candidate<StoppedRun> diagnosedBy(
      Predicate<Finding> mayExplain, Function<StoppedRun, Optional<Diagnosis>> proof) {
    return new Candidate<>(mayExplain, run -> proof.apply(run).map(run::withDiagnosis));
  }

  /** Restricts a cause to runs whose wait was cut short by too many events. */
  private static Candidate<StoppedRun> onlyIfFlooded(Candidate<StoppedRun> candidate) {
    return new Candidate<>(
        candidate.mayExplain(),
        run -> run.isFlooded() ? candidate.proof().apply(run) : Optional.empty());
  }

  /**
   * A candidate whose line is reported as the cause, because the peer behaved correctly in a replay
   * with that line's condition inverted.
   */
  private static Candidate<FailedRun> provedLine(
      Predicate<Finding> mayExplain, Function<FailedRun, Optional<Location>> proof) {
    return new Candidate<>(mayExplain, run -> proof.apply(run).map(run::withProvedLine));
  }

  /**
   * A candidate whose line is reported only as related code, because it may be correct. For
   * example, inverting any condition on the path to a wrong request prevents that request.
   */
  private static Candidate<FailedRun> relatedLine(
      String reason, Predicate<Finding> mayExplain, Function<FailedRun, Optional<Location>> proof) {
    return new Candidate<>(
        mayExplain, run -> proof.apply(run).map(line -> run.withRelatedLine(line, reason)));
  }

  /**
   * Selects violations of these rules, including missed deadlines that one of them caused. Excludes
   * a lab's own invariant ({@code Law}), which may have the same id.
   */
  private static Predicate<Finding> violates(RuleEntry... rules) {
    return finding ->
        !finding.isDeclared()
            && (finding.violates(rules)
                || finding.causingRule().filter(List.of(rules)::contains).isPresent());
  }

  /**
   * Selects violations that already have one of these causes, from an invariant check or from the
   * examination of the stopped run.
   */
  private static Predicate<Finding> hasCause(Cause... causes) {
    return finding -> finding.hasCause(causes);
  }

  private static Predicate<Finding> missedDeadline() {
    return violates(
        Rules.DECIDES_AFTER_HEAL, Rules.MIN_PROGRESS, StoreRules.KV_PROGRESS, LabRules.PROGRESS);
  }

  /** Selects violations in which an instance stayed undecided after the network healed. */
  private static Predicate<Finding> undecided() {
    return violates(Rules.DECIDES_AFTER_HEAL);
  }

  /** Selects violations in an acceptor's reply. */
  private static Predicate<Finding> wrongVote() {
    return violates(
        Rules.PROMISE_KEPT, Rules.PROMISE_RISES, Rules.PROMISE_HONEST, Rules.REFUSES_FRESH_BALLOT);
  }

  /** Selects wrong gets that a misapplied operation could explain. */
  private static Predicate<Finding> wrongGet() {
    return violates(StoreRules.KV_ONCE, StoreRules.KV_LINEARIZABLE)
        .and(
            hasCause(Cause.WRITE_LOST, Cause.SERVER_DONE_EARLY)
                .or(finding -> finding.cause() == null));
  }
}
