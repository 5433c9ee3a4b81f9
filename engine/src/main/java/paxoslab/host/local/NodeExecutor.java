package paxoslab.host.local;

import java.util.HashMap;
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
import paxoslab.wire.Messages;

/** Runs one node's code, as tasks or inline, and holds the state that its API calls share. */
final class NodeExecutor {
  /** How often code may catch the unwinding and continue; often once for each nested call. */
  private static final int MAX_STOPS = 100_000;

  final Stage stage;
  final NodeList cast;
  final int me;
  final StudentCode code;
  final GuardControl guard;
  final Marshal marshal;
  final Probes probes;
  final Watches watches;
  final TurnEffects effects;
  final @Nullable TaskTracer tracer;
  final MachineHistory history;
  final NodeOutput output = new NodeOutput(this);
  final TaskQueue tasks = new TaskQueue();
  private final BiConsumer<LocalTask, Runnable> taskRunner = this::runTask;
  private final HeldLocks inlineLocks = new HeldLocks();
  private final Map<Integer, Runnable> timers = new HashMap<>();
  private int nextTimer;
  private long waits;
  private boolean inCallbackOfBase;
  long now;

  /** The running task, or null in callbacks, API calls and the constructor. */
  @Nullable LocalTask current;

  /** The code that runs outside of a task: "start", "a callback". */
  @Nullable String inline;

  /** The name of the running method if it must behave identically on all replicas; else null. */
  @Nullable String alone;

  /** True while the code of a spare server runs, whose output, tasks and timers are dropped. */
  boolean muted;

  NodeExecutor(
      Stage stage,
      Solution.LoadedPeer loaded,
      StudentCode code,
      NodeList cast,
      int me,
      MachineHistory history,
      @Nullable TaskTracer tracer) {
    this.history = history;
    this.tracer = tracer;
    this.stage = stage;
    this.cast = cast;
    this.me = me;
    this.code = code;
    this.guard = loaded.guard();
    this.marshal = new Marshal(loaded.loader());
    this.probes = new Probes(guard);
    this.watches = new Watches(guard::takeAnswerLine);
    this.effects = new TurnEffects(this::halt, code::here);
  }

  boolean over() {
    return effects.over();
  }

  /** The locks of the code that runs now. */
  HeldLocks locks() {
    LocalTask self = current;
    return self != null ? self.locks : inlineLocks;
  }

  void fire(int timer) {
    inline("a timer", Objects.requireNonNull(timers.remove(timer), "a timer fires once"));
  }

  /** Stops the node: it has no more effects, and its tasks unwind. */
  void stop() {
    effects.die();
    unwindAtOnce();
    timers.clear();
    tasks.stopAll();
  }

  /** Runs student code on the active thread's own stack, where waiting is rejected. */
  void inline(String what, Runnable body) {
    inline = what;
    if (tracer != null) {
      tracer.begins(null);
    }
    try {
      body.run();
    } catch (Throwable t) {
      escaped(t, what);
    } finally {
      inline = null;
      // Code that can't wait leaves a lock held only through a bug; no task can block on it.
      inlineLocks.clear();
    }
  }

  /** Runs the callbacks of a call that has ended. */
  void callback(Request<?> request, Runnable body) {
    inCallbackOfBase = code.isOfBase(request);
    inline("a callback", body);
    inCallbackOfBase = false;
  }

  /** Runs a server's call to its peer: it may not wait, just as when a scenario calls. */
  void asApplication(String what, Runnable body) {
    LocalTask caller = current;
    String callersInline = inline;
    current = null;
    inline = what;
    guard.count(false);
    try {
      body.run();
    } finally {
      guard.count(true);
      current = caller;
      inline = callersInline;
    }
  }

  /** Runs a method that must not wait, or use anything that differs between replicas. */
  <T> T alone(String what, Supplier<T> method) {
    LocalTask caller = current;
    String callersInline = inline;
    String before = alone;
    current = null;
    inline = what;
    alone = what;
    try {
      return method.get();
    } finally {
      current = caller;
      inline = callersInline;
      alone = before;
    }
  }

  /** Runs a task's body; the student's exceptions end here. */
  private void runTask(LocalTask task, Runnable body) {
    current = task;
    if (tracer != null) {
      tracer.begins(task.request == null ? null : Messages.name(task.request));
    }
    guard.depth(0);
    guard.takeLine(); // Drops another task's line: a body that is a method reference has none.
    try {
      if (!task.stopping) {
        body.run();
      }
    } catch (Throwable t) {
      Request<?> request = task.request;
      escaped(
          t,
          request != null ? "the handler for " + Messages.name(request) + " requests" : "a task");
    } finally {
      current = null;
      tasks.ended(task, now);
    }
    Optional<HeldLocks.Held> lock = task.locks.first();
    if (lock.isPresent() && !over() && !probes.hasStopped()) {
      endedWith(lock.get());
    }
  }

  private void endedWith(HeldLocks.Held lock) {
    String text = "a task ended while it held " + lock.inWords();
    effects.fault(HostRules.LOCK_HELD_WHILE_WAITING, text, lock.at());
  }

  /**
   * Makes every further loop iteration and call throw, so even code that catches everything ends.
   * Another thread may call this.
   */
  void unwindAtOnce() {
    guard.refuel(0);
  }

  // ---- operations that the student's code triggers ----

  /** Queues a new task; {@code request} is null unless it is a handler. */
  LocalTask schedule(@Nullable Request<?> request, Runnable body) {
    LocalTask task = new LocalTask(taskRunner, request, body, now);
    task.ofBase = request != null ? code.isOfBase(request) : code.isOfBase(body);
    effects.spawned();
    tasks.add(task);
    return task;
  }

  String name() {
    return cast.name(me);
  }

  void setTimer(long micros, Runnable action) {
    int timer = nextTimer++;
    timers.put(timer, action);
    effects.add(new Effect.SetTimer(timer, micros));
  }

  /** Hides the latest timer from the simulator and frees its number; the caller must fire it. */
  void withdraw(Effect.SetTimer latest) {
    effects.soFar().remove(latest);
    nextTimer--;
  }

  /** Requests a disk sync, whose completion arrives as a timer stimulus. */
  void sync(Runnable action, @Nullable String at) {
    int timer = nextTimer++;
    timers.put(timer, action);
    effects.add(new Effect.DiskSync(timer, at));
  }

  /**
   * Suspends the current task until another one resumes it; {@code micros} is its timer's length,
   * or 0.
   */
  void pause(LocalTask self, TaskTracer.Wait waitsFor, @Nullable String at, long micros) {
    self.depth = guard.depth();
    self.waitsFor = waitsFor;
    if (self.request != null && self.history.handles == null) {
      self.history.handles = Messages.name(self.request);
    }
    self.history.waits(at, now, micros);
    self.order = ++waits;
    self.ofStatus = false;
    current = null;
    Runnable continues = tracer == null ? null : tracer.waits(waitsFor);
    stage.pause(self);
    if (continues != null) {
      continues.run();
    }
    self.waitsFor = null;
    current = self;
    guard.depth(self.depth);
  }

  void checkRunning() {
    if (over()) {
      LocalTask self = current;
      if (self != null && ++self.stops > MAX_STOPS) {
        tasks.ended(self, now);
        current = null;
        stage.abandonCurrent();
      }
      throw new Unwind();
    }
  }

  private void halt() {
    tasks.halt();
    unwindAtOnce();
  }

  /** Fails the test with an exception from the student's code, unless it is an {@link Unwind}. */
  void escaped(Throwable thrown, String from) {
    if (!(thrown instanceof Unwind)) {
      stage.makeRoomAfter(thrown);
      if (tracer != null) {
        tracer.escaped(thrown);
      }
      effects.fault(EscapedException.fault(thrown, from, code));
    }
  }

  /** The student's line that is calling the simulator, or null. */
  @Nullable String line() {
    return orFromStack(guard.takeLine());
  }

  /**
   * A line that the guard knows, or else the one on the stack. A base with hidden source never has
   * a line, and searching the stack at each of its calls would take a fifth of a run's time.
   */
  @Nullable String orFromStack(@Nullable String known) {
    LocalTask self = current;
    boolean onlyBase = alone == null && (self != null ? self.ofBase : inCallbackOfBase);
    return known != null || onlyBase ? known : code.here();
  }
}
