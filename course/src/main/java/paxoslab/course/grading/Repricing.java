package paxoslab.course.grading;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.GradeResult.PartResult;
import paxoslab.course.results.ResultInputs;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.course.rubric.CourseRubric.PartPlan;
import paxoslab.runner.LessonMethod;

/**
 * Recomputes points from saved verdicts when a new rubric changes only points.
 *
 * @param settings the settings with the new rubric
 * @param oldRubric the rubric that the folder's results were graded with
 */
public record Repricing(GradingSettings settings, CourseRubric oldRubric, Scope scope) {
  /** The results to reprice. */
  public enum Scope {
    /** Only those that are otherwise up to date, because the command regrades the rest. */
    UP_TO_DATE,
    /** Also those from another grader version, fewer tests or another secret. */
    ALL
  }

  /** True if the two rubrics differ, but would give the same verdicts. */
  public boolean changesOnlyPoints() {
    return !oldRubric
            .digest(settings.lessons())
            .equals(settings.rubric().digest(settings.lessons()))
        && oldRubric
            .verdictDigest(settings.lessons())
            .equals(settings.rubric().verdictDigest(settings.lessons()));
  }

  /** The repriced result; empty if it is up to date or must be regraded. */
  public Optional<GradeResult> reprice(GradeResult old) {
    ResultInputs oldInputs = old.inputs();
    ResultInputs newInputs = settings.inputs(oldInputs.submission());
    ResultInputs expectedOldInputs = newInputs.withRubric(oldRubric.digest(settings.lessons()));
    if (!oldInputs.equals(expectedOldInputs) && scope == Scope.UP_TO_DATE) {
      return Optional.empty();
    }
    Map<String, LessonMethod> lessons = testsByLabel(old);
    List<PartResult> parts = new ArrayList<>();
    for (PartResult part : old.parts()) {
      LessonMethod lesson = lessons.get(part.label());
      if (lesson == null) {
        return Optional.empty();
      }
      Optional<Integer> earned = repricedPoints(part, lesson.points(), lesson.partial());
      if (earned.isEmpty()) {
        return Optional.empty();
      }
      parts.add(part.with(lesson.points(), earned.get(), part.failure()));
    }
    return Optional.of(old.with(oldInputs.withRubric(newInputs.rubric()), parts));
  }

  /** Counts the results that still have another rubric's points. */
  public long countOutdated(List<GradeResult> results) {
    ResultInputs newInputs = settings.inputs("");
    return results.stream()
        .filter(
            result ->
                result.inputs().differencesTo(newInputs).contains(ResultInputs.OTHER_RUBRIC)
                    || hasOtherPoints(result))
        .count();
  }

  private boolean hasOtherPoints(GradeResult result) {
    Map<String, LessonMethod> lessons = testsByLabel(result);
    return result.parts().stream()
        .anyMatch(
            part -> {
              LessonMethod lesson = lessons.get(part.label());
              return lesson == null || lesson.points() != part.points();
            });
  }

  /** The tests under the new rubric, keyed by the labels of a result's parts. */
  private Map<String, LessonMethod> testsByLabel(GradeResult result) {
    Map<String, LessonMethod> lessons = new HashMap<>();
    for (PartPlan plan :
        settings.rubric().parts(settings.lessons(), !result.inputs().secret().isEmpty())) {
      lessons.put(plan.seedKind().label(plan.test().id()), plan.test());
    }
    return lessons;
  }

  /**
   * A part's new points. Partial credit is lost if a seed violates a hard rule, which the saved
   * result shows only by having earned 0. Returns empty if the old partial credit would have
   * rounded to 0 anyway.
   */
  private static Optional<Integer> repricedPoints(PartResult part, int points, boolean partial) {
    int passedSeeds = part.seeds().size() - part.failedSeeds().size();
    if (part.passed()) {
      return Optional.of(points);
    } else if (!partial || passedSeeds == 0) {
      return Optional.of(0);
    }
    int oldPartialPoints = part.points() * passedSeeds / part.seeds().size();
    if (oldPartialPoints == 0) {
      return Optional.empty();
    }
    return Optional.of(part.earned() == 0 ? 0 : points * passedSeeds / part.seeds().size());
  }
}
