package paxoslab.host;

import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The virtual threads that run students' tasks, kept for reuse. Safe for several runs at once. */
public final class CarrierPool implements AutoCloseable {
  static final Object CLOSE = new Object();

  /** Enough memory to end a run and report its result. */
  private static final int RESERVE_BYTES = 8 << 20;

  private static final int MAX_IDLE = 100;

  /** One for all pools, because they share the heap. */
  private static volatile byte @Nullable [] reserve;

  private final int jobs;
  private final Console console = new Console();
  private final WorkMeter work = new WorkMeter();
  private final TestLoopHook testLoops = new TestLoopHook();
  private volatile @Nullable TurnBreakpoint breakpoint;
  private volatile boolean filled;
  private boolean wasFilled;

  /** The idle, busy and abandoned carriers. */
  private final Set<Worker> live = new LinkedHashSet<>();

  private final ArrayDeque<Worker> idle = new ArrayDeque<>();
  private int abandoned;
  private boolean closed;

  public CarrierPool() {
    this(1);
  }

  private CarrierPool(int jobs) {
    this.jobs = jobs;
  }

  /**
   * The pool of one of several parallel jobs. Their runs share the limit on memory, so one that
   * fails must be repeated alone.
   */
  public static CarrierPool oneOf(int jobs) {
    return new CarrierPool(jobs);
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

    /** The host whose task waits on this thread, if one does. */
    volatile @Nullable Host waitingIn;

    Worker(CarrierPool pool) {
      super(null);
      this.pool = pool;
    }

    @Override
    public void run() {
      pool.testLoops.attach();
      boolean open = true;
      while (open) {
        open = carryNext();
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
    if (filled || HeapWatch.used() > NodeLimits.MAX_BYTES) {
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
    reserve = null;
  }

  /**
   * Starts the platform threads of Java's scheduler. If the system rejects one, this throws an
   * error; in the middle of a run, Java would retry forever.
   */
  public static void startScheduler() throws InterruptedException {
    Thread first = VirtualThreads.create(() -> {});
    first.start();
    first.join();
  }

  /** An idle carrier, or a new one. */
  synchronized Worker take() {
    if (closed) {
      throw new IllegalStateException("the carrier pool is closed");
    }
    return idle.isEmpty() ? started() : idle.removeLast();
  }

  private Worker started() {
    Worker worker = new Worker(this);
    Thread thread = VirtualThreads.create(worker);
    worker.bind(thread);
    thread.start();
    live.add(worker);
    return worker;
  }

  synchronized void release(Worker worker) {
    if (closed || idle.size() >= MAX_IDLE) {
      end(worker);
    } else {
      idle.addLast(worker);
    }
  }

  private void end(Worker worker) {
    live.remove(worker);
    worker.hand(CLOSE);
  }

  /** The threads on which tasks of this host wait, oldest first. */
  synchronized List<Thread> threadsWaitingIn(Host host) {
    return live.stream().filter(worker -> worker.waitingIn == host).map(Worker::thread).toList();
  }

  /** Counts carriers in tasks that can't be unwound: nobody uses them again. */
  synchronized void abandon(int carriers) {
    abandoned += carriers;
  }

  /** The number of carriers, idle, busy and abandoned. */
  public synchronized int live() {
    return live.size();
  }

  public synchronized int idle() {
    return idle.size();
  }

  /** The number of carriers that run a task that can't be unwound. */
  public synchronized int abandoned() {
    return abandoned;
  }

  /** Ends every idle carrier. */
  @Override
  public synchronized void close() {
    closed = true;
    idle.forEach(this::end);
    idle.clear();
    if (filled && jobs > 1) {
      System.gc(); // The next run is another pool's; see setMemoryAside.
    }
  }
}
