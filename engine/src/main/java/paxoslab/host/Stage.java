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
 * switch), or a new task (an idle carrier runs it at once; otherwise one switch). So an RPC takes a
 * switch only if another task goes on first. The thread that calls {@link #run} watches the limits
 * on time and memory meanwhile.
 */
@SuppressWarnings("NonAtomicVolatileUpdate") // whoever has the baton writes; others only read
public final class Stage {
  private static final Object GO = new Object();
  private static final long LOOK_EVERY_NANOS = 50_000_000L;

  /** By how much {@link #turns} rises from one turn to the next. */
  private static final int TICKS_A_TURN = 2;

  private final CarrierPool pool;
  private final HeapWatch heap;
  private final TurnWatch turnWatch;
  private final long lookEveryNanos;
  private final int maxWaiting;
  private @Nullable Carrier main;
  private @Nullable Conductor conductor;
  private volatile @Nullable Host active;
  private @Nullable Throwable crash;

  /** The new task for the idle carrier that gets the baton; null if it runs the run itself. */
  private @Nullable Task starting;

  /** The turn that the thread of {@link #run} has taken from the conductor for a carrier. */
  private @Nullable Cue firstCue;

  private final CarrierPool.Job carrying = this::carry;
  private long switches;

  /** Rises when a turn begins and when it ends: between turns only the lab works. */
  private final AtomicLong turns = new AtomicLong();

  /** Hosts that must be unwound after the present one. */
  private final Queue<Host> stopping = new ArrayDeque<>();

  private volatile @Nullable Carrier holder;

  /** The tasks that wait, each on a carrier. */
  private volatile int waiting;

  private volatile boolean lost;

  public Stage(CarrierPool pool) {
    this(
        pool, new Watchdog(), LOOK_EVERY_NANOS, NodeLimits.MAX_WAITING_TASKS, NodeLimits.MAX_BYTES);
  }

  Stage(CarrierPool pool, Watchdog watchdog, long lookEveryNanos, int maxWaiting, long mostBytes) {
    this.pool = pool;
    pool.setMemoryAside();
    this.heap = new HeapWatch(mostBytes, pool.jobs() == 1);
    this.turnWatch = new TurnWatch(pool, heap, watchdog, turns::get);
    this.lookEveryNanos = lookEveryNanos;
    this.maxWaiting = maxWaiting;
  }

  /**
   * Runs until the conductor pauses the run.
   *
   * @throws StuckTaskException if a task neither goes on nor waits; the stage is unusable then
   * @throws OutOfMemoryError if the peers have filled the memory, and the lab is the first to see
   *     it
   */
  public void run(Conductor by) {
    if (lost) {
      throw new IllegalStateException("the run can't continue, because one of its tasks is stuck");
    }
    conductor = by;
    firstCue = relayRemoteTurns(by);
    boolean runsHere = firstCue != null;
    if (runsHere) {
      // A carrier, not this thread, so that the watchdog can abandon a task that never comes back.
      lendBaton(null);
    }
    throwCrash();
    // A test may consist of steps that are all too short for the periodic check.
    if (runsHere && heap.sampleBetweenTurns()) {
      pool.makeRoom();
    }
  }

  /**
   * Passes turns to hosts without tasks here, such as those in another process. A virtual thread
   * that waits for a pipe would make Java wake another thread each time.
   *
   * @return the first turn of a host in this JVM; null once the run pauses
   */
  private @Nullable Cue relayRemoteTurns(Conductor by) {
    try {
      Cue cue = by.next();
      while (cue != null && cue.host().inThisJvm() == null) {
        cue.host().begin(cue.nowMicros(), cue.stimulus());
        by.ended(cue.host(), cue.host().end());
        cue = by.next();
      }
      return cue;
    } catch (Throwable t) {
      recordCrash(t);
      return null;
    }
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
    // On this thread: a peer whose run is over gets no questions, and only its tasks run its code.
    Task first = nextTask();
    if (first != null) {
      lendBaton(first);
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

  /** Reports memory that the simulator keeps for itself in this run, which isn't the nodes'. */
  public void countOwnBytes(long bytes) {
    heap.countOwnBytes(bytes);
  }

  /** Frees the lab's reserve of memory if a peer's exception shows that none is left. */
  public void makeRoomAfter(Throwable thrown) {
    JdkLoopBreaker.disarm();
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

  /** Lets a carrier run this task, or else the next turn, and returns once the baton is back. */
  private void lendBaton(@Nullable Task first) {
    Carrier waiter = new Carrier(Thread.currentThread());
    main = waiter;
    VirtualThreads.runContinues();
    try {
      wake(first);
      while (waiter.receive(lookEveryNanos) == null) {
        checkLimits();
      }
    } finally {
      // A stuck thread that nothing could end keeps its share of the scheduler.
      if (!lost || !isHolderRunning()) {
        VirtualThreads.runPauses();
      }
    }
  }

  private boolean isHolderRunning() {
    return known(holder).thread().getState() == Thread.State.RUNNABLE;
  }

  private void checkLimits() {
    // Read first: if a turn begins meanwhile, it has its own number.
    Host host = active;
    // Without an active host the lab itself is at work, which may take long but ends.
    StuckTaskException stuck = host == null ? null : turnWatch.look(host, known(holder).thread());
    if (stuck != null) {
      lost = true;
      // Every thread that waits on this stage waits for a baton that won't come.
      pool.abandon(waiting + 1);
      work().add(WorkMeter.LOST_RUN);
      JdkLoopBreaker.end(known(holder).thread(), InternalError.class, () -> !isHolderRunning());
      throw stuck;
    }
  }

  /** Looks for the next step; null if the baton goes back to the main thread. */
  private @Nullable Task nextTask() {
    try {
      while (true) {
        if (active != null) {
          JdkLoopBreaker.disarm();
          Task task = active.nextTask();
          if (task != null) {
            return task;
          }
          Host ended = active;
          // Still active: the peer's status may be the call that never returns.
          List<Effect> effects = ended.end();
          checkNotLost();
          active = null;
          turns.lazySet(turns.get() + 1);
          known(conductor).ended(ended, effects);
          if (active != null) {
            continue;
          }
        }
        Cue cue = firstCue != null ? firstCue : known(conductor).next();
        firstCue = null;
        if (cue == null) {
          return null;
        }
        turns.lazySet(turns.get() + 1);
        active = cue.host();
        active.begin(cue.nowMicros(), cue.stimulus());
        checkNotLost();
      }
    } catch (Throwable t) {
      checkNotLost();
      recordCrash(t);
      return null;
    }
  }

  /** A defect of the lab must not surface inside a student's await: the main thread throws it. */
  private void recordCrash(Throwable thrown) {
    makeRoomAfter(thrown);
    crash = thrown;
    active = null;
  }

  /** A field that {@link #run} sets first of all. */
  private static <T> T known(@Nullable T set) {
    return Objects.requireNonNull(set, "the stage runs");
  }

  /** True if too many tasks wait. */
  public boolean isFull() {
    long soFar =
        NodeLimits.INITIAL_MAX_WAITING + NodeLimits.WAITING_PER_TURN * turns.get() / TICKS_A_TURN;
    return waiting > Math.min(maxWaiting, soFar);
  }

  private void handOver(@Nullable Task next) {
    switches++;
    if (next == null) {
      known(main).hand(GO);
    } else {
      wake(next);
    }
  }

  /** Hands the baton to the task's carrier; an idle one gets a new task, or the run itself. */
  private void wake(@Nullable Task task) {
    if (task != null && task.carrier != null) {
      holder = task.carrier;
      task.carrier.hand(GO);
      return;
    }
    CarrierPool.Worker worker = pool.take();
    if (task != null) {
      task.carrier = worker;
    }
    holder = worker;
    starting = task;
    worker.hand(carrying);
  }

  /** The current task waits: returns when it is its turn again. */
  public void pause(Task self) {
    checkNotLost();
    CarrierPool.Worker own = known(self.carrier);
    own.waitingIn = active;
    waiting++;
    Task next = nextTask();
    checkNotLost();
    if (next != self) {
      handOver(next);
      own.receive();
      checkNotLost();
    }
    waiting--;
    own.waitingIn = null;
  }

  /** Runs a task (or, without one, the run itself) on this carrier, and then each next step. */
  private void carry(CarrierPool.Worker worker) {
    Task task = starting;
    starting = null;
    while (true) {
      Task next = task == null || runToEnd(task) ? nextTask() : null;
      checkNotLost();
      if (next == null || next.carrier != null) {
        // Idle before the baton goes on, so that the next holder can use this carrier.
        pool.release(worker);
        handOver(next);
        return;
      }
      next.carrier = worker;
      task = next;
    }
  }

  /** False if the host couldn't handle the task's failure, as when no memory is left for that. */
  private boolean runToEnd(Task task) {
    try {
      task.run();
      checkNotLost();
      return true;
    } catch (Throwable t) {
      checkNotLost();
      recordCrash(t);
      return false;
    }
  }

  /**
   * The current task can't be unwound: its carrier rests for good and the run goes on without it.
   */
  public void abandonCurrent() {
    checkNotLost();
    pool.abandon(1);
    handOver(nextTask());
    parkForGood();
  }

  /** A stuck task that comes back after its run was abandoned must not run on. */
  private void checkNotLost() {
    if (lost) {
      parkForGood();
    }
  }

  private static void parkForGood() {
    while (true) {
      LockSupport.park();
      // An interrupt would make every later park return at once.
      Thread.interrupted();
    }
  }
}
