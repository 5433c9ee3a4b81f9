package paxoslab.host.local;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import paxoslab.api.Request;
import paxoslab.guard.GuardControl;
import paxoslab.guard.Unwind;
import paxoslab.host.Effect;
import paxoslab.host.NodeList;
import paxoslab.host.Stage;
import paxoslab.host.node.MachineHistory;
import paxoslab.rules.HostRules;
import paxoslab.solution.Solution;
import paxoslab.wire.Location;
import paxoslab.wire.Messages;

/**
 * Runs the student's code on one simulated node, and holds the state that the node's {@code Env},
 * disk and messaging share.
 *
 * <p>The code runs in one of two ways, and never in parallel:
 *
 * <ul>
 *   <li>A <i>task</i>, such as a request handler, has a thread's stack and may wait. {@link
 *       #schedule} queues it, and {@link #pause} suspends it.
 *   <li><i>Inline</i> code, such as a constructor or a callback, runs directly on the caller's
 *       stack and must not wait.
 * </ul>
 *
 * <p>The code never acts on the simulation directly. Its messages, timers and errors are collected
 * as {@link Effect}s, which the simulator processes afterwards. When the node crashes or commits an
 * error, its code is <i>unwound</i>: each further loop iteration or call throws {@link Unwind}.
 *
 * <p>A node may run both a service and its <i>base</i>, the consensus protocol that replicates the
 * service.
 */
final class NodeExecutor {
  /** How often a task may catch {@link Unwind} and continue before its thread is abandoned. */
  private static final int MAX_UNWIND_ATTEMPTS = 100_000;

  /** Switches between the threads of all nodes' tasks. */
  final Stage stage;

  final NodeList nodes;

  /** This node's index among all nodes. */
  final int me;

  /** Finds the student's source lines in stack traces. */
  final StudentCode code;

  /** Controls the instrumentation in the student's classes, which tracks steps, depth and lines. */
  final GuardControl guard;

  private final Solution.LoadedPeer loaded;

  /** Converts the simulator's immutable values to objects of this node's classes. */
  final Marshal marshal;

  /** Stops or alters the code in a replay that locates a bug. */
  final Probes probes;

  final IdentityComparisons comparisons;

  /** Tracks the Paxos instances whose status the simulator polls. */
  final Watches watches;

  final TurnEffects effects;

  /** Records the execution for the debugger; null in an ordinary run. */
  final @Nullable TaskTracer tracer;

  /** The commands and snapshots that this node's state machine has received. */
  final MachineHistory history;

  final NodeOutput output = new NodeOutput(this);
  final TaskQueue tasks = new TaskQueue();
  private final BiConsumer<LocalTask, Runnable> taskRunner = this::runTask;
  private final HeldLocks inlineLocks = new HeldLocks();

  /** The action of each pending timer or disk sync, by its number. */
  private final Map<Integer, Runnable> timers = new HashMap<>();

  private int nextTimer;

  /** How many waits this node's tasks have begun. */
  private long waitCount;

  /** True while the callbacks of one of the base's RPCs run. */
  private boolean inCallbackOfBase;

  /** The virtual time in microseconds. */
  long now;

  /** The number of the latest {@linkplain paxoslab.host.Stimulus.Input input}. */
  int input;

  /** The running task; null while inline code or no code runs. */
  @Nullable LocalTask currentTask;

  /** Names the running inline code for error messages, such as "a callback"; else null. */
  @Nullable String inlineCode;

  /** The name of the running method if it must behave identically on all replicas; else null. */
  @Nullable String deterministicMethod;

  /**
   * True while a check runs an extra copy of the server. Its output, tasks and timers are dropped.
   */
  boolean muted;

  NodeExecutor(
      Stage stage,
      Solution.LoadedPeer loaded,
      StudentCode code,
      NodeList nodes,
      int me,
      MachineHistory history,
      @Nullable TaskTracer tracer) {
    this.history = history;
    this.tracer = tracer;
    this.stage = stage;
    this.nodes = nodes;
    this.me = me;
    this.code = code;
    this.loaded = loaded;
    this.guard = loaded.guard();
    this.marshal = new Marshal(loaded.loader());
    this.probes = new Probes(guard);
    this.comparisons = new IdentityComparisons(code);
    this.watches = new Watches(() -> AnnouncedLines.decode(guard.takeAnswerLine()));
    this.effects =
        new TurnEffects(
            this::halt, code::here, () -> currentTask == null ? -1 : currentTask.delivery);
  }

  /** The roots for a search of the node's memory: these objects, and its static fields. */
  List<Object> withStaticRoots(List<Object> objects) {
    List<Object> roots = new ArrayList<>(objects);
    roots.addAll(loaded.classesWithState());
    return roots;
  }

  /** Whether the node was stopped or has committed an error, so that its code must not continue. */
  boolean isHalted() {
    return effects.isHalted();
  }

  /** The locks of the code that runs now. */
  HeldLocks locks() {
    LocalTask task = currentTask;
    return task != null ? task.locks : inlineLocks;
  }

  void fireTimer(int timer) {
    runInline("a timer", Objects.requireNonNull(timers.remove(timer), "a timer fires once"));
  }

  /** Stops the node: it has no more effects, and its tasks unwind. */
  void stop() {
    effects.markStopped();
    forceUnwind();
    timers.clear();
    tasks.stopAll();
  }

  /** Runs student code on the active thread's own stack, where waiting is rejected. */
  void runInline(String description, Runnable body) {
    inlineCode = description;
    if (tracer != null) {
      tracer.begins(/* request= */ null);
    }
    try {
      body.run();
    } catch (Throwable thrown) {
      reportEscaped(thrown, description);
    } finally {
      inlineCode = null;
      // Code that can't wait leaves a lock held only through a bug; no task can block on it.
      inlineLocks.clear();
    }
  }

  /** Runs the callbacks of an RPC that has got its reply or has timed out. */
  void runCallback(Request<?> request, Runnable body) {
    inCallbackOfBase = code.isOfBase(request);
    runInline("a callback", body);
    inCallbackOfBase = false;
  }

  /**
   * Runs a server's call of its own Paxos peer as inline code, so that the peer can't wait in it. A
   * probe should alter only the server's code, so the peer's branches aren't counted meanwhile.
   */
  void runPeerCall(String description, Runnable body) {
    LocalTask caller = currentTask;
    String outerInlineCode = inlineCode;
    currentTask = null;
    inlineCode = description;
    guard.count(false);
    try {
      body.run();
    } finally {
      guard.count(true);
      currentTask = caller;
      inlineCode = outerInlineCode;
    }
  }

  /**
   * Runs a state machine's method, which must not wait or use the clock, disk, network or
   * randomness.
   */
  <T> T runDeterministic(String description, Supplier<T> method) {
    LocalTask caller = currentTask;
    String outerInlineCode = inlineCode;
    String outerMethod = deterministicMethod;
    currentTask = null;
    inlineCode = description;
    deterministicMethod = description;
    try {
      return method.get();
    } finally {
      currentTask = caller;
      inlineCode = outerInlineCode;
      deterministicMethod = outerMethod;
    }
  }

  /** Runs a task's body. It is an error if the body throws, or ends while it holds a lock. */
  private void runTask(LocalTask task, Runnable body) {
    currentTask = task;
    if (tracer != null) {
      tracer.begins(task.request == null ? null : Messages.name(task.request));
    }
    guard.depth(0); // Resets the call depth.
    // Discard the previous task's source line; a method reference as the body wouldn't replace it.
    guard.takeLine();
    try {
      if (!task.stopping) {
        body.run();
      }
    } catch (Throwable thrown) {
      Request<?> request = task.request;
      reportEscaped(
          thrown,
          request != null ? "the handler for " + Messages.name(request) + " requests" : "a task");
    } finally {
      currentTask = null;
      tasks.ended(task, now);
    }
    Optional<HeldLocks.HeldLock> lock = task.locks.first();
    if (lock.isPresent() && !isHalted() && !probes.hasStopped()) {
      reportUnreleasedLock(lock.get());
    }
  }

  private void reportUnreleasedLock(HeldLocks.HeldLock lock) {
    String text = "a task ended while it held " + lock.describe();
    effects.fault(HostRules.LOCK_HELD_WHILE_WAITING, text, lock.at());
  }

  /**
   * Makes every further loop iteration and call throw, so even code that catches everything ends.
   * Another thread may call this.
   */
  void forceUnwind() {
    guard.refuel(/* iterations= */ 0);
  }

  // ---- operations that the student's code triggers ----

  /** Queues a new task; {@code request} is null unless it is a handler. */
  LocalTask schedule(@Nullable Request<?> request, Runnable body) {
    LocalTask task = new LocalTask(taskRunner, request, body, now);
    task.history.startInput = input;
    task.belongsToBase = request != null ? code.isOfBase(request) : code.isOfBase(body);
    tasks.add(task);
    return task;
  }

  String name() {
    return nodes.name(me);
  }

  void setTimer(long micros, Runnable action) {
    int timer = nextTimer++;
    timers.put(timer, action);
    effects.add(new Effect.SetTimer(timer, micros));
  }

  /** Requests a disk sync, whose completion arrives as a timer stimulus. */
  void requestSync(Runnable action, @Nullable Location sourceLine) {
    int timer = nextTimer++;
    timers.put(timer, action);
    effects.add(new Effect.DiskSync(timer, sourceLine));
  }

  /**
   * Suspends the current task, and returns when it has been resumed.
   *
   * @param sourceLine the student's line that waits, if known
   * @param micros the length of the sleep or timeout; 0 if there is none
   */
  void pause(LocalTask task, TaskTracer.Wait waitsFor, @Nullable Location sourceLine, long micros) {
    task.depth = guard.depth();
    task.waitsFor = waitsFor;
    if (task.request != null && task.history.requestType == null) {
      task.history.requestType = Messages.name(task.request);
    }
    task.history.recordWait(sourceLine, now, micros);
    task.history.waitInput = input;
    task.waitNumber = ++waitCount;
    // If Paxos.status() spawned the task, only its actions until now count as part of that call.
    task.spawnedByStatus = false;
    currentTask = null;
    Runnable traceResume = tracer == null ? null : tracer.waits(waitsFor);
    task.suspend(stage); // Other tasks and nodes run until this returns.
    if (traceResume != null) {
      traceResume.run();
    }
    task.waitsFor = null;
    currentTask = task;
    guard.depth(task.depth);
  }

  /** Throws {@link Unwind} if the node's code must not continue. */
  void checkRunning() {
    if (isHalted()) {
      LocalTask task = currentTask;
      if (task != null && ++task.unwindAttempts > MAX_UNWIND_ATTEMPTS) {
        tasks.ended(task, now);
        currentTask = null;
        stage.abandonCurrent();
      }
      throw new Unwind();
    }
  }

  /** Stops the node's code after its first error. */
  private void halt() {
    tasks.halt();
    forceUnwind();
  }

  /** Fails the test with an exception from the student's code, unless it is an {@link Unwind}. */
  void reportEscaped(Throwable thrown, String from) {
    // Once the run is lost, the exception is the one with which the simulator ends a stuck task.
    if (!(thrown instanceof Unwind) && !stage.isLost()) {
      stage.makeRoomAfter(thrown); // Frees reserved memory if the heap is full.
      if (tracer != null) {
        tracer.escaped(thrown);
      }
      effects.fault(EscapedException.fault(thrown, from, code));
    }
  }

  /** The student's line that is calling the simulator, or null. */
  @Nullable Location callingLine() {
    return lineOrSearchStack(AnnouncedLines.decode(guard.takeLine()));
  }

  /**
   * Returns the given line or, if that is null, searches the stack for the student's line. The
   * search finds only the service's lines, so it is skipped while only the base runs, where it
   * would take a fifth of a run's time.
   */
  @Nullable Location lineOrSearchStack(@Nullable Location knownLine) {
    LocalTask task = currentTask;
    boolean startedByBase = task != null ? task.belongsToBase : inCallbackOfBase;
    // The base may have called the student's state machine, whose lines are on the stack.
    boolean onlyBaseRuns = startedByBase && deterministicMethod == null;
    return knownLine != null || onlyBaseRuns ? knownLine : code.here();
  }
}
