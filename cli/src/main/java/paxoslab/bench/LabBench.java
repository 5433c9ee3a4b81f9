package paxoslab.bench;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import paxoslab.host.CarrierPool;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.SeedRun;
import paxoslab.store.Assignment;

/**
 * The speed of a lab's tests on its reference solution, with all invariants checked.
 *
 * @param seeds the number of runs of each test, first in a cold JVM and then again in the warm one
 */
public record LabBench(CarrierPool pool, Path root, String lab, int seeds) {
  public List<Figure> measure() {
    Assignment assignment = Assignment.of(lab, root);
    LessonRunner runner = new LessonRunner(assignment.solution("reference", root), pool);
    List<LessonMethod> tests = assignment.lessons();
    List<Figure> figures = new ArrayList<>(measure(runner, tests, "cold"));
    figures.addAll(measure(runner, tests, "warm"));
    return figures;
  }

  private List<Figure> measure(LessonRunner runner, List<LessonMethod> tests, String jvmState) {
    Stopwatch watch = new Stopwatch();
    long events = 0;
    for (long seed = 1; seed <= seeds; seed++) {
      for (LessonMethod test : tests) {
        SeedRun run = runner.run(test, seed);
        if (!run.passed()) {
          throw new IllegalStateException(
              "the reference of lab %s fails %s with seed %d".formatted(lab, test.id(), seed));
        }
        events += run.events();
      }
    }
    double cpu = watch.cpuSeconds();
    int runs = tests.size() * seeds;
    String label = "%d runs of the tests of lab %s, %s".formatted(runs, lab, jvmState);
    return List.of(
        watch.figure(label, runs / cpu, "runs a CPU second", ""),
        watch.figure("their events", events / cpu, "events a CPU second", ""));
  }
}
