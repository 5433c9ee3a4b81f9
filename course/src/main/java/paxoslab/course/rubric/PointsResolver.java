package paxoslab.course.rubric;

import static paxoslab.course.rubric.CourseRubric.orDefault;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import paxoslab.course.rubric.CourseRubric.Stage;
import paxoslab.course.rubric.CourseRubric.TestSettings;
import paxoslab.course.rubric.TestPoints.Followed;
import paxoslab.course.rubric.TestPoints.Source;
import paxoslab.course.rubric.TestPoints.Standing;
import paxoslab.runner.LessonMethod;
import paxoslab.scenario.Bounds;

/**
 * The steps of {@link LabPoints#resolve}. A test's points are the first of these that exists: its
 * {@code points} in {@code lessons}, its share of a topic's total, and its default.
 *
 * <p>A course file that doesn't list a split-off test may predate the split. So such a test
 * <i>follows</i> its origin, the test that it was split from.
 *
 * <p>Contradictory settings still get an answer, which {@link PointsCheck} rejects.
 */
final class PointsResolver {
  private final List<LessonMethod> suite;
  private final CourseRubric rubric;
  private final DefaultPoints defaults;
  private final Map<String, List<LessonMethod>> splitsByOrigin;

  private record Amount(int points, Source source) {}

  /** The points that no topic's total may change, by id. */
  private final Map<String, Amount> fixed = new HashMap<>();

  /** The other tests' shares of their topics' totals, by id. */
  private final Map<String, Integer> shares = new HashMap<>();

  PointsResolver(List<LessonMethod> suite, CourseRubric rubric, DefaultPoints defaults) {
    this.suite = suite;
    this.rubric = rubric;
    this.defaults = defaults;
    splitsByOrigin = suite.stream().collect(Collectors.groupingBy(LessonMethod::splitFrom));
  }

  List<TestPoints> resolve() {
    for (LessonMethod test : suite) {
      Integer points = rubric.settingsOf(test.id()).points();
      if (points != null) {
        fix(test, new Amount(points, Source.LESSONS));
      }
    }
    do {
      shares.clear();
      rubric.topics().forEach(this::divide);
    } while (makeRoomForSecretPoints());
    return suite.stream().map(this::describe).toList();
  }

  /** Fixes a test's points. They cover the tests that follow it. */
  private void fix(LessonMethod test, Amount amount) {
    fixed.put(test.id(), amount);
    for (LessonMethod split : splitFrom(test)) {
      if (rubric.origin(split.id()).equals(test.id())) {
        fixed.put(split.id(), new Amount(0, Source.ORIGIN_IN_COURSE));
      }
    }
  }

  private List<LessonMethod> splitFrom(LessonMethod origin) {
    return splitsByOrigin.getOrDefault(origin.id(), List.of());
  }

  private void divide(TopicTotal topic) {
    Map<String, Integer> weights = new TreeMap<>();
    int rest = topic.points();
    for (LessonMethod test : suite) {
      if (!topic.covers(test) || standingInCourse(test) != Standing.COUNTS) {
        continue;
      }
      if (fixed.containsKey(test.id())) {
        rest -= amount(test).points();
      } else if (defaults.of(test) > 0) {
        weights.put(test.id(), defaults.of(test));
      }
    }
    shares.putAll(TopicTotal.apportion(Math.max(0, rest), weights));
  }

  /**
   * Gives a test the points that it had before a split, if its secret points need them. Returns
   * true if there was such a test.
   */
  private boolean makeRoomForSecretPoints() {
    for (LessonMethod test : suite) {
      int secret = orDefault(rubric.settingsOf(test.id()).secretPoints(), 0);
      if (!fixed.containsKey(test.id())
          && secret > Math.max(amount(test).points(), defaults.of(test))) {
        int beforeSplit = defaults.of(test) + splitFrom(test).stream().mapToInt(defaults::of).sum();
        if (secret <= beforeSplit) {
          fix(test, new Amount(beforeSplit, Source.SECRET_POINTS));
          return true;
        }
      }
    }
    return false;
  }

  private Amount amount(LessonMethod test) {
    Amount fixedAmount = fixed.get(test.id());
    if (fixedAmount != null) {
      return fixedAmount;
    }
    Integer share = shares.get(test.id());
    return share == null
        ? new Amount(defaults.of(test), defaults.sourceOf(test))
        : new Amount(share, Source.TOPIC);
  }

  private Standing standingInCourse(LessonMethod test) {
    if (isNamed(test, rubric.leftOut())) {
      return Standing.LEFT_OUT;
    }
    boolean isInNoStage = !rubric.stages().isEmpty() && stagesOf(test).isEmpty();
    return isInNoStage ? Standing.IN_NO_STAGE : Standing.COUNTS;
  }

  private List<Stage> stagesOf(LessonMethod test) {
    return rubric.stages().stream().filter(stage -> isNamed(test, stage.tests())).toList();
  }

  private boolean isNamed(LessonMethod test, Set<String> prefixes) {
    return beginsWithAny(test.id(), prefixes) || beginsWithAny(rubric.origin(test.id()), prefixes);
  }

  private static boolean beginsWithAny(String id, Set<String> prefixes) {
    return prefixes.stream().anyMatch(id::startsWith);
  }

  private TestPoints describe(LessonMethod test) {
    TestSettings settings = rubric.settingsOf(test.id());
    Amount amount = amount(test);
    int points = amount.points();
    int defaultPoints = defaults.of(test);
    // In a saved result, the origin still checks what a newer test does, and so has its points.
    for (LessonMethod split : splitFrom(test)) {
      if (defaults.isNewerThanResult(split)) {
        points += standingInCourse(split) == Standing.COUNTS ? amount(split).points() : 0;
        defaultPoints += defaults.of(split);
      }
    }
    int visiblePoints = points * (100 - rubric.secret().share()) / 100;
    LessonMethod configured = configure(test, points, settings);
    return new TestPoints(
        configured,
        Math.min(points, orDefault(settings.secretPoints(), points - visiblePoints)),
        orDefault(settings.secretSeeds(), configured.seeds()),
        defaults.isNewerThanResult(test) ? Standing.NEWER_THAN_RESULT : standingInCourse(test),
        test.isWithheld()
            || rubric.settingsOf(rubric.origin(test.id())).visibility() == Visibility.HIDDEN,
        stagesOf(test).stream().map(Stage::name).toList(),
        defaultPoints,
        amount.source(),
        followed(test));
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

  private Set<Followed> followed(LessonMethod test) {
    Set<Followed> followed = EnumSet.noneOf(Followed.class);
    if (standingInCourse(test) == Standing.LEFT_OUT
        && !beginsWithAny(test.id(), rubric.leftOut())) {
      followed.add(Followed.LEAVE_OUT);
    }
    if (stagesOf(test).stream().anyMatch(stage -> !beginsWithAny(test.id(), stage.tests()))) {
      followed.add(Followed.STAGE);
    }
    String originId = rubric.origin(test.id());
    TestSettings origin = rubric.settingsOf(originId);
    if (!originId.equals(test.id())
        && (origin.visibility() != null || origin.secretVisibility() != null)) {
      followed.add(Followed.VISIBILITY);
    }
    return followed;
  }
}
