package paxoslab.check.restart;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.DeliverReply;
import paxoslab.trace.TraceEvent.Disk;
import paxoslab.trace.TraceEvent.DiskOp;
import paxoslab.trace.TraceEvent.Kill;
import paxoslab.trace.TraceEvent.Restart;
import paxoslab.trace.TraceEvent.Send;

/**
 * Tracks the disk writes and restarts of a run's nodes, and which writes a crash undid. A node's
 * task is identified by the id of the event that began it.
 */
final class DiskHistory {
  private final List<TraceEvent> events;
  private final RunIndex index;

  /** The ids of the writes and deletions that a crash undid. */
  private final Set<Integer> lost = new HashSet<>();

  private final List<Disk> writes = new ArrayList<>();
  private final List<Restart> restarts = new ArrayList<>();

  private int eventsRead;

  DiskHistory(List<TraceEvent> events, RunIndex index) {
    this.events = events;
    this.index = index;
  }

  /** Catches up with the events that were added to the run. */
  void catchUp() {
    for (; eventsRead < events.size(); eventsRead++) {
      TraceEvent event = events.get(eventsRead);
      if (event instanceof Restart restart && !restart.memory()) {
        restarts.add(restart);
      } else if (event instanceof Disk disk && disk.op() == DiskOp.LOST) {
        lost.add(disk.cause());
      } else if (event instanceof Disk disk && disk.name() != null) {
        writes.add(disk);
      }
    }
  }

  /** The first restart of its sender after a message. */
  Optional<Restart> restartAfter(TraceEvent message) {
    return restarts.stream()
        .filter(restart -> restart.peer() == message.peer() && restart.id() > message.id())
        .findFirst();
  }

  /** The last restart before the violation, because the peer may have restarted several times. */
  Restart latestRestart(Finding finding, Restart first) {
    return restarts.stream()
        .filter(restart -> restart.peer() == first.peer() && restart.id() < finding.at())
        .filter(restart -> restart.id() > first.id())
        .reduce((_, later) -> later)
        .orElse(first);
  }

  /** Returns the event id of the crash that this restart follows, or {@code NONE}. */
  int crashBefore(Restart restart) {
    return events.stream()
        .filter(event -> event instanceof Kill kill && kill.peer() == restart.peer())
        .mapToInt(TraceEvent::id)
        .filter(id -> id < restart.id())
        .max()
        .orElse(TraceEvent.NONE);
  }

  /** The writes and deletions of a peer between an event and its restart. */
  List<Disk> writesBetween(int peer, int afterEvent, Restart restart) {
    return writes.stream()
        .filter(
            write -> write.peer() == peer && write.id() > afterEvent && write.id() < restart.id())
        .toList();
  }

  /**
   * Returns the writes of the task that sent a message, because those of concurrent tasks are
   * unrelated. If that task wrote nothing before the message, returns {@code writesSinceCause}
   * instead.
   */
  List<Disk> writesRelevantTo(
      TraceEvent message, List<Disk> writesSinceCause, List<Disk> allWrites) {
    int task = taskOf(message.cause());
    List<Disk> taskWrites =
        allWrites.stream().filter(write -> taskOf(write.cause()) == task).toList();
    return taskWrites.stream().anyMatch(write -> write.id() < message.id())
        ? taskWrites
        : writesSinceCause;
  }

  /**
   * True if the message follows from the replies to earlier requests, and the tasks that sent those
   * made writes that all survived. An example is an accept after a prepare whose ballot was saved.
   * Such a message needs no write of its own.
   */
  boolean continuesSavedWork(TraceEvent message, List<Disk> allWrites) {
    Set<Integer> tasks = new HashSet<>();
    int task = taskOf(message.cause());
    while (index.event(task).orElse(null) instanceof DeliverReply delivery) {
      task = taskOf(index.request(delivery).map(Send::cause).orElse(TraceEvent.NONE));
      tasks.add(task);
    }
    List<Disk> earlier =
        allWrites.stream().filter(disk -> tasks.contains(taskOf(disk.cause()))).toList();
    return !earlier.isEmpty() && earlier.stream().noneMatch(disk -> isLost(disk));
  }

  /** The event that began a task, traced back through the syncs that the task waited for. */
  int taskOf(int cause) {
    int eventId = cause;
    while (index.event(eventId).orElse(null) instanceof Disk disk && disk.cause() < eventId) {
      eventId = disk.cause();
    }
    return eventId;
  }

  /** The permanent deletion of a record that the peer wrote before it sent the message. */
  Optional<Disk> findDeletion(TraceEvent message, List<Disk> changes) {
    return changes.stream()
        .filter(disk -> disk.op() == DiskOp.DELETE && !isLost(disk))
        .filter(disk -> disk.id() > message.id())
        .filter(disk ->
            changes.stream()
                .anyMatch(write ->
                    write.id() < message.id() && Objects.equals(disk.name(), write.name())))
        .filter(disk -> !isUndone(disk, changes))
        .findFirst();
  }

  /** Whether a surviving write recreated the record after this deletion. */
  private boolean isUndone(Disk deletion, List<Disk> allWrites) {
    return allWrites.stream()
        .filter(write -> write.id() > deletion.id() && write.op() == DiskOp.WRITE)
        .anyMatch(write -> Objects.equals(write.name(), deletion.name()) && !isLost(write));
  }

  boolean hasRestarts() {
    return !restarts.isEmpty();
  }

  boolean isLost(Disk change) {
    return lost.contains(change.id());
  }

  /** True if its node has written under no other name. */
  boolean isOnlyRecord(Disk write) {
    return writes.stream()
        .filter(other -> other.peer() == write.peer())
        .allMatch(other -> Objects.equals(other.name(), write.name()));
  }
}
