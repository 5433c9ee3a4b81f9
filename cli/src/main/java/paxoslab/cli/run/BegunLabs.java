package paxoslab.cli.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import paxoslab.bundle.StubCheck;
import paxoslab.cli.common.CourseFile;
import paxoslab.cli.common.UserError;
import paxoslab.course.rubric.LabPoints;
import paxoslab.course.rubric.TestPoints;
import paxoslab.course.versions.AttemptDetector;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.solution.SolutionFinder;
import paxoslab.store.Assignment;
import paxoslab.store.LabAssignment;
import paxoslab.util.LineWrap;
import paxoslab.util.TextDecoder;
import paxoslab.util.files.Folders;

/**
 * Finds the labs that a student has begun. A report names those that it didn't test, so that the
 * student doesn't assume that they pass too.
 */
final class BegunLabs {
  private static final String LABEL = "not run     ";

  private BegunLabs() {}

  /** The report's last line; empty if the student has begun no lab but the tested one. */
  static String describeUntested(Assignment tested, CourseFile course, Path root)
      throws IOException {
    List<String> names = new ArrayList<>(names(TestCommand.STUDENTS, course, root));
    names.remove(tested.name());
    if (names.isEmpty()) {
      return "";
    }
    String text =
        "%s, which you have also begun: ./lab test --lab %s"
            .formatted(String.join(", ", names), TestCommand.ALL_LABS);
    return LABEL + LineWrap.hangingIndent(LABEL.length(), text) + "\n";
  }

  /** The tests of every begun lab; of the course's first lab if none is begun. */
  static LabPoints testsOfAll(String solution, CourseFile course, Path root) throws IOException {
    List<Assignment> labs =
        solution.equals(InstalledLab.REFERENCE)
            ? course.labs()
            : names(solution, course, root).stream()
                .map(name -> Assignment.of(name, root))
                .toList();
    List<TestPoints> tests = new ArrayList<>();
    Map<String, String> labsByTestId = new HashMap<>();
    for (Assignment lab : labs.isEmpty() ? course.labs().subList(0, 1) : labs) {
      for (TestPoints test : course.points(lab).counted().tests()) {
        // A report and its traces are keyed by the tests' ids.
        String other = labsByTestId.putIfAbsent(test.id(), lab.name());
        if (other != null) {
          throw new UserError(
              "%s and %s both have a test %s; grade one at a time, such as --lab %1$s"
                  .formatted(other, lab.name(), test.id()));
        }
        tests.add(test);
      }
    }
    return new LabPoints(tests);
  }

  private static List<String> names(String solution, CourseFile course, Path root)
      throws IOException {
    List<String> names = new ArrayList<>();
    course.begunLabs(solution, root).forEach(lab -> names.add(lab.name()));
    if (course.listedLabs().isEmpty() && solution.equals(TestCommand.STUDENTS)) {
      names.addAll(begunLabsBesidesPaxos(root));
    }
    return names;
  }

  /**
   * Searches all of the project's lab folders. Loading a lab takes seconds, so it skips labs
   * without an edited file.
   */
  private static List<String> begunLabsBesidesPaxos(Path root) throws IOException {
    Path sources = root.resolve(SolutionFinder.SKELETON_SOURCES);
    List<String> begun = new ArrayList<>();
    for (String name : Labs.names(root)) {
      if (hasEditedFile(sources.resolve(name))
          && new AttemptDetector(new LabAssignment(Labs.find(name, root))).isBegunIn(sources)) {
        begun.add(name);
      }
    }
    return begun;
  }

  private static boolean hasEditedFile(Path folder) throws IOException {
    for (Path file : Folders.entries(folder)) {
      if (file.toString().endsWith(".java")
          && Files.isRegularFile(file)
          && !StubCheck.isStub(TextDecoder.read(file))) {
        return true;
      }
    }
    return false;
  }
}
