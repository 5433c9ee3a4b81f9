package paxoslab.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.opentest4j.AssertionFailedError;
import paxoslab.cli.MavenOutput.Section;
import paxoslab.cli.common.CourseFile;
import paxoslab.cli.common.ExitStatus;
import paxoslab.cli.common.LessonChoice;
import paxoslab.cli.common.OptionSyntax;
import paxoslab.cli.common.Surroundings;
import paxoslab.cli.common.Terminal;
import paxoslab.cli.common.UserError;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.InstalledLab;
import paxoslab.report.LineWrap;
import paxoslab.report.TestFailures;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.runner.OwnLessons;
import paxoslab.runner.RunOptions;
import paxoslab.runner.jupiter.LabProperties;
import paxoslab.runner.jupiter.LessonFilter;
import paxoslab.store.Assignment;
import paxoslab.store.Part;

/**
 * The tests of {@code mvn test} in every course. Runs {@code ./lab test}, so that both commands
 * give the same report, and passes each result to JUnit.
 */
final class CourseLessons {
  /** The method whose tests {@link OwnTestsReport} lists. */
  static final String OWN_TESTS = "ownTests";

  private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final Path root = ProjectRoot.ofProcess();
  private final LabProperties properties = LabProperties.fromSystem();
  private final List<String> only = LessonFilter.wanted();
  private final String part = System.getProperty("lab.part", "").strip();
  private long lastProgress = System.nanoTime();

  private record Outcome(int status, String report, List<DynamicTest> tests) {}

  @TestFactory
  List<DynamicTest> lessons() throws IOException {
    String named = properties.solution();
    String solution = named == null ? DefaultSolution.of(gradedLab(), root) : named;
    List<String> selection = new ArrayList<>();
    if (!part.isEmpty()) {
      selection.addAll(List.of("--lab", part));
    }
    if (!only.isEmpty()) {
      selection.addAll(List.of("--only", String.join(",", only)));
    }
    Outcome outcome = run(solution, selection);
    if (outcome.status() == ExitStatus.CANNOT_RUN) {
      MavenOutput.add(root, Section.GRADE, "\n" + outcome.report(), System.out);
      throw new AssertionFailedError(outcome.report().strip());
    }
    boolean replaced = named == null && solution.equals(InstalledLab.REFERENCE);
    String reason = replaced ? DefaultSolution.reason() : "";
    MavenOutput.add(root, Section.GRADE, "\n" + outcome.report() + reason, System.out);
    return outcome.tests();
  }

  /**
   * The ungraded tests in {@code lessons/src}. Only the graded lab's tests run, because the student
   * may not have begun the others.
   */
  @TestFactory
  List<DynamicTest> ownTests() throws IOException {
    if (!only.isEmpty()) {
      return List.of();
    }
    CourseFile course = CourseFile.in(root);
    Assignment lab = gradedLab();
    List<String> ids = new ArrayList<>();
    for (LessonMethod test : OwnLessons.of(root)) {
      if (!course.grades(test) && belongsTo(lab, test)) {
        ids.add(test.id());
      }
    }
    if (ids.isEmpty()) {
      return List.of();
    }
    String solution =
        Objects.requireNonNullElseGet(properties.solution(), () -> DefaultSolution.of(lab, root));
    Outcome outcome = run(solution, List.of("--only", String.join(",", ids)));
    if (outcome.status() == ExitStatus.CANNOT_RUN) {
      String reason = String.join(", ", ids) + " can't run: " + outcome.report().strip();
      return List.of(test("Own tests", new AssertionFailedError(reason)));
    }
    return outcome.tests();
  }

  private Assignment gradedLab() throws IOException {
    CourseFile course = CourseFile.in(root);
    if (!part.isEmpty()) {
      return course.asked(part, root);
    } else if (!only.isEmpty()) {
      return labOf(LessonChoice.of(root, only, OptionSyntax.MAVEN).get(0));
    }
    return course.latest(DefaultSolution.STUB, root);
  }

  /** All parts of Paxos are one solution. */
  private static boolean belongsTo(Assignment lab, LessonMethod test) {
    return test.lab() == null ? lab.lab() == null : test.lab().name().equals(lab.name());
  }

  private static Assignment labOf(LessonMethod test) {
    return test.lab() == null ? Assignment.of(Part.A) : new Assignment(null, test.lab());
  }

  private Outcome run(String solution, List<String> selection) {
    if (properties.traceFile() != null) {
      throw new UserError("-Dlab.trace needs the class of the recorded test; or use ./lab replay");
    }
    List<String> command = new ArrayList<>(List.of("test", "--maven", "--solution", solution));
    command.addAll(selection);
    RunOptions options = properties.options();
    if (options.seed() != null) {
      command.add("--seed=" + options.seed());
    } else if (options.seeds() > 0) {
      command.add("--seeds=" + options.seeds());
    }
    if (properties.hints() != null) {
      command.add("--hints=" + properties.hints());
    }
    StringWriter report = new StringWriter();
    StringWriter notices = new StringWriter();
    List<DynamicTest> tests = new ArrayList<>();
    TestFailures failures = new TestFailures(MavenOutput.isUsed(), Terminal.ofProject()::adapt);
    Main lab = new Main(writingTo(new PrintWriter(report), new PrintWriter(notices)));
    lab.onResult(
        (result, graded, explained) -> {
          Throwable failure = result.passed() ? null : failures.of(result, graded, explained);
          tests.add(test(result.lesson().displayName(), failure));
          showProgress(result, tests.size());
        });
    int status = lab.run(command.toArray(String[]::new));
    return new Outcome(status, wrapped(notices.toString()) + report, tests);
  }

  /** Wraps each notice as a terminal would show it. Its indented lines may be code, and stay. */
  private static String wrapped(String notices) {
    StringBuilder text = new StringBuilder();
    for (String line : notices.lines().toList()) {
      text.append(line.startsWith(" ") ? line : LineWrap.at(2, line)).append('\n');
    }
    return text.toString();
  }

  /** The user is in the project's directory, even if Maven runs the tests in a module's. */
  private Surroundings writingTo(PrintWriter out, PrintWriter err) {
    Surroundings process = Surroundings.ofProcess();
    return new Surroundings(
        root, root, out, err, false, false, process.environment(), process.classPath());
  }

  private void showProgress(LessonResult last, int done) {
    if (System.nanoTime() - lastProgress >= PROGRESS_NANOS) {
      lastProgress = System.nanoTime();
      System.out.printf("running: %s (test %d)%n", last.lesson().topicTitle(), done);
    }
  }

  /** Without its own source, Surefire would name and sort the test as "lessons()[100]". */
  private static DynamicTest test(String name, @Nullable Throwable failure) {
    return DynamicTest.dynamicTest(
        name,
        URI.create("lab:test"),
        () -> {
          if (failure != null) {
            throw failure;
          }
        });
  }
}
