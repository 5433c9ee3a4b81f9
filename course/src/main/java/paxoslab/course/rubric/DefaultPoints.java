package paxoslab.course.rubric;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import paxoslab.course.rubric.TestPoints.Source;
import paxoslab.runner.LessonMethod;

/**
 * A lab's points before a course's settings. They are the suite's, or for a saved result those of
 * the release that graded it.
 *
 * <p>A result may lack a test because that release didn't have it, or because the staff didn't run
 * it. Releases keep a lab's total, so in the first case the result's other tests have its points.
 */
final class DefaultPoints {
  private final Map<String, LessonMethod> testsById = new HashMap<>();
  private final Map<String, Integer> points = new HashMap<>();
  private final Set<String> newerThanResult = new HashSet<>();

  /** The parameters are those of {@link LabPoints#resolve}. */
  DefaultPoints(List<LessonMethod> suite, Map<String, Integer> testsOfResult) {
    suite.forEach(test -> testsById.put(test.id(), test));
    int surplus = 0;
    for (LessonMethod test : suite) {
      points.put(test.id(), testsOfResult.getOrDefault(test.id(), inSuite(test)));
      surplus += surplus(test);
    }
    List<LessonMethod> unexplained = new ArrayList<>();
    for (LessonMethod test : suite) {
      if (testsOfResult.containsKey(test.id()) || test.isOwn()) {
        continue;
      }
      LessonMethod origin = testsById.get(test.splitFrom());
      if (origin != null && surplus(origin) >= of(test) && of(test) > 0) {
        points.put(origin.id(), of(origin) - of(test));
        surplus -= of(test);
        newerThanResult.add(test.id());
      } else {
        unexplained.add(test);
      }
    }
    // Early releases moved points between tests without naming an origin.
    if (surplus > 0 && surplus == unexplained.stream().mapToInt(this::of).sum()) {
      for (LessonMethod test : unexplained) {
        points.put(test.id(), 0);
        newerThanResult.add(test.id());
      }
    }
  }

  int of(LessonMethod test) {
    return points.getOrDefault(test.id(), 0);
  }

  boolean isNewerThanResult(LessonMethod test) {
    return newerThanResult.contains(test.id());
  }

  Source sourceOf(LessonMethod test) {
    if (test.hasEditedPoints()) {
      return Source.EDITED_RUBRIC;
    }
    LessonMethod origin = testsById.get(test.splitFrom());
    if (origin != null && origin.hasEditedPoints() && !test.hasRubricEntry()) {
      return Source.ORIGIN_IN_RUBRIC;
    }
    return test.points() == test.declaredPoints() ? Source.ANNOTATION : Source.REPLACED_TEST;
  }

  private int inSuite(LessonMethod test) {
    return sourceOf(test) == Source.ORIGIN_IN_RUBRIC ? 0 : test.points();
  }

  /** The points that a test has in the result, beyond those that it has in the suite. */
  private int surplus(LessonMethod test) {
    return of(test) - inSuite(test);
  }
}
