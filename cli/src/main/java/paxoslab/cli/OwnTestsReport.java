package paxoslab.cli;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.io.function.Uncheck;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.opentest4j.AssertionFailedError;
import paxoslab.cli.MavenOutput.Section;
import paxoslab.config.ProjectRoot;
import paxoslab.junit.Lesson;
import paxoslab.junit.Service;
import paxoslab.solution.SolutionCompiler;
import paxoslab.util.LineWrap;

/**
 * Reports the JUnit results that the grade omits: the student's own tests, and errors that kept a
 * test from running. A course's pom turns off Surefire's list, so a failure would otherwise be
 * invisible.
 */
public final class OwnTestsReport implements TestExecutionListener {
  private static final int MAX_LISTED_FAILURES = 10;

  /**
   * The number of failures that fit on the screen below the grade. Further ones are listed above
   * it.
   */
  private static final int MAX_BELOW_GRADE = 2;

  private static final String FAIL = "  FAIL  ";
  private static final String MARGIN = " ".repeat(FAIL.length());

  /**
   * A failed test's entry in the report, and whether the exception came from the solution's code.
   */
  private record Failure(String text, boolean solutionThrew) {}

  private final Path root;
  private final PrintStream out;
  private final boolean enabled;
  private final List<Failure> failures = new ArrayList<>();

  /** The messages of errors that belong to none of the student's own tests. */
  private final Set<String> errors = new LinkedHashSet<>();

  /** The number of the student's own tests that passed. */
  private int passed;

  private boolean hasRunTest;

  /** Why JUnit skipped the first test that only its lab can run. */
  private @Nullable String skipReason;

  private @Nullable TestPlan testPlan;

  public OwnTestsReport() {
    this(ProjectRoot.ofProcess(), System.out, MavenOutput.isUsed());
  }

  OwnTestsReport(Path root, PrintStream out, boolean enabled) {
    this.root = root;
    this.out = out;
    this.enabled = enabled;
  }

  @Override
  public synchronized void testPlanExecutionStarted(TestPlan plan) {
    testPlan = plan;
  }

  @Override
  public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
    if (!enabled) {
      return;
    }
    Throwable failure = result.getThrowable().orElse(null);
    TestSource source = sourceOf(test);
    if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
      if (skipReason == null && failure != null && needsItsLab(source)) {
        skipReason = message(failure);
      }
      return;
    }
    hasRunTest |= test.isTest();
    if (result.getStatus() == TestExecutionResult.Status.FAILED) {
      Uncheck.run(() -> MavenVerdict.recordFailure(root));
    }
    if (source instanceof MethodSource method && isSimulated(method)) {
      recordSimulatedTest(method, failure, test.isTest());
    } else if (failure == null) {
      passed += test.isTest() ? 1 : 0; // JUnit also reports containers, such as classes.
    } else if (source instanceof MethodSource method) {
      String name = "." + method.getMethodName() + invocationName(test, method);
      failures.add(describeFailure(method.getJavaClass(), name, failure));
    } else if (source instanceof ClassSource type) {
      failures.add(describeFailure(type.getJavaClass(), /* nameSuffix= */ "", failure));
    } else {
      errors.add(message(failure));
    }
  }

  private static boolean needsItsLab(@Nullable TestSource source) {
    return source instanceof MethodSource method
        && List.of(method.getJavaMethod().getParameterTypes()).contains(Service.class);
  }

  /** The method or class of a test; for a dynamic test, its factory method. */
  private @Nullable TestSource sourceOf(TestIdentifier test) {
    TestSource source = test.getSource().orElse(null);
    if (source instanceof MethodSource || source instanceof ClassSource || testPlan == null) {
      return source;
    }
    return testPlan.getParent(test).map(this::sourceOf).orElse(null);
  }

  /**
   * True for a test that runs in the simulator, as opposed to a plain JUnit test. {@link
   * CourseLessons} presents the course's tests and the student's simulated ones to JUnit.
   */
  private static boolean isSimulated(MethodSource method) {
    return method.getJavaClass() == CourseLessons.class
        || method.getJavaMethod().isAnnotationPresent(Lesson.class);
  }

  /**
   * Records a simulated test's outcome. Another report already shows each {@link
   * AssertionFailedError}, unless it comes from one of the student's own tests.
   */
  private void recordSimulatedTest(
      MethodSource method, @Nullable Throwable failure, boolean isTest) {
    boolean isOwn =
        isTest
            && method.getJavaClass() == CourseLessons.class
            && method.getMethodName().equals(CourseLessons.OWN_TESTS);
    if (failure == null) {
      passed += isOwn ? 1 : 0;
    } else if (isOwn) {
      failures.add(
          new Failure(
              FAIL + LineWrap.hangingIndent(FAIL.length(), firstLine(failure)),
              /* solutionThrew= */ false));
    } else if (!(failure instanceof AssertionFailedError)) {
      errors.add(message(failure));
    }
  }

  /**
   * Returns the display name if it adds to the method's name, as it does for a parameterized test.
   */
  private static String invocationName(TestIdentifier test, MethodSource method) {
    return test.getDisplayName().startsWith(method.getMethodName())
        ? ""
        : " " + test.getDisplayName();
  }

  /** The test's name and line, the message's first line, and the solution's line if it threw. */
  private static Failure describeFailure(Class<?> testClass, String nameSuffix, Throwable failure) {
    String line =
        Stream.of(failure.getStackTrace())
            .filter(frame -> frame.getClassName().equals(testClass.getName()))
            .findFirst()
            .map(frame -> " (%s:%d)".formatted(frame.getFileName(), frame.getLineNumber()))
            .orElse("");
    String message = MARGIN + LineWrap.hangingIndent(FAIL.length(), firstLine(failure));
    String thrownAt =
        Stream.of(failure.getStackTrace())
            .takeWhile(frame -> !frame.getClassName().startsWith(testClass.getName()))
            .filter(
                frame -> frame.getClassName().startsWith(SolutionCompiler.STUDENT_PACKAGE + "."))
            .findFirst()
            .map(frame ->
                "\n%sat %s:%d".formatted(MARGIN, frame.getFileName(), frame.getLineNumber()))
            .orElse("");
    String name = FAIL + testClass.getSimpleName() + nameSuffix + line;
    return new Failure(name + "\n" + message + thrownAt, !thrownAt.isEmpty());
  }

  private static String firstLine(Throwable failure) {
    String message = failure instanceof AssertionError ? message(failure) : failure.toString();
    return message.strip().lines().findFirst().orElse("");
  }

  private static String message(Throwable failure) {
    return Objects.requireNonNullElse(failure.getMessage(), failure.toString());
  }

  @Override
  public synchronized void testPlanExecutionFinished(TestPlan plan) {
    // As in the grade's report, exceptions come first.
    failures.sort(Comparator.comparing(failure -> !failure.solutionThrew()));
    String heading =
        "\nYour own tests (no points): %d passed, %d failed\n".formatted(passed, failures.size());
    if (failures.size() > MAX_BELOW_GRADE) {
      String more = "\nMore failures of your own tests\n";
      MavenOutput.add(
          root,
          Section.OWN_TESTS,
          more + listFailures(MAX_BELOW_GRADE, MAX_LISTED_FAILURES, "in target/surefire-reports"),
          out);
    }
    if (!failures.isEmpty()) {
      MavenOutput.add(
          root, Section.OWN_FAILURES, heading + listFailures(0, MAX_BELOW_GRADE, "above"), out);
    } else if (passed > 0) {
      MavenOutput.add(root, Section.OWN_TESTS, heading, out);
    }
    for (String error : errors) {
      MavenOutput.add(root, Section.GRADE, "\nError: " + error + "\n", out);
    }
    // A full run includes such tests by their ids, but selecting their class runs nothing.
    if (skipReason != null && !hasRunTest) {
      MavenOutput.add(root, Section.GRADE, "\nNot run: " + skipReason + "\n", out);
    }
    skipReason = null;
    hasRunTest = false;
    failures.clear();
    errors.clear();
    passed = 0;
  }

  /** Lists the failures with indexes in [from, to), and says where to find the remaining ones. */
  private String listFailures(int from, int to, String whereToFindRest) {
    StringBuilder text = new StringBuilder();
    for (Failure failure : failures.subList(from, Math.min(to, failures.size()))) {
      text.append(failure.text()).append('\n');
    }
    if (failures.size() > to) {
      text.append("  and %d more %s\n".formatted(failures.size() - to, whereToFindRest));
    }
    return text.toString();
  }
}
