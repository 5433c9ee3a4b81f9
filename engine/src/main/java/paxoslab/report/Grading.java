package paxoslab.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import paxoslab.rules.HostRules;
import paxoslab.runner.LessonResult;

/**
 * The results of a solution.
 *
 * @param solution its name: {@code skeleton}, {@code reference}, or a path
 * @param results one for each lesson that was played, by stage and id
 * @param notRun the number of selected tests without a result; unless it is 0, this is no grade
 * @param numbered the ids of failed tests that the user has seen as problems 1, 2 and so on
 */
public record Grading(
    String solution, String sha256, List<LessonResult> results, int notRun, List<String> numbered) {
  public Grading {
    results = List.copyOf(results);
    numbered = List.copyOf(numbered);
  }

  /** A grading in which every selected test ran. */
  public Grading(String solution, String sha256, List<LessonResult> results) {
    this(solution, sha256, results, 0, List.of());
  }

  public boolean isComplete() {
    return notRun == 0;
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
    return isComplete() && passed() == results.size();
  }

  List<Mistake> mistakes() {
    List<Mistake> others = new ArrayList<>(Mistake.in(results));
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

  /** True if code of the solution is refused, so that nothing was played. */
  public boolean refused() {
    return mistakes().stream().anyMatch(m -> m.finding().rule().equals(HostRules.REFUSED.id()));
  }

  Map<String, List<LessonResult>> byTopic() {
    return results.stream()
        .collect(
            Collectors.groupingBy(
                result -> result.lesson().topic(), LinkedHashMap::new, Collectors.toList()));
  }
}
