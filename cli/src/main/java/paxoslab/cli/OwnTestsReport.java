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
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.opentest4j.AssertionFailedError;
import paxoslab.bundle.TestSources;
import paxoslab.cli.MavenOutput.Section;
import paxoslab.config.ProjectRoot;
import paxoslab.junit.LessonInvocation;
import paxoslab.junit.Peers;
import paxoslab.junit.Service;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.StudentTests;
import paxoslab.runner.jupiter.LessonFilter;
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

  private static final String SUREFIRE_REPORTS = "in target/surefire-reports";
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

  /** The number of those that failed, and that {@link MavenReport} explains. */
  private int explainedFailures;

  private boolean hasRunTest;

  /**
   * True if {@link CourseLessons} chose the simulated tests, which leaves out unedited examples.
   */
  private boolean skipsExamples;

  /** Why JUnit skipped the first test that only its lab can run. */
  private @Nullable String skipReason;

  private @Nullable TestPlan testPlan;

  /** Null until a simulated test needs it. */
  private @Nullable GradedTests graded;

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
    skipsExamples |=
        source instanceof MethodSource method
            && isOwnTestsOfCourse(method)
            && LessonFilter.selectedNames().isEmpty();
    if (result.getStatus() == TestExecutionResult.Status.FAILED) {
      Uncheck.run(() -> MavenVerdict.recordFailure(root));
    }
    if (failure instanceof ParameterResolutionException
        && source instanceof MethodSource method
        && lacksAnnotation(method)) {
      errors.add(
          "%s.%s: annotate its parameter, as in @Peers(3) Cluster, @Peers(3) TestEnv or @Servers(value = 3, clients = 1) Store"
              .formatted(method.getJavaClass().getSimpleName(), method.getMethodName()));
    } else if (source instanceof MethodSource method && isSimulated(method)) {
      recordSimulatedTest(test, method, failure);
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

  /** True if the simulator never saw this test, because only an annotation tells JUnit about it. */
  private static boolean lacksAnnotation(MethodSource method) {
    return Stream.of(method.getJavaMethod().getParameters())
        .anyMatch(parameter ->
            parameter.getAnnotations().length == 0
                && parameter.getType().getPackage() == Peers.class.getPackage());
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
        || LessonInvocation.isSimulated(method.getJavaMethod());
  }

  /**
   * Records a simulated test's outcome. Another report already shows each {@link
   * AssertionFailedError}, unless {@link CourseLessons} ran it as one of the student's own tests.
   */
  private void recordSimulatedTest(
      TestIdentifier test, MethodSource method, @Nullable Throwable failure) {
    boolean isRunByCourse = method.getJavaClass() == CourseLessons.class;
    if (test.isTest() && isOwnTestsOfCourse(method)) {
      if (failure == null) {
        passed++;
      } else {
        failures.add(describeSimulatedFailure(test, failure));
      }
    } else if (failure != null && !(failure instanceof AssertionFailedError)) {
      errors.add(message(failure));
    } else if (!isRunByCourse && !isGraded(LessonMethod.of(method.getJavaMethod()))) {
      passed += failure == null ? 1 : 0;
      explainedFailures += failure == null ? 0 : 1;
    }
  }

  private static boolean isOwnTestsOfCourse(MethodSource method) {
    return method.getJavaClass() == CourseLessons.class
        && method.getMethodName().equals(CourseLessons.OWN_TESTS);
  }

  private boolean isGraded(LessonMethod test) {
    if (graded == null) {
      graded = Uncheck.apply(GradedTests::in, root);
    }
    return graded.contains(test);
  }

  /** The failure's line, and the command that says more. */
  private Failure describeSimulatedFailure(TestIdentifier test, Throwable failure) {
    // Failures of graded tests keep their place in "./lab why".
    String command = MavenOutput.hasText(root, Section.GRADE) ? "./lab test --only " : "./lab why ";
    String more = JUnitBridge.idOf(test).map(id -> "\n" + MARGIN + command + id).orElse("");
    return new Failure(
        FAIL + LineWrap.hangingIndent(FAIL.length(), firstLine(failure)) + more,
        /* solutionThrew= */ false);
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
    if (errors.isEmpty() || !failures.isEmpty() || explainedFailures > 0) {
      reportOwnTests(); // A line that says only "passed" must not stand beside an error.
    }
    for (String error : errors) {
      add(Section.GRADE, "\nError: " + error + "\n");
    }
    // A full run includes such tests by their ids, but selecting their class runs nothing.
    if (skipReason != null && !hasRunTest) {
      add(Section.GRADE, "\nNot run: " + skipReason + "\n");
    }
    skipReason = null;
    hasRunTest = false;
    skipsExamples = false;
    failures.clear();
    errors.clear();
    passed = 0;
    explainedFailures = 0;
  }

  /** The screen ends with one total: that of the grade, unless only these tests fail. */
  private void reportOwnTests() {
    int failed = failures.size() + explainedFailures;

    if (failed == 0) {
      if (passed > 0) {
        add(
            Section.OWN_TESTS,
            MavenOutput.hasGrade(root) ? "\nYour own tests pass.\n" : total(failed));
      }
    } else if (MavenOutput.hasText(root, Section.GRADE)) {
      if (failures.size() > MAX_BELOW_GRADE) {
        String more = listFailures(MAX_BELOW_GRADE, MAX_LISTED_FAILURES, SUREFIRE_REPORTS);
        add(Section.OWN_TESTS, "\nMore failures of your own tests\n" + more);
      }
      if (!failures.isEmpty()) {
        String first = listFailures(0, MAX_BELOW_GRADE, "above");
        add(Section.OWN_FAILURES, "\nFailures of your own tests (no points)\n" + first);
      }
    } else {
      String list = listFailures(0, MAX_LISTED_FAILURES, SUREFIRE_REPORTS);
      add(Section.OWN_FAILURES, (list.isEmpty() ? "" : "\n" + list) + total(failed));
    }
  }

  /** The count, after the tests that it omits. */
  private String total(int failed) {
    String total = "\nYour own tests (no points): %d passed, %d failed\n".formatted(passed, failed);
    List<String> examples =
        skipsExamples
            ? StudentTests.in(root).namesOfFiles(Uncheck.apply(TestSources::untouchedFiles, root))
            : List.of();
    String omitted = "Examples that don't run until you edit them: " + String.join(", ", examples);
    return examples.isEmpty() ? total : "\n" + LineWrap.hangingIndent(2, omitted) + total;
  }

  private void add(Section section, String text) {
    MavenOutput.add(root, section, text, out);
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
