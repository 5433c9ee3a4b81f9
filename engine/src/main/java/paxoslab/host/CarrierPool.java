package paxoslab.host;

import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadFactory;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The threads that run students' tasks, kept for reuse: starting one costs up to 2 ms. They are
 * platform threads, except during {@link #tryVirtual}.
 *
 * <p>Daemons, so that a task that can't be unwound doesn't keep the JVM alive. Safe for several
 * runs at once.
 */
public final class CarrierPool implements AutoCloseable {
  static final Object CLOSE = new Object();

  /** Room for the depth that the guard allows, with frames of the JDK between. */
  static final int STACK_MEGABYTES = 4;

  /** Enough memory to end a run and report its result. */
  private static final int RESERVE_BYTES = 8 << 20;

  /** So many carriers stay although the last run didn't need them. */
  private static final int SPARE = 100;

  /** Threads that have just ended, such as another job's, count against the limit for a moment. */
  private static final int START_PAUSES = 10;

  private static final long START_PAUSE_MILLIS = 20;

  /** One for all pools, because they share the heap. */
  private static volatile byte @Nullable [] reserve;

  private final int jobs;
  private final Predicate<Thread> starter;
  private final Console console = new Console();
  private final WorkMeter work = new WorkMeter();
  private final TestLoopHook testLoops = new TestLoopHook();
  private volatile @Nullable TurnBreakpoint breakpoint;
  private volatile boolean filled;
  private volatile boolean filledOnVirtual;
  private boolean wasFilled;
  private final ArrayDeque<Worker> idle = new ArrayDeque<>();

  /** Not null during {@link #tryVirtual}. */
  private volatile @Nullable ThreadFactory virtualThreads;

  /** Virtual carriers use no resources of the system, so they aren't counted or waited for. */
  private final ArrayDeque<Worker> idleVirtual = new ArrayDeque<>();

  /** The idle carriers that nobody has taken since the last run began. */
  private int unused;

  private int live;

  /** Of the live carriers, those that are told to end: their threads do so when they next run. */
  private final Set<Worker> leaving = new HashSet<>();

  private int abandoned;
  private int named;
  private boolean closed;

  public CarrierPool() {
    this(1, CarrierPool::start);
  }

  /** The starter starts a thread, or returns false if the system refuses it. */
  CarrierPool(int jobs, Predicate<Thread> starter) {
    this.jobs = jobs;
    this.starter = starter;
  }

  /**
   * The pool of one of several parallel jobs. Their runs share the limits on threads and memory, so
   * one that fails must be repeated alone.
   */
  public static CarrierPool oneOf(int jobs) {
    return new CarrierPool(jobs, CarrierPool::start);
  }

  int jobs() {
    return jobs;
  }

  /** Work for an idle carrier. */
  interface Job {
    void runOn(Worker worker);
  }

  /** One pooled thread: runs a task, then whatever the stage says is next, then goes idle. */
  static final class Worker extends Carrier implements Runnable {
    private final CarrierPool pool;
    private final boolean isVirtual;

    Worker(CarrierPool pool, boolean isVirtual) {
      super(null);
      this.pool = pool;
      this.isVirtual = isVirtual;
    }

    @Override
    public void run() {
      bind(Thread.currentThread());
      pool.testLoops.attach();
      try {
        boolean open = true;
        while (open) {
          open = carryNext();
        }
      } finally {
        if (!isVirtual) {
          pool.ended(this);
        }
      }
    }

    /**
     * Waits for work and does it; false if there is none left. A method of its own: a variable of
     * an idle thread would keep the peers of the last run, and all that they remember.
     */
    private boolean carryNext() {
      Object what = receive();
      if (what instanceof Job job) {
        job.runOn(this);
      }
      return what != CLOSE;
    }
  }

  /**
   * Executes a run on virtual threads where they are available. Their stacks count as heap, and the
   * {@link Watchdog} can't measure them, so the caller must repeat a run that has no result here.
   * Unless {@link #hasFullVirtualStacks}, it must also repeat one that fails.
   *
   * @return empty if they aren't available, if a task was stuck, or if memory ran short
   */
  public <T> Optional<T> tryVirtual(Supplier<T> run) {
    if (isVirtual()) {
      return Optional.of(run.get());
    }
    // A debugger's breakpoints should be hit once, and printed lines shown once.
    virtualThreads = breakpoint == null && isQuiet() ? VirtualThreads.factory() : null;
    if (virtualThreads == null) {
      return Optional.empty();
    }
    filledOnVirtual = false;
    VirtualThreads.countRun(1);
    try {
      T result = run.get();
      return Optional.of(result)
          .filter(any -> VirtualThreads.factory() != null && !filledOnVirtual);
    } catch (OutOfMemoryError | StackOverflowError e) {
      return Optional.empty(); // If the error is the run's own, it recurs on platform threads.
    } catch (RuntimeException e) {
      if (VirtualThreads.factory() != null) {
        throw e;
      }
      return Optional.empty();
    } finally {
      virtualThreads = null;
      VirtualThreads.countRun(-1);
      endIdleVirtual(SPARE);
    }
  }

  /** True if code can nest as deeply on a virtual thread as on a platform thread. */
  public static boolean hasFullVirtualStacks() {
    return VirtualThreads.HAVE_FULL_STACKS;
  }

  boolean isVirtual() {
    return virtualThreads != null;
  }

  private synchronized void endIdleVirtual(int spare) {
    while (idleVirtual.size() > spare) {
      idleVirtual.removeFirst().hand(CLOSE);
    }
  }

  public TestLoopHook testLoops() {
    return testLoops;
  }

  /** The work of all runs on this pool. */
  public WorkMeter work() {
    return work;
  }

  Console console() {
    return console;
  }

  /** Makes the next run stop a debugger there. Its classes must be {@link ClassCopy#STOPPING}. */
  public void breakAt(TurnBreakpoint turn) {
    breakpoint = turn;
  }

  /** Where runs stop a debugger, or null. */
  public @Nullable TurnBreakpoint breakpoint() {
    return breakpoint;
  }

  /** True, as at first, if the nodes' output only goes to the trace. */
  public boolean isQuiet() {
    return console.isQuiet();
  }

  /** Hides the nodes' output, or shows it as it happens. */
  public void quiet(boolean now) {
    console.setQuiet(now);
  }

  /** Called when a run begins: keeps some memory free for its end. */
  void setMemoryAside() {
    // The garbage of earlier runs must not hide the memory that this one keeps.
    if (filled || HeapWatch.used() > HeapWatch.MAX_BYTES) {
      System.gc();
    }
    if (filled) {
      wasFilled = true;
      filled = false;
    }
    if (reserve == null) {
      reserve = new byte[RESERVE_BYTES];
    }
  }

  /** True once a run has filled the memory, or has left a stuck task behind. */
  public boolean wasOverloaded() {
    return filled || wasFilled || abandoned() > 0;
  }

  /** If peers have filled the memory, frees the reserve for the lab. */
  void makeRoomAfter(Throwable thrown) {
    if (thrown instanceof OutOfMemoryError) {
      makeRoom();
    }
  }

  void makeRoom() {
    filled = true;
    filledOnVirtual = isVirtual();
    reserve = null;
  }

  /**
   * Called when a run begins: ends the carriers that the last one didn't need. To wake a thread,
   * Linux searches among those that wait, so thousands of idle ones make each switch slow.
   */
  synchronized void endUnused() {
    for (; unused > SPARE; unused--) {
      Worker worker = idle.removeFirst();
      leaving.add(worker);
      worker.hand(CLOSE);
    }
    unused = idle.size();
  }

  /**
   * An idle carrier, or a new one.
   *
   * @throws ThreadRefusedException if the system allows no more threads
   */
  synchronized Worker take() {
    if (closed) {
      throw new IllegalStateException("the carrier pool is closed");
    }
    ThreadFactory virtual = virtualThreads;
    if (virtual != null) {
      return idleVirtual.isEmpty() ? startedVirtual(virtual) : idleVirtual.removeLast();
    }
    Worker worker = idle.pollLast();
    unused = Math.min(unused, idle.size());
    return worker != null ? worker : started();
  }

  private Worker startedVirtual(ThreadFactory factory) {
    Worker worker = new Worker(this, /* isVirtual= */ true);
    Thread thread = factory.newThread(worker);
    worker.bind(thread);
    thread.start();
    return worker;
  }

  private Worker started() {
    // Counts pauses and not attempts, because each carrier that ends interrupts a pause.
    for (int pauses = 0; pauses < START_PAUSES; pauses += leaving.isEmpty() ? 1 : 0) {
      Worker worker = new Worker(this, /* isVirtual= */ false);
      Thread thread =
          new Thread(null, worker, "paxoslab-carrier-" + named++, STACK_MEGABYTES << 20);
      thread.setDaemon(true);
      worker.bind(thread);
      if (starter.test(thread)) {
        // Counted once it runs: close() must not wait for a thread that never began.
        live++;
        return worker;
      }
      try {
        wait(START_PAUSE_MILLIS); // Releases the lock, which ending carriers need.
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        break;
      }
    }
    throw new ThreadRefusedException();
  }

  private static boolean start(Thread thread) {
    try {
      thread.start();
      return true;
    } catch (OutOfMemoryError e) {
      if (!ThreadRefusedException.isRefusal(e)) {
        throw e;
      }
      return false;
    }
  }

  synchronized void release(Worker worker) {
    if (closed) {
      worker.hand(CLOSE);
    } else {
      (worker.isVirtual ? idleVirtual : idle).addLast(worker);
    }
  }

  /** Counts carriers in tasks that can't be unwound: nobody uses them again, nor waits for them. */
  synchronized void abandon(int carriers) {
    abandoned += isVirtual() ? 0 : carriers;
  }

  private synchronized void ended(Worker worker) {
    leaving.remove(worker);
    live--;
    notifyAll();
  }

  /** The number of carriers, idle, busy and abandoned. */
  public synchronized int live() {
    return live - leaving.size();
  }

  public synchronized int idle() {
    return idle.size();
  }

  /** The number of carriers that run a task that can't be unwound. */
  public synchronized int abandoned() {
    return abandoned;
  }

  /** Ends every idle carrier and waits for them. */
  @Override
  public synchronized void close() {
    closed = true;
    endIdleVirtual(/* spare= */ 0);
    idle.forEach(w -> w.hand(CLOSE));
    idle.clear();
    unused = 0;
    while (live > abandoned) {
      try {
        wait();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return;
      }
    }
    if (filled && jobs > 1) {
      System.gc(); // The next run is another pool's; see setMemoryAside.
    }
  }
}
