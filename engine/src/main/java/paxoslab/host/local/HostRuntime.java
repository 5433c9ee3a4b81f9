package paxoslab.host.local;

import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.guard.Guard;
import paxoslab.guard.GuardRuntime;
import paxoslab.guard.TaskFuture;
import paxoslab.guard.Tracer;
import paxoslab.guard.Unwind;
import paxoslab.host.Effect;
import paxoslab.host.TaskSnapshot;
import paxoslab.host.TurnBreakpoint;
import paxoslab.host.local.TaskTracer.Wait;
import paxoslab.rules.HostRules;
import paxoslab.rules.RuleEntry;
import paxoslab.wire.Location;

/** Waiting, locks and refusals: the calls that a student's rewritten code makes to its host. */
final class HostRuntime implements GuardRuntime {

  /**
   * The number of tasks spawned by status that may send: a peer may create its worker in whichever
   * method is called first, and the worker then sends the messages that start needs.
   */
  private static final int MOST_BY_CHANCE = 2;

  /** Enough for a long round of an endless loop, and a small part of a turn's fuel. */
  private static final int FUEL_FOR_A_LOOK = 50_000;

  /** A shorter timer can't stall a test, and finding a timer's line takes a stack walk. */
  private static final long LONG_TIMER_MICROS = 3_000_000;

  private final NodeExecutor node;
  private final Executor tasks = body -> spawn(body, null);

  private boolean asking;
  private int sendersOfStatus;
  private @Nullable EndlessLoopLocator loop;
  private long loopTurn;

  HostRuntime(NodeExecutor node) {
    this.node = node;
  }

  void spawn(Runnable body, @Nullable Location at) {
    if (node.muted) {
      return;
    }
    LocalTask parent = node.currentTask;
    node.effects.countSpawn();
    LocalTask task = node.schedule(null, body);
    task.history.spawnLine = at;
    task.spawnedByStatus =
        node.watches.isAskingStatus() || (parent != null && parent.spawnedByStatus);
  }

  /** Marks the time when the host asks status, min and max: the peer must not send then. */
  void asking(boolean now) {
    asking = now;
    node.output.polled = now;
    if (now && node.tracer != null) {
      node.tracer.pollingBegins();
    }
  }

  @Override
  public @Nullable Tracer tracer() {
    return node.tracer;
  }

  void checkMaySend(@Nullable Location at) {
    if (asking) {
      String text = "status, min and max must not send messages";
      throw node.effects.fault(HostRules.STATUS_LOCAL, text, at);
    }
    LocalTask sender = node.currentTask;
    if (sender != null && sender.spawnedByStatus) {
      sender.spawnedByStatus = false; // Counted once, however many messages it sends.
      if (++sendersOfStatus > MOST_BY_CHANCE) {
        String text = "status must not send messages, nor spawn tasks that do";
        throw node.effects.fault(HostRules.STATUS_LOCAL, text, at);
      }
    }
  }

  /** Wakes a task once, at the first of several events. */
  private final class Wakeup implements Runnable {
    private final LocalTask task;
    private boolean spent;

    Wakeup(LocalTask task) {
      this.task = task;
    }

    @Override
    public void run() {
      if (!spent && !node.isHalted()) {
        spent = true;
        node.tasks.resume(task);
      }
    }
  }

  @Override
  public void await(CompletableFuture<?> future) {
    if (!future.isDone()) {
      LocalTask self = checkMayWait();
      onDone(future, new Wakeup(self));
      pause(self, isCall(future) ? Wait.REPLY : Wait.FUTURE, 0);
    }
  }

  @Override
  public boolean await(CompletableFuture<?> future, long micros) {
    if (!future.isDone()) {
      LocalTask self = checkMayWait();
      Wakeup wakeup = new Wakeup(self);
      onDone(future, wakeup);
      node.setTimer(micros, wakeup);
      pause(self, isCall(future) ? Wait.REPLY : Wait.TIMED_FUTURE, micros);
    }
    return future.isDone();
  }

  /**
   * Makes the task wait for a time; {@code at} is the student's line that asks for it, if one does.
   */
  void sleep(long micros, @Nullable Location at) {
    LocalTask self = checkMayWait();
    node.setTimer(micros, new Wakeup(self));
    node.pause(self, Wait.SLEEP, at, micros);
    node.checkRunning();
  }

  /** Makes the task wait until the disk has synced. */
  void sync(@Nullable Location at) {
    LocalTask self = checkMayWait();
    node.requestSync(new Wakeup(self), at);
    node.pause(self, Wait.DISK, at, 0);
    node.checkRunning();
  }

  private static boolean isCall(CompletableFuture<?> future) {
    return future instanceof TaskFuture<?> own && own.isRpc();
  }

  private static void onDone(CompletableFuture<?> future, Runnable action) {
    if (future instanceof TaskFuture<?> own) {
      own.onDone(action);
    } else {
      future.whenComplete((value, thrown) -> action.run());
    }
  }

  private void pause(LocalTask self, Wait kind, long micros) {
    node.pause(self, kind, node.callingLine(), micros);
    node.checkRunning();
  }

  private LocalTask checkMayWait() {
    node.checkRunning();
    if (node.guard.isInitializing() && node.code.isInitializing()) {
      throw fault(
          HostRules.WAIT_REFUSED,
          "a static initializer must not wait: no other task can use its class meanwhile; wait in a"
              + " task: env.spawn(…)");
    }
    LocalTask self = node.currentTask;
    if (self == null) {
      throw refuseWait(String.valueOf(node.inlineCode));
    }
    Optional<HeldLocks.HeldLock> lock = self.locks.first();
    if (lock.isPresent()) {
      Location at = node.code.here();
      String text = "a task waits%s while it holds %s";
      throw fault(
          HostRules.LOCK_HELD_WHILE_WAITING,
          text.formatted(at == null ? "" : " at " + at, lock.get().describe()));
    }
    return self;
  }

  private Error refuseWait(String what) {
    if (node.deterministicMethod != null) {
      return fault(
          HostRules.WAIT_REFUSED,
          what + " must not wait: each server executes the same commands on its own");
    }
    return switch (what) {
      case "start", "done" ->
          fault(
              HostRules.START_RETURNS,
              what + " must return immediately, but waits; wait in a task: env.spawn(…)");
      case "status" ->
          fault(
              HostRules.STATUS_LOCAL,
              "status, min and max must return immediately, but one of them waits");
      default ->
          fault(HostRules.WAIT_REFUSED, what + " must not wait; wait in a task: env.spawn(…)");
    };
  }

  /** Records a fault at the student's present line. */
  private Error fault(RuleEntry rule, String text) {
    return node.effects.fault(rule, text, node.code.here());
  }

  @Override
  public void outOfFuel() {
    node.checkRunning();
    String full = node.stage.memoryExcess();
    if (loop == null || loopTurn != node.stage.turn()) {
      loop = new EndlessLoopLocator();
      loopTurn = node.stage.turn();
    }
    int more = loop.addSample(node.code.stack(Guard.MAX_DEPTH));
    // The simulator's own queries end every turn, and would get the blame for a task's memory.
    boolean mustStop = full != null && !asking && node.stage.isMemoryOverrun();
    if (loop.needsSamples() && !mustStop) {
      node.guard.refuel(more + (full != null ? 0 : FUEL_FOR_A_LOOK));
      return;
    }
    Location at = loop.line();
    if (full != null) {
      throw node.effects.fault(Effect.Fault.ofMemory(full, at, List.of()));
    }
    String text = "a loop or recursion runs too long without waiting; " + remedy();
    throw node.effects.fault(HostRules.BUSY_LOOP, text, at);
  }

  /** The loop may poll, or only fail to end; and not all code may wait. */
  private String remedy() {
    String either = "correct its exit condition or, if it needs another event, ";
    if (node.currentTask != null) {
      return either + "wait with env.sleep or for a future";
    } else if (asking) {
      return "status, min and max return immediately, from local state";
    }
    return either
        + "move it to a task with env.spawn(…), because "
        + node.inlineCode
        + " must not wait";
  }

  @Override
  public boolean stopped(boolean returning) {
    TurnBreakpoint breakpoint = node.stage.breakpoint();
    if (breakpoint != null && breakpoint.isDue()) {
      // The reference below a student's server has no source to show.
      if (!node.code.isInnermost()) {
        return false;
      }
      breakpoint.hit();
      node.guard.probe(null);
      return true;
    }
    if (!node.probes.hasStopped()) {
      List<StackTraceElement> lines = node.code.stack(2);
      // A method that returns has done its work: what follows is its caller's.
      StackTraceElement next = lines.get(returning ? lines.size() - 1 : 0);
      node.probes.stop(new Effect.Stopped(StudentCode.describe(next)));
    }
    throw new Unwind();
  }

  @Override
  public void located() {
    node.effects.add(
        new Effect.Located(
            node.code.stack(Integer.MAX_VALUE).stream().map(StudentCode::describe).toList()));
  }

  @Override
  public boolean countsAsSame(Object first, Object second) {
    return node.comparisons.countsAsSame(first, second);
  }

  @Override
  public void comparesContents(@Nullable Object first, @Nullable Object second) {
    node.comparisons.comparesContents(first, second);
  }

  @Override
  public void passed(int step) {
    node.effects.add(new Effect.Passed(step, node.code.here()));
  }

  @Override
  public boolean isLocated() {
    Location here = node.code.stack(1).stream().map(StudentCode::describe).findFirst().orElse(null);
    return here != null
        && node.effects.soFar().stream()
            .anyMatch(effect -> effect instanceof Effect.Located it && here.equals(it.at()));
  }

  @Override
  public void tooDeep() {
    node.checkRunning();
    throw fault(
        HostRules.DEEP_RECURSION,
        "calls are nested too deeply: does a method call itself forever?");
  }

  @Override
  public void lock(Object monitor, @Nullable String at) {
    node.locks().acquire(monitor, node.lineOrSearchStack(AnnouncedLines.decode(at)));
  }

  @Override
  public void unlock(Object monitor) {
    node.locks().release(monitor);
  }

  @Override
  public int holds(Object monitor) {
    return node.locks().count(monitor);
  }

  @Override
  public Error deadlockOnUpgrade() {
    return fault(
        HostRules.LOCK_HELD_WHILE_WAITING,
        "a task would wait forever for a write lock, because it holds the read lock, which Java"
            + " never upgrades");
  }

  @Override
  public Executor tasks() {
    return tasks;
  }

  @Override
  public void later(long micros, Runnable action) {
    node.checkRunning();
    if (!node.muted) {
      node.setTimer(micros, micros < LONG_TIMER_MICROS ? action : recorded(micros, action));
    }
  }

  /** Lists a timer among the node's tasks until the returned action runs. */
  private Runnable recorded(long micros, Runnable action) {
    TaskHistory history = new TaskHistory(node.now);
    history.recordWait(node.code.here(), node.now, micros);
    TaskSnapshot timer =
        history.snapshot(TaskSnapshot.State.TIMER, Stream.ofNullable(history.line).toList());
    node.tasks.timers.add(timer);
    return () -> {
      node.tasks.timers.remove(timer);
      action.run();
    };
  }

  @Override
  public void escaped(Throwable thrown) {
    node.reportEscaped(thrown, "a callback");
  }

  @Override
  public PrintStream printsTo(boolean error) {
    return new PeerPrint(node);
  }

  @Override
  public Error refuse(String message) {
    return fault(HostRules.REFUSED, message);
  }
}
