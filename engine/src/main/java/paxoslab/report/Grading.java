package paxoslab.report;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import paxoslab.host.StuckTaskException;
import paxoslab.rules.HostRules;
import paxoslab.runner.LessonResult;

/**
 * The results of a solution.
 *
 * @param solution its name: {@code skeleton}, {@code reference}, or a path
 * @param results one for each lesson that was played, by stage and id
 */
public record Grading(String solution, String sha256, List<LessonResult> results) {
  public Grading {
    results = List.copyOf(results);
  }

  public int points() {
    return results.stream().mapToInt(r -> r.lesson().points()).sum();
  }

  public int earned() {
    return results.stream().mapToInt(LessonResult::earned).sum();
  }

  public int passed() {
    return (int) results.stream().filter(LessonResult::passed).count();
  }

  public boolean allPassed() {
    return passed() == results.size();
  }

  List<Mistake> mistakes() {
    return Mistake.in(results);
  }

  /** True if code of the solution is refused, so that nothing was played. */
  public boolean refused() {
    return mistakes().stream().anyMatch(m -> m.finding().rule().equals(HostRules.REFUSED.id()));
  }

  /** True if a thread is stuck in the solution's code, and will be until the process ends. */
  public boolean leftTaskRunning() {
    return results.stream()
        .flatMap(result -> result.runs().stream())
        .flatMap(run -> run.failure().stream())
        .anyMatch(failure -> StuckTaskException.isCause(failure.cause()));
  }

  Map<String, List<LessonResult>> byTopic() {
    return results.stream()
        .collect(
            Collectors.groupingBy(
                result -> result.lesson().topic(), LinkedHashMap::new, Collectors.toList()));
  }
}
