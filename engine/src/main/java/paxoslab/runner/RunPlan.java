package paxoslab.runner;

import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.trace.TraceEvent;

/** Predicts the runs of a {@link LessonRunner}, if all pass, so that jobs can do them early. */
public interface RunPlan {
  /**
   * One seed of one test.
   *
   * @param checksDeterminism true if a short run must also be repeated, to see whether it is
   *     deterministic
   */
  record Run(LessonMethod test, long seed, boolean checksDeterminism) {}

  /** This run and those that jobs may do with it, in order; empty if it is not in the plan. */
  Stream<Run> from(LessonMethod test, long seed);

  /** Called by a job when it begins a run; never by two at the same time. */
  void onRunStarted(Run run);

  /**
   * True for the events of a passing run that the caller reads. Jobs move them to {@link
   * SeedRun#keptEvents}, and drop the others.
   */
  default boolean keepsEvent(TraceEvent event) {
    return false;
  }

  /**
   * Creates the plan that runs these tests in order, each with all its seeds.
   *
   * @param progress gets the index of the test that the jobs have reached
   * @param urgent selects the tests whose results must not wait for later tests
   */
  static RunPlan of(
      List<LessonMethod> tests,
      RunOptions options,
      IntConsumer progress,
      Predicate<LessonMethod> urgent) {
    List<String> ids = tests.stream().map(LessonMethod::id).toList();
    return new RunPlan() {
      @Override
      public Stream<Run> from(LessonMethod test, long seed) {
        int index = ids.indexOf(test.id());
        if (index < 0 || !options.seedsOf(test).contains(seed)) {
          return Stream.empty();
        }
        List<LessonMethod> ahead = tests.subList(index, urgent.test(test) ? index + 1 : ids.size());
        return ahead.stream().flatMap(this::runs).dropWhile(run -> run.seed != seed);
      }

      private Stream<Run> runs(LessonMethod test) {
        List<Long> seeds = options.seedsOf(test);
        return IntStream.range(0, seeds.size()).mapToObj(i -> new Run(test, seeds.get(i), i == 0));
      }

      @Override
      public void onRunStarted(Run run) {
        progress.accept(ids.indexOf(run.test.id()));
      }
    };
  }
}
