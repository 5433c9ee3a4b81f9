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
import paxoslab.rules.Cause;
import paxoslab.rules.HostRules;
import paxoslab.rules.LabRules;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Rules;
import paxoslab.rules.StoreRules;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;

/**
 * All causes that the lab can prove, by rank. Several may fit a failed run: the report tells the
 * first that the run proves. An entry says which findings it may explain, then how that is proved.
 *
 * <p>There are two lists, because a run is explained twice: when it stops, and when it is over.
 */
final class Causes {
  /** When a run stops, because something is late or was too much, its tasks are still there. */
  private static final List<Known<StoppedRun>> OF_STOPPED_RUN =
      List.of(
          // A task waits for what its own peer never completes: no message could help it.
          known(late(), run -> run.state.stuck()),

          // ---- Nothing is decided, though peers try.

          // A peer has forgotten the instance, and others need it.
          known(undecided(), StoppedRun::forgotten),
          // An acceptor refuses without a reason: no proposer can help that.
          known(undecided(), run -> run.advised(Rules.REFUSES_FRESH_BALLOT)),
          // A proposer makes the same mistake in each round: to others, that looks like a duel.
          cause(undecided(), run -> run.eachRound(FailedRounds::tooFewAsked)),
          cause(undecided(), run -> run.eachRound(FailedRounds::majorityUnused)),
          cause(undecided(), run -> run.eachRound(FailedRounds::sharedBallot)),
          cause(undecided(), run -> run.eachRound(FailedRounds::unclearRefusals)),
          cause(undecided(), run -> run.eachRound(FailedRounds::unheededRefusals)),
          // Proposers keep overtaking each other.
          cause(
              undecided(),
              run -> Duel.in(run.events, run.instance, run.state.world().now(), run::name)),
          // An acceptor refuses the proposer of its own peer each time.
          cause(undecided(), run -> run.eachRound(FailedRounds::refusalsOfItsOwn)),

          // ---- The run is full of events.

          // The servers' own code keeps it busy, and not their peers.
          flooded(
              cause(
                  breaks(StoreRules.KV_PROGRESS),
                  run -> RepeatedProposals.in(run.events, run.header()))),
          // A node wakes up without end.
          flooded(known(late(), run -> run.idleCrowd().map(node -> tooLong(run.state, node)))),
          // Servers propose what nobody needs.
          cause(breaks(Rules.RPC_BUDGET), run -> NeedlessProposals.in(run.events, run.header())),
          // A node sends the same again and again.
          cause(breaks(Rules.RPC_BUDGET), StoppedRun::flood),
          flooded(cause(late(), StoppedRun::flood)),

          // ---- Somebody stopped too early.

          // The proposer that tried last gave up, or still waits.
          cause(undecided(), run -> new UndecidedCause(run.log()).ofLast()),
          // A peer that began the instance gave up, and doesn't hear of the decision.
          cause(undecided(), run -> new UndecidedCause(run.log()).ofBehind()),
          // Nobody has told a peer the decision.
          cause(undecided(), run -> new MissingChoose(run.log()).cause()),
          // News of done is missing, or isn't used.
          cause(breaks(Rules.MIN_PROGRESS), StoppedRun::doneNews),
          // A client stopped or asks in vain, or servers reject or ignore its requests.
          cause(breaks(StoreRules.KV_PROGRESS, LabRules.PROGRESS), StoppedRun::stalled),
          // ---- Nothing is proved: this is the best that is left.

          // Most tasks wait at a line.
          known(breaks(StoreRules.KV_PROGRESS, LabRules.PROGRESS), StoppedRun::waiting),
          known(breaks(HostRules.TASK_LEAK), StoppedRun::mostWait),
          // A ballot was used before.
          known(undecided(), run -> run.advised(Rules.BALLOT_FRESH)),
          // A task has waited for long.
          known(late(), run -> Optional.of(run.suspected())));

  /**
   * When a run is over, a peer, a server or a client can be played again, alone, until it goes
   * right. A mistake often shows at innocent code: the line that had to change is the one to name.
   */
  private static final List<Known<FailedRun>> OF_PLAYED_RUN =
      List.of(
          // A vote or a done number was on the disk, but the peer lacks it after a restart.
          known(
              vote().or(breaks(Rules.MIN_PROGRESS)).and(by(Cause.WRITTEN_WRONG)),
              run -> new RecordReader(run).explain()),
          // A crash undid what a peer had said; the checks have told that already.
          known(CrashExplainer::explain, run -> Optional.of(run.finding)),

          // ---- A store's answer is wrong.

          // A client returned without an answer.
          known(breaks(StoreRules.KV_ANSWERED), run -> new StoreMistake(run).byClient()),
          // A server said DONE too early, or to the wrong client.
          known(
              by(Cause.ANSWERED_EARLY, Cause.ANSWERS_ANOTHER),
              run -> new StoreMistake(run).unearned()),
          // It said DONE to an operation that no instance has chosen.
          known(wrongGet(), run -> new StoreMistake(run).unchosen()),
          // It left out a chosen operation, or applied one twice.
          known(wrongGet(), MisappliedOperation::locate),
          // Only a replay tells such a write from one that was applied after the read.
          known(by(Cause.READ_TOO_SOON), MisappliedOperation::locate),
          // It learns decisions at a line, but is never done with them.
          line(
              by(Cause.DONE_UNCALLED).and(finding -> finding.where() == null),
              run -> run.peer().lineOfDecision()),
          // ---- A lab's answer is wrong.

          // A server took an operation for another one.
          known(
              breaks(LabRules.LINEARIZABLE).and(finding -> finding.cause() == null),
              MistakenOperation::explain),

          // ---- A peer's answer is wrong.

          // An acceptor votes otherwise once it knows the decision.
          known(vote(), run -> new VoteOnceDecided(run).explain()),
          // It has lost, or never stored, what binds it.
          known(vote(), run -> new LostState(run).ofVote()),
          // A condition lets it say yes, or lets a learner ignore a choose.
          proved(
              breaks(Rules.PROMISE_KEPT, Rules.PROMISE_RISES, Rules.CHOOSE_BELIEVED),
              run -> new WrongCondition(run).answer()),
          // A start, or a request, was let in though its instance is forgotten.
          line(breaks(Rules.FORGOTTEN_STAYS), FailedRun::entry),
          // A peer has lost what it reported before, perhaps because of a mistake elsewhere.
          known(
              breaks(Rules.STABLE),
              run -> new LostState(run).ofAnswer().map(lost -> run.repaired(lost).orElse(lost))),
          known(breaks(Rules.MAX_LAW, Rules.MIN_MONOTONE), run -> new LostState(run).ofAnswer()),

          // ---- A request or a decision is wrong.

          // A late vote was taken for one of the present round.
          line(by(Cause.MISCOUNTED, Cause.LEFT_OVER), run -> new WrongTurn(run).lineOfVote()),
          // Old news of done was taken for the latest.
          known(by(Cause.DONE_OVERWRITTEN), run -> new WrongTurn(run).overwritten()),
          known(by(Cause.DONE_UNUSED), run -> new WrongTurn(run).unused()),
          // A ballot that the peer may not use, or that nobody promised.
          line(
              breaks(Rules.BALLOT_FRESH, Rules.QUORUM_BEFORE_ACCEPT)
                  .or(by(Cause.SHARED_BALLOT, Cause.SAME_BALLOT, Cause.REFUSAL_UNHEEDED)),
              run -> new BallotOrigin(run).line()),
          // The peer stopped, though it still owed such a request.
          line(
              by(Cause.NO_PREPARE, Cause.GAVE_UP),
              run -> new MissingRequest(run, PrepareArgs.class, AcceptArgs.class).line()),
          line(by(Cause.CHOOSE_LOST), run -> new MissingRequest(run, ChooseArgs.class).line()),
          line(
              by(Cause.DONE_LOST, Cause.DONE_TOLD_ONCE),
              run -> new MissingRequest(run, SeqArgs.class).line()),
          // A second proposer beside the first.
          line(by(Cause.RIVAL_PROPOSERS), run -> new WrongCondition(run).rivals()),
          line(
              breaks(Rules.ONE_VALUE_PER_BALLOT).or(by(Cause.SHARED_PROPOSAL)),
              run -> new WrongCondition(run).secondStart()),
          // A promise that was read wrongly. Any filter on the promises would change the value.
          line(breaks(Rules.VALUE_ADOPTED), run -> new WrongCondition(run).adoption()),
          // A refusal, or silence, that was counted as a yes.
          known(
              breaks(Rules.QUORUM_BEFORE_ACCEPT, Rules.CHOOSE_EARNED, Rules.ONE_VALUE_PER_BALLOT),
              run -> new WrongCondition(run).count()),
          // Something that is wrong in every turn, such as a majority.
          known(
              breaks(Rules.QUORUM_BEFORE_ACCEPT, Rules.CHOOSE_EARNED, Rules.STABLE),
              run -> run.repaired(run.finding)));

  /**
   * A cause that the lab knows.
   *
   * @param mayExplain the findings that it may explain
   * @param proof the finding with the cause, or with its line; empty if the run proves neither
   */
  private record Known<R>(Predicate<Finding> mayExplain, Function<R, Optional<Finding>> proof) {}

  private Causes() {}

  /** The finding of a run that has just stopped, with its cause if the run proves one. */
  static Finding explain(StoppedRun run) {
    return first(OF_STOPPED_RUN, run.finding, run);
  }

  /** The finding of a run that is over, with its cause or line if the run proves one. */
  static Finding explain(FailedRun run) {
    return first(OF_PLAYED_RUN, run.finding, run);
  }

  /** The finding of a run with too many events, most of which are this node's. */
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

  // ---- the words of the lists

  private static <R> Known<R> known(
      Predicate<Finding> mayExplain, Function<R, Optional<Finding>> proof) {
    return new Known<>(mayExplain, proof);
  }

  /** A cause that the run's events prove. */
  private static Known<StoppedRun> cause(
      Predicate<Finding> mayExplain, Function<StoppedRun, Optional<Diagnosis>> proof) {
    return new Known<>(mayExplain, run -> proof.apply(run).map(run::told));
  }

  /** A cause that only explains a run with too many events to wait longer. */
  private static Known<StoppedRun> flooded(Known<StoppedRun> one) {
    return new Known<>(
        one.mayExplain(), run -> run.isFlooded() ? one.proof().apply(run) : Optional.empty());
  }

  /** A condition with which, decided the other way, the peer did the right thing in a replay. */
  private static Known<FailedRun> proved(
      Predicate<Finding> mayExplain, Function<FailedRun, Optional<String>> proof) {
    return new Known<>(mayExplain, run -> proof.apply(run).map(run::provedAt));
  }

  /**
   * A line that took part in the violation, but may be correct. That includes a condition that only
   * starts or stops a request, since any guard on the way would do so.
   */
  private static Known<FailedRun> line(
      Predicate<Finding> mayExplain, Function<FailedRun, Optional<String>> proof) {
    return new Known<>(mayExplain, run -> proof.apply(run).map(run::at));
  }

  /**
   * Findings that such a rule was broken, now or as the reason why something came too late. A lab's
   * own law may have the same id.
   */
  private static Predicate<Finding> breaks(RuleEntry... rules) {
    return finding ->
        finding.law() == null
            && Stream.of(rules)
                .map(RuleEntry::id)
                .anyMatch(rule -> rule.equals(finding.rule()) || rule.equals(finding.cause()));
  }

  /** Findings for which the checks, or the first list, have told such a cause. */
  private static Predicate<Finding> by(Cause... causes) {
    return finding -> Stream.of(causes).anyMatch(cause -> cause.id().equals(finding.cause()));
  }

  private static Predicate<Finding> late() {
    return breaks(
        Rules.DECIDES_AFTER_HEAL, Rules.MIN_PROGRESS, StoreRules.KV_PROGRESS, LabRules.PROGRESS);
  }

  private static Predicate<Finding> undecided() {
    return breaks(Rules.DECIDES_AFTER_HEAL);
  }

  /** An acceptor's answer. */
  private static Predicate<Finding> vote() {
    return breaks(
        Rules.PROMISE_KEPT, Rules.PROMISE_RISES, Rules.PROMISE_HONEST, Rules.REFUSES_FRESH_BALLOT);
  }

  /** A get for which a server may have applied an operation wrongly. */
  private static Predicate<Finding> wrongGet() {
    return breaks(StoreRules.KV_ONCE, StoreRules.KV_LINEARIZABLE)
        .and(
            by(Cause.WRITE_LOST, Cause.SERVER_DONE_EARLY, Cause.APPLIED_AGAIN)
                .or(finding -> finding.cause() == null));
  }
}
