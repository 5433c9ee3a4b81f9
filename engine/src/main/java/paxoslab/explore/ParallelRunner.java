package paxoslab.explore;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import paxoslab.host.CarrierPool;

/**
 * Runs schedules ahead on several threads, and returns them in the order of their seeds, so that a
 * search's result doesn't depend on the number of threads.
 */
final class ParallelRunner implements AutoCloseable {
  /** Enough runs to keep a thread busy while earlier ones are checked. */
  private static final int AHEAD_OF_EACH = 4;

  /**
   * The number of runs returned together: waking the thread that checks them costs as much as a
   * message.
   */
  private static final int BATCH_SIZE = 8;

  private final ExecutorService threads;
  private final Queue<CarrierPool> pools = new ConcurrentLinkedQueue<>();
  private final ThreadLocal<Schedules> schedules;
  private final Queue<Future<List<RunResult>>> pendingBatches = new ArrayDeque<>();
  private final int most;
  private final int step;
  private Iterator<RunResult> latest = Collections.emptyIterator();
  private long nextSeed;

  /**
   * Starts with the first seed.
   *
   * @param step the distance from one seed to the next
   */
  ParallelRunner(int count, Schedules schedules, long firstSeed, int step) {
    this.threads = Executors.newFixedThreadPool(count, ParallelRunner::daemon);
    this.schedules = ThreadLocal.withInitial(() -> schedules.on(pool()));
    this.most = count * AHEAD_OF_EACH;
    this.step = step;
    this.nextSeed = firstSeed;
  }

  private static Thread daemon(Runnable work) {
    Thread thread = new Thread(work, "paxoslab-player");
    thread.setDaemon(true);
    return thread;
  }

  /**
   * A separate carrier pool for each thread keeps a run's threads on one processor, where one wakes
   * another in a tenth of the time.
   */
  private CarrierPool pool() {
    CarrierPool pool = new CarrierPool();
    pools.add(pool);
    return pool;
  }

  /** The run of the next seed. */
  RunResult next() {
    if (!latest.hasNext()) {
      latest = more().iterator();
    }
    return latest.next();
  }

  private List<RunResult> more() {
    while (pendingBatches.size() < most) {
      long first = nextSeed;
      pendingBatches.add(threads.submit(() -> play(first)));
      nextSeed += (long) BATCH_SIZE * step;
    }
    try {
      return pendingBatches.remove().get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException thrown
          ? thrown
          : new IllegalStateException("a schedule could not be run", e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("the search was interrupted", e);
    }
  }

  private List<RunResult> play(long firstSeed) {
    List<RunResult> runs = new ArrayList<>(BATCH_SIZE);
    for (int i = 0; i < BATCH_SIZE; i++) {
      runs.add(schedules.get().play(firstSeed + (long) i * step));
    }
    return runs;
  }

  /** The number of carriers of all threads. */
  int carriers() {
    return pools.stream().mapToInt(CarrierPool::live).sum();
  }

  /** Ends all threads after their current runs, and discards the runs that were computed ahead. */
  @Override
  public void close() {
    pendingBatches.forEach(run -> run.cancel(false));
    threads.shutdown();
    try {
      if (threads.awaitTermination(1, TimeUnit.MINUTES)) {
        pools.forEach(CarrierPool::close);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
