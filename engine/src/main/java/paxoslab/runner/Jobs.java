package paxoslab.runner;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.host.CarrierPool;
import paxoslab.host.Processors;
import paxoslab.host.local.LocalHosts;
import paxoslab.sim.Shortcut;
import paxoslab.solution.Solution;
import paxoslab.trace.Choice;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;

/**
 * Executes test runs on parallel threads (jobs), before {@link LessonRunner} asks for them. The
 * results don't depend on the number of jobs, for three reasons:
 *
 * <ul>
 *   <li>A run depends only on its test and its seed, and the runner still makes every decision, in
 *       its own order.
 *   <li>Jobs hand over only passing runs. The runner repeats a run that fails in a job, because
 *       another job may have taken its memory or its threads.
 *   <li>Jobs work in batches, during which the runner waits. So it has the heap to itself whenever
 *       a test can lose points.
 * </ul>
 */
final class Jobs {
  /**
   * The {@link Effort} of the runs that must pass before a batch begins, at first and after each
   * failure. Each job loads its own classes, so jobs only add to the cost of a short command, and
   * of a solution that fails most tests.
   */
  private static final long WARM_UP = 20_000;

  /**
   * A batch starts no new run after this time, so that results are reported and saved regularly.
   */
  private static final Duration BATCH = Duration.ofSeconds(3);

  private record Seed(String test, long seed) {}

  private final LessonRuns runner;
  private final int count;
  private final RunPlan plan;

  /** One per job, because a run and its repetition need different idle copies of the classes. */
  private final List<Solution> solutions = new ArrayList<>();

  // During a batch, the jobs use the following fields under this object's lock.
  private final Map<Seed, MeasuredRun> passed = new HashMap<>();
  private final Set<Seed> failed = new HashSet<>();
  private Iterator<RunPlan.Run> upcoming = Collections.emptyIterator();
  private long batchEnd;
  private long passedEffort;

  /** True once a job has abandoned a stuck thread, which may occupy a processor forever. */
  private boolean stuck;

  Jobs(LessonRuns runner, int count, RunPlan plan) {
    this.runner = runner;
    this.count = count;
    this.plan = plan;
    solutions.add(runner.solution());
    while (solutions.size() < count) {
      solutions.add(runner.solution().withOwnClasses());
    }
  }

  /** The run that counts: a job's if it passed there, or else one on this thread. */
  MeasuredRun run(LessonMethod test, long seed) {
    prepare(test, seed);
    MeasuredRun done = passed.remove(new Seed(test.id(), seed));
    if (done == null) {
      done = Shortcuts.confirmed(runner, test, seed);
    }
    passedEffort = done.run().passed() ? passedEffort + Effort.of(test, done.run().events()) : 0;
    return done;
  }

  /** Runs a batch that begins with this run, unless the run is done or the runner should do it. */
  private void prepare(LessonMethod test, long seed) {
    Seed wanted = new Seed(test.id(), seed);
    if (failed.remove(wanted)) {
      passedEffort = 0;
    }
    if (passedEffort < WARM_UP
        || stuck
        || runner.pool().wasOverloaded()
        || passed.containsKey(wanted)) {
      return;
    }
    upcoming = plan.from(test, seed).iterator();
    if (upcoming.hasNext()) {
      passed.clear();
      failed.clear();
      batchEnd = System.nanoTime() + BATCH.toNanos();
      runBatch();
    }
  }

  /** True if a job has done this run. */
  boolean hasDone(LessonMethod test, long seed) {
    Seed wanted = new Seed(test.id(), seed);
    return failed.contains(wanted) || passed.containsKey(wanted);
  }

  private void runBatch() {
    List<Thread> threads = new ArrayList<>(count);
    // No job takes a run until all have started, so this thread needs no memory while they work.
    synchronized (this) {
      try {
        while (threads.size() < count) {
          int job = threads.size();
          Thread thread = new Thread(() -> work(job), "paxoslab-job-" + job);
          thread.setDaemon(true);
          thread.start();
          threads.add(thread);
        }
      } catch (OutOfMemoryError e) {
        // The system allows no more threads, so fewer jobs do the work.
      }
    }
    for (int i = 0; i < threads.size(); i++) {
      join(threads.get(i));
    }
  }

  private void join(Thread job) {
    boolean interrupted = false;
    while (job.isAlive()) {
      try {
        job.join();
      } catch (InterruptedException e) {
        interrupted = true;
        endBatch();
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void work(int job) {
    Processors.pin(job);
    Solution solution = solutions.get(job);
    // A new pool for each batch, because idle carriers count against the system's limit.
    CarrierPool pool = CarrierPool.oneOf(count);
    try (pool) {
      LessonRuns runs =
          new LessonRuns(solution, pool, new LocalHosts(solution), runner.checkpoint());
      for (RunPlan.Run run = next(); run != null; run = next()) {
        handOver(run, attempt(runs, run));
      }
    } catch (RuntimeException | Error e) {
      // The runner repeats the run alone, and throws this itself unless another job caused it.
      endBatch();
    }
    synchronized (this) {
      stuck |= pool.abandoned() > 0;
    }
  }

  private synchronized RunPlan.@Nullable Run next() {
    if (System.nanoTime() - batchEnd > 0 || !upcoming.hasNext()) {
      return null;
    }
    RunPlan.Run run = upcoming.next();
    failed.add(new Seed(run.test().id(), run.seed())); // until it has passed
    plan.begins(run);
    return run;
  }

  private synchronized void handOver(RunPlan.Run run, MeasuredRun result) {
    if (!result.run().passed()) {
      endBatch();
      return;
    }
    Seed seed = new Seed(run.test().id(), run.seed());
    passed.put(seed, result);
    failed.remove(seed);
  }

  private synchronized void endBatch() {
    upcoming = Collections.emptyIterator();
  }

  private MeasuredRun attempt(LessonRuns runs, RunPlan.Run planned) {
    MeasuredRun measured = Shortcuts.unconfirmed(runs, planned.test(), planned.seed());
    SeedRun run = measured.run();
    // The runner can't compare a run whose events are dropped, so the job does.
    if (run.passed() && planned.twice()) {
      run = SecondRun.checked(runs, planned.test(), run);
    }
    return measured.with(trimmed(run));
  }

  /**
   * Drops the events and choices that nobody reads, because a batch's traces would fill the heap.
   */
  private SeedRun trimmed(SeedRun run) {
    Trace whole = run.trace();
    List<Choice> shortcuts =
        whole.choices().stream().filter(it -> Shortcut.withKey(it.key()).isPresent()).toList();
    List<TraceEvent> kept = whole.events().stream().filter(plan::keeps).toList();
    return run.with(new Trace(whole.header(), shortcuts, kept, whole.findings()));
  }
}
