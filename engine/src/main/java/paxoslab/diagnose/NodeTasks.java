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
import paxoslab.wire.Messages;

/** Joins a node's tasks with their calls in the trace, and ranks them by their part in a stall. */
public final class NodeTasks {
  private final int node;
  private final TraceIndex index;
  private final Predicate<Send> isAwaited;

  /** The node's calls since it last started, by their numbers. */
  private final List<Send> sent = new ArrayList<>();

  /** The clients' requests that the node has received, by their type and time of arrival. */
  private final Map<List<Object>, Send> received = new HashMap<>();

  /** The time of the node's latest call for the awaited work, or else the time when that began. */
  private long lastWork;

  /**
   * Reads a node's part of a run.
   *
   * @param isAwaited selects the calls for the work that the test waits for
   * @param began when the node was given that work; {@code Long.MAX_VALUE} if that is unknown
   */
  public NodeTasks(int node, TraceIndex index, Predicate<Send> isAwaited, long began) {
    this.node = node;
    this.index = index;
    this.isAwaited = isAwaited;
    this.lastWork = began;
    index
        .before(Integer.MAX_VALUE, TraceEvent.class)
        .filter(event -> event.peer() == node)
        .forEach(this::see);
  }

  private void see(TraceEvent event) {
    if (event instanceof TraceEvent.Restart) {
      sent.clear();
    } else if (event instanceof Send send) {
      sent.add(send);
      lastWork = isAwaited.test(send) ? send.t() : lastWork;
    } else if (event instanceof TraceEvent.Deliver) {
      index
          .request(event)
          .filter(request -> request.from() >= index.header.peers())
          .ifPresent(
              request -> received.put(List.of(Messages.name(request.msg()), event.t()), request));
    }
  }

  /** The entries for these tasks of the node, the most relevant first. */
  public List<StalledTask> ranked(List<TaskSnapshot> tasks) {
    Map<List<Object>, List<TaskSnapshot>> alike = new LinkedHashMap<>();
    Set<Integer> listed = new HashSet<>();
    Set<Integer> latest = lastToEachReceiver();
    Set<String> occupied =
        tasks.stream()
            .filter(task -> task.state() != State.ENDED)
            .flatMap(task -> task.stack().stream())
            .collect(Collectors.toSet());
    for (TaskSnapshot task : tasks) {
      // A task of a provided base has no lines.
      if (!task.stack().isEmpty()
          && (task.state() != State.ENDED || isNotableEnd(task, occupied, latest))) {
        alike
            .computeIfAbsent(
                List.of(relevance(task), task.state(), task.stack()), key -> new ArrayList<>())
            .add(task);
        callsOf(task).forEach(call -> listed.add(call.id()));
      }
    }
    List<StalledTask> entries = new ArrayList<>();
    alike.values().forEach(group -> entries.add(entry(group)));
    List<List<CallOutcome>> unlisted =
        series(sent.stream().filter(call -> isAwaited.test(call) && !listed.contains(call.id())));
    unlisted.removeIf(series -> !latest.contains(series.get(series.size() - 1).request().id()));
    if (!unlisted.isEmpty()) {
      entries.add(new StalledTask(node, Relevance.WORKED, null, 1, unlisted));
    }
    entries.sort(
        Comparator.comparing(StalledTask::relevance).thenComparing(StalledTask::hasOnlySucceeded));
    return entries;
  }

  /** The ids of the latest awaited call to each receiver. */
  private Set<Integer> lastToEachReceiver() {
    Map<Integer, Integer> last = new HashMap<>();
    sent.stream().filter(isAwaited).forEach(call -> last.put(call.to(), call.id()));
    return Set.copyOf(last.values());
  }

  /** Most tasks end rightly, so an end matters only if no other task has taken over. */
  private boolean isNotableEnd(
      TaskSnapshot ended, Set<String> occupiedLines, Set<Integer> latestCalls) {
    if (!ended.calls().isEmpty()) {
      boolean nothingElseToShow = occupiedLines.isEmpty() && latestCalls.isEmpty();
      return nothingElseToShow || callsOf(ended).anyMatch(call -> latestCalls.contains(call.id()));
    }
    return (ended.handles() == null || relevance(ended) == Relevance.SERVES)
        && !occupiedLines.containsAll(ended.stack());
  }

  private Relevance relevance(TaskSnapshot task) {
    Send request =
        task.handles() == null ? null : received.get(List.of(task.handles(), task.began()));
    boolean ended = task.state() == State.ENDED;
    if (request != null && (!ended || isAwaited.test(request))) {
      return Relevance.SERVES;
    }
    // A task may leave its calls to other tasks or to callbacks.
    boolean follows =
        task.calls().isEmpty() && (followsWork(task.firstWait()) || followsWork(task.since()));
    if (follows || callsOf(task).anyMatch(isAwaited)) {
      return ended ? Relevance.WORKED : Relevance.WORKS;
    }
    return task.calls().isEmpty() ? Relevance.UNKNOWN : Relevance.OTHER;
  }

  private boolean followsWork(long time) {
    return time >= lastWork && !VirtualTime.isLongAgo(lastWork, time);
  }

  private StalledTask entry(List<TaskSnapshot> group) {
    TaskSnapshot oldest = group.get(0);
    List<Send> calls =
        group.stream().flatMap(this::callsOf).sorted(Comparator.comparingInt(Send::id)).toList();
    return new StalledTask(node, relevance(oldest), oldest, group.size(), series(calls.stream()));
  }

  /** The numbers may come from a sandboxed process, so they are checked. */
  private Stream<Send> callsOf(TaskSnapshot task) {
    return task.calls().stream()
        .filter(call -> call >= 0 && call < sent.size())
        .map(sent::get)
        .filter(call -> call.at() != null);
  }

  /** As {@link StalledTask#calls}. */
  private List<List<CallOutcome>> series(Stream<Send> calls) {
    List<List<CallOutcome>> all = new ArrayList<>();
    for (List<Send> toReceiver :
        calls
            .collect(Collectors.groupingBy(Send::to, TreeMap::new, Collectors.toList()))
            .values()) {
      Deque<CallOutcome> series = new ArrayDeque<>();
      for (int i = toReceiver.size() - 1; i >= 0; i--) {
        CallOutcome call = CallOutcome.of(toReceiver.get(i), index);
        if (!series.isEmpty() && !continues(call, series.getFirst())) {
          break;
        }
        series.addFirst(call);
      }
      all.add(List.copyOf(series));
    }
    return all;
  }

  private static boolean continues(CallOutcome call, CallOutcome next) {
    return Messages.name(call.request().msg()).equals(Messages.name(next.request().msg()))
        && (next.end() == null || next.kind() == call.kind());
  }
}
