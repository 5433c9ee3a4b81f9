package paxoslab.runner.jupiter;

import java.lang.reflect.Method;
import java.util.List;
import org.junit.jupiter.api.DisplayNameGenerator;
import paxoslab.junit.Lesson;
import paxoslab.runner.LessonMethod;

/**
 * Shows a graded test by its id and title in Maven and IDEs, as reports do. {@code
 * junit-platform.properties} makes this JUnit's default; other tests keep their usual names.
 */
public final class LessonNames extends DisplayNameGenerator.Standard {
  @Override
  public String generateDisplayNameForMethod(List<Class<?>> outer, Class<?> type, Method method) {
    if (!method.isAnnotationPresent(Lesson.class)) {
      return super.generateDisplayNameForMethod(outer, type, method);
    }
    try {
      return LessonMethod.of(method).displayName();
    } catch (IllegalArgumentException _) {
      // The test fails with this error when it runs. Here it would stop all other tests too.
      return method.getAnnotation(Lesson.class).id() + " " + method.getName();
    }
  }
}
