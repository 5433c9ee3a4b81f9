package paxoslab.util;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.commons.io.function.IOFunction;
import org.apache.commons.lang3.exception.ExceptionUtils;

/**
 * Applies a task to many files on a thread pool. A parallel stream would balance the load badly,
 * because the files' sizes vary widely.
 */
public final class Parallel {
  /** Limits memory use, because each thread may hold several copies of a whole file. */
  private static final int MAX_THREADS = 4;

  private Parallel() {}

  /**
   * Returns the results in the order of the items. If a task fails, this waits for all others and
   * then throws the first failure.
   */
  public static <T, R> List<R> map(Collection<T> items, IOFunction<T, R> task) throws IOException {
    ExecutorService threads =
        Executors.newFixedThreadPool(
            Math.min(MAX_THREADS, Runtime.getRuntime().availableProcessors()));
    List<Callable<R>> tasks = new ArrayList<>();
    items.forEach(item -> tasks.add(() -> task.apply(item)));
    try {
      List<R> results = new ArrayList<>();
      for (Future<R> result : threads.invokeAll(tasks)) {
        results.add(result.get());
      }
      return results;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    } catch (ExecutionException e) {
      // A task can throw no checked exception but IOException.
      throw ExceptionUtils.asRuntimeException(e.getCause());
    } finally {
      threads.shutdownNow();
    }
  }
}
