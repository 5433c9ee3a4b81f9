package paxoslab.faults;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.apache.commons.lang3.exception.ExceptionUtils;
import paxoslab.solution.Solution;

/**
 * Runs a {@link FaultTrial} for each of many seeded bugs, two at a time. The results don't depend
 * on which trial ends first.
 *
 * <pre>{@code
 * List<FaultVerdict> verdicts = new FaultRound(trial).run(faults, false, verdict -> {});
 * }</pre>
 */
public record FaultRound(FaultTrial trial) {
  private static final int PARALLEL_TRIALS = 2;

  /**
   * Tries these seeded bugs.
   *
   * @param runAllTests true to execute all runs; otherwise each trial ends when the bug's rule is
   *     violated
   * @param listener receives each verdict as soon as it and all earlier ones are known
   * @return the verdicts, in the order of the bugs
   * @throws FaultFileException before any trial, if a bug doesn't apply to the sources
   * @throws paxoslab.solution.SolutionException before any trial, if a modified solution doesn't
   *     compile
   */
  public List<FaultVerdict> run(
      List<FaultFile> faults, boolean runAllTests, Consumer<FaultVerdict> listener)
      throws InterruptedException {
    ExecutorService pool =
        Executors.newFixedThreadPool(
            PARALLEL_TRIALS, Thread.ofPlatform().daemon().name("lab-faults").factory());
    try {
      List<Future<Solution>> compiled =
          faults.stream().map(fault -> pool.submit(() -> trial.broken(fault))).toList();
      List<Callable<FaultVerdict>> trials = new ArrayList<>();
      for (FaultFile fault : faults) {
        Solution broken = await(compiled.get(trials.size()));
        trials.add(() ->
            trial.run(
                fault,
                broken,
                runAllTests ? FaultTrial.Extent.ALL_RUNS : FaultTrial.Extent.DETECTING_TEST));
      }
      List<FaultVerdict> verdicts = new ArrayList<>();
      for (Future<FaultVerdict> pending : trials.stream().map(pool::submit).toList()) {
        FaultVerdict verdict = await(pending);
        verdicts.add(verdict);
        listener.accept(verdict);
      }
      return verdicts;
    } finally {
      pool.shutdownNow();
    }
  }

  private static <T> T await(Future<T> future) throws InterruptedException {
    try {
      return future.get();
    } catch (ExecutionException e) {
      throw ExceptionUtils.asRuntimeException(e.getCause());
    }
  }
}
