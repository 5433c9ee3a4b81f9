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
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import paxoslab.host.CarrierPool;
import paxoslab.host.ClassCopy;
import paxoslab.host.Processors;
import paxoslab.host.local.LocalHosts;
import paxoslab.runner.Shortcuts.MeasuredRun;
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
 *   <li>A run depends only on its test, its seed and the shortcuts on offer, and the runner still
 *       makes every decision, in its own order.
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

  private record Key(Seed seed, Map<Shortcut, Long> offered) {}

  private final LessonRuns runner;
  private final int count;
  private final RunPlan plan;

  /** One per job, because a run and its repetition need different idle copies of the classes. */
  private final List<Solution> solutions = new ArrayList<>();

  // During a batch, the jobs use the following fields under this object's lock.
  private final Map<Key, MeasuredRun> passed = new HashMap<>();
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

  /**
   * Runs a batch that begins with this run, unless the run is done or the runner should do it.
   *
   * @param offers the shortcuts that the runner would offer to a test now
   */
  void prepare(LessonMethod test, long seed, Function<LessonMethod, Map<Shortcut, Long>> offers) {
    Seed wanted = new Seed(test.id(), seed);
    if (failed.remove(wanted)) {
      passedEffort = 0;
    }
    if (passedEffort < WARM_UP
        || stuck
        || runner.pool().wasOverloaded()
        || passed.containsKey(new Key(wanted, offers.apply(test)))) {
      return;
    }
    upcoming = plan.from(test, seed).iterator();
    if (upcoming.hasNext()) {
      passed.clear();
      failed.clear();
      batchEnd = System.nanoTime() + BATCH.toNanos();
      runBatch(offers);
    }
  }

  /** Removes and returns the run with these shortcuts on offer; null unless it passed in a job. */
  @Nullable MeasuredRun take(LessonMethod test, long seed, Map<Shortcut, Long> offered) {
    return passed.remove(new Key(new Seed(test.id(), seed), offered));
  }

  /** True if a job has done this run. */
  boolean hasDone(LessonMethod test, long seed) {
    Seed wanted = new Seed(test.id(), seed);
    return failed.contains(wanted) || passed.keySet().stream().anyMatch(k -> k.seed.equals(wanted));
  }

  /** Counts a seed's final run towards {@link #WARM_UP}; a failure restarts the warm-up. */
  void ended(LessonMethod test, SeedRun run) {
    passedEffort = run.passed() ? passedEffort + Effort.of(test, run.events()) : 0;
  }

  private void runBatch(Function<LessonMethod, Map<Shortcut, Long>> offers) {
    List<Thread> threads = new ArrayList<>(count);
    // No job takes a run until all have started, so this thread needs no memory while they work.
    synchronized (this) {
      try {
        while (threads.size() < count) {
          int job = threads.size();
          Thread thread = new Thread(() -> work(job, offers), "paxoslab-job-" + job);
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

  private void work(int job, Function<LessonMethod, Map<Shortcut, Long>> offers) {
    Processors.pin(job);
    Solution solution = solutions.get(job);
    // A new pool for each batch, because idle carriers count against the system's limit.
    CarrierPool pool = CarrierPool.oneOf(count);
    try (pool) {
      LessonRuns runs = new LessonRuns(solution, pool, new LocalHosts(solution));
      for (RunPlan.Run run = next(); run != null; run = next()) {
        Map<Key, MeasuredRun> results = attempt(runs, run, offers.apply(run.test()));
        if (!handOver(run, results)) {
          break;
        }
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

  private synchronized boolean handOver(RunPlan.Run run, Map<Key, MeasuredRun> results) {
    if (results.isEmpty()) {
      endBatch();
      return false;
    }
    passed.putAll(results);
    failed.remove(new Seed(run.test().id(), run.seed()));
    return true;
  }

  private synchronized void endBatch() {
    upcoming = Collections.emptyIterator();
  }

  /** The runs that the runner needs for a seed; empty unless all pass. */
  private Map<Key, MeasuredRun> attempt(
      LessonRuns runs, RunPlan.Run run, Map<Shortcut, Long> offer) {
    Seed seed = new Seed(run.test().id(), run.seed());
    Map<Key, MeasuredRun> results = new HashMap<>();
    Shortcuts.SeedRunner seedRunner =
        (offered, again) -> {
          MeasuredRun measured =
              MeasuredRun.of(runs.seeded(run.test(), run.seed(), offered, ClassCopy.ANY));
          results.put(new Key(seed, Map.copyOf(offered)), measured.with(trimmed(measured.run())));
          return measured;
        };
    SeedRun counted = Shortcuts.first(offer, seedRunner).run();
    return counted.passed() && (!run.twice() || isRepeatable(runs, run, counted))
        ? results
        : Map.of();
  }

  /** The runner can't compare a run whose events are dropped, so the job does. */
  private static boolean isRepeatable(LessonRuns runs, RunPlan.Run run, SeedRun first) {
    if (!SecondRun.isWorthwhile(first)) {
      return true;
    }
    SeedRun again =
        runs.seeded(run.test(), run.seed(), Shortcuts.in(first), ClassCopy.OTHER).play();
    return SecondRun.finding(first.trace(), again.trace(), List.of()).isEmpty();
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
