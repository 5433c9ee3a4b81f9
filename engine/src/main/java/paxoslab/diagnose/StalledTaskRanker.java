package paxoslab.diagnose;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.diagnose.StalledTask.Relevance;
import paxoslab.host.TaskSnapshot;
import paxoslab.host.TaskSnapshot.State;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.VirtualTime;
import paxoslab.wire.Location;
import paxoslab.wire.Messages;

/**
 * Ranks the tasks of one node by their relevance to a stall, which is a test that waited in vain
 * for progress. A task is a thread of the student's code. The <i>awaited work</i> is what the test
 * waited for, such as the decision of one instance.
 *
 * <p>A task's snapshot says where it waits and which calls it made, and the trace says how those
 * calls ended. Tasks that wait at the same place share one entry.
 */
public final class StalledTaskRanker {
  /**
   * Links a request to the task that handles it, whose snapshot has the same type and start time.
   */
  private record Arrival(String requestType, long micros) {}

  /** Tasks with equal keys share an entry. */
  private record EntryKey(Relevance relevance, State state, List<Location> stack) {}

  private final int node;
  private final TraceIndex index;
  private final Predicate<Send> isAwaited;

  /** The node's calls since it last started. A task's snapshot refers to them by index. */
  private final List<Send> sent = new ArrayList<>();

  /** The clients' requests that the node has received. */
  private final Map<Arrival, Send> clientRequests = new HashMap<>();

  /** The time of the node's latest call for the awaited work, or else the time when that began. */
  private long lastWorkMicros;

  /**
   * Reads a node's part of a run.
   *
   * @param isAwaited selects the calls for the work that the test waits for
   * @param workBeganMicros when the node was given that work; {@code Long.MAX_VALUE} if that is
   *     unknown
   */
  public StalledTaskRanker(
      int node, TraceIndex index, Predicate<Send> isAwaited, long workBeganMicros) {
    this.node = node;
    this.index = index;
    this.isAwaited = isAwaited;
    this.lastWorkMicros = workBeganMicros;
    index.eventsWithoutTimers(node).forEach(this::recordEvent);
  }

  private void recordEvent(TraceEvent event) {
    if (event instanceof TraceEvent.Restart) {
      sent.clear();
    } else if (event instanceof Send send) {
      sent.add(send);
      lastWorkMicros = isAwaited.test(send) ? send.t() : lastWorkMicros;
    } else if (event instanceof TraceEvent.Deliver) {
      index
          .request(event)
          .filter(request -> request.from() >= index.header.peers())
          .ifPresent(request ->
              clientRequests.put(new Arrival(Messages.name(request.msg()), event.t()), request));
    }
  }

  /** The entries for these tasks of the node, the most relevant first. */
  public List<StalledTask> rank(List<TaskSnapshot> tasks) {
    Map<EntryKey, List<TaskSnapshot>> groups = new LinkedHashMap<>();
    Set<Integer> listedCalls = new HashSet<>();
    Set<Integer> latestCalls = latestAwaitedCallIds();
    Set<Location> occupiedLines =
        tasks.stream()
            .filter(task -> task.state() != State.ENDED)
            .flatMap(task -> task.stack().stream())
            .collect(Collectors.toSet());
    for (TaskSnapshot task : tasks) {
      // The stack is empty for a task that runs none of the student's code.
      if (!task.stack().isEmpty()
          && (task.state() != State.ENDED || isNotableEnd(task, occupiedLines, latestCalls))) {
        groups
            .computeIfAbsent(
                new EntryKey(relevance(task), task.state(), task.stack()), _ -> new ArrayList<>())
            .add(task);
        callsOf(task).forEach(call -> listedCalls.add(call.id()));
      }
    }
    List<StalledTask> entries = new ArrayList<>();
    groups.values().forEach(group -> entries.add(entry(group)));
    // The latest awaited calls may come from callbacks or from tasks that have no entry.
    List<List<CallOutcome>> unlisted =
        latestSeriesPerReceiver(
            sent.stream().filter(call -> isAwaited.test(call) && !listedCalls.contains(call.id())));
    unlisted.removeIf(series -> !latestCalls.contains(series.getLast().request().id()));
    if (!unlisted.isEmpty()) {
      entries.add(
          new StalledTask(
              node, Relevance.ENDED_AFTER_WORK, /* task= */ null, /* count= */ 1, unlisted));
    }
    entries.sort(
        Comparator.comparing(StalledTask::relevance).thenComparing(StalledTask::hasOnlySucceeded));
    return entries;
  }

  /** The ids of the latest awaited call to each receiver. */
  private Set<Integer> latestAwaitedCallIds() {
    Map<Integer, Integer> last = new HashMap<>();
    sent.stream().filter(isAwaited).forEach(call -> last.put(call.to(), call.id()));
    return Set.copyOf(last.values());
  }

  /**
   * True if an ended task is worth reporting. It is normal for tasks to end, so this holds only if
   * no other task has taken over its work.
   *
   * @param occupiedLines the source lines on the stacks of the tasks that still wait
   * @param latestCalls the ids of the latest awaited call to each receiver
   */
  private boolean isNotableEnd(
      TaskSnapshot ended, Set<Location> occupiedLines, Set<Integer> latestCalls) {
    if (!ended.calls().isEmpty()) {
      boolean nothingElseToShow = occupiedLines.isEmpty() && latestCalls.isEmpty();
      return nothingElseToShow || callsOf(ended).anyMatch(call -> latestCalls.contains(call.id()));
    }
    boolean isUnrelatedHandler =
        ended.handles() != null && relevance(ended) != Relevance.SERVES_CLIENT;
    boolean othersWaitThere = occupiedLines.containsAll(ended.stack());
    return !isUnrelatedHandler && !othersWaitThere;
  }

  private Relevance relevance(TaskSnapshot task) {
    String handledType = task.handles();
    Send clientRequest =
        handledType == null ? null : clientRequests.get(new Arrival(handledType, task.began()));
    boolean ended = task.state() == State.ENDED;
    if (clientRequest != null && (!ended || isAwaited.test(clientRequest))) {
      return Relevance.SERVES_CLIENT;
    }
    // A task may leave its calls to other tasks or to callbacks.
    boolean waitsAfterWork =
        task.calls().isEmpty() && (followsWork(task.firstWait()) || followsWork(task.since()));
    if (waitsAfterWork || callsOf(task).anyMatch(isAwaited)) {
      return ended ? Relevance.ENDED_AFTER_WORK : Relevance.DOES_AWAITED_WORK;
    }
    return task.calls().isEmpty() ? Relevance.NO_CALLS : Relevance.UNRELATED_WORK;
  }

  /** True if this time is shortly after the node's latest action for the awaited work. */
  private boolean followsWork(long time) {
    return time >= lastWorkMicros && !VirtualTime.isLongAgo(lastWorkMicros, time);
  }

  private StalledTask entry(List<TaskSnapshot> group) {
    TaskSnapshot oldest = group.getFirst();
    List<Send> calls =
        group.stream().flatMap(this::callsOf).sorted(Comparator.comparingInt(Send::id)).toList();
    List<List<CallOutcome>> shown = latestSeriesPerReceiver(calls.stream().filter(isAwaited));
    boolean hasAwaitedCalls = !shown.isEmpty();
    // One loop may serve all instances. Its other calls matter only if it is still making them.
    for (List<CallOutcome> series : latestSeriesPerReceiver(calls.stream())) {
      Send last = series.getLast().request();
      if (!hasAwaitedCalls || (!isAwaited.test(last) && !StalledTask.isStale(last, oldest))) {
        shown.add(series);
      }
    }
    return new StalledTask(node, relevance(oldest), oldest, group.size(), shown);
  }

  /**
   * The calls that a task made from the student's code. Their indices may come from a sandboxed
   * process, so they are checked.
   */
  private Stream<Send> callsOf(TaskSnapshot task) {
    return task.calls().stream()
        .filter(call -> call >= 0 && call < sent.size())
        .map(sent::get)
        .filter(call -> call.at() != null);
  }

  /**
   * Returns the latest series of calls to each receiver: consecutive calls with the same request
   * type and outcome, followed by those still in flight.
   */
  private List<List<CallOutcome>> latestSeriesPerReceiver(Stream<Send> calls) {
    List<List<CallOutcome>> allSeries = new ArrayList<>();
    for (List<Send> toReceiver :
        calls
            .collect(Collectors.groupingBy(Send::to, TreeMap::new, Collectors.toList()))
            .values()) {
      Deque<CallOutcome> series = new ArrayDeque<>();
      for (int i = toReceiver.size() - 1; i >= 0; i--) {
        CallOutcome call = CallOutcome.of(toReceiver.get(i), index);
        if (!series.isEmpty() && !isSameSeries(call, series.getFirst())) {
          break;
        }
        series.addFirst(call);
      }
      allSeries.add(List.copyOf(series));
    }
    return allSeries;
  }

  private static boolean isSameSeries(CallOutcome call, CallOutcome next) {
    return Messages.name(call.request().msg()).equals(Messages.name(next.request().msg()))
        && (next.end() == null || next.kind() == call.kind());
  }
}
