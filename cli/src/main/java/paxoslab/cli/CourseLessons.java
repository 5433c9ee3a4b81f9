package paxoslab.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.TestMethodOrder;
import org.opentest4j.AssertionFailedError;
import paxoslab.bundle.TestSources;
import paxoslab.cli.JUnitBridge.Outcome;
import paxoslab.cli.MavenOutput.Section;
import paxoslab.cli.common.CourseFile;
import paxoslab.cli.common.DefaultLab;
import paxoslab.cli.common.ExitStatus;
import paxoslab.cli.common.LessonChoice;
import paxoslab.cli.common.UserError;
import paxoslab.cli.run.TestCommand;
import paxoslab.config.ProjectRoot;
import paxoslab.course.versions.AttemptDetector;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.report.ScoredBug;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.OwnLessons;
import paxoslab.runner.RunOptions;
import paxoslab.runner.StudentTests;
import paxoslab.runner.jupiter.LabProperties;
import paxoslab.runner.jupiter.LessonFilter;
import paxoslab.solution.SolutionFinder;
import paxoslab.store.Assignment;
import paxoslab.store.Part;
import paxoslab.util.LineWrap;

/**
 * The JUnit test class that grades a solution when a student runs {@code mvn test}. It translates
 * Maven's {@code -D} properties into options of {@code ./lab test} and runs that command, so that
 * both give the same report. {@link JUnitBridge} turns each of the command's results into a JUnit
 * dynamic test.
 */
@TestInstance(Lifecycle.PER_CLASS)
@TestMethodOrder(OrderAnnotation.class)
final class CourseLessons {
  /** The method whose tests {@link OwnTestsReport} lists. */
  static final String OWN_TESTS = "ownTests";

  private final Path root = ProjectRoot.ofProcess();
  private final LabProperties properties = LabProperties.fromSystem();

  /** The tests that the user selected, by id, prefix or method name; empty to run all tests. */
  private final List<String> selectedIds = LessonFilter.selectedNames();

  /** The value of {@code -Dlab.part}, which is empty unless the user names a lab. */
  private final String requestedLab = System.getProperty("lab.part", "").strip();

  /** True if the graded tests have left problems for {@code ./lab why} to explain. */
  private boolean hasGradedFailures;

  /** Runs the graded tests. */
  @TestFactory
  @Order(1)
  Stream<DynamicNode> lessons() throws IOException {
    String requestedSolution = properties.solution();
    String solution =
        requestedSolution == null ? DefaultSolution.choose(gradedLab(), root) : requestedSolution;
    List<String> selection = new ArrayList<>();
    if (!requestedLab.isEmpty()) {
      selection.addAll(List.of("--lab", requestedLab));
    }
    if (!selectedIds.isEmpty()) {
      selection.addAll(List.of("--only", String.join(",", selectedIds)));
    }
    if (isSet("lab.failFast")) {
      selection.add("--fail-fast");
    }
    if (isSet("lab.failed")) {
      selection.add("--failed");
    }
    boolean substitutedReference =
        requestedSolution == null && solution.equals(InstalledLab.REFERENCE);
    return followedBy(
        startTestCommand(solution, selection),
        outcome -> publishReport(outcome, substitutedReference));
  }

  private Stream<DynamicNode> publishReport(Outcome outcome, boolean substitutedReference) {
    if (outcome.status() == ExitStatus.CANNOT_RUN) {
      MavenOutput.add(root, Section.GRADE, "\n" + outcome.report(), System.out);
      throw new AssertionFailedError(outcome.report().strip());
    }
    String reason = substitutedReference ? DefaultSolution.reason() : "";
    hasGradedFailures = outcome.status() != ExitStatus.PASSED;
    MavenOutput.add(
        root, Section.ofGrade(!hasGradedFailures), "\n" + outcome.report() + reason, System.out);
    return Stream.empty();
  }

  /**
   * Runs the user's ungraded simulated tests: those for the graded lab and, unless the user named
   * that lab, for the other begun ones. It names the rest. The example test that comes with the lab
   * is skipped until the student edits it.
   */
  @TestFactory
  @Order(2)
  Stream<DynamicNode> ownTests() throws IOException {
    if (!selectedIds.isEmpty()) {
      return Stream.empty();
    }
    CourseFile course = CourseFile.ofProject(root);
    Assignment lab = gradedLab();
    List<String> ids = new ArrayList<>();
    List<String> notRun = new ArrayList<>();
    List<LessonMethod> tests = new ArrayList<>(OwnLessons.ofCourse(root, Labs.courseFile(root)));
    tests.removeIf(course::grades);
    tests.addAll(StudentTests.in(root).without(TestSources.untouchedFiles(root)).load());
    for (LessonMethod test : tests) {
      Assignment ofTest = labOf(test);
      boolean isGraded = ofTest.sharesSolutionWith(lab);
      (isGraded || (!namesOneLab() && isBegun(ofTest)) ? ids : notRun).add(test.id());
    }
    if (!notRun.isEmpty()) {
      String line = "Your own tests for other labs didn't run: " + ScoredBug.formatTestIds(notRun);
      MavenOutput.add(
          root, Section.OWN_TESTS, "\n" + LineWrap.hangingIndent(2, line) + "\n", System.out);
    }
    if (ids.isEmpty()) {
      return Stream.empty();
    }
    String solution =
        Objects.requireNonNullElseGet(
            properties.solution(), () -> DefaultSolution.choose(lab, root));
    List<String> selection = new ArrayList<>(List.of("--only", String.join(",", ids)));
    if (hasGradedFailures) {
      selection.add("--keep-report");
    }
    JUnitBridge run = startTestCommand(solution, selection);
    return followedBy(run, outcome -> errorOfOwnTests(ids, outcome));
  }

  private static Stream<DynamicNode> errorOfOwnTests(List<String> ids, Outcome outcome) {
    if (outcome.status() != ExitStatus.CANNOT_RUN) {
      return Stream.empty();
    }
    String reason = String.join(", ", ids) + " can't run: " + outcome.report().strip();
    return Stream.of(DynamicTest.dynamicTest("Own tests", () -> Assertions.fail(reason)));
  }

  private Assignment gradedLab() throws IOException {
    CourseFile course = CourseFile.ofProject(root);
    if (namesOneLab()) {
      return course.resolveLab(requestedLab, root);
    } else if (!selectedIds.isEmpty()) {
      return labOf(LessonChoice.of(root, selectedIds).getFirst());
    }
    return DefaultLab.of(DefaultSolution.STUB, course, root).lab();
  }

  private boolean namesOneLab() {
    return !requestedLab.isEmpty() && !requestedLab.equalsIgnoreCase(TestCommand.ALL_LABS);
  }

  private boolean isBegun(Assignment lab) {
    return new AttemptDetector(lab).isBegunIn(root.resolve(SolutionFinder.SKELETON_SOURCES));
  }

  /** Part A stands for all parts of Paxos, because they share a solution. */
  private static Assignment labOf(LessonMethod test) {
    Assignment assignment = Assignment.of(test);
    return assignment instanceof Part ? Part.A : assignment;
  }

  private JUnitBridge startTestCommand(String solution, List<String> selection) {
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
    return JUnitBridge.start(root, command);
  }

  /**
   * Reads a boolean property. One without a value, as in {@code -Dlab.failFast}, counts as true.
   */
  private static boolean isSet(String property) {
    String value = System.getProperty(property, "false").strip();
    if (!value.matches("(?i)true|false|")) {
      throw new UserError("-D%s=%s: use true or false".formatted(property, value));
    }
    return !value.equalsIgnoreCase("false");
  }

  /**
   * Streams a run's tests. Once the command has ended, it calls {@code afterRun}, which may add
   * more tests.
   */
  private static Stream<DynamicNode> followedBy(
      JUnitBridge run, Function<Outcome, Stream<DynamicNode>> afterRun) {
    return Stream.concat(run.tests(), Stream.of(run).map(JUnitBridge::outcome).flatMap(afterRun));
  }
}
