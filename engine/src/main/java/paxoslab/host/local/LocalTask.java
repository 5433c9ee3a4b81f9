package paxoslab.host.local;

import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import paxoslab.api.Request;
import paxoslab.host.Stage;
import paxoslab.host.Task;
import paxoslab.host.TaskSnapshot;
import paxoslab.host.TaskSnapshot.State;
import paxoslab.wire.Location;

/** A task of a node in this JVM: a handler, a client's operation, or one that was spawned. */
sealed class LocalTask extends Task permits UnitTestHost.TestThread {

  /** Runs this task's body, and handles its exceptions. */
  private final BiConsumer<LocalTask, Runnable> executor;

  /** The request that a handler handles; null for other tasks. */
  final @Nullable Request<?> request;

  final HeldLocks locks = new HeldLocks();

  /** Null once it runs: a carrier thread may outlive the task, and must not retain its values. */
  private @Nullable Runnable body;

  /**
   * True if status() spawned this task. Its actions before its first wait count as part of that
   * call.
   */
  boolean spawnedByStatus;

  /** True for a handler or task of the base, the consensus protocol that replicates a server. */
  boolean belongsToBase;

  /** The number of the request that it handles; -1 for none. */
  int delivery = -1;

  /** True if the task must unwind at its next call of the simulator. */
  boolean stopping;

  /** How often the task was asked to unwind but continued. */
  int unwindAttempts;

  /** The depth of the student's call stack where the task waits. */
  int depth;

  /**
   * The length of the chain of handlers that led to this one through the node's calls to itself.
   */
  int callers;

  /** What the task waits for; null unless it is waiting. */
  TaskTracer.@Nullable Wait waitsFor;

  final TaskHistory history;

  /** The sequence number of its latest wait, which orders waits that begin at the same time. */
  long waitNumber;

  LocalTask(
      BiConsumer<LocalTask, Runnable> executor,
      @Nullable Request<?> request,
      Runnable body,
      long now) {
    this.history = new TaskHistory(now);
    this.executor = executor;
    this.request = request;
    this.body = body;
  }

  /** Lets others run, and returns once this task has been resumed. */
  void suspend(Stage stage) {
    stage.pause(this);
  }

  boolean isHandler() {
    return request != null;
  }

  /** Describes this task, which must be waiting. */
  TaskSnapshot snapshot(StudentCode code) {
    StackTraceElement[] stack = stack();
    State state =
        switch (Objects.requireNonNull(waitsFor)) {
          case REPLY -> State.REPLY;
          case SLEEP -> State.SLEEP;
          case DISK -> State.DISK;
          case FUTURE, TIMED_FUTURE -> State.FUTURE;
        };
    List<Location> lines =
        code.framesOfWaiting(stack).stream().map(Location::withoutMethod).distinct().toList();
    return history.snapshot(code.waitsInGroup(stack) ? State.GROUP : state, lines);
  }

  @Override
  protected void run() {
    Runnable work = Objects.requireNonNull(body, "a task runs once");
    body = null;
    executor.accept(this, work);
  }

  /** True if it can be dropped without running, because it stops before it began. */
  boolean isDead() {
    return stopping && !hasStarted();
  }
}
