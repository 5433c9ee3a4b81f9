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
 * @param job the settings with the new rubric
 * @param before the rubric that the folder's results were graded with
 */
public record Repricing(GradingSettings job, CourseRubric before, Scope scope) {
  /** The results to reprice. */
  public enum Scope {
    /** Only those that are otherwise up to date, because the command regrades the rest. */
    UP_TO_DATE,
    /** Also those from another grader version, fewer tests or another secret. */
    ALL
  }

  /** True if the two rubrics differ, but would give the same verdicts. */
  public boolean changesOnlyPoints() {
    return !before.digest(job.lessons()).equals(job.rubric().digest(job.lessons()))
        && before.verdictDigest(job.lessons()).equals(job.rubric().verdictDigest(job.lessons()));
  }

  /** The repriced result; empty if it is up to date or must be regraded. */
  public Optional<GradeResult> of(GradeResult old) {
    ResultInputs oldInputs = old.basis();
    ResultInputs newInputs = job.basis(oldInputs.submission());
    ResultInputs expectedOldInputs = newInputs.withRubric(before.digest(job.lessons()));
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
    ResultInputs newInputs = job.basis("");
    return results.stream()
        .filter(
            result ->
                result.basis().differencesTo(newInputs).contains(ResultInputs.OTHER_RUBRIC)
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
    for (PartPlan plan : job.rubric().parts(job.lessons(), !result.basis().secret().isEmpty())) {
      lessons.put(plan.part().label(plan.lesson().id()), plan.lesson());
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
