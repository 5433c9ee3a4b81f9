package paxoslab.runner;

import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;
import paxoslab.explore.RunResult;
import paxoslab.explore.Shrinker.Experiment;
import paxoslab.host.CarrierPool;
import paxoslab.host.ClassCopy;
import paxoslab.host.HostFactory;
import paxoslab.scenario.Supervisor;
import paxoslab.sim.Choices;
import paxoslab.sim.RecordedStimulus;
import paxoslab.solution.Solution;
import paxoslab.trace.Trace;

/**
 * Creates the test runs of one solution.
 *
 * @param checkpoint called before each run; it may throw to cancel the work
 * @param inspectsLongStalls whether a scored run may still {@linkplain Supervisor#skipLongStalls
 *     search for the cause} of a long stall
 */
record LessonRunFactory(
    Solution solution,
    CarrierPool pool,
    HostFactory factory,
    Runnable checkpoint,
    BooleanSupplier inspectsLongStalls) {
  LessonRunFactory(Solution solution, CarrierPool pool, HostFactory factory, Runnable checkpoint) {
    this(solution, pool, factory, checkpoint, () -> true);
  }

  /** A complete run with random choices, which may take {@link Choices#SLOW_LOOPS}. */
  LessonRun newSeededRun(LessonMethod lesson, long seed, boolean maySlowLoops, ClassCopy copy) {
    return create(lesson, seed, Choices.seeded(seed, maySlowLoops), Integer.MAX_VALUE, copy);
  }

  /** Creates a {@link #newSeededRun} run and executes it. */
  MeasuredRun executeSeeded(LessonMethod lesson, long seed, boolean maySlowLoops) {
    LessonRun run = newSeededRun(lesson, seed, maySlowLoops, ClassCopy.ANY);
    if (!inspectsLongStalls.getAsBoolean()) {
      run.skipLongStalls();
    }
    long workBefore = pool.work().total();
    SeedRun result = run.execute();
    long cost = Effort.totalCost(lesson, result, pool.work().total() - workBefore);
    return new MeasuredRun(result, run.hasWorked(), run.isRandomized(), cost);
  }

  /** A run with these choices, which is abandoned after {@code maxEvents} events. */
  LessonRun newReplay(LessonMethod lesson, long seed, Map<String, Long> values, int maxEvents) {
    return create(lesson, seed, Choices.recorded(values), maxEvents, ClassCopy.ANY);
  }

  /** Repeats a run as far as its trace goes, and passes each stimulus to the listener. */
  Trace replayStimuli(
      LessonMethod lesson, Trace recorded, ObjIntConsumer<RecordedStimulus> listener) {
    long seed = recorded.header().seed();
    return newReplay(lesson, seed, recorded.choiceValues(), recorded.length() + 1)
        .execute(listener)
        .trace();
  }

  LessonRun create(LessonMethod lesson, long seed, Choices choices, int maxEvents, ClassCopy copy) {
    checkpoint.run();
    return new LessonRun(this, lesson, seed, choices, maxEvents, copy);
  }

  /** Lets the shrinker rerun one seed of a test with different choices. */
  Experiment experiment(LessonMethod lesson, long seed) {
    return new Experiment() {
      @Override
      public RunResult run(Map<String, Long> choices, int maxEvents) {
        return execute(Choices.recorded(choices), maxEvents);
      }

      @Override
      public RunResult redraw(Map<String, Long> choices, int maxEvents) {
        return execute(Choices.redrawn(seed, choices), maxEvents);
      }

      private RunResult execute(Choices choices, int maxEvents) {
        return create(lesson, seed, choices, maxEvents, ClassCopy.ANY).executeForShrinking();
      }
    };
  }

  /** Executes a replay without showing the peers' output, which the first run has printed. */
  <T> T quietly(Supplier<T> replay) {
    boolean wasQuiet = pool.isQuiet();
    pool.quiet(true);
    try {
      return replay.get();
    } finally {
      pool.quiet(wasQuiet);
    }
  }
}
