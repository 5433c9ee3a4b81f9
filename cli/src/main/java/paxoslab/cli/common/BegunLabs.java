package paxoslab.cli.common;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import paxoslab.bundle.StubCheck;
import paxoslab.course.rubric.LabPoints;
import paxoslab.course.rubric.TestPoints;
import paxoslab.course.versions.AttemptDetector;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.solution.SolutionFinder;
import paxoslab.store.Assignment;
import paxoslab.store.LabAssignment;
import paxoslab.util.TextDecoder;
import paxoslab.util.files.Folders;

/** Finds the labs for which a solution has more than the stubs. */
public final class BegunLabs {
  private BegunLabs() {}

  /** The tests of every begun lab; of the course's first lab if none is begun. */
  public static LabPoints testsOfAll(String solution, CourseFile course, Path root)
      throws IOException {
    List<Assignment> labs =
        solution.equals(InstalledLab.REFERENCE) ? course.labs() : of(solution, course, root);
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

  /** The begun labs of the course, in its order. Without a list, a student may begin any lab. */
  static List<Assignment> of(String solution, CourseFile course, Path root) throws IOException {
    List<Assignment> begun = new ArrayList<>(course.begunLabs(solution, root));
    if (course.listedLabs().isEmpty() && solution.equals(DefaultLab.STUDENTS)) {
      begun.addAll(among(editedLabsBesidesPaxos(root), root));
    }
    return begun;
  }

  /** Those of some labs that the student has begun. */
  static List<Assignment> among(List<Assignment> labs, Path root) {
    Path sources = root.resolve(SolutionFinder.SKELETON_SOURCES);
    return labs.stream().filter(lab -> new AttemptDetector(lab).isBegunIn(sources)).toList();
  }

  /** Loading a lab takes seconds, so this skips the labs without an edited file. */
  private static List<Assignment> editedLabsBesidesPaxos(Path root) throws IOException {
    Path sources = root.resolve(SolutionFinder.SKELETON_SOURCES);
    List<Assignment> edited = new ArrayList<>();
    for (String name : Labs.names(root)) {
      if (hasEditedFile(sources.resolve(name))) {
        edited.add(new LabAssignment(Labs.find(name, root)));
      }
    }
    return edited;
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
