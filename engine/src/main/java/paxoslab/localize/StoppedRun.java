package paxoslab.localize;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.diagnose.Diagnosis;
import paxoslab.diagnose.StuckTasks;
import paxoslab.diagnose.paxos.DonePropagation;
import paxoslab.diagnose.paxos.FailedRounds;
import paxoslab.diagnose.paxos.Flood;
import paxoslab.diagnose.paxos.InstanceLog;
import paxoslab.diagnose.service.LastAttempts;
import paxoslab.diagnose.service.StalledOperation;
import paxoslab.host.WaitingTask;
import paxoslab.rules.Cause;
import paxoslab.rules.HostRules;
import paxoslab.rules.LabRules;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Rules;
import paxoslab.rules.StoreRules;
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
  /** The most lines with waiting tasks that a report names. */
  private static final int MAX_LINES = 2;

  /** The rules that are violated when requests pile up at a server. */
  private static final Set<String> PILING_UP =
      Set.of(
          StoreRules.KV_PROGRESS.id(),
          LabRules.PROGRESS.id(),
          HostRules.TASK_LEAK.id(),
          HostRules.RUN_LIMITS.id());

  private static final Set<Cause> SILENT = Set.of(Cause.SERVER_SILENT, Cause.SERVER_REJECTED);

  final Finding finding;
  final List<TraceEvent> events;

  /** The instance that the test waited for, or NONE. */
  final int instance;

  /** The node that the test waited for, or NONE. */
  final int node;

  final RunState state;

  private final StuckTasks tasks;

  /** The event at which the wait began, if too many events cut it short; else NONE. */
  private final int floodedSince;

  private @Nullable InstanceLog log;

  StoppedRun(Finding finding, RunState state, int instance, int node, int floodedSince) {
    this.finding = finding;
    this.state = state;
    this.events = state.events();
    this.instance = instance;
    this.node = node;
    this.tasks = state.tasks();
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

  /**
   * Finds the node that stalls the client. A scripted server is silent, but has no waiting handler.
   */
  Optional<Diagnosis> stalled() {
    return StalledOperation.in(events, node, header())
        .filter(why -> !SILENT.contains(why.cause()) || !waiting(why).isEmpty())
        .map(why -> retriesAfterAWait(why) ? why.withoutLine() : why);
  }

  /**
   * In part B, RETRY only means that a wait had no result, so the line of that wait is more useful.
   */
  private boolean retriesAfterAWait(Diagnosis why) {
    return finding.rule().equals(StoreRules.KV_PROGRESS.id())
        && why.cause() == Cause.SERVER_REFUSES
        && !waiting(why).isEmpty();
  }

  /**
   * Points to the line at which most tasks wait, or to the client if no server keeps it waiting.
   */
  Optional<Finding> waiting() {
    List<WaitingTask> handlers = waiting(WaitingTask::handler);
    // If the client gets all its replies, the handlers that are waiting now are doing normal work.
    boolean served =
        node != TraceEvent.NONE && (handlers.isEmpty() || LastAttempts.allAnswered(events, node));
    String line = served ? state.waitsAt(node) : null;
    if (line == null) {
      return mostWait(handlers.isEmpty() ? waiting(task -> true) : handlers);
    }
    return Optional.of(
        finding
            .saying("%s; %s waits at %s".formatted(finding.text(), name(node), line))
            .at(finding.at(), node)
            .shownBy(lastTry(events, node), line));
  }

  /** Points to the line at which most tasks wait. */
  Optional<Finding> mostWait() {
    return mostWait(waiting(task -> true));
  }

  private Optional<Finding> mostWait(List<WaitingTask> some) {
    return lines(some.stream()).findFirst().map(most -> waitingAt(most.getKey()));
  }

  /**
   * Counts all tasks, because handlers and others may wait at the same line. More may wait in a
   * method that this line calls.
   */
  private Finding waitingAt(String line) {
    int tasks = waiting(task -> line.equals(task.at())).size();
    return finding
        .saying("%s; the waiting tasks include %d at %s".formatted(finding.text(), tasks, line))
        .shownBy(node == TraceEvent.NONE ? List.of() : lastTry(events, node), line);
  }

  private List<WaitingTask> waiting(Predicate<WaitingTask> which) {
    return state.hosts().stream().flatMap(host -> host.waiting().stream()).filter(which).toList();
  }

  /** The lines at which tasks wait, with their task counts, highest first. */
  private static Stream<Map.Entry<String, Integer>> lines(Stream<WaitingTask> tasks) {
    Map<String, Integer> lines = new LinkedHashMap<>();
    tasks
        .map(WaitingTask::at)
        .forEach(
            at -> {
              if (at != null) {
                lines.merge(at, 1, Integer::sum);
              }
            });
    return lines.entrySet().stream().sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()));
  }

  /** The ids of a client's last call, last reply, last request, and that request's fate. */
  static List<Integer> lastTry(List<TraceEvent> events, int client) {
    Optional<TraceEvent> call =
        last(events, e -> e instanceof TraceEvent.Call && e.peer() == client);
    int since = call.map(TraceEvent::id).orElse(TraceEvent.NONE);
    Optional<TraceEvent> sent =
        last(events, e -> e instanceof TraceEvent.Send && e.peer() == client);
    return Stream.of(
            call,
            last(
                events,
                e -> e instanceof TraceEvent.DeliverReply && e.peer() == client && e.id() > since),
            sent,
            sent.flatMap(send -> last(events, event -> event.send() == send.id())))
        .flatMap(Optional::stream)
        .map(TraceEvent::id)
        .sorted()
        .toList();
  }

  private static Optional<TraceEvent> last(List<TraceEvent> events, Predicate<TraceEvent> which) {
    return events.stream().filter(which).reduce((earlier, later) -> later);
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
                        noticed
                            .sentence()
                            .then("Later, " + suspected().sentence().words())
                            .closed(),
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
    if (node >= peers() && LastAttempts.allAnswered(events, node)) {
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
    // If no line is to blame, the lines at which its handlers wait best show why a server is slow.
    List<Map.Entry<String, Integer>> lines =
        PILING_UP.contains(finding.rule()) && why.where() == null ? waiting(why) : List.of();
    List<Integer> proof = why.evidence();
    // A client waits where it chose the server; the request may have been built elsewhere.
    boolean byClient = why.cause() == Cause.REQUESTS_LOST || why.cause() == Cause.CLIENT_IDLE;
    String line = byClient ? state.waitsAt(why.peer()) : null;
    if (why.cause() == Cause.DUEL) {
      line = pause();
    }
    if (line == null) {
      line = why.where();
    }
    if (line == null && !lines.isEmpty()) {
      line = lines.get(0).getKey();
    }
    // For a flood, the test's own text already counts the messages.
    boolean counted = why.cause() == Cause.FLOOD && finding.rule().equals(Rules.RPC_BUDGET.id());
    Finding explained = finding;
    if (!counted) {
      String text =
          "%s: %s%s%s"
              .formatted(
                  finding.text(),
                  why.text(),
                  tasks.suspect(peer -> peer == why.peer()),
                  text(why.peer(), lines));
      explained = finding.saying(text, why.steps());
    }
    int event = proof.isEmpty() ? finding.at() : proof.get(proof.size() - 1);
    explained = explained.at(event, why.peer()).shownBy(proof, line).because(why.cause().id());
    return why.headline().isEmpty() ? explained : explained.headed(why.headline());
  }

  /** Returns the violation, mentioning a task that has waited for a long time, if there is one. */
  Finding suspected() {
    return finding.saying(finding.text() + tasks.suspect(peer -> true));
  }

  /** The line at which a peer pauses, or waits for a reply; null if none does. */
  private @Nullable String pause() {
    return waiting(task -> !task.plain() && task.at() != null).stream()
        .max(Comparator.comparingLong(WaitingTask::sinceMicros))
        .map(WaitingTask::at)
        .orElse(null);
  }

  /** The lines at which a node's handlers wait. Its other tasks may be waiting legitimately. */
  private List<Map.Entry<String, Integer>> waiting(Diagnosis why) {
    List<WaitingTask> all = state.hosts().get(why.peer()).waiting();
    return lines(all.stream().filter(WaitingTask::handler)).limit(MAX_LINES).toList();
  }

  private String text(int who, List<Map.Entry<String, Integer>> lines) {
    return lines.isEmpty()
        ? ""
        : lines.stream()
            .map(line -> "%d at %s".formatted(line.getValue(), line.getKey()))
            .collect(
                Collectors.joining(" and ", "; " + name(who) + "'s waiting tasks include ", ""));
  }
}
