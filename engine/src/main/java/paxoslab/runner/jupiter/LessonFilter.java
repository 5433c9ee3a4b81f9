package paxoslab.runner.jupiter;

import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;
import paxoslab.config.ProjectRoot;
import paxoslab.junit.Lesson;
import paxoslab.junit.LessonInvocation;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.OwnLessons;
import paxoslab.runner.StudentTests;

/**
 * Selects tests by {@code -Dlab.only=A01,B}, as {@code ./lab test --only} does, and keeps JUnit
 * from running a test that {@code CourseLessons} runs. JUnit's launcher finds this filter with
 * {@link java.util.ServiceLoader}.
 */
public final class LessonFilter implements PostDiscoveryFilter {
  /** Runs the graded tests and the user's simulated ones, and applies the selection itself. */
  private static final String COURSE_LESSONS_CLASS = "paxoslab.cli.CourseLessons";

  private final List<String> wanted = selectedNames();
  private @Nullable StudentTests studentTests;

  /** The ids, prefixes and method names in {@code lab.only}; empty for all tests. */
  public static List<String> selectedNames() {
    return Stream.of(System.getProperty("lab.only", "").split(","))
        .filter(name -> !name.isBlank())
        .toList();
  }

  @Override
  public FilterResult apply(TestDescriptor test) {
    if (!(test.getSource().orElse(null) instanceof MethodSource source)
        || source.getClassName().equals(COURSE_LESSONS_CLASS)) {
      return FilterResult.included("not a single test");
    }
    Method method = source.getJavaMethod();
    if (LessonInvocation.isSimulated(method)
        && isCourseClassSelected(test)
        && isRunByCourse(method)) {
      return FilterResult.excluded("CourseLessons runs it");
    }
    return FilterResult.includedIf(wanted.isEmpty() || isWanted(method));
  }

  private static boolean isCourseClassSelected(TestDescriptor test) {
    return test.getAncestors().stream()
        .flatMap(ancestor -> ancestor.getChildren().stream())
        .flatMap(other -> other.getSource().stream())
        .anyMatch(other ->
            other instanceof ClassSource type && type.getClassName().equals(COURSE_LESSONS_CLASS));
  }

  private boolean isRunByCourse(Method method) {
    Class<?> type = method.getDeclaringClass();
    if (type.getPackageName().matches("paxoslab\\.(graded|store|restart)")) {
      return true;
    }
    Path root = ProjectRoot.ofProcess();
    if (studentTests == null) {
      studentTests = StudentTests.in(root);
    }
    Lesson lesson = method.getAnnotation(Lesson.class);
    return studentTests.fileOf(type).isPresent()
        || (lesson != null && OwnLessons.courseDeclares(lesson.id(), root));
  }

  private boolean isWanted(Method method) {
    if (!LessonInvocation.isSimulated(method)) {
      return false;
    }
    List<LessonMethod> testsOfClass = LessonMethod.in(List.of(method.getDeclaringClass()));
    return wanted.stream()
        .flatMap(name -> LessonMethod.named(name, testsOfClass).stream())
        .anyMatch(lesson -> lesson.method().equals(method));
  }
}
