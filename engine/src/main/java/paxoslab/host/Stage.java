package paxoslab.host;

import java.io.PrintStream;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Passes the baton, so that exactly one thread of a run runs at a time.
 *
 * <p>There is no scheduler thread. A thread that has nothing more to do looks on its own stack for
 * the next step, which may be its own task (no switch), a task that waits on another carrier (one
 * switch), a new task that can't wait (it runs right there), or another new task (an idle carrier
 * runs it at once; otherwise one switch). So an RPC takes a switch only if another task goes on
 * first.
 */
@SuppressWarnings("NonAtomicVolatileUpdate") // whoever has the baton writes; others only read
public final class Stage {
  private static final Object GO = new Object();
  private static final long LOOK_EVERY_NANOS = 50_000_000L;

  /** The looks, about three seconds, for which a run on virtual threads may make no progress. */
  private static final int MAX_VIRTUAL_LOOKS = 30;

  /**
   * The limit on waiting tasks for all parallel runs together; a run above it is repeated alone.
   */
  private static final int MOST_PARALLEL_CARRIERS = 4_000;

  /** By how much {@link #turns} rises from one turn to the next. */
  private static final int TICKS_A_TURN = 2;

  private final CarrierPool pool;
  private final Watchdog watchdog;
  private final HeapWatch heap;
  private final long lookEveryNanos;
  private final int mostCarriers;
  private @Nullable Carrier main;
  private @Nullable Conductor conductor;
  private volatile @Nullable Host active;
  private @Nullable Throwable crash;

  /** The task on whose stack another one runs at present. */
  private @Nullable Task below;

  /** The new task for the idle carrier that gets the baton; null if it runs the run itself. */
  private @Nullable Task starting;

  private final CarrierPool.Job carrying = this::carry;
  private long switches;

  /** Rises when a turn begins and when it ends: between turns only the lab works. */
  private final AtomicLong turns = new AtomicLong();

  /** Hosts that must be unwound after the present one. */
  private final Queue<Host> stopping = new ArrayDeque<>();

  private volatile @Nullable Carrier holder;

  /** Carriers in use by this stage. */
  private volatile int held;

  private volatile boolean lost;
  private long turnsAtLastLook = -1;
  private int looksWithoutProgress;

  public Stage(CarrierPool pool) {
    this(
        pool,
        new Watchdog(),
        LOOK_EVERY_NANOS,
        pool.jobs() == 1 ? NodeLimits.MAX_WAITING_TASKS : MOST_PARALLEL_CARRIERS / pool.jobs(),
        HeapWatch.MAX_BYTES);
  }

  Stage(
      CarrierPool pool, Watchdog watchdog, long lookEveryNanos, int mostCarriers, long mostBytes) {
    this.pool = pool;
    pool.endUnused();
    pool.setMemoryAside();
    this.heap = new HeapWatch(mostBytes, pool.jobs() == 1);
    this.watchdog = watchdog;
    this.lookEveryNanos = lookEveryNanos;
    this.mostCarriers = mostCarriers;
  }

  /**
   * Runs until the conductor pauses the run.
   *
   * @throws StuckTaskException if a task neither goes on nor waits; the stage is unusable then
   * @throws OutOfMemoryError if the peers have filled the memory, and the lab is the first to see
   *     it
   * @throws ThreadRefusedException if a task can't get a thread; {@link #stop} still unwinds the
   *     others
   */
  public void run(Conductor by) {
    if (lost) {
      throw new IllegalStateException("the run can't continue, because one of its tasks is stuck");
    }
    conductor = by;
    main = new Carrier(Thread.currentThread());
    // A carrier, not this thread, so that the watchdog can abandon a task that never comes back.
    CarrierPool.Worker first = take();
    holder = first;
    first.hand(carrying);
    awaitBaton(main);
    throwCrash();
    // A test may consist of steps that are all too short for the periodic check.
    checkHeap(null);
  }

  private void throwCrash() {
    Throwable thrown = crash;
    crash = null;
    if (thrown instanceof OutOfMemoryError full) {
      throw full;
    } else if (thrown != null) {
      throw thrown instanceof RuntimeException defect
          ? defect
          : new IllegalStateException("the run broke", thrown);
    }
  }

  /** Unwinds the waiting tasks of these hosts, one host after another. */
  public void stop(List<? extends Host> hosts) {
    if (lost) {
      return;
    }
    for (Host host : hosts) {
      if (host.beginStop()) {
        stopping.add(host);
      }
    }
    active = stopping.poll();
    if (active == null) {
      return;
    }
    conductor =
        new Conductor() {
          @Override
          public @Nullable Cue next() {
            return null;
          }

          @Override
          public void ended(Host ended, List<Effect> effects) {
            // Nobody needs the effects of a peer that is being unwound.
            active = stopping.poll();
          }
        };
    main = new Carrier(Thread.currentThread());
    // On this thread: a peer whose run is over gets no questions, and only its tasks run its code.
    Task first = nextTask();
    if (first != null) {
      handOver(first);
      awaitBaton(main);
    }
    throwCrash();
  }

  /** The number of times that the baton went from one thread to another. */
  public long switches() {
    return switches;
  }

  /** As {@link CarrierPool#work}. */
  public WorkMeter work() {
    return pool.work();
  }

  /** Collects garbage for an audit. */
  public void collectGarbage() {
    System.gc();
  }

  /** The sentence on peers that keep too much memory; null while they don't. */
  public @Nullable String memoryExcess() {
    return heap.excess();
  }

  /** True if such peers must not take another step. */
  public boolean isMemoryOverrun() {
    return heap.isOverrun(turns.get());
  }

  /** Frees the lab's reserve of memory if a peer's exception shows that none is left. */
  public void makeRoomAfter(Throwable thrown) {
    pool.makeRoomAfter(thrown);
  }

  /** Shows a line of a node's output, unless the pool is quiet. */
  public void print(PrintStream stream, long micros, String node, String text) {
    pool.console().show(stream, micros, node, text);
  }

  /** As {@link CarrierPool#breakpoint}. */
  public @Nullable TurnBreakpoint breakpoint() {
    return pool.breakpoint();
  }

  /** Identifies the present turn. */
  public long turn() {
    return turns.get();
  }

  /** True once a task was stuck: its thread may still run, in the classes of its peer. */
  public boolean isLost() {
    return lost;
  }

  private void awaitBaton(Carrier waiter) {
    while (waiter.receive(lookEveryNanos) == null) {
      Thread suspect = known(holder).thread();
      // Without an active host the lab itself is at work, which may take long but ends. Read first:
      // if a turn begins meanwhile, it has its own number.
      Host host = active;
      checkHeap(host == null ? null : host.inThisJvm());
      if (pool.isVirtual()) {
        checkProgressOfVirtual(suspect, host != null);
        continue;
      }
      Watchdog.Alarm alarm = look(suspect);
      if (alarm != null && host != null) {
        lost = true;
        // Every thread that waits on this stage waits for a baton that won't come.
        pool.abandon(held);
        StuckThreads.add(suspect);
        work().add(WorkMeter.LOST_RUN);
        throw StuckTaskException.at(host, alarm.holdsLock(), frames(host, alarm));
      }
    }
  }

  /**
   * Java tells neither the CPU time of a virtual thread nor the owner of a lock that it waits for.
   * So any long turn ends the run, which platform threads then repeat. Between turns, the run may
   * be waiting for a scheduler that another run's stuck task occupies.
   */
  private void checkProgressOfVirtual(Thread suspect, boolean isInTurn) {
    looksWithoutProgress = turns.get() == turnsAtLastLook ? looksWithoutProgress + 1 : 0;
    turnsAtLastLook = turns.get();
    if (looksWithoutProgress >= MAX_VIRTUAL_LOOKS
        && (isInTurn || VirtualThreads.factory() == null)) {
      lost = true;
      VirtualThreads.disable();
      StuckThreads.add(suspect);
      Processors.pin(/* job= */ 0); // Platform threads take over.
      throw new IllegalStateException("a run on virtual threads makes no progress");
    }
  }

  private void checkHeap(Host.@Nullable InThisJvm running) {
    if (heap.sample(turns.get())) {
      pool.makeRoom();
      if (running != null) {
        running.unwindAtOnce();
      }
    }
  }

  private Watchdog.@Nullable Alarm look(Thread suspect) {
    try {
      return watchdog.look(suspect, turns.get());
    } catch (OutOfMemoryError e) {
      // The task that has filled the memory will get this error as well, at the line to blame.
      return null;
    }
  }

  private static List<String> frames(Host host, Watchdog.Alarm alarm) {
    Host.InThisJvm own = host.inThisJvm();
    return own == null ? List.of() : own.frames(alarm.stack(), alarm.holdsLock());
  }

  /** Looks for the next step; null if the baton goes back to the main thread. */
  private @Nullable Task nextTask() {
    try {
      while (true) {
        if (active != null) {
          Task task = active.nextTask();
          if (task != null) {
            return task;
          }
          Host ended = active;
          // Still active: the peer's status may be the call that never returns.
          List<Effect> effects = ended.end();
          active = null;
          turns.lazySet(turns.get() + 1);
          known(conductor).ended(ended, effects);
          if (active != null) {
            continue;
          }
        }
        Cue cue = known(conductor).next();
        if (cue == null) {
          return null;
        }
        turns.lazySet(turns.get() + 1);
        active = cue.host();
        active.begin(cue.nowMicros(), cue.stimulus());
        checkNotLost();
      }
    } catch (Throwable t) {
      pool.makeRoomAfter(t);
      // A defect of the lab must not surface inside a student's await: the main thread throws it.
      crash = t;
      active = null;
      return null;
    }
  }

  /** A field that {@link #run} sets first of all. */
  private static <T> T known(@Nullable T set) {
    return Objects.requireNonNull(set, "the stage runs");
  }

  private CarrierPool.Worker take() {
    CarrierPool.Worker worker = pool.take();
    held++;
    return worker;
  }

  /** True if no more tasks may wait: a run would take all of the machine's threads. */
  public boolean isFull() {
    long soFar =
        NodeLimits.INITIAL_MAX_WAITING + NodeLimits.WAITING_PER_TURN * turns.get() / TICKS_A_TURN;
    return held >= Math.min(mostCarriers, soFar);
  }

  private void handOver(@Nullable Task next) {
    switches++;
    if (next == null) {
      known(main).hand(GO);
      return;
    }
    CarrierPool.Worker waiting = next.carrier;
    CarrierPool.Worker worker;
    try {
      worker = waiting != null ? waiting : take();
    } catch (ThreadRefusedException e) {
      // The student's code must not see this in its await, so the main thread throws it.
      crash = e;
      active = null;
      known(main).hand(GO);
      return;
    }
    next.carrier = worker;
    holder = worker;
    starting = waiting != null ? null : next;
    worker.hand(waiting != null ? GO : carrying);
  }

  /** The current task waits: returns when it is its turn again. */
  public void pause(Task self) {
    CarrierPool.Worker own = self.carrier;
    if (own == null) {
      throw giveUp(
          new IllegalStateException("a handler waits of which it was thought that it can't"));
    }
    Task next = nextTask();
    checkNotLost();
    while (next != null && next.fitsOn(self)) {
      below = self;
      next.run();
      below = null;
      checkNotLost();
      next = nextTask();
      checkNotLost();
    }
    if (next == self) {
      return;
    }
    handOver(next);
    own.receive();
    checkNotLost();
  }

  /** Runs a task (or, without one, the run itself) on this carrier, and then each next step. */
  private void carry(CarrierPool.Worker worker) {
    Task task = starting;
    starting = null;
    while (true) {
      if (task != null) {
        task.run();
        checkNotLost();
      }
      Task next = nextTask();
      checkNotLost();
      if (next == null || next.carrier != null) {
        // Idle before the baton goes on, so that the next holder can use this carrier.
        held--;
        pool.release(worker);
        handOver(next);
        return;
      }
      next.carrier = worker;
      task = next;
    }
  }

  /**
   * The current task can't be unwound: its carrier rests for good and the run goes on without it,
   * and without the task on whose stack it runs.
   */
  public void abandonCurrent() {
    if (below != null) {
      below.buried = true;
      below = null;
    }
    pool.abandon(1);
    held--;
    handOver(nextTask());
    parkForGood();
  }

  private RuntimeException giveUp(RuntimeException defect) {
    crash = defect;
    lost = true;
    pool.abandon(held);
    known(main).hand(GO);
    throw parkForGood();
  }

  /** A stuck task that comes back after its run was abandoned must not run on. */
  private void checkNotLost() {
    if (lost) {
      parkForGood();
    }
  }

  private static RuntimeException parkForGood() {
    while (true) {
      LockSupport.park();
    }
  }
}
