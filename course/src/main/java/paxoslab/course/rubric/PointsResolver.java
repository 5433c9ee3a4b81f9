package paxoslab.course.rubric;

import static paxoslab.course.rubric.CourseRubric.orDefault;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import paxoslab.course.rubric.CourseRubric.Stage;
import paxoslab.course.rubric.CourseRubric.TestSettings;
import paxoslab.course.rubric.TestPoints.Standing;
import paxoslab.runner.LessonMethod;
import paxoslab.scenario.Bounds;

/**
 * The steps of {@link LabPoints#resolve}. A test's points are the first of these that exists: its
 * {@code points} in {@code lessons}, its share of a topic's total, and its default.
 *
 * <p>Contradictory settings still get an answer, which {@link PointsCheck} rejects.
 */
final class PointsResolver {
  private final List<LessonMethod> suite;
  private final CourseRubric rubric;

  /** The shares of their topics' totals, by id, of the tests without points of their own. */
  private final Map<String, Integer> shares = new HashMap<>();

  PointsResolver(List<LessonMethod> suite, CourseRubric rubric) {
    this.suite = suite;
    this.rubric = rubric;
  }

  List<TestPoints> resolve() {
    List<LessonMethod> counting =
        suite.stream().filter(test -> standing(test) == Standing.COUNTS).toList();
    for (TopicTotal topic : rubric.topics()) {
      shares.putAll(topic.divide(counting, id -> rubric.settingsOf(id).points()));
    }
    return suite.stream().map(this::describe).toList();
  }

  private Standing standing(LessonMethod test) {
    if (isNamed(test, rubric.leftOut())) {
      return Standing.LEFT_OUT;
    }
    boolean isInNoStage = !rubric.stages().isEmpty() && stagesOf(test).isEmpty();
    return isInNoStage ? Standing.IN_NO_STAGE : Standing.COUNTS;
  }

  private List<Stage> stagesOf(LessonMethod test) {
    return rubric.stages().stream().filter(stage -> isNamed(test, stage.tests())).toList();
  }

  private static boolean isNamed(LessonMethod test, Set<String> prefixes) {
    return prefixes.stream().anyMatch(test.id()::startsWith);
  }

  private TestPoints describe(LessonMethod test) {
    TestSettings settings = rubric.settingsOf(test.id());
    int points = orDefault(settings.points(), shares.getOrDefault(test.id(), test.points()));
    int visiblePoints = points * (100 - rubric.secret().share()) / 100;
    LessonMethod configured = configure(test, points, settings);
    return new TestPoints(
        configured,
        Math.min(points, orDefault(settings.secretPoints(), points - visiblePoints)),
        orDefault(settings.secretSeeds(), configured.seeds()),
        standing(test),
        test.isWithheld() || settings.visibility() == Visibility.HIDDEN,
        stagesOf(test).stream().map(Stage::name).toList(),
        shares.containsKey(test.id()));
  }

  private LessonMethod configure(LessonMethod test, int points, TestSettings settings) {
    // The course's limits replace only those that the test left at their defaults.
    Bounds bounds = test.bounds().usual(rubric.bounds()).with(settings.bounds());
    LessonMethod configured =
        test.with(
            points,
            orDefault(settings.seeds(), test.seeds()),
            orDefault(settings.partial(), test.partial()),
            bounds);
    return rubric.laws() == null ? configured : configured.withLaws(rubric.laws());
  }
}
