package paxoslab.localize;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import paxoslab.api.SeqArgs;
import paxoslab.check.restart.CrashExplainer;
import paxoslab.diagnose.EventText;
import paxoslab.diagnose.StalledTask;
import paxoslab.diagnose.StalledTask.Relevance;
import paxoslab.diagnose.StalledTaskRanker;
import paxoslab.diagnose.TraceIndex;
import paxoslab.diagnose.WaitText;
import paxoslab.diagnose.service.StalledOperation;
import paxoslab.diagnose.service.UndecidedInstance;
import paxoslab.host.TaskSnapshot;
import paxoslab.host.TaskSnapshot.State;
import paxoslab.rules.Cause;
import paxoslab.rules.Rules;
import paxoslab.rules.Severity;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Call;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.VirtualTime;
import paxoslab.wire.Location;
import paxoslab.wire.Messages;

/**
 * Adds the state of the relevant tasks to a <i>stall</i>, a violation in which a test waited in
 * vain for progress. A task is a thread of the student's code.
 *
 * <p>The constructor determines the node that should have acted. {@link #explain()} then lists
 * where the tasks of that node and of the waiting client are blocked. Unless the stall is already
 * explained, the most relevant task also supplies the events to show as evidence, and the source
 * line to report.
 *
 * <p>In a {@link Finding}, {@code peer()} is the blamed node, {@code where()} is the source line,
 * and {@code law()} is set if the violated rule is a lab's own invariant. An event's {@code at()}
 * is its line in the student's code, or null.
 */
final class StallReport {
  private static final int MAX_TASKS_PER_NODE = 4;

  /**
   * The most tasks whose calls become evidence. More would crowd other events out of the report.
   */
  private static final int MAX_TASKS_IN_EVIDENCE = 2;

  /**
   * A sleep is blamed if fewer than this many such sleeps fit into the time that the test waited.
   */
  private static final int MIN_SLEEPS_PER_WAIT = 3;

  /** Causes that only say that a node has stopped sending, which a long sleep explains. */
  private static final Set<Cause> STOPPED_SENDING_CAUSES =
      Set.of(
          Cause.GAVE_UP,
          Cause.NO_PREPARE,
          Cause.CLIENT_IDLE,
          Cause.CHOOSE_LOST,
          Cause.DONE_LOST,
          Cause.DONE_TOLD_ONCE);

  /** Causes that blame a message or its handler, so that it doesn't matter where tasks wait. */
  private static final Set<Cause> MESSAGE_CAUSES =
      Set.of(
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
  private final EventText eventText;

  /** The client's operation that the test waited for, or null. */
  private final @Nullable Call operation;

  /** The node that should have acted, or NONE. */
  private final int node;

  /**
   * The instance that blocks that node; null unless the node is a server whose own code calls a
   * Paxos peer.
   */
  private final @Nullable UndecidedInstance blockingInstance;

  /** The instance that the test or that server waits for, or NONE. */
  private final int instance;

  /**
   * Prepares the report. {@code awaitedInstance} and {@code awaitedNode} are what the test waited
   * for, or NONE.
   */
  StallReport(Finding finding, RunState run, int awaitedInstance, int awaitedNode) {
    this.finding = finding;
    this.run = run;
    index = new TraceIndex(new Trace(run.header(), List.of(), run.events(), List.of()));
    eventText = new EventText(index);
    Optional<StalledOperation> stalled = run.operationOf(awaitedNode);
    operation = stalled.map(StalledOperation::call).orElse(null);
    node = finding.peer() == TraceEvent.NONE ? awaitedNode : finding.peer();
    blockingInstance =
        UndecidedInstance.awaitedBy(node, index, run.world().now())
            .filter(undecided ->
                operation != null
                    || (finding.hasCause(Cause.DONE_UNCALLED)
                        && undecided.seq() <= awaitedInstance))
            .orElse(null);
    instance = blockingInstance == null ? awaitedInstance : blockingInstance.seq();
  }

  /** True for a missed deadline, a task that waits forever, and a lab's invariant about either. */
  static boolean isStall(Finding finding) {
    boolean missedDeadline = finding.facts().waited() > 0;
    boolean exceededLimitOfLab = finding.isDeclared() && finding.severity() == Severity.BOUND;
    return missedDeadline || isStuck(finding) || exceededLimitOfLab;
  }

  private static boolean isStuck(Finding finding) {
    return finding.evidence().isEmpty() && finding.isStuckTask();
  }

  /** Returns the violation with the information on the tasks added. */
  Finding explain() {
    if (isAlreadyExplained() && isPaxosLab()) {
      return finding;
    }
    List<StalledTask> nodeTasks = tasksOf(node);
    List<StalledTask> listedTasks = new ArrayList<>(nodeTasks);
    if (operation != null && operation.peer() != node) {
      listedTasks.addAll(tasksOf(operation.peer()));
    } else if (operation != null && finding.cause() == null) {
      listedTasks.addAll(tasksOfAllServers());
    }
    List<String> rows =
        new ArrayList<>(listedTasks.stream().map(task -> task.text(eventText)).toList());
    if (runsStudentsCode(node) && nodeTasks.isEmpty()) {
      rows.add(0, run.name(node) + " has no waiting task.");
    }
    Finding withTaskList = finding.with(finding.facts().withTasks(rows));
    // Unless an operation's chain of waits has ended at the client, that client isn't to blame.
    boolean clientOnlyWaits =
        finding.hasCause(Cause.SERVER_SILENT)
            || finding.hasCause(Cause.SERVER_REFUSES)
            || (operation != null && finding.cause() == null);
    return isAlreadyExplained() || clientOnlyWaits
        ? withTaskList
        : explainByTasks(withTaskList, nodeTasks);
  }

  /** True if an invariant, a crash or a wrong message explains the stall, with its own evidence. */
  private boolean isAlreadyExplained() {
    // A client that ignores an acknowledgement is best shown where it waits for the next one.
    boolean clientIgnoresReply = isClient(node) && finding.hasCause(Cause.DONE_IGNORED);
    return finding.isDeclared()
        || CrashExplainer.hasPersistenceCause(finding)
        || (finding.hasAnyCause(MESSAGE_CAUSES) && !clientIgnoresReply)
        || finding.causingRule().isPresent();
  }

  /** True for a live node that the test doesn't script. */
  private boolean runsStudentsCode(int candidate) {
    return candidate != TraceEvent.NONE
        && !run.world().isDead(candidate)
        && !run.world().isPlayed(candidate);
  }

  /** True for the built-in Paxos lab and its store, whose traces have no lab name. */
  private boolean isPaxosLab() {
    return run.header().lab().isEmpty();
  }

  private boolean isClient(int candidate) {
    return candidate >= run.header().peers();
  }

  /** The tasks of a node that are worth listing, the most relevant first. */
  private List<StalledTask> tasksOf(int owner) {
    // The work began with the application's last call to this node among the evidence.
    long workBeganMicros =
        finding.evidence().stream()
            .flatMap(id -> index.event(id).stream())
            .filter(event -> event instanceof Call && event.peer() == owner)
            .mapToLong(TraceEvent::t)
            .max()
            .orElse(Long.MAX_VALUE);
    List<StalledTask> tasks =
        new StalledTaskRanker(owner, index, this::isAwaited, workBeganMicros)
            .rank(snapshotsOf(owner));
    // If no task does the work, one that is busy with other work may be holding it up.
    boolean hasWorker =
        tasks.stream().anyMatch(task -> task.relevance() == Relevance.DOES_AWAITED_WORK);
    return tasks.stream()
        .filter(task -> !hasWorker || task.relevance() != Relevance.UNRELATED_WORK)
        .sorted(
            Comparator.comparing((StalledTask task) -> !sleepsTooLong(task))
                .thenComparing(this::hasFinishedItsWork))
        .limit(MAX_TASKS_PER_NODE)
        .toList();
  }

  /** True for a server's task that ended after calls that succeeded, such as one heartbeat. */
  private boolean hasFinishedItsWork(StalledTask task) {
    return operation != null
        && task.relevance() == Relevance.ENDED_AFTER_WORK
        && task.hasOnlySucceeded();
  }

  /** For a stall that no single node explains, one task for each place at which servers wait. */
  private List<StalledTask> tasksOfAllServers() {
    Map<String, StalledTask> byWait = new LinkedHashMap<>();
    for (int server = 0; server < run.header().peers(); server++) {
      for (StalledTask task : tasksOf(server)) {
        byWait.putIfAbsent(task.relevance() + " " + task.line(), task);
      }
    }
    return byWait.values().stream()
        .sorted(Comparator.comparing(StalledTask::relevance))
        .limit(MAX_TASKS_PER_NODE)
        .toList();
  }

  /** True if a call is part of the work that the test waits for. */
  private boolean isAwaited(Send call) {
    if (call.at() == null) {
      return false; // The student's code didn't make this call.
    }
    if (isClient(call.from())) {
      return operation != null && call.id() > operation.id();
    }
    boolean isPaxosMessage = !Messages.isOfStore(call.msg());
    if (!isPaxosMessage) {
      // Count a server's calls, except for the replication traffic within its group.
      return run.header().groups().stream()
          .noneMatch(group -> group.nodes().containsAll(List.of(call.from(), call.to())));
    }
    boolean carriesDoneNumber = call.msg() instanceof SeqArgs;
    if (blockingInstance == null && finding.violates(Rules.MIN_PROGRESS)) {
      return carriesDoneNumber; // The test waits for min() to rise.
    }
    return !carriesDoneNumber && Messages.seq(call.msg()) == instance;
  }

  /**
   * True if the node has stopped sending because of one sleep that takes much of the test's time.
   */
  private boolean sleepsTooLong(StalledTask task) {
    return finding.hasAnyCause(STOPPED_SENDING_CAUSES)
        && task.relevance() == Relevance.DOES_AWAITED_WORK
        && task.sleepMicros() > finding.facts().waited() / MIN_SLEEPS_PER_WAIT;
  }

  /**
   * Blames the stalled node, and adds the evidence, sentences and line that its ranked tasks
   * provide.
   */
  private Finding explainByTasks(Finding withTaskList, List<StalledTask> tasks) {
    Set<Integer> evidence = new TreeSet<>(finding.evidence());
    tasks.stream()
        .filter(task -> task.relevance() != Relevance.UNRELATED_WORK || task == tasks.getFirst())
        .limit(MAX_TASKS_IN_EVIDENCE)
        .flatMap(task -> task.evidence(index).stream())
        .forEach(event -> evidence.add(event.id()));
    Finding result = withTaskList.at(finding.at(), node); // Keep the event, and blame the node.
    if (blockingInstance != null) {
      blockingInstance.evidence().forEach(event -> evidence.add(event.id()));
      result = result.followedBy(blockingInstance.text());
    }
    result = result.shownBy(List.copyOf(evidence), finding.where());
    if (finding.hasCause(Cause.DUEL)) {
      result = withBackoff(result);
    }
    if (isStuck(finding)) {
      return result.withNote(result.where(), "nothing has completed this future");
    } else if (tasks.isEmpty() || !isInvolved(tasks.getFirst())) {
      return result;
    }
    StalledTask task = tasks.getFirst();
    result = result.shownBy(result.evidence(), lineToReport(task, result.where()));
    result = result.withNotes(task.note(run.name(node)).stream().toList());
    return sleepsTooLong(task) ? blameSleep(result, task) : result;
  }

  /** Points to the sleep that began last, because dueling proposers need a better backoff. */
  private Finding withBackoff(Finding duel) {
    Finding result = duel;
    long latestMicros = -1;
    for (int peer = 0; peer < run.header().peers(); peer++) {
      for (TaskSnapshot task : snapshotsOf(peer)) {
        if (task.state() == State.SLEEP && !task.stack().isEmpty() && task.since() > latestMicros) {
          latestMicros = task.since();
          result =
              duel.shownBy(duel.evidence(), task.stack().getFirst())
                  .withNotes(List.of(new WaitText(run.name(peer), task).note()));
        }
      }
    }
    return result;
  }

  private List<TaskSnapshot> snapshotsOf(int owner) {
    return runsStudentsCode(owner) ? run.hosts().get(owner).snapshots() : List.of();
  }

  private static boolean isInvolved(StalledTask task) {
    return task.relevance() != Relevance.NO_CALLS && task.relevance() != Relevance.UNRELATED_WORK;
  }

  private Finding blameSleep(Finding stall, StalledTask task) {
    String headline =
        "%s sleeps for %s".formatted(run.name(node), VirtualTime.format(task.sleepMicros()));
    return stall
        .saying(headline + ". " + stall.text(), stall.steps())
        .because(Cause.LONG_SLEEP)
        .headed(headline);
  }

  /**
   * Chooses among the line at which the task waits, the violation's current line, and the line of
   * the task's last call.
   */
  private @Nullable Location lineToReport(StalledTask task, @Nullable Location currentLine) {
    // A client waits where it chose the server; the request may have been built elsewhere.
    boolean waitMatters =
        isClient(node) || sleepsTooLong(task) || task.relevance() == Relevance.SERVES_CLIENT;
    if (task.line() != null && waitMatters) {
      return task.line();
    } else if (currentLine != null) {
      return currentLine;
    }
    return task.calls().isEmpty() ? task.line() : task.lastCall().at();
  }
}
