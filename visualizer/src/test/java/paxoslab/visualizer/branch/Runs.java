package paxoslab.visualizer.branch;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import paxoslab.config.ProjectRoot;
import paxoslab.explore.ScheduleRunner;
import paxoslab.explore.Scope;
import paxoslab.faults.FaultFile;
import paxoslab.faults.FaultTrial;
import paxoslab.host.CarrierPool;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionFinder;
import paxoslab.store.Part;
import paxoslab.trace.Trace;

/** Runs graded tests with the reference solution, or with a seeded bug. */
public final class Runs {
  private static final Path ROOT = ProjectRoot.ofProcess();

  private Runs() {}

  /** The correct peer. */
  public static Solution reference() {
    return SolutionFinder.find("reference", ROOT);
  }

  /** The reference solution with a seeded bug. */
  public static Solution faulty(String fault) throws IOException {
    Path file = ROOT.resolve("reference-solution/src/faults/" + fault + ".fault");
    return FaultTrial.of(ROOT.resolve(SolutionFinder.REFERENCE_SOURCES), List.of())
        .broken(FaultFile.read(file));
  }

  /** Runs a test with its first seed. */
  public static Trace of(String lesson, Solution solution) {
    return of(lesson, solution, 1);
  }

  public static Trace of(String lesson, Solution solution, long seed) {
    try (CarrierPool pool = new CarrierPool()) {
      return new LessonRunner(solution, pool).run(method(lesson), seed).trace();
    }
  }

  /** The shortest form of a test's failing run, which a report opens. */
  public static Trace shortened(String lesson, Solution solution) {
    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner = new LessonRunner(solution, pool);
      return runner.shrink(method(lesson), runner.run(method(lesson), 1)).trace();
    }
  }

  private static LessonMethod method(String lesson) {
    return Part.all().stream().filter(l -> l.id().equals(lesson)).findFirst().orElseThrow();
  }

  /** The changes that are possible after the step that contains an event. */
  public static List<WhatIfChange> changes(Branch run, int index) {
    return run.optionsAt(index).waiting().stream()
        .flatMap(message -> message.fates().stream())
        .filter(change -> !change.isUnchanged())
        .toList();
  }

  /** A run of a search. */
  static Trace searched(Solution solution) {
    try (CarrierPool pool = new CarrierPool()) {
      return new ScheduleRunner(solution, pool, new Scope(3, 2, 0)).run(1).trace();
    }
  }
}
