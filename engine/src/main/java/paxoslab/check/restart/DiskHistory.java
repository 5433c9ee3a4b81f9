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

/** Tracks the disk writes and restarts of a run's nodes, and which writes a crash undid. */
final class DiskHistory {
  private final List<TraceEvent> events;
  private final RunIndex index;

  /** The ids of the writes and deletions that a crash undid. */
  private final Set<Integer> lost = new HashSet<>();

  private final List<Disk> writes = new ArrayList<>();
  private final List<Restart> restarts = new ArrayList<>();

  /** The number of events that were read. */
  private int read;

  DiskHistory(List<TraceEvent> run, RunIndex index) {
    this.events = run;
    this.index = index;
  }

  /** Catches up with the events that were added to the run. */
  void read() {
    for (; read < events.size(); read++) {
      TraceEvent event = events.get(read);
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
        .reduce((earlier, later) -> later)
        .orElse(first);
  }

  int crashBefore(Restart restart) {
    return events.stream()
        .filter(event -> event instanceof Kill kill && kill.peer() == restart.peer())
        .mapToInt(TraceEvent::id)
        .filter(id -> id < restart.id())
        .max()
        .orElse(TraceEvent.NONE);
  }

  /** The writes and deletions of a peer between an event and its restart. */
  List<Disk> writes(int peer, int after, Restart restart) {
    return writes.stream()
        .filter(write -> write.peer() == peer && write.id() > after && write.id() < restart.id())
        .toList();
  }

  /**
   * The writes of the task that sent a message, because those of concurrent tasks explain nothing.
   * If that task had written nothing by then, all writes since the event that caused the message.
   */
  List<Disk> byTheTaskOf(TraceEvent message, List<Disk> since, List<Disk> all) {
    int task = task(message.cause());
    List<Disk> own = all.stream().filter(write -> task(write.cause()) == task).toList();
    return own.stream().anyMatch(write -> write.id() < message.id()) ? own : since;
  }

  /**
   * True if replies led to a request from an earlier {@linkplain paxoslab.host.Host turn} whose
   * writes survived. Such a request needs no separate write, so the lack of one explains nothing.
   */
  boolean continuesSavedWork(TraceEvent message, List<Disk> all) {
    Set<Integer> tasks = new HashSet<>();
    for (int task = task(message.cause());
        index.event(task).orElse(null) instanceof DeliverReply got; ) {
      task = task(index.request(got).map(Send::cause).orElse(TraceEvent.NONE));
      tasks.add(task);
    }
    List<Disk> earlier = all.stream().filter(disk -> tasks.contains(task(disk.cause()))).toList();
    return !earlier.isEmpty() && earlier.stream().noneMatch(disk -> isLost(disk));
  }

  /** The event that began a task, traced back through the syncs that the task waited for. */
  int task(int cause) {
    int begin = cause;
    while (index.event(begin).orElse(null) instanceof Disk disk && disk.cause() < begin) {
      begin = disk.cause();
    }
    return begin;
  }

  /** The permanent deletion of a record that the peer wrote before it sent the message. */
  Optional<Disk> deletion(TraceEvent message, List<Disk> since) {
    return since.stream()
        .filter(disk -> disk.op() == DiskOp.DELETE && !isLost(disk))
        .filter(disk -> disk.id() > message.id())
        .filter(
            disk ->
                since.stream()
                    .anyMatch(w -> w.id() < message.id() && Objects.equals(disk.name(), w.name())))
        .filter(disk -> !isUndone(disk, since))
        .findFirst();
  }

  /** Whether a surviving write recreated the record after this deletion. */
  private boolean isUndone(Disk deletion, List<Disk> all) {
    return all.stream()
        .filter(write -> write.id() > deletion.id() && write.op() == DiskOp.WRITE)
        .anyMatch(w -> Objects.equals(w.name(), deletion.name()) && !isLost(w));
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
