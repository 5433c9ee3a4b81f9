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
import org.junit.jupiter.api.TestFactory;
import org.opentest4j.AssertionFailedError;
import paxoslab.bundle.TestSources;
import paxoslab.cli.CourseRun.Outcome;
import paxoslab.cli.MavenOutput.Section;
import paxoslab.cli.common.CourseFile;
import paxoslab.cli.common.ExitStatus;
import paxoslab.cli.common.LessonChoice;
import paxoslab.cli.common.UserError;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.InstalledLab;
import paxoslab.runner.LessonMethod;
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

  private final Path root = ProjectRoot.ofProcess();
  private final LabProperties properties = LabProperties.fromSystem();
  private final List<String> only = LessonFilter.wanted();
  private final String part = System.getProperty("lab.part", "").strip();

  @TestFactory
  Stream<DynamicNode> lessons() throws IOException {
    String named = properties.solution();
    String solution = named == null ? DefaultSolution.of(gradedLab(), root) : named;
    List<String> selection = new ArrayList<>();
    if (!part.isEmpty()) {
      selection.addAll(List.of("--lab", part));
    }
    if (!only.isEmpty()) {
      selection.addAll(List.of("--only", String.join(",", only)));
    }
    if (isSet("lab.failFast")) {
      selection.add("--fail-fast");
    }
    if (isSet("lab.failed")) {
      selection.add("--failed");
    }
    boolean replaced = named == null && solution.equals(InstalledLab.REFERENCE);
    return followedBy(run(solution, selection), outcome -> report(outcome, replaced));
  }

  private Stream<DynamicNode> report(Outcome outcome, boolean replaced) {
    if (outcome.status() == ExitStatus.CANNOT_RUN) {
      MavenOutput.add(root, Section.GRADE, "\n" + outcome.report(), System.out);
      throw new AssertionFailedError(outcome.report().strip());
    }
    String reason = replaced ? DefaultSolution.reason() : "";
    MavenOutput.add(root, Section.GRADE, "\n" + outcome.report() + reason, System.out);
    return Stream.empty();
  }

  /**
   * The ungraded tests in {@code lessons/src}. Only the graded lab's tests run, because the student
   * may not have begun the others. The example is theirs only once they have edited it.
   */
  @TestFactory
  Stream<DynamicNode> ownTests() throws IOException {
    if (!only.isEmpty()) {
      return Stream.empty();
    }
    CourseFile course = CourseFile.in(root);
    Assignment lab = gradedLab();
    List<String> ids = new ArrayList<>();
    for (LessonMethod test : course.ungraded(lab.lab(), root)) {
      if (!TestSources.isExample(test.method().getDeclaringClass(), root)) {
        ids.add(test.id());
      }
    }
    if (ids.isEmpty()) {
      return Stream.empty();
    }
    String solution =
        Objects.requireNonNullElseGet(properties.solution(), () -> DefaultSolution.of(lab, root));
    CourseRun run = run(solution, List.of("--keep-report", "--only", String.join(",", ids)));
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
    CourseFile course = CourseFile.in(root);
    if (!part.isEmpty()) {
      return course.asked(part, root);
    } else if (!only.isEmpty()) {
      return labOf(LessonChoice.of(root, only).get(0));
    }
    return course.latest(DefaultSolution.STUB, root);
  }

  private static Assignment labOf(LessonMethod test) {
    return test.lab() == null ? Assignment.of(Part.A) : new Assignment(null, test.lab());
  }

  private CourseRun run(String solution, List<String> selection) {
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
    return CourseRun.start(root, command);
  }

  /** Maven gives a property without a value as "true". */
  private static boolean isSet(String property) {
    String value = System.getProperty(property, "false").strip();
    if (!value.matches("(?i)true|false|")) {
      throw new UserError("-D%s=%s: use true or false".formatted(property, value));
    }
    return !value.equalsIgnoreCase("false");
  }

  /** The tests of a run, followed by those that its outcome gives. */
  private static Stream<DynamicNode> followedBy(
      CourseRun run, Function<Outcome, Stream<DynamicNode>> end) {
    return Stream.concat(run.tests(), Stream.of(run).map(CourseRun::outcome).flatMap(end));
  }
}
