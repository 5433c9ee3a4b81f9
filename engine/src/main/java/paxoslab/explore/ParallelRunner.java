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
import org.apache.commons.lang3.exception.ExceptionUtils;
import paxoslab.host.CarrierPool;

/**
 * Runs schedules ahead on several threads, and returns them in the order of their seeds, so that a
 * search's result doesn't depend on the number of threads.
 */
final class ParallelRunner implements AutoCloseable {
  /** Enough batches to keep a thread busy while earlier results are consumed. */
  private static final int PENDING_BATCHES_PER_THREAD = 4;

  /**
   * The number of runs that are returned together, so that the consuming thread wakes less often.
   */
  private static final int BATCH_SIZE = 8;

  private final ExecutorService threads;
  private final Queue<CarrierPool> pools = new ConcurrentLinkedQueue<>();
  private final ThreadLocal<ScheduleRunner> schedules;
  private final Queue<Future<List<RunResult>>> pendingBatches = new ArrayDeque<>();
  private final int maxPendingBatches;
  private final int seedStep;
  private Iterator<RunResult> currentBatch = Collections.emptyIterator();
  private long nextSeed;

  /**
   * Starts with the first seed.
   *
   * @param seedStep the distance from one seed to the next
   */
  ParallelRunner(int threadCount, ScheduleRunner schedules, long firstSeed, int seedStep) {
    this.threads =
        Executors.newFixedThreadPool(
            threadCount, Thread.ofPlatform().daemon().name("paxoslab-player").factory());
    this.schedules = ThreadLocal.withInitial(() -> schedules.withPool(newPool()));
    this.maxPendingBatches = threadCount * PENDING_BATCHES_PER_THREAD;
    this.seedStep = seedStep;
    this.nextSeed = firstSeed;
  }

  /** Creates the pool of carriers, the threads that run the peers' tasks, for one worker. */
  private CarrierPool newPool() {
    CarrierPool pool = new CarrierPool();
    pools.add(pool);
    return pool;
  }

  /** The run of the next seed. */
  RunResult next() {
    if (!currentBatch.hasNext()) {
      currentBatch = nextBatch().iterator();
    }
    return currentBatch.next();
  }

  private List<RunResult> nextBatch() {
    while (pendingBatches.size() < maxPendingBatches) {
      long first = nextSeed;
      pendingBatches.add(threads.submit(() -> runBatch(first)));
      nextSeed += (long) BATCH_SIZE * seedStep;
    }
    try {
      return pendingBatches.remove().get();
    } catch (ExecutionException e) {
      throw ExceptionUtils.asRuntimeException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("the search was interrupted", e);
    }
  }

  private List<RunResult> runBatch(long firstSeed) {
    List<RunResult> runs = new ArrayList<>(BATCH_SIZE);
    for (int i = 0; i < BATCH_SIZE; i++) {
      runs.add(schedules.get().run(firstSeed + (long) i * seedStep));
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
    pendingBatches.forEach(batch -> batch.cancel(false));
    threads.shutdown();
    try {
      if (threads.awaitTermination(1, TimeUnit.MINUTES)) {
        pools.forEach(CarrierPool::close);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
