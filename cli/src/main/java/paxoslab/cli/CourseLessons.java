package paxoslab.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import paxoslab.cli.common.ExitStatus;
import paxoslab.cli.common.LessonChoice;
import paxoslab.cli.common.Surroundings;
import paxoslab.cli.common.Terminal;
import paxoslab.report.TestFailures;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.runner.jupiter.LessonFilter;

/**
 * The lessons of "mvn test" in a course with labs other than Paxos: JUnit alone doesn't know their
 * labs, so they are played as by "./lab test", and JUnit gets the results.
 */
final class CourseLessons {
  /** The options that "mvn test" takes as properties, such as {@code -Dlab.seeds=100}. */
  private static final List<String> OPTIONS = List.of("part", "seeds", "seed", "hints");

  @TestFactory
  List<DynamicTest> lessons() throws IOException {
    Surroundings process = Surroundings.ofProcess();
    List<String> only = LessonFilter.wanted();
    if (!only.isEmpty()
        && LessonChoice.of(process.root(), only).stream().allMatch(CourseLessons::runsByItself)) {
      return List.of();
    }
    StringWriter report = new StringWriter();
    // Maven's own output must not be mixed with the report.
    PrintWriter out = new PrintWriter(report, true);
    Surroundings quiet =
        new Surroundings(
            process.root(),
            process.directory(),
            out,
            out,
            false,
            false,
            process.environment(),
            process.classPath());
    List<String> command = new ArrayList<>(List.of("test"));
    for (String option : OPTIONS) {
      String value = System.getProperty("lab." + option, "").strip();
      if (!value.isEmpty()) {
        command.addAll(List.of("--" + option, value));
      }
    }
    if (!only.isEmpty()) {
      command.addAll(List.of("--only", String.join(",", only)));
    }
    List<DynamicTest> tests = new ArrayList<>();
    TestFailures failures =
        new TestFailures(Boolean.getBoolean("lab.brief"), Terminal.ofProject()::adapt);
    Main lab = new Main(quiet);
    lab.onResult(
        (result, solution, explained) ->
            tests.add(
                test(result, result.passed() ? null : failures.of(result, solution, explained))));
    int status = lab.run(command.toArray(String[]::new));
    Path last = MavenExitReporter.file(process.root());
    if (status == ExitStatus.CANNOT_RUN) {
      throw new AssertionError(report.toString().strip());
    } else if (Files.exists(last)) {
      Files.writeString(last, report.toString());
    } else {
      System.out.println(Terminal.ofProject().adapt(report.toString()));
    }
    return tests;
  }

  /** JUnit finds the student's own tests of Paxos, and would run them a second time. */
  private static boolean runsByItself(LessonMethod lesson) {
    return lesson.isOwn() && lesson.lab() == null;
  }

  private static DynamicTest test(LessonResult result, @Nullable Throwable failure) {
    return DynamicTest.dynamicTest(
        result.lesson().displayName(),
        () -> {
          if (failure != null) {
            throw failure;
          }
        });
  }
}
