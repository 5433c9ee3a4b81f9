package paxoslab.localize;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.check.store.OperationProgress;
import paxoslab.check.store.StoreOperationIndex;
import paxoslab.diagnose.Diagnosis;
import paxoslab.diagnose.paxos.DonePropagation;
import paxoslab.diagnose.paxos.FailedRounds;
import paxoslab.diagnose.paxos.FloodDetector;
import paxoslab.diagnose.paxos.InstanceLog;
import paxoslab.diagnose.resources.Spending;
import paxoslab.diagnose.service.StalledNodes;
import paxoslab.diagnose.service.StalledOperation;
import paxoslab.diagnose.service.WaitChain;
import paxoslab.rules.Cause;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Rules;
import paxoslab.rules.SafetyRules;
import paxoslab.trace.Facts.Budget;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Messages;

/**
 * A run that has just stopped at a deadline or a limit, with the violation to explain. Its nodes
 * still exist, so their tasks show at which lines they wait.
 *
 * <p>Each method that returns an {@code Optional} tests one possible cause, and is empty if the run
 * doesn't show it. {@link CauseRanking} decides in which order they are tried. A method returns
 * either the explained violation, or a {@link Diagnosis} that {@link #withDiagnosis} merges into
 * the violation. A {@link Finding} is immutable: {@code saying} returns a copy with another text,
 * {@code at} with another event and node, and {@code shownBy} with other evidence and another
 * source line.
 *
 * <p>A run is <i>flooded</i> if the test's wait ended before its deadline because the nodes
 * produced too many events.
 */
final class StoppedRun {
  /** An operation that is chosen this often counts as a bug. A few retries may be chosen too. */
  private static final int MIN_REPEATED_DECISIONS = 21;

  final Finding finding;
  final List<TraceEvent> events;

  /** The instance that the test waited for, or NONE. */
  final int instance;

  /** The node that the test waited for, or NONE. */
  final int node;

  final RunState state;

  /** In a flooded run, the event at which the test began to wait; else NONE. */
  private final int floodedSince;

  private @Nullable InstanceLog log;

  StoppedRun(Finding finding, RunState state, int instance, int node, int floodedSince) {
    this.finding = finding;
    this.state = state;
    this.events = state.events();
    this.instance = instance;
    this.node = node;

    this.floodedSince = floodedSince;
  }

  Header header() {
    return state.header();
  }

  boolean isFlooded() {
    return floodedSince != TraceEvent.NONE;
  }

  String name(int nodeIndex) {
    return state.name(nodeIndex);
  }

  int peers() {
    return state.world().peers();
  }

  /** The Paxos activity for the awaited instance, which is collected on first use. */
  InstanceLog instanceLog() {
    if (log == null) {
      log =
          new InstanceLog(events, instance, state.world().peers(), state.world().now(), this::name);
    }
    return log;
  }

  // ---- causes found in the nodes' timers, calls and tasks

  /** The node that floods the run with timer events instead of messages. */
  Optional<BusiestNode> findTimerFlood() {
    return Optional.of(BusiestNode.find(state.countedEventsFrom(floodedSince)))
        .filter(busiest -> !busiest.mostlySends());
  }

  /**
   * Finds the node that stalls the awaited client. It never blames a server that the test scripts,
   * which may be silent on purpose.
   */
  Optional<Diagnosis> diagnoseStalledOperation() {
    StalledNodes nodes =
        new StalledNodes(
            header(),
            events,
            state.world()::isPlayed,
            owner -> state.hosts().get(owner).snapshots());
    return state.operationOf(node).flatMap(operation -> WaitChain.follow(operation, nodes));
  }

  /**
   * As {@link #diagnoseStalledOperation}, unless a flood of requests may have ended the wait before
   * the operation had a chance. Timers delay nothing in virtual time, and a client that ignores an
   * acknowledgement has had its chance.
   */
  Optional<Diagnosis> diagnoseStallBehindFlood() {
    return diagnoseStalledOperation()
        .filter(stall -> stall.cause() == Cause.DONE_IGNORED || findTimerFlood().isPresent());
  }

  // ---- causes that the checks reported earlier

  /**
   * If a peer's {@code min()} has passed the awaited instance, so that the peer has discarded it,
   * blames the earlier finding about a wrong {@code min()}. Only the first such finding is
   * recorded, so it may concern a lower instance.
   */
  Optional<Finding> blameEarlyForgetting() {
    boolean isForgotten =
        instance != TraceEvent.NONE
            && RunIndex.eventsOfType(events, TraceEvent.MinIs.class)
                .anyMatch(min -> min.number() > instance);
    return blameEarlierFinding(Rules.MIN_BOUND, _ -> isForgotten);
  }

  /** Finds an earlier warning about a request for the same instance. */
  Optional<Finding> blameEarlierWarning(RuleEntry rule) {
    RunIndex index = new RunIndex(events);
    return blameEarlierFinding(
        rule,
        warning ->
            index
                .event(warning.at())
                .flatMap(index::request)
                .filter(send -> Messages.seq(send.msg()) == instance)
                .isPresent());
  }

  /** Makes the first violation of a safety rule that the test only notes the cause of a stall. */
  Optional<Finding> blameEarlierSafetyViolation() {
    return state.findings().stream()
        .filter(earlier -> SafetyRules.BUILT_IN.contains(earlier.ruleId()))
        .findFirst()
        .map(this::causedBy);
  }

  /** Makes the first relevant earlier finding of this rule the cause of the violation. */
  Optional<Finding> blameEarlierFinding(RuleEntry rule, Predicate<Finding> isRelevant) {
    return state.findings().stream()
        .filter(earlier -> earlier.violates(rule))
        .filter(isRelevant)
        .findFirst()
        .map(this::causedBy);
  }

  /**
   * The earlier finding is the bug to fix, so its text comes first, and its event and line are
   * reported.
   */
  private Finding causedBy(Finding earlier) {
    String text = earlier.sentence().followedBy(finding.sentence().text()).withFullStop();
    return finding
        .at(earlier.at(), earlier.peer())
        .saying(text, earlier.steps())
        .shownBy(earlier.evidence(), earlier.where())
        .causedBy(earlier);
  }

  // ---- causes that the events prove

  /** Applies a detector for a bug that affects each round of a proposer. */
  Optional<Diagnosis> diagnoseRounds(Function<FailedRounds, Optional<Diagnosis>> detector) {
    return FailedRounds.detect(instanceLog(), detector);
  }

  /**
   * Detects a flood of messages since the wait began, unless they serve a client that keeps asking.
   */
  Optional<Diagnosis> diagnoseFlood() {
    if (state.operationOf(node).filter(StalledOperation::isServed).isPresent()) {
      return Optional.empty();
    }
    // A budget counts only the calls between peers, so a client can't be the one that exceeds it.
    boolean exceedsRpcBudget = finding.violates(Rules.RPC_BUDGET);
    int firstEvent = isFlooded() ? floodedSince : 0;
    return FloodDetector.detect(
        events,
        firstEvent,
        send -> !exceedsRpcBudget || (send.from() < peers() && send.to() != send.from()),
        this::name);
  }

  /** Blames a flood on the server that keeps proposing the awaited operation. */
  Optional<Diagnosis> diagnoseRepeatedProposals() {
    StoreOperationIndex store = StoreOperationIndex.of(header(), events);
    return store
        .pendingOperationOf(node)
        .map(store::progressOf)
        .filter(progress -> progress.decisions().size() >= MIN_REPEATED_DECISIONS)
        .map(OperationProgress::lastStart)
        .map(start ->
            Diagnosis.of(
                Cause.PROPOSED_IN_MANY,
                "%s proposed it again in instance %d".formatted(name(start.peer()), start.seq()),
                start.peer(),
                start.at(),
                Stream.of(start)));
  }

  /** Explains why {@code min()} hasn't risen at the awaited peer. */
  Optional<Diagnosis> diagnoseMissingDone() {
    List<String> names = Stream.iterate(0, i -> i + 1).limit(peers()).map(this::name).toList();
    return node == TraceEvent.NONE
        ? Optional.empty()
        : Optional.of(
            new DonePropagation(events, names, state.world().now()).diagnose(node, instance));
  }

  /** Returns the violation with the text, evidence, line and cause of a diagnosis. */
  Finding withDiagnosis(Diagnosis diagnosis) {
    if (!finding.facts().budget().equals(Budget.NONE)) {
      // The table says more than a flood does, and the budget's own cause is about its period only.
      boolean addsNothing = diagnosis.cause() == Cause.FLOOD || !finding.hasCause(Cause.FLOOD);
      return addsNothing ? finding : Spending.withCause(finding, diagnosis);
    }
    Finding explained =
        finding.saying(
            diagnosis.text() + ". " + finding.sentence().withFullStop(), diagnosis.steps());
    List<Integer> evidence = diagnosis.evidence();
    int event = evidence.isEmpty() ? finding.at() : evidence.getLast();
    explained =
        explained
            .at(event, diagnosis.peer())
            .shownBy(evidence, diagnosis.where())
            .because(diagnosis.cause());
    String headline = diagnosis.headline();
    return headline == null ? explained : explained.headed(headline);
  }
}
