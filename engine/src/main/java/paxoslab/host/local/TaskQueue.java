package paxoslab.host.local;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import paxoslab.host.TaskSnapshot;
import paxoslab.host.TaskSnapshot.State;
import paxoslab.host.WaitingTask;
import paxoslab.wire.Location;

/** A peer's tasks: those that wait, and those that can run, first come first served. */
final class TaskQueue {
  private final ArrayDeque<LocalTask> ready = new ArrayDeque<>();
  private final Set<LocalTask> alive = new LinkedHashSet<>();

  /** By the line of its last wait: the task that ended most recently. */
  private final Map<Location, TaskHistory> ended = new LinkedHashMap<>();

  /** The long timers that will run a callback. */
  final Set<TaskSnapshot> timers = new LinkedHashSet<>();

  void add(LocalTask task) {
    alive.add(task);
    ready.add(task);
  }

  void resume(LocalTask task) {
    ready.add(task);
  }

  void ended(LocalTask task, long now) {
    alive.remove(task);
    if (task.history.line != null) {
      task.history.since = now;
      ended.put(task.history.line, task.history);
    }
  }

  /** The task to run next, or null; once the peer's run is over, only tasks that unwind. */
  @Nullable LocalTask next(boolean over) {
    while (!ready.isEmpty()) {
      LocalTask task = ready.poll();
      if (task.isDead()) {
        alive.remove(task);
      } else if (!over || task.stopping) {
        return task;
      }
    }
    return null;
  }

  void halt() {
    ready.clear();
  }

  void stopAll() {
    ready.clear();
    for (LocalTask task : alive) {
      task.stopping = true;
      ready.add(task);
    }
  }

  int alive() {
    return alive.size();
  }

  /** The tasks that wait, the one that waits longest first. */
  List<WaitingTask> waiting() {
    return alive.stream()
        .filter(task -> task.waitsFor != null)
        .sorted(Comparator.comparingLong(task -> task.waitNumber))
        .map(task ->
            new WaitingTask(
                task.isHandler(),
                task.waitsFor == TaskTracer.Wait.FUTURE,
                task.history.line,
                task.history.since,
                task.history.life()))
        .toList();
  }

  /** As {@link paxoslab.host.Host#snapshots}. */
  List<TaskSnapshot> snapshots(StudentCode code) {
    List<TaskSnapshot> all = new ArrayList<>(timers);
    alive.stream()
        .filter(task -> task.waitsFor != null)
        .forEach(task -> all.add(task.snapshot(code)));
    ended.forEach((line, task) -> all.add(task.snapshot(State.ENDED, List.of(line))));
    return all;
  }

  /** The lines at which they wait, as an addition to a sentence; or "". */
  String waitingLines() {
    List<Location> lines =
        waiting().stream().map(WaitingTask::at).filter(Objects::nonNull).distinct().toList();
    return lines.isEmpty()
        ? ""
        : "; tasks wait at "
            + lines.stream().map(Location::toString).collect(Collectors.joining(", "));
  }
}
