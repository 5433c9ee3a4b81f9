package paxoslab.visualizer.branch;

import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import paxoslab.child.Placement;
import paxoslab.config.ProjectRoot;
import paxoslab.debug.VersionMismatch;
import paxoslab.explore.LiveRun;
import paxoslab.explore.ScheduleRunner;
import paxoslab.explore.Scope;
import paxoslab.host.CarrierPool;
import paxoslab.host.HostFactory;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionException;
import paxoslab.store.Assignment;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;

/** The script behind a run, bound to a solution: a test, a search, or the user's manual choices. */
@FunctionalInterface
public interface Scenario {
  /** Runs the scenario with the header and the choices of a trace. */
  Trace run(Trace recorded);

  /** True if the project at {@code root} has the scenario that a header names. */
  static boolean exists(Header header, Path root) {
    try {
      return Set.of(Scope.SCENARIO, LiveRun.SCENARIO).contains(header.scenario())
          || Assignment.of(header, root).lesson(header.scenario(), root).isPresent();
    } catch (SolutionException _) {
      return false;
    }
  }

  /** The scenario that a header names. */
  static Scenario of(Header header, Solution solution, Placement placement)
      throws NoWhatIfException {
    boolean isLive = header.scenario().equals(LiveRun.SCENARIO);
    if (isLive || header.scenario().equals(Scope.SCENARIO)) {
      return recorded ->
          run(
              solution,
              placement,
              (pool, hosts) ->
                  isLive
                      ? LiveRun.replay(solution, pool, hosts, recorded, (_, _) -> {})
                      : ScheduleRunner.replay(solution, pool, hosts, recorded, (_, _) -> {}));
    }
    Path root = ProjectRoot.ofProcess();
    Optional<LessonMethod> test = Assignment.of(header, root).lesson(header.scenario(), root);
    if (test.isEmpty()) {
      throw new NoWhatIfException(
          "No what-if, because " + VersionMismatch.missingTest(header) + ".");
    }
    return of(test.get(), solution, placement);
  }

  /** A test, with trusted code. */
  static Scenario of(LessonMethod test, Solution solution) {
    return of(test, solution, Placement.THIS_JVM);
  }

  private static Scenario of(LessonMethod test, Solution solution, Placement placement) {
    return recorded ->
        run(
            solution,
            placement,
            (pool, hosts) ->
                new LessonRunner(solution, pool, hosts).replay(test, recorded).trace());
  }

  private static Trace run(
      Solution solution,
      Placement placement,
      BiFunction<CarrierPool, HostFactory, Trace> simulation) {
    try (HostFactory hosts = placement.hosts(solution)) {
      return runWithPool(pool -> simulation.apply(pool, hosts));
    }
  }

  /** Runs a function with a thread pool that is closed afterwards. */
  static Trace runWithPool(Function<CarrierPool, Trace> simulation) {
    try (CarrierPool pool = new CarrierPool()) {
      return simulation.apply(pool);
    }
  }
}
