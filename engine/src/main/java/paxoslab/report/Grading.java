package paxoslab.report;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import paxoslab.rules.HostRules;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.runner.RunOptions;

/**
 * The results of a solution.
 *
 * @param solution its name: {@code skeleton}, {@code reference}, or a path
 * @param results one for each lesson that was played, by stage and id
 * @param notRun the number of selected tests without a result; unless it is 0, this is no grade
 * @param lacksSeeds true if a test was stopped between its seeds, so this is no grade either
 * @param numbered the ids of the failed tests that were announced early. Their problems come first
 *     while the grading is incomplete, because the user is about to ask for them
 * @param debugged true if a debugger turned off some checks; see {@link RunOptions#debugged}
 * @param unsafeLimits gives the limit of a test's lab
 */
public record Grading(
    String solution,
    String sha256,
    List<LessonResult> results,
    int notRun,
    boolean lacksSeeds,
    List<String> numbered,
    boolean debugged,
    Function<LessonMethod, LabLimit> unsafeLimits) {
  /** The percentage of a lab's points that an unsafe solution can earn. */
  public record LabLimit(String lab, int share) {}

  /** For a sum that is no grade. */
  public static final Function<LessonMethod, LabLimit> NO_LIMITS =
      test -> new LabLimit("", SafetyVerdict.NO_LIMIT);

  public Grading {
    results = List.copyOf(results);
    numbered = List.copyOf(numbered);
  }

  /** A grading in which every selected test ran. */
  public Grading(String solution, String sha256, List<LessonResult> results) {
    this(
        solution,
        sha256,
        results,
        /* notRun= */ 0,
        /* lacksSeeds= */ false,
        List.of(),
        /* debugged= */ false,
        NO_LIMITS);
  }

  public boolean isComplete() {
    return notRun == 0 && !lacksSeeds;
  }

  public int points() {
    return results.stream().mapToInt(r -> r.lesson().points()).sum();
  }

  /** The points after the limit for an unsafe solution. */
  public int earned() {
    return safety().earned();
  }

  public SafetyVerdict safety() {
    return results.stream()
        .collect(Collectors.groupingBy(result -> unsafeLimits.apply(result.lesson())))
        .entrySet()
        .stream()
        .map(lab -> safety(lab.getValue(), lab.getKey().share()))
        .reduce(safety(List.of(), SafetyVerdict.NO_LIMIT), SafetyVerdict::plus);
  }

  private static SafetyVerdict safety(List<LessonResult> ofLab, int share) {
    return SafetyVerdict.of(
        ofLab.stream().flatMap(result -> result.safetyViolations().stream()).toList(),
        share,
        ofLab.stream().mapToInt(LessonResult::earned).sum(),
        ofLab.stream().mapToInt(result -> result.lesson().points()).sum());
  }

  /**
   * The evidence for the safety rules that limit this lab's points although they failed no test:
   * the first violation of each, and its test.
   */
  Map<NotedViolation, LessonMethod> notedSafetyViolations() {
    Set<String> unexplained = new HashSet<>(points() == 0 ? List.of() : safety().violatedRules());
    results.stream().map(LessonResult::hardViolations).forEach(unexplained::removeAll);
    Map<NotedViolation, LessonMethod> evidence = new LinkedHashMap<>();
    for (LessonResult result : results) {
      for (NotedViolation noted : NotedViolation.in(result)) {
        if (unexplained.remove(noted.rule())) {
          evidence.put(noted, result.lesson());
        }
      }
    }
    return evidence;
  }

  /** This grading under a course's limits for unsafe solutions. */
  public Grading withUnsafeLimits(Function<LessonMethod, LabLimit> limits) {
    return new Grading(solution, sha256, results, notRun, lacksSeeds, numbered, debugged, limits);
  }

  public int passed() {
    return (int) results.stream().filter(LessonResult::passed).count();
  }

  public boolean allPassed() {
    return isComplete() && passed() == results.size();
  }

  List<Mistake> mistakes() {
    List<Mistake> others = new ArrayList<>(Mistake.in(results));
    if (isComplete()) {
      return others;
    }
    List<Mistake> all = new ArrayList<>();
    for (String id : numbered) {
      Mistake seen =
          others.stream().filter(one -> one.lessonIds().contains(id)).findFirst().orElse(null);
      if (seen != null) {
        others.removeIf(one -> one == seen);
        all.add(seen.shownBy(id));
      }
    }
    all.addAll(others);
    return all;
  }

  /** True if forbidden code has stopped every test. */
  public boolean refused() {
    return !results.isEmpty()
        && passed() == 0
        && mistakes().stream().allMatch(m -> m.finding().violates(HostRules.REFUSED));
  }

  /** The results of each lab or part, by its name, in order. */
  public Map<String, Grading> byLab() {
    return results.stream()
        .collect(
            Collectors.groupingBy(
                result -> unsafeLimits.apply(result.lesson()).lab(),
                LinkedHashMap::new,
                Collectors.collectingAndThen(
                    Collectors.toList(),
                    some -> new Grading(solution, sha256, some).withUnsafeLimits(unsafeLimits))));
  }

  Map<String, List<LessonResult>> byTopic() {
    return results.stream()
        .collect(
            Collectors.groupingBy(
                result -> result.lesson().topic(), LinkedHashMap::new, Collectors.toList()));
  }
}
