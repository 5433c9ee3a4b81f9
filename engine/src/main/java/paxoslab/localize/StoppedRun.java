package paxoslab.localize;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.diagnose.Diagnosis;
import paxoslab.diagnose.paxos.DonePropagation;
import paxoslab.diagnose.paxos.FailedRounds;
import paxoslab.diagnose.paxos.Flood;
import paxoslab.diagnose.paxos.InstanceLog;
import paxoslab.diagnose.service.StalledOperation;
import paxoslab.host.WaitingTask;
import paxoslab.rules.Cause;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Messages;

/**
 * Examines a run that has just stopped at a deadline or a limit. Its nodes still exist, so their
 * tasks show at which lines they wait.
 */
final class StoppedRun {

  final Finding finding;
  final List<TraceEvent> events;

  /** The instance that the test waited for, or NONE. */
  final int instance;

  /** The node that the test waited for, or NONE. */
  final int node;

  final RunState state;

  /** The event at which the wait began, if too many events cut it short; else NONE. */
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

  String name(int who) {
    return state.name(who);
  }

  int peers() {
    return state.world().peers();
  }

  /** The peers' attempts for the instance. */
  InstanceLog log() {
    if (log == null) {
      log =
          new InstanceLog(events, instance, state.world().peers(), state.world().now(), this::name);
    }
    return log;
  }

  // ---- causes that need the nodes

  /** The node that floods the run with timer events instead of messages. */
  Optional<BusiestNode> timerFlood() {
    return Optional.of(BusiestNode.in(events.subList(floodedSince, events.size())))
        .filter(busiest -> !busiest.sends());
  }

  /** Finds the node that stalls the client. A scripted server may be silent on purpose. */
  Optional<Diagnosis> stalled() {
    return state
        .operationOf(node)
        .flatMap(StalledOperation::diagnosis)
        .filter(why -> !state.world().isPlayed(why.peer()));
  }

  /** Points to the line at which most tasks wait. */
  Optional<Finding> mostWait() {
    Map<String, Integer> lines = new LinkedHashMap<>();
    waiting().forEach(task -> lines.merge(task.at(), 1, Integer::sum));
    return lines.entrySet().stream()
        .max(Map.Entry.comparingByValue())
        .map(
            most ->
                finding
                    .saying(
                        "%s; the waiting tasks include %d at %s"
                            .formatted(finding.text(), most.getValue(), most.getKey()))
                    .shownBy(List.of(), most.getKey()));
  }

  /** The tasks of all nodes that wait at a line of the student's. */
  private Stream<WaitingTask> waiting() {
    return state.hosts().stream()
        .flatMap(host -> host.waiting().stream())
        .filter(task -> task.at() != null);
  }

  // ---- causes that the checks reported earlier

  /**
   * Finds an earlier wrong min(), if a peer has forgotten an instance that others need. Only the
   * first wrong result is recorded, and it may concern earlier instances.
   */
  Optional<Finding> forgotten() {
    boolean isForgotten =
        instance != TraceEvent.NONE
            && RunIndex.all(events, TraceEvent.Result.class)
                .anyMatch(min -> min.op().equals("min") && min.number() > instance);
    return noticed(Rules.MIN_BOUND, any -> isForgotten);
  }

  /** Finds an earlier warning about a request for the same instance. */
  Optional<Finding> earlierWarning(RuleEntry rule) {
    RunIndex index = new RunIndex(events);
    return noticed(
        rule,
        finding ->
            index
                .event(finding.at())
                .flatMap(index::request)
                .filter(send -> Messages.seq(send.msg()) == instance)
                .isPresent());
  }

  /**
   * Combines an earlier finding with this one. The earlier one is the bug to fix, so it comes
   * first.
   */
  private Optional<Finding> noticed(RuleEntry rule, Predicate<Finding> concerns) {
    return state.findings().stream()
        .filter(noticed -> noticed.rule().equals(rule.id()))
        .filter(concerns)
        .findFirst()
        .map(
            noticed ->
                finding
                    .at(noticed.at(), noticed.peer())
                    .saying(
                        noticed.sentence().then("Later, " + finding.sentence().words()).closed(),
                        noticed.steps())
                    .shownBy(noticed.evidence(), noticed.where())
                    .because(noticed.rule()));
  }

  // ---- causes that the events prove

  /** Applies a detector for a bug that affects each round of a proposer. */
  Optional<Diagnosis> eachRound(Function<FailedRounds, Optional<Diagnosis>> detector) {
    return FailedRounds.in(log(), detector);
  }

  /**
   * Detects a flood of messages since the wait began, unless they serve a client that keeps asking.
   */
  Optional<Diagnosis> flood() {
    if (state.operationOf(node).filter(StalledOperation::isServed).isPresent()) {
      return Optional.empty();
    }
    // A budget counts only the calls between peers, so a client can't be the one that exceeds it.
    boolean budget = finding.rule().equals(Rules.RPC_BUDGET.id());
    return Flood.in(
        events,
        Math.max(0, floodedSince),
        send -> !budget || (send.from() < peers() && send.to() != send.from()),
        this::name);
  }

  /** Explains which done number a peer still needs. */
  Optional<Diagnosis> missingDone() {
    List<String> names = Stream.iterate(0, i -> i + 1).limit(peers()).map(this::name).toList();
    return node == TraceEvent.NONE
        ? Optional.empty()
        : Optional.of(
            new DonePropagation(events, names, state.world().now()).missingAt(node, instance));
  }

  /** Returns the violation with this diagnosis. */
  Finding withDiagnosis(Diagnosis why) {
    List<Integer> proof = why.evidence();
    String line = why.cause() == Cause.DUEL ? pause().orElse(why.where()) : why.where();
    // For a flood, the test's own text already counts the messages.
    boolean counted = why.cause() == Cause.FLOOD && finding.rule().equals(Rules.RPC_BUDGET.id());
    Finding explained =
        counted ? finding : finding.saying(finding.text() + ": " + why.text(), why.steps());
    int event = proof.isEmpty() ? finding.at() : proof.get(proof.size() - 1);
    explained = explained.at(event, why.peer()).shownBy(proof, line).because(why.cause().id());
    return why.headline().isEmpty() ? explained : explained.headed(why.headline());
  }

  /** The line at which a peer pauses, or waits for a reply. */
  private Optional<String> pause() {
    return waiting()
        .filter(task -> !task.plain())
        .max(Comparator.comparingLong(WaitingTask::sinceMicros))
        .map(WaitingTask::at);
  }
}
