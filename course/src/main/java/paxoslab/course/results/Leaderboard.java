package paxoslab.course.results;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import paxoslab.api.Fate;
import paxoslab.course.results.GradeResult.Measure;
import paxoslab.course.results.GradeResult.PartResult;
import paxoslab.graded.GradedSuite;
import paxoslab.host.CarrierPool;
import paxoslab.host.HostFactory;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.SeedRun;
import paxoslab.solution.Solution;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;

/**
 * Measures a peer's calls and latency per decision on a reliable network, with one proposer and
 * with competing ones. Every submission gets the same seeds.
 */
public final class Leaderboard {
  public static final String CALLS = "Calls per decision";
  public static final String LATENCY = "Virtual milliseconds per decision";

  private static final Set<String> MEASURED_TESTS = Set.of("G01", "G02");
  private static final int SEEDS = 3;

  private Leaderboard() {}

  /** True if each of the measured tests has a part that passed. */
  public static boolean qualifies(List<PartResult> parts) {
    return MEASURED_TESTS.stream()
        .allMatch(lesson -> parts.stream().anyMatch(p -> p.lesson().equals(lesson) && p.passed()));
  }

  /** The measures, or none if a run fails: only correct peers are compared. */
  public static List<Measure> measure(Solution solution, HostFactory hosts) {
    long calls = 0;
    List<Long> latencies = new ArrayList<>();
    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner = new LessonRunner(solution, pool, hosts);
      for (LessonMethod lesson : GradedSuite.lessons()) {
        for (long seed = 1; seed <= SEEDS && MEASURED_TESTS.contains(lesson.id()); seed++) {
          SeedRun run = runner.run(lesson, seed);
          if (!run.passed()) {
            return List.of();
          }
          calls += run.remoteCalls();
          latencies.addAll(latencies(run.trace()));
        }
      }
    }
    int decisions = latencies.size();
    double millis = latencies.stream().mapToLong(Long::longValue).sum() / 1000.0;
    return decisions == 0
        ? List.of()
        : List.of(
            new Measure(CALLS, roundToHundredths((double) calls / decisions)),
            new Measure(LATENCY, roundToHundredths(millis / decisions)));
  }

  /**
   * The time from the first start of each instance until a peer first knows the decision, in
   * microseconds of virtual time.
   */
  private static Collection<Long> latencies(Trace trace) {
    Map<Integer, Long> started = new HashMap<>();
    Map<Integer, Long> latencies = new HashMap<>();
    for (TraceEvent event : trace.events()) {
      if (event instanceof TraceEvent.Start start) {
        started.putIfAbsent(start.seq(), start.t());
      } else if (event instanceof TraceEvent.StatusIs status && status.fate() == Fate.CHOSEN) {
        Long begin = started.get(status.seq());
        if (begin != null) {
          latencies.putIfAbsent(status.seq(), status.t() - begin);
        }
      }
    }
    return latencies.values();
  }

  private static double roundToHundredths(double value) {
    return Math.round(value * 100) / 100.0;
  }
}
