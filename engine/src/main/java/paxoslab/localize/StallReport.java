package paxoslab.localize;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.SeqArgs;
import paxoslab.check.restart.CrashExplainer;
import paxoslab.diagnose.EventText;
import paxoslab.diagnose.NodeTasks;
import paxoslab.diagnose.StalledTask;
import paxoslab.diagnose.StalledTask.Relevance;
import paxoslab.diagnose.TraceIndex;
import paxoslab.diagnose.service.StalledOperation;
import paxoslab.diagnose.service.UndecidedInstance;
import paxoslab.rules.Cause;
import paxoslab.rules.HostRules;
import paxoslab.rules.Rules;
import paxoslab.rules.Severity;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Call;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.VirtualTime;
import paxoslab.wire.Messages;

/** Adds to a stall, in any lab, what the tasks of the node that should have acted wait for. */
final class StallReport {
  private static final int MAX_TASKS_PER_NODE = 4;

  /** The entries whose calls become evidence. More would crowd out the other key events. */
  private static final int MAX_IN_EVIDENCE = 2;

  /** Causes that only say that a node has stopped sending, which a long sleep explains. */
  private static final Set<String> STOPPED =
      ids(
          Cause.GAVE_UP,
          Cause.NO_PREPARE,
          Cause.CLIENT_IDLE,
          Cause.CHOOSE_LOST,
          Cause.DONE_LOST,
          Cause.DONE_TOLD_ONCE);

  /** Causes that lie in a message or its handler, wherever tasks wait. */
  private static final Set<String> OF_MESSAGES =
      ids(
          Cause.DONE_OVERWRITTEN,
          Cause.DONE_UNUSED,
          Cause.DONE_IGNORED,
          Cause.REFUSAL_UNCLEAR,
          Cause.REFUSES_ITSELF,
          Cause.SHARED_BALLOT,
          Cause.RIVAL_PROPOSERS,
          Cause.PROPOSED_IN_MANY);

  private final Finding finding;
  private final RunState run;
  private final TraceIndex index;
  private final EventText words;

  /** The client's operation that the test waited for, or null. */
  private final @Nullable Call operation;

  /** The node that should have acted, or NONE. */
  private final int node;

  /** Null unless that node is a server that calls a Paxos peer itself. */
  private final @Nullable UndecidedInstance undecided;

  /** The instance that the test or that server waits for, or NONE. */
  private final int instance;

  /** The instance and the node are those that the test waited for, or NONE. */
  StallReport(Finding finding, RunState run, int awaitedInstance, int awaitedNode) {
    this.finding = finding;
    this.run = run;
    index = new TraceIndex(new Trace(run.header(), List.of(), run.events(), List.of()));
    words = new EventText(index);
    Optional<StalledOperation> stalled = run.operationOf(awaitedNode);
    operation = stalled.map(StalledOperation::call).orElse(null);
    node =
        finding.peer() != TraceEvent.NONE
            ? finding.peer()
            : stalled.flatMap(StalledOperation::slowestServer).orElse(awaitedNode);
    undecided = drivesPaxos() ? UndecidedInstance.at(node, index) : null;
    instance = undecided == null ? awaitedInstance : undecided.seq();
  }

  private static Set<String> ids(Cause... causes) {
    return Stream.of(causes).map(Cause::id).collect(Collectors.toUnmodifiableSet());
  }

  /** True for a missed deadline, a task that waits forever, and a lab's invariant about either. */
  static boolean isStall(Finding finding) {
    return finding.facts().waited() > 0
        || isStuck(finding)
        || (finding.law() != null && finding.severity() == Severity.BOUND);
  }

  private static boolean isStuck(Finding finding) {
    return finding.evidence().isEmpty()
        && List.of(HostRules.STUCK.id(), HostRules.HANDLER_DEADLOCK.id()).contains(finding.rule());
  }

  Finding finding() {
    if (hasProof() && run.header().lab().isEmpty()) {
      return finding;
    }
    List<StalledTask> own = tasksOf(node);
    List<StalledTask> all = new ArrayList<>(own);
    if (operation != null && operation.peer() != node) {
      all.addAll(tasksOf(operation.peer()));
    }
    List<String> rows = new ArrayList<>(all.stream().map(task -> task.text(words)).toList());
    if (runsStudentsCode(node) && own.isEmpty()) {
      rows.add(0, run.name(node) + " has no waiting task");
    }
    Finding listed = finding.with(finding.facts().withTasks(rows));
    return hasProof() ? listed : explained(listed, own);
  }

  /** True if an invariant, a crash or a wrong message explains the stall, with its own evidence. */
  private boolean hasProof() {
    String cause = finding.cause();
    return finding.law() != null
        || CrashExplainer.explain(finding)
        || (cause != null && (OF_MESSAGES.contains(cause) || Rules.find(cause).isPresent()));
  }

  private boolean runsStudentsCode(int candidate) {
    return candidate != TraceEvent.NONE
        && !run.world().isDead(candidate)
        && !run.world().isPlayed(candidate);
  }

  private boolean drivesPaxos() {
    boolean serverStalls = operation != null || Cause.DONE_UNCALLED.id().equals(finding.cause());
    return serverStalls
        && runsStudentsCode(node)
        && node < run.header().peers()
        && (run.header().lab().isEmpty()
            || RunIndex.all(run.events(), Call.class)
                .anyMatch(call -> call.peer() == node && call.at() != null));
  }

  private List<StalledTask> tasksOf(int owner) {
    if (!runsStudentsCode(owner)) {
      return List.of();
    }
    long began =
        finding.evidence().stream()
            .flatMap(id -> index.event(id).stream())
            .filter(event -> event instanceof Call && event.peer() == owner)
            .mapToLong(TraceEvent::t)
            .max()
            .orElse(Long.MAX_VALUE);
    List<StalledTask> tasks =
        new NodeTasks(owner, index, this::isAwaited, began)
            .ranked(run.hosts().get(owner).snapshots());
    // If no task does the work, one that is busy with other work may be holding it up.
    boolean hasWorker = tasks.stream().anyMatch(task -> task.relevance() == Relevance.WORKS);
    return tasks.stream()
        .filter(task -> !hasWorker || task.relevance() != Relevance.OTHER)
        .sorted(Comparator.comparing(task -> !sleepsTooLong(task)))
        .limit(MAX_TASKS_PER_NODE)
        .toList();
  }

  private boolean isAwaited(Send call) {
    if (call.at() == null) {
      return false;
    } else if (call.from() >= run.header().peers()) {
      return operation != null && call.id() > operation.id();
    } else if (Messages.isOfStore(call.msg())) {
      return run.header().groups().stream()
          .noneMatch(group -> group.nodes().containsAll(List.of(call.from(), call.to())));
    } else if (undecided == null && finding.rule().equals(Rules.MIN_PROGRESS.id())) {
      return call.msg() instanceof SeqArgs;
    }
    return !(call.msg() instanceof SeqArgs) && Messages.seq(call.msg()) == instance;
  }

  /**
   * True if the node has stopped sending because of one sleep that takes much of the test's time.
   */
  private boolean sleepsTooLong(StalledTask task) {
    return finding.cause() != null
        && STOPPED.contains(finding.cause())
        && task.relevance() == Relevance.WORKS
        && task.sleep() > finding.facts().waited() / 3;
  }

  private Finding explained(Finding listed, List<StalledTask> tasks) {
    Set<Integer> evidence = new TreeSet<>(finding.evidence());
    tasks.stream()
        .filter(task -> task.relevance() != Relevance.OTHER || task == tasks.get(0))
        .filter(task -> !isRoutine(task))
        .limit(MAX_IN_EVIDENCE)
        .flatMap(task -> task.evidence(index).stream())
        .forEach(event -> evidence.add(event.id()));
    Finding result = listed.at(finding.at(), node);
    if (undecided != null) {
      undecided.evidence().forEach(event -> evidence.add(event.id()));
      result = result.followedBy(undecided.text());
    }
    String line = finding.where();
    if (!tasks.isEmpty()
        && tasks.get(0).relevance().compareTo(Relevance.UNKNOWN) < 0
        && !isAtItsLine()) {
      StalledTask first = tasks.get(0);
      result = result.followedBy(first.sentence(words));
      if (sleepsTooLong(first)) {
        result =
            result
                .because(Cause.LONG_SLEEP.id())
                .headed(
                    "%s sleeps for %s".formatted(run.name(node), VirtualTime.of(first.sleep())));
      }
      line = lineOf(first);
    }
    return result.shownBy(List.copyOf(evidence), line);
  }

  /**
   * A lab's server says with a rejection what it lacks, but a store's RETRY only means that a wait
   * had no result.
   */
  private boolean isAtItsLine() {
    return isStuck(finding)
        || (Cause.SERVER_REFUSES.id().equals(finding.cause()) && undecided == null);
  }

  private @Nullable String lineOf(StalledTask task) {
    // A client waits where it chose the server; the request may have been built elsewhere.
    boolean isClient = node >= run.header().peers();
    if (task.line() != null
        && (isClient || sleepsTooLong(task) || task.relevance() == Relevance.SERVES)) {
      return task.line();
    } else if (finding.where() != null) {
      return finding.where();
    }
    return task.calls().isEmpty() ? task.line() : task.lastCall().at();
  }

  /** True for a server's background task whose calls succeed, such as its heartbeats. */
  private boolean isRoutine(StalledTask task) {
    return !run.header().lab().isEmpty()
        && node < run.header().peers()
        && task.relevance() == Relevance.WORKS
        && !task.calls().isEmpty()
        && task.hasOnlySucceeded();
  }
}
