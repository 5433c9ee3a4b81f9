package paxoslab.runner;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.explore.ShrinkResult;
import paxoslab.rules.Severity;
import paxoslab.scenario.Measurement;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;

/**
 * The result of a lesson.
 *
 * @param lesson the lesson
 * @param runs one for each seed, in order; traces of passed runs may be without events
 * @param shortest the first failure, made short; null if that was not tried
 */
public record LessonResult(
    LessonMethod lesson, List<SeedRun> runs, @Nullable ShrinkResult shortest) {
  /** A result whose failure was not shortened. */
  public LessonResult(LessonMethod lesson, List<SeedRun> runs) {
    this(lesson, runs, null);
  }

  public LessonResult {
    runs = List.copyOf(runs);
  }

  public boolean passed() {
    return runs.stream().allMatch(SeedRun::passed);
  }

  /**
   * All points if it passed under every seed, else none; or, where the lesson is partial and no
   * hard rule broke, the share of the seeds that passed, rounded down.
   */
  public int earned() {
    if (passed()) {
      return lesson.points();
    } else if (isLost()) {
      return 0;
    }
    return lesson.points() * (runs.size() - failedRuns()) / runs.size();
  }

  /** True if it earns nothing, whatever further seeds would show. */
  boolean isLost() {
    return !passed() && (!lesson.partial() || !hardViolations().isEmpty());
  }

  /** The ids of the hard rules whose violation failed a run, sorted. */
  public List<String> hardViolations() {
    return runs.stream()
        .flatMap(run -> run.failure().stream())
        .filter(finding -> finding.severity() == Severity.HARD)
        .map(Finding::ruleId)
        .distinct()
        .sorted()
        .toList();
  }

  /** The ids of the violated rules that make a solution unsafe, even if they are only noted. */
  public List<String> safetyViolations() {
    Stream<String> noted =
        runs.stream().flatMap(run -> run.notedViolations().stream()).map(Finding::ruleId);
    return Stream.concat(hardViolations().stream(), noted)
        .filter(lesson.safetyRules()::contains)
        .distinct()
        .sorted()
        .toList();
  }

  /** Each cost that its runs measured: the mean, rounded to a tenth. */
  public List<Measurement> measurements() {
    Map<String, List<Measurement>> byName =
        runs.stream()
            .flatMap(run -> run.measurements().stream())
            .collect(
                Collectors.groupingBy(Measurement::name, LinkedHashMap::new, Collectors.toList()));
    return byName.values().stream().map(LessonResult::mean).toList();
  }

  private static Measurement mean(List<Measurement> alike) {
    double mean = alike.stream().mapToDouble(Measurement::value).average().orElseThrow();
    return new Measurement(
        alike.get(0).name(), Math.round(mean * 10) / 10.0, alike.get(0).reference());
  }

  public int failedRuns() {
    return (int) runs.stream().filter(r -> !r.passed()).count();
  }

  /** The same result with its {@link #firstFailure} replaced, if it has one. */
  LessonResult withFirstFailure(UnaryOperator<SeedRun> change) {
    SeedRun first = firstFailure().orElse(null);
    return new LessonResult(
        lesson, runs.stream().map(run -> run == first ? change.apply(run) : run).toList());
  }

  /** The trace to show of a failure: its shortened run if there is one, else the run itself. */
  public Optional<Trace> told() {
    return shortest == null ? firstFailure().map(SeedRun::trace) : Optional.of(shortest.trace());
  }

  /** The failing run that is easiest to read: the one with the fewest events. */
  public Optional<SeedRun> firstFailure() {
    return runs.stream().filter(r -> !r.passed()).min(Comparator.comparingInt(SeedRun::events));
  }
}
