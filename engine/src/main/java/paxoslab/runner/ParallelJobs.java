package paxoslab.runner;

import java.lang.ref.SoftReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.host.CarrierPool;
import paxoslab.host.local.LocalHosts;
import paxoslab.sim.Choices;
import paxoslab.solution.Solution;
import paxoslab.trace.Choice;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.util.Daemons;

/**
 * Executes test runs on parallel threads (jobs), before {@link LessonRunner} asks for them. When
 * the runner asks for a run that isn't done, the jobs execute a batch: that run, and those that the
 * {@link RunPlan} predicts after it. The runner's next requests are answered from the batch's
 * results.
 *
 * <p>The results don't depend on the number of jobs, for three reasons:
 *
 * <ul>
 *   <li>A run depends only on its test and its seed, and the runner still makes every decision, in
 *       its own order.
 *   <li>The runner repeats a run that fails in a job, because another job may have taken its
 *       memory. The exception is a long stall, which other jobs can't cause, and which takes
 *       seconds.
 *   <li>Jobs work in batches, during which the runner waits. So it has the heap to itself whenever
 *       a test can lose points.
 * </ul>
 */
final class ParallelJobs {
  /**
   * A batch begins only once consecutive passing runs have cost this much {@link Effort}. Each job
   * loads its own classes, so jobs would slow down a short command, or a solution that fails most
   * tests.
   */
  private static final long MIN_PASSED_EFFORT = 20_000;

  /**
   * A batch starts no new run after this time, so that results are reported and saved regularly.
   */
  private static final Duration MAX_BATCH_DURATION = Duration.ofSeconds(3);

  private record RunKey(String test, long seed) {}

  /** Creates the runs that are executed on the runner's own thread. */
  private final LessonRunFactory mainRuns;

  private final int jobCount;
  private final RunPlan plan;

  /** One solution per job, each with its own loaded copies of the student's classes. */
  private final List<Solution> solutions = new ArrayList<>();

  // During a batch, the jobs use the following fields under this object's lock.
  private final Map<RunKey, MeasuredRun> passedRuns = new HashMap<>();

  /** Soft, because their traces must not take memory that a run needs. */
  private final Map<RunKey, SoftReference<MeasuredRun>> longStalls = new HashMap<>();

  private final Set<RunKey> failedOrRunning = new HashSet<>();
  private Iterator<RunPlan.Run> upcoming = Collections.emptyIterator();
  private long batchDeadlineNanos;

  /** The cost of the runs that have passed since the last failure, less that of the failures. */
  private long passedEffort;

  /** True once a job has abandoned a stuck task, which other jobs would take as long to detect. */
  private boolean hasStuckThread;

  ParallelJobs(LessonRunFactory mainRuns, int jobCount, RunPlan plan) {
    this.mainRuns = mainRuns;
    this.jobCount = jobCount;
    this.plan = plan;
    solutions.add(mainRuns.solution());
    while (solutions.size() < jobCount) {
      solutions.add(mainRuns.solution().withOwnClasses());
    }
  }

  /** Returns a job's result if there is a usable one; otherwise executes the run on this thread. */
  MeasuredRun run(LessonMethod test, long seed) {
    runBatchIfUseful(test, seed);
    RunKey key = new RunKey(test.id(), seed);
    MeasuredRun first =
        Optional.ofNullable(passedRuns.remove(key))
            .or(() -> takeLongStall(key))
            .orElseGet(() -> mainRuns.executeSeeded(test, seed, /* maySlowLoops= */ true));
    MeasuredRun result = ShortcutRunner.confirm(mainRuns, test, first);
    // Jobs may waste a long run when one fails, so passing runs must first make up for that.
    passedEffort =
        result.run().passed()
            ? passedEffort + result.cost()
            : Math.min(0, passedEffort) - result.cost();
    return result;
  }

  private Optional<MeasuredRun> takeLongStall(RunKey key) {
    return Optional.ofNullable(longStalls.remove(key))
        .map(SoftReference::get)
        // A job always searches for the cause, but the runner only within its budget.
        .filter(_ -> mainRuns.inspectsLongStalls().getAsBoolean());
  }

  /** Runs a batch that begins with this run, unless the run is done or jobs wouldn't help now. */
  private void runBatchIfUseful(LessonMethod test, long seed) {
    RunKey key = new RunKey(test.id(), seed);
    if (failedOrRunning.remove(key)) {
      // No job runs between batches, so the run has failed in one.
      passedEffort = Math.min(0, passedEffort);
    }
    boolean shortOfResources = hasStuckThread || mainRuns.pool().wasOverloaded();
    if (passedEffort < MIN_PASSED_EFFORT || shortOfResources || passedRuns.containsKey(key)) {
      return;
    }
    upcoming = plan.from(test, seed).iterator();
    if (upcoming.hasNext()) {
      passedRuns.clear();
      longStalls.clear();
      failedOrRunning.clear();
      batchDeadlineNanos = System.nanoTime() + MAX_BATCH_DURATION.toNanos();
      runBatch();
    }
  }

  /** True if a job has executed this run, whether it passed or failed. */
  boolean hasDone(LessonMethod test, long seed) {
    RunKey key = new RunKey(test.id(), seed);
    return failedOrRunning.contains(key) || passedRuns.containsKey(key);
  }

  private void runBatch() {
    List<Thread> threads = new ArrayList<>(jobCount);
    // No job takes a run until all have started, so this thread needs no memory while they work.
    synchronized (this) {
      try {
        while (threads.size() < jobCount) {
          int job = threads.size();
          threads.add(Daemons.start("paxoslab-job-" + job, () -> runJob(job)));
        }
      } catch (OutOfMemoryError _) {
        // The system allows no more threads, so fewer jobs do the work.
      }
    }
    for (int i = 0; i < threads.size(); i++) {
      joinUninterruptibly(threads.get(i));
    }
  }

  private void joinUninterruptibly(Thread job) {
    boolean interrupted = false;
    while (job.isAlive()) {
      try {
        job.join();
      } catch (InterruptedException _) {
        interrupted = true;
        endBatch();
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void runJob(int job) {
    Solution solution = solutions.get(job);
    CarrierPool pool = CarrierPool.oneOf(jobCount);
    try (pool) {
      LessonRunFactory runs =
          new LessonRunFactory(solution, pool, new LocalHosts(solution), mainRuns.checkpoint());
      for (RunPlan.Run run = takeNextRun(); run != null; run = takeNextRun()) {
        recordResult(run, execute(runs, run));
      }
    } catch (RuntimeException | Error _) {
      // The runner will repeat the run alone. If the error is the run's own, it recurs there.
      endBatch();
    }
    synchronized (this) {
      hasStuckThread |= pool.abandoned() > 0;
    }
  }

  private synchronized RunPlan.@Nullable Run takeNextRun() {
    if (System.nanoTime() - batchDeadlineNanos > 0 || !upcoming.hasNext()) {
      return null;
    }
    RunPlan.Run run = upcoming.next();
    failedOrRunning.add(new RunKey(run.test().id(), run.seed()));
    plan.onRunStarted(run);
    return run;
  }

  private synchronized void recordResult(RunPlan.Run run, MeasuredRun result) {
    RunKey key = new RunKey(run.test().id(), run.seed());
    if (result.run().passed()) {
      passedRuns.put(key, result);
      failedOrRunning.remove(key);
      return;
    }
    // A user's test may share state with the other jobs.
    if (result.run().isLongStall() && !run.test().isOwn()) {
      longStalls.put(key, new SoftReference<>(result));
    }
    endBatch();
  }

  private synchronized void endBatch() {
    upcoming = Collections.emptyIterator();
  }

  private MeasuredRun execute(LessonRunFactory runs, RunPlan.Run planned) {
    MeasuredRun measured =
        runs.executeSeeded(planned.test(), planned.seed(), /* maySlowLoops= */ true);
    SeedRun run = measured.run();
    // The job checks determinism itself, because it drops the events that the runner would need.
    if (run.passed() && planned.checksDeterminism()) {
      run = DeterminismCheck.check(runs, planned.test(), run);
    }
    return measured.withRun(run.passed() ? trimTrace(run) : run);
  }

  /**
   * Keeps only the events that the plan needs, and the choice {@link Choices#SLOW_LOOPS}, because a
   * batch's whole traces would fill the heap.
   */
  private SeedRun trimTrace(SeedRun run) {
    Trace trace = run.trace();
    List<Choice> keptChoices =
        trace.choices().stream().filter(choice -> choice.key().equals(Choices.SLOW_LOOPS)).toList();
    List<TraceEvent> keptEvents = trace.events().stream().filter(plan::keepsEvent).toList();
    return run.withKeptEvents(
        new Trace(trace.header(), keptChoices, /* events= */ List.of(), trace.findings()),
        keptEvents);
  }
}
