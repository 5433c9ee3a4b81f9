package paxoslab.course.grading;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import paxoslab.course.Hold;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.GradeResult.PartResult;
import paxoslab.course.results.LeftOutTests;
import paxoslab.course.results.ResultInputs;
import paxoslab.course.rubric.LabPoints;
import paxoslab.course.rubric.LabPoints.PartPlan;
import paxoslab.runner.LessonMethod;

/**
 * Finds the results of a lab that are for other tests or points than the course has now.
 *
 * <p>A later command needn't repeat {@code --only} or the secret, and may be for another lab. So a
 * selection of tests, secret seeds and a base are required only if a classmate's result has them.
 */
public final class CurrentTests {
  private final LabPoints points;
  private final ResultInputs current;
  private final Set<String> gradedTests = new HashSet<>();
  private final boolean requiresSecret;
  private final boolean requiresBase;

  /**
   * Prepares the check.
   *
   * @param points the tests that count, including those that {@code --only} omits
   * @param counting all results of the lab that count
   */
  public CurrentTests(GradingSettings settings, LabPoints points, List<GradeResult> counting) {
    this.points = points;
    current = settings.inputs("");
    List<ResultInputs> inputs = counting.stream().map(GradeResult::inputs).toList();
    inputs.forEach(each -> gradedTests.addAll(each.lessonIds()));
    requiresSecret = inputs.stream().anyMatch(each -> !each.secret().isEmpty());
    requiresBase = inputs.stream().anyMatch(each -> Objects.equals(each.base(), current.base()));
  }

  /** The hold of a result that has to be graded again. */
  public Optional<Hold> hold(GradeResult result) {
    return difference(result).map(detail -> new Hold(Hold.Reason.OTHER_TESTS, detail));
  }

  private Optional<String> difference(GradeResult result) {
    ResultInputs inputs = result.inputs();
    if (requiresSecret && inputs.secret().isEmpty()) {
      return Optional.of("no secret seeds");
    } else if (requiresBase && !Objects.equals(inputs.base(), current.base())) {
      return Optional.of("another base");
    } else if (inputs.lab().equals(current.lab()) && inputs.lessons().equals(current.lessons())) {
      // Only then are the digests comparable.
      return inputs.rubric().equals(current.rubric())
          ? Optional.empty()
          : Optional.of("other points, seeds or limits");
    }
    return points.lessons().stream()
        .filter(test -> test.points() > 0 && lacks(result, test.id()))
        .findFirst()
        .map(test -> "without " + test.id())
        .or(() -> hasPointsOf(points, result) ? Optional.empty() : Optional.of("other points"));
  }

  private boolean lacks(GradeResult result, String id) {
    LeftOutTests leftOut = result.leftOutTests();
    boolean isRequired =
        gradedTests.contains(id) || (leftOut != null && leftOut.verdictDigests().containsKey(id));
    return isRequired && !result.inputs().lessonIds().contains(id);
  }

  /** True if each part of a result has these points. */
  static boolean hasPointsOf(LabPoints points, GradeResult result) {
    Map<String, LessonMethod> tests = testsByLabel(result, points);
    for (PartResult part : result.parts()) {
      LessonMethod test = tests.get(part.label());
      if (test == null || test.points() != part.points()) {
        return false;
      }
    }
    return true;
  }

  /** The tests with the points of each part, keyed by the labels of a result's parts. */
  static Map<String, LessonMethod> testsByLabel(GradeResult result, LabPoints points) {
    Map<String, LessonMethod> tests = new HashMap<>();
    for (PartPlan plan : points.parts(!result.inputs().secret().isEmpty())) {
      tests.put(plan.label(), plan.test());
    }
    return tests;
  }
}
