package paxoslab.restart;

import java.util.List;
import paxoslab.runner.LessonMethod;

/** The graded tests of part D. */
public final class RestartSuite {
  private RestartSuite() {}

  /** Whether a test belongs to part D. */
  public static boolean has(LessonMethod lesson) {
    return lesson
        .method()
        .getDeclaringClass()
        .getPackageName()
        .equals(RestartSuite.class.getPackageName());
  }

  /** The tests, ordered by stage and id. */
  public static List<LessonMethod> lessons() {
    return LessonMethod.suite(
        List.of(
            OnePeerLessons.class,
            ForgottenLessons.class,
            SyncLessons.class,
            AnyMomentLessons.class));
  }
}
