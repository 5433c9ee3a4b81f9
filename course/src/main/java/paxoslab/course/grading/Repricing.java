package paxoslab.course.grading;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.GradeResult.PartResult;
import paxoslab.course.results.LeftOutTests;
import paxoslab.course.results.ResultInputs;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.course.rubric.CourseRubric.PartPlan;
import paxoslab.runner.LessonMethod;

/**
 * Recomputes results from their saved verdicts when a new rubric changes points, leaves tests out
 * or puts them back.
 *
 * @param settings the settings with the new rubric
 * @param oldRubric the rubric that the folder's results were graded with
 * @param labTests all of the lab's tests, including those that the rubric or the command omits
 */
public record Repricing(
    GradingSettings settings, CourseRubric oldRubric, List<LessonMethod> labTests) {
  /** True if the rubrics differ in something that a result depends on. */
  public boolean isNeeded() {
    CourseRubric rubric = settings.rubric();
    return !oldRubric.digest(labTests).equals(rubric.digest(labTests))
        || labTests.stream().anyMatch(test -> oldRubric.leavesOut(test) != rubric.leavesOut(test));
  }

  /** True if grading the submission again would give the same result. */
  public boolean isUpToDate(GradeResult result) {
    return result.inputs().equals(settings.inputs(result.inputs().submission()));
  }

  /** The repriced result; empty if the change doesn't affect it, or it must be regraded. */
  public Optional<GradeResult> reprice(GradeResult old) {
    CourseRubric rubric = settings.rubric();
    List<String> oldIds = old.inputs().lessonIds();
    List<LessonMethod> oldTests =
        labTests.stream().filter(test -> oldIds.contains(test.id())).toList();
    // An earlier change of seeds or limits may still await a regrading. Digests are comparable
    // only within one version of the grader.
    boolean wasOutdated =
        old.inputs().lab().equals(settings.graderVersion())
            && !old.inputs().rubric().equals(oldRubric.digest(oldTests));
    LeftOutTests saved = leftOutTestsOf(old);
    Map<String, String> leftOut = new TreeMap<>(saved.verdictDigests());
    List<LessonMethod> tests = updateTests(oldIds, leftOut, wasOutdated);
    boolean isUnaffected =
        leftOut.equals(saved.verdictDigests())
            && oldRubric.digest(tests).equals(rubric.digest(tests));
    if (isUnaffected || tests.isEmpty()) {
      return Optional.empty();
    }

    List<LessonMethod> kept = tests.stream().filter(test -> oldIds.contains(test.id())).toList();
    boolean hasSameVerdicts = oldRubric.verdictDigest(kept).equals(rubric.verdictDigest(kept));
    if (!hasSameVerdicts && leftOut.equals(saved.verdictDigests())) {
      return Optional.empty();
    }
    // The old digest marks a result that still has to be regraded.
    ResultInputs inputs =
        old.inputs()
            .withTests(tests.stream().map(LessonMethod::id).toList())
            .withRubric(
                hasSameVerdicts && !wasOutdated ? rubric.digest(tests) : old.inputs().rubric());
    GradeResult remaining =
        old.with(inputs, saved.allParts())
            .restrictedTo(part -> !leftOut.containsKey(part.lesson()));
    Optional<GradeResult> repriced =
        repricedParts(remaining, tests).map(parts -> old.with(inputs, parts));
    return leftOut.isEmpty()
        ? repriced
        : repriced.map(
            result -> result.withLeftOutTests(new LeftOutTests(leftOut, saved.allParts())));
  }

  private static LeftOutTests leftOutTestsOf(GradeResult result) {
    return Objects.requireNonNullElse(
        result.leftOutTests(), new LeftOutTests(Map.of(), result.parts()));
  }

  /**
   * Returns a result's tests under the new rubric, and updates its {@link
   * LeftOutTests#verdictDigests} in {@code leftOut}.
   */
  private List<LessonMethod> updateTests(
      List<String> oldIds, Map<String, String> leftOut, boolean wasOutdated) {
    CourseRubric rubric = settings.rubric();
    List<LessonMethod> tests = new ArrayList<>();
    for (LessonMethod test : labTests) {
      boolean isDropped = rubric.leavesOut(test) && !oldRubric.leavesOut(test);
      boolean isPutBack = oldRubric.leavesOut(test) && !rubric.leavesOut(test);
      if (oldIds.contains(test.id()) && isDropped) {
        leftOut.put(
            test.id(),
            wasOutdated ? LeftOutTests.NO_VERDICT : oldRubric.verdictDigest(List.of(test)));
      } else if (oldIds.contains(test.id())) {
        tests.add(test);
      } else if (isPutBack && rubric.verdictDigest(List.of(test)).equals(leftOut.get(test.id()))) {
        leftOut.remove(test.id());
        tests.add(test);
      } else if (isPutBack) {
        leftOut.putIfAbsent(test.id(), LeftOutTests.NO_VERDICT);
      }
    }
    return tests;
  }

  private Optional<List<PartResult>> repricedParts(GradeResult result, List<LessonMethod> tests) {
    Map<String, LessonMethod> lessons = testsByLabel(result, tests);
    List<PartResult> parts = new ArrayList<>();
    for (PartResult part : result.parts()) {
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
    return Optional.of(parts);
  }

  /** Counts the results that still have another rubric's points. */
  public long countOutdated(List<GradeResult> results) {
    ResultInputs newInputs = settings.inputs("");
    return results.stream()
        .filter(
            result ->
                result.inputs().differencesTo(newInputs).contains(ResultInputs.OTHER_RUBRIC)
                    || hasOtherPoints(result)
                    || lacksTestThatWasPutBack(result))
        .count();
  }

  private boolean lacksTestThatWasPutBack(GradeResult result) {
    return settings.lessons().stream()
        .map(LessonMethod::id)
        .anyMatch(leftOutTestsOf(result).verdictDigests()::containsKey);
  }

  private boolean hasOtherPoints(GradeResult result) {
    Map<String, LessonMethod> lessons = testsByLabel(result, settings.lessons());
    return result.parts().stream()
        .anyMatch(
            part -> {
              LessonMethod lesson = lessons.get(part.label());
              return lesson == null || lesson.points() != part.points();
            });
  }

  /** The tests under the new rubric, keyed by the labels of a result's parts. */
  private Map<String, LessonMethod> testsByLabel(GradeResult result, List<LessonMethod> tests) {
    Map<String, LessonMethod> lessons = new HashMap<>();
    for (PartPlan plan : settings.rubric().parts(tests, !result.inputs().secret().isEmpty())) {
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
    if (points == part.points()) {
      return Optional.of(part.earned());
    } else if (part.passed()) {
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
